import { type FieldDefinition, resultNameOf } from "../../contract.ts";
import type { AnyDeclaration, AnyTable } from "./any-declaration.ts";
import { channelsOf, moneySinceOf } from "./declared-contract.ts";
import { replyNameOf } from "./declared-messages.ts";
import { defaultOf, type Enums, fieldIn } from "./field-values.ts";
import type { Numbers, Outline, OutlinePart, PartNumbers } from "./numbers.ts";
import { firstName } from "./renames.ts";

export type PartKind =
  | "state"
  | "command"
  | "reply"
  | "query"
  | "event"
  | "timer"
  | "effect"
  | "personal"
  | "right"
  | "channel"
  | "enum"
  | "rejection"
  | "role"
  | "migration"
  | "hook"
  | "uses"
  | "customField";

/** An entry of an outline with the two halves of its key. */
export interface ListedPart extends OutlinePart {
  readonly place: string;
  readonly since: number;
  readonly traits: string;
  readonly kind: PartKind;
  /** Such as `rooms.guest` or `CheckIn.reply.roomId`. */
  readonly path: string;
}

/**
 * Describes what a declaration has, and every property of it that no version switches. Two outlines show the edits that would
 * take effect when a build is installed (unsafe-edits.ts). Numbers files store the wording of the traits, so it must not change.
 *
 * @param numbers with the outline of the last release, if it has one
 */
export function outlineOf(declaration: AnyDeclaration, numbers: Numbers): Outline {
  const { state, enums = {} } = declaration;
  const parts = [
    ...fieldParts({ kind: "state", path: "", place: "", since: 1, traits: "" }, state, numbers.state, enums),
    ...messageParts(declaration, numbers),
    ...namedParts(declaration, numbers),
  ];
  const entries = parts.map(({ kind, path, place, since, traits, traitsBefore }): [string, OutlinePart] => [
    `${kind} ${path}`,
    {
      ...(place !== path && { place }),
      ...(since > 1 && { since }),
      ...(traits !== "" && { traits }),
      ...(traitsBefore && { traitsBefore }),
    },
  ]);
  // Sorted, so that moving a line of the source is no change.
  return Object.fromEntries(entries.sort(([one], [other]) => (one < other ? -1 : 1)));
}

export function listedParts(outline: Outline): ListedPart[] {
  return Object.entries(outline).map(([key, part]) => {
    const [kind, path] = key.split(" ") as [PartKind, string];
    return { kind, path, place: path, since: 1, traits: "", ...part };
  });
}

type Parts = Readonly<Record<string, FieldDefinition | AnyTable>>;

function messageParts(declaration: AnyDeclaration, numbers: Numbers): ListedPart[] {
  const { commands = {}, queries = {}, events = {}, timers = {}, effects = {}, enums = {} } = declaration;
  const message = (
    kind: PartKind,
    path: string,
    name: string,
    fields: Parts = {},
    traits = {},
  ): ListedPart[] => {
    const { id, since = 1, fields: places } = numbers.messages[name]!;
    const own = { kind, path, place: `${id}`, since, traits: traitsText(traits) };
    return [own, ...fieldParts(own, fields, places, enums)];
  };
  const moneyRight = (name: string): ListedPart[] => {
    const from = moneySinceOf(name, declaration, numbers);
    if (from === undefined) return [];
    const { id, since = 1 } = numbers.messages[name]!;
    return [
      { kind: "right", path: `${name}.movesMoney`, place: `${id}`, since: Math.max(from, since), traits: "" },
    ];
  };
  const channelRight = (guard: string, channel: string): ListedPart => {
    const { id } = numbers.messages[guard]!;
    // The guard lets everyone pass in the versions without a rule for it.
    const access = numbers.access!;
    const { since } = access[access.findLastIndex(({ rules }) => !(id in rules)) + 1]!;
    return { kind: "right", path: `${channel}.access`, place: `${id}`, since, traits: "" };
  };
  return [
    ...Object.entries(commands).flatMap(([name, { fields, reply, roles }]) => [
      ...message("command", name, name, fields, { roles: roles || undefined }),
      ...message("reply", `${name}.reply`, replyNameOf(name), reply),
      ...moneyRight(name),
    ]),
    ...Object.entries(queries).flatMap(([name, { fields, reply, roles, guards }]) =>
      guards !== undefined
        ? [channelRight(name, guards)]
        : [
            ...message("query", name, name, fields, { roles: roles || undefined }),
            ...message("query", `${name}.reply`, replyNameOf(name), reply),
          ],
    ),
    ...Object.entries(events).flatMap(([name, { fields, channel, private: isPrivate }]) =>
      message("event", name, name, fields, { channel: isPrivate === true ? "inbox" : (channel ?? "events") }),
    ),
    ...Object.entries(timers).flatMap(([name, { fields }]) => message("timer", name, name, fields)),
    ...Object.entries(effects).flatMap(([name, { fields, result, orderBy, queueMax }]) => [
      ...message("effect", name, name, fields, { orderBy, queueMax }),
      ...message("effect", `${name}.result`, resultNameOf(name), result),
    ]),
  ];
}

