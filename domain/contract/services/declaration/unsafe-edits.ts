import type { AnyDeclaration } from "./any-declaration.ts";
import type { Outline } from "./numbers.ts";
import { type ListedPart, listedParts, type PartKind } from "./outline.ts";

/** An edit that no activation can hold back: it would lose data, or change an active version when the build is installed. */
export interface UnsafeEdit {
  readonly path: string;
  /** Completes the path: "is gone". */
  readonly what: string;
  /** How to reach the same end safely. */
  readonly remedy: string;
  /** List of the declaration that accepts the edit; undefined if the past could not be replayed with it. */
  readonly acceptedBy: "dropped" | "immediate" | undefined;
}

export type Accepted = Pick<AnyDeclaration, "dropped" | "immediate" | "oldestVersion">;

/**
 * Compares the parts of an active version in two builds.
 *
 * Invariant: if this finds nothing, and the handlers agree, both builds treat every request of that version alike.
 */
export function unsafeEdits(
  before: Outline,
  now: Outline,
  version: number,
  accepted: Accepted,
): UnsafeEdit[] {
  const [oldParts, newParts] = [partsIn(version, before), partsIn(version, now)];
  const counterpartOf = counterpartsIn(newParts);
  const active = oldParts.flatMap((old) => (old.since <= version ? { old, young: counterpartOf(old) } : []));
  const kept = new Set(active.map(({ young }) => young));
  const isMoved = (part: ListedPart): boolean =>
    active.some(({ old, young }) => young && hasNewLayout(old, young) && isWithin(part, old));
  const gone = active.flatMap(({ old, young }) => (young === undefined ? [old] : []));
  const backdated = newParts.filter(
    (part) => part.since <= version && !ADDED_AT_ONCE.has(part.kind) && !kept.has(part),
  );
  const edited = active.flatMap(({ old, young }): [ListedPart, UnsafeEdit][] => {
    if (young === undefined) {
      return isOutermost(old, gone) && !isRetired(old, accepted) ? [[old, removal(old, isMoved(old))]] : [];
    }
    if (young.traits !== old.traits) return [[old, change(old, young, isMoved(old))]];
    const isPostponed =
      young.place === old.place && young.since !== old.since && !ADDED_AT_ONCE.has(old.kind);
    return isPostponed ? [[old, otherBeginning(old, young)]] : [];
  });
  const moved = active.filter(
    ({ old, young }) => young && hasNewLayout(old, young) && !edited.some(([part]) => isWithin(part, old)),
  );
  return [
    ...edited.map(([, edit]) => edit),
    ...moved.map(({ old }) => newLayout(old)),
    ...backdated.filter((part) => isOutermost(part, backdated)).map((part) => addition(part, version)),
  ].filter((edit) => !isAccepted(edit, accepted));
}

export function editLines(edits: readonly UnsafeEdit[]): string[] {
  return edits.flatMap(({ path, what, remedy, acceptedBy }) => [
    `  ${path} ${what}.`,
    `    ${remedy}${acceptedBy === undefined ? "" : ` ${CONSEQUENCES[acceptedBy]}, add ${acceptedBy}: ["${path}"].`}`,
  ]);
}

const CONSEQUENCES = { dropped: "To give it up", immediate: "To apply the edit without an activation" };
/** Kinds whose new parts change no logged request by themselves. */
const ADDED_AT_ONCE: ReadonlySet<PartKind> = new Set(["query", "channel", "rejection", "role"]);
const RENAMEABLE: ReadonlySet<PartKind> = new Set([
  "state",
  "command",
  "reply",
  "query",
  "event",
  "timer",
  "effect",
  "customField",
  "migration",
]);
/** Kinds that consist of code alone. */
const CODE_ONLY: ReadonlySet<PartKind> = new Set(["hook", "migration", "uses"]);
/** Kinds whose bytes a replay must write again. */
const OUTPUTS: ReadonlySet<PartKind> = new Set(["reply", "event"]);

/** Lists the parts as a version sees them: without the widenings of later ones. */
function partsIn(version: number, outline: Outline): ListedPart[] {
  return listedParts(outline).map((part) => {
    const steps = Object.entries(part.traitsBefore ?? {});
    const [, traits = part.traits] = steps.find(([end]) => Number(end) > version) ?? [];
    const past = steps
      .filter(([end]) => Number(end) <= version)
      .map(([end, old]) => `\n${old} before version ${end}`);
    return { ...part, traits: traits + past.join("") };
  });
}

