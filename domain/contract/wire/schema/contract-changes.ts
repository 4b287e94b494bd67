/** A difference between two shapes of one contract. */
export interface ContractChange {
  /** Place of the difference, such as `PlaceOrder.note`. */
  readonly path: string;
  /** Completes the path: "is new", "is gone". */
  readonly what: string;
  /** True if the new shape misreads messages that were stored with the old one. */
  readonly isMisread: boolean;
}

type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** Parts of a shape, in the order of a report; true if stored messages depend on the part. */
const SECTIONS = Object.entries({
  commands: true,
  events: true,
  replies: true,
  queries: true,
  timers: true,
  effects: true,
  enums: true,
  sets: true,
  rules: true, // Only a fork has these two.
  customFields: true,
  rejections: false,
  channels: false,
});
/** Members of definitions that leave the stored bytes alone. */
const RULES = [
  "unit",
  "bytesMax",
  "personal",
  "entriesMax",
  "roles",
  "reply",
  "channel",
  "key",
  "formerNames",
  "storedAs",
  "orderBy",
  "queueMax",
];
/** Members that only group others; paths leave them out. */
const CONTAINERS = ["fields", "values", "bits"];

/**
 * Compares two shapes of one contract, as `contractShape` writes them.
 *
 * @param version the active one while the older shape was in use: no stored message has definitions `since` a
 * later one
 * @returns an empty list if the shapes are equal
 */
export function contractChanges(older: string, newer: string, version: number): ContractChange[] {
  const [before, now] = [JSON.parse(older), JSON.parse(newer)] as Record<string, Json>[];
  const reserved = (now!["reserved"] ?? []) as readonly Json[];
  return SECTIONS.flatMap(([section, isStored]) =>
    changes(before![section] ?? {}, now![section] ?? {}, "", isStored),
  );

  function changes(was: Json, is: Json, path: string, isMisread: boolean): ContractChange[] {
    const young = partsOf(is);
    const old = withLaterNames(partsOf(was), young);
    if (old === undefined || young === undefined) {
      const [from, to] = [JSON.stringify(was), JSON.stringify(is)];
      return from === to ? [] : [{ path, what: `was ${from} and is ${to}`, isMisread }];
    }
    const stayed = [...old.keys()].filter((name) => young.has(name));
    const kept = [...young.keys()].filter((name) => old.has(name));
    return [...new Set([...young.keys(), ...old.keys()])].flatMap((name): ContractChange[] => {
      const at = CONTAINERS.includes(name) ? path : `${path}${path === "" ? "" : "."}${name}`;
      const isStored = isMisread && (Array.isArray(is) || !RULES.includes(name));
      const [oldPart, youngPart] = [old.get(name), young.get(name)];
      const parts = [oldPart, youngPart].filter((part) => part !== undefined);
      if (parts.every((part) => sinceOf(name, part) > version)) return [];
      if (reserved.includes(idOf(oldPart))) {
        // No other message has the old one's id, so none is misread.
        return [{ path: at, what: youngPart === undefined ? "is gone" : "has another id", isMisread: false }];
      }
      if (oldPart === undefined || youngPart === undefined) {
        // A field that uses another enum or set is a change of its own.
        const isType = is === now!["enums"] || is === now!["sets"];
        const what = oldPart === undefined ? "is new" : "is gone";
        return [{ path: at, what, isMisread: isStored && !isType }];
      }
      const hasMoved = Array.isArray(is) && stayed.indexOf(name) !== kept.indexOf(name);
      const moved = hasMoved ? [{ path: at, what: "is in another place", isMisread: isStored }] : [];
      return [...moved, ...changes(oldPart, youngPart, at, isStored)];
    });
  }
}

/**
 * Returns the named parts of an object, or of a list of pairs whose order counts; undefined for a plain
 * value.
 */
function partsOf(json: Json): Map<string, Json> | undefined {
  if (typeof json !== "object" || json === null) return undefined;
  if (!Array.isArray(json)) return new Map(Object.entries(json));
  return json.every((one) => Array.isArray(one)) ? new Map(json as [string, Json][]) : undefined;
}

/** Gives renamed parts the names that they have in the newer shape. */
function withLaterNames(
  old: Map<string, Json> | undefined,
  young: Map<string, Json> | undefined,
): Map<string, Json> | undefined {
  if (old === undefined || young === undefined) return old;
  const namesOf = ([name, part]: [string, Json]): string => {
    const former = partsOf(part)?.get("formerNames");
    return `${[...(Array.isArray(former) ? (former as string[]) : []), name].join(" ")} `;
  };
  const known = new Set([...old].map(namesOf));
  const renamed = [...young].filter((part) => !known.has(namesOf(part)));
  return new Map(
    [...old].map((part) => [
      renamed.find((later) => namesOf(later).startsWith(namesOf(part)))?.[0] ?? part[0],
      part[1],
    ]),
  );
}

/** Returns the id of a message; null for any other part. */
function idOf(definition: Json | undefined): Json {
  return (definition === undefined ? undefined : partsOf(definition)?.get("id")) ?? null;
}

/** Returns the version that introduced a part. */
function sinceOf(name: string, definition: Json): number {
  const since = name === "unicodeSince" ? definition : partsOf(definition)?.get("since");
  return typeof since === "number" ? since : 0;
}