function fieldParts(parent: ListedPart, fields: Parts, places: PartNumbers, enums: Enums): ListedPart[] {
  const below = (above: string, name: string): string => (above === "" ? name : `${above}.${name}`);
  return Object.entries(fields).flatMap(([name, field]): ListedPart[] => {
    const number = places[name]!;
    const traitsIn = (version: number): string =>
      field.kind === "table"
        ? `table by ${typeText(fieldIn(version, field.key, number), enums)}`
        : typeText(fieldIn(version, field, number), enums);
    const steps = Object.keys(number.limitsBefore ?? {}).map((end): [string, string] => [
      end,
      traitsIn(Number(end) - 1),
    ]);
    const common = {
      kind: parent.kind,
      path: below(parent.path, name),
      place: below(parent.place, firstName(name, number)),
      since: Math.max(parent.since, number.since ?? 1),
    };
    const own = {
      ...common,
      traits: traitsIn(Infinity),
      ...(steps.length > 0 && { traitsBefore: Object.fromEntries(steps) }),
    };
    if ("fields" in field) return [own, ...fieldParts(own, field.fields, number.fields!, enums)];
    if (field.kind !== "utf8" || field.personal === undefined) return [own];
    const { since, of, byFirstLine } = field.personal;
    const traits = traitsText({ of: of.join(" ") || undefined, byFirstLine });
    return [
      own,
      {
        ...common,
        kind: "personal",
        path: `${own.path}.personal`,
        since: Math.max(own.since, since),
        traits,
      },
    ];
  });
}

/** Lists the parts that have no fields. */
function namedParts(declaration: AnyDeclaration, numbers: Numbers): ListedPart[] {
  const { enums = {}, sets = {}, rejections = {}, roles = {}, queries = {}, migrations = {} } = declaration;
  const { outline, version } = numbers;
  const part = (kind: PartKind, path: string, traits = "", since?: number): ListedPart => {
    const known = outline === undefined ? {} : (outline[`${kind} ${path}`] ?? { since: version });
    return { kind, path, place: path, traits, since: since ?? known.since ?? 1 };
  };
  const customFields = numbers.customFields?.at(-1)?.fields ?? [];
  return [
    ...Object.entries(channelsOf(declaration)).map(([name, channel]) => {
      const { key, image, sequence, replaces } = channel;
      // A query that applies the access rules follows the versions itself.
      const access = queries[image ?? ""]?.guards === name ? {} : { image, private: channel.private };
      return part("channel", name, traitsText({ key, sequence, replaces, ...access }));
    }),
    ...Object.entries({ ...enums, ...sets }).flatMap(([name, type]) => [
      part("enum", name, type.encoding),
      ...Object.entries("values" in type ? type.values : type.bits).map(([value, number]) =>
        part("enum", `${name}.${value}`, `${number}`),
      ),
    ]),
    ...Object.keys(rejections).map((name) => part("rejection", name)),
    ...Object.entries(roles).map(([name, bit]) => part("role", name, `${bit}`)),
    ...Object.keys(migrations).map((name) => ({
      ...part("migration", name, "", numbers.migrations![name]),
      place: `${Object.keys(numbers.migrations!).indexOf(name)}`,
    })),
    ...Object.keys(declaration.hooks ?? {}).map((name) => part("hook", name, "", numbers.hooks![name])),
    ...(declaration.uses ?? []).map((path) => part("uses", path, "", numbers.uses![path])),
    ...customFields.map(({ name, type, formerNames: [place = name] = [] }) => {
      const first = numbers.customFields!.find(({ fields }) => fields.some((field) => field.name === place))!;
      return { ...part("customField", `customFields.${name}`, type, first.since), place };
    }),
  ];
}

/** Writes a field's type: `utf8(20)`, `u53, default 5`. */
function typeText(field: FieldDefinition, enums: Enums): string {
  const { length, bytesMax, entriesMax, of } = field as unknown as Readonly<
    Record<string, string | number | undefined>
  >;
  const size = length ?? bytesMax ?? entriesMax ?? of;
  const type = `${field.optional === true ? "optional " : ""}${field.kind}${size === undefined ? "" : `(${size})`}`;
  // Without a default of its own, an enum has its first value.
  const absent = field.absent ?? (field.kind === "enum" ? defaultOf(field, enums) : undefined);
  const rest = traitsText({ unit: field.unit, default: absent });
  return rest === "" ? type : `${type}, ${rest}`;
}

function traitsText(traits: Readonly<Record<string, unknown>>): string {
  return Object.entries(traits)
    .filter(([, value]) => value !== undefined)
    .map(
      ([name, value]) =>
        `${name} ${typeof value === "object" ? JSON.stringify(value) : String(value as string)}`,
    )
    .join(", ");
}