/** Finds the first part of the same kind in the same place, or else under the same path. */
function counterpartsIn(parts: readonly ListedPart[]): (old: ListedPart) => ListedPart | undefined {
  const byPlace = new Map(parts.toReversed().map((part) => [`${part.kind} ${part.place}`, part]));
  const byPath = new Map(parts.map((part) => [`${part.kind} ${part.path}`, part]));
  return ({ kind, place, path }) => byPlace.get(`${kind} ${place}`) ?? byPath.get(`${kind} ${path}`);
}

/** True for a message that has got another id, because its bytes do not extend the old ones. */
function hasNewLayout(old: ListedPart, young: ListedPart): boolean {
  return old.kind !== "right" && /^\d+$/.test(old.place) && old.place !== young.place;
}

function isWithin(part: ListedPart, message: ListedPart): boolean {
  return part.place.startsWith(`${message.place}.`);
}

function isOutermost({ path }: ListedPart, parts: readonly ListedPart[]): boolean {
  return !parts.some((other) => path.startsWith(`${other.path}.`));
}

function isAccepted({ path, acceptedBy }: UnsafeEdit, { dropped = [], immediate = [] }: Accepted): boolean {
  return (
    acceptedBy !== undefined &&
    (dropped.includes(path) || (acceptedBy === "immediate" && immediate.includes(path)))
  );
}

/**
 * True for a part that may have served only retired versions. It holds no data and is in no message, so deleting it is the same as
 * emptying a handler: the comparison of the results tells whether an active version still needs it.
 */
function isRetired({ kind, since }: ListedPart, { oldestVersion = 1 }: Accepted): boolean {
  // A migration belongs to the step from the version before it, and no version is retired until its migrations have ended.
  return CODE_ONLY.has(kind) && (kind === "migration" ? Math.max(1, since - 1) : since) < oldestVersion;
}

function removal({ kind, path }: ListedPart, isMoved: boolean): UnsafeEdit {
  if (kind === "right") {
    return { path, what: "is lifted", remedy: "Keep the restriction.", acceptedBy: "immediate" };
  }
  const rename = RENAMEABLE.has(kind)
    ? `If you renamed it, declare renamedFrom "${path.split(".").at(-1)}". Otherwise keep`
    : "Keep";
  const isFixed = (isMoved && OUTPUTS.has(kind)) || (kind === "enum" && path.includes("."));
  const remedy = CODE_ONLY.has(kind)
    ? `${rename} it until you have retired the versions that need it, and declared oldestVersion.`
    : `${rename} it, and stop using it in the next version.`;
  return { path, what: "is gone", remedy, acceptedBy: isFixed ? undefined : "dropped" };
}

function change(old: ListedPart, young: ListedPart, isMoved: boolean): UnsafeEdit {
  const { kind, path } = young;
  const what = `was [${old.traits}], and is [${young.traits}]`.replaceAll("\n", "; ");
  const isLosing = (kind === "state" && old.since !== young.since) || kind === "customField";
  // A node that replays would get the new default, and one that loads a snapshot the old one.
  const hasOtherDefault = kind === "state" && !isLosing && defaultIn(old) !== defaultIn(young);
  const isFixed = (isMoved && OUTPUTS.has(kind)) || kind === "enum" || hasOtherDefault;
  const remedy =
    kind === "state"
      ? "Keep it as it was, and set its values, or fill a new field, in a migration."
      : `${old.traits}${young.traits}`.startsWith("roles")
        ? "Keep the roles, and check the caller in the handler from the next version on."
        : "Keep it as it was, and add a new one.";
  return { path, what, remedy, acceptedBy: isFixed ? undefined : isLosing ? "dropped" : "immediate" };
}

/** `partsIn` appends the earlier traits after a line break. */
const defaultIn = ({ traits }: ListedPart): string | undefined =>
  traits.split("\n")[0]!.split(", default ")[1];

function newLayout({ kind, path }: ListedPart): UnsafeEdit {
  return {
    path,
    what: "has another layout",
    remedy: "A message can only gain fields: add a new message.",
    acceptedBy: OUTPUTS.has(kind) ? undefined : "immediate",
  };
}

function otherBeginning(old: ListedPart, { path, since }: ListedPart): UnsafeEdit {
  const what = `began with version ${old.since}, and begins with ${since}`;
  return { path, what, remedy: "Restore the numbers file of the build that ran.", acceptedBy: "immediate" };
}

function addition({ kind, path }: ListedPart, version: number): UnsafeEdit {
  const remedies: Partial<Record<PartKind, string>> = {
    personal: "Give the mark the next version as since.",
    right: "Add a new command that needs the right.",
  };
  const remedy =
    remedies[kind] ?? "Restore the numbers file of the build that ran, or use a name that it has never had.";
  return { path, what: `is new in version ${version}, which is not new`, remedy, acceptedBy: "immediate" };
}
