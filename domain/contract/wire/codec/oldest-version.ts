import { fallbackOf } from "./decoder.ts";
import { isAsciiText } from "../../values/text.ts";
import { beginningOf, growthOf } from "./growth.ts";
import { firstVersion, unicodeSince } from "./shape.ts";
import { scalarOf } from "./scalar.ts";
import { mayLack, plainName, type Shape, storedFields } from "./shape.ts";

/**
 * Makes the function that finds the oldest version of a message that can express a plain object, so that
 * older builds understand the message, too.
 */
export function oldestVersion(shape: Shape): (value: object) => number {
  const first = firstVersion(shape);
  if (growthOf(shape).length === 0) return () => first;
  const tests = testsOf(shape);
  return (value) => Math.max(first, neededBy(tests, value));
}

interface Test {
  readonly name: string;
  /** Version that introduced the part. */
  readonly since: number;
  /** Value that readers of an older message see; an empty list for lists and texts. */
  readonly absent: unknown;
  /** Version that a text with other characters than ASCII needs; 0 if it needs no later one than the part. */
  readonly unicodeSince?: number;
  /** Tests of a group's entries. */
  readonly entries?: readonly Test[];
}

function testsOf(shape: Shape): Test[] {
  const begin = beginningOf(shape);
  const fields = storedFields(shape).map((field) => ({
    name: plainName(shape.schema, field.name),
    since: Math.max(field.since, begin),
    absent:
      mayLack(field) || field.type.kind === "composite"
        ? undefined
        : fallbackOf(field, scalarOf(field.type, shape.schema.byteOrder).nullValue),
    unicodeSince: unicodeSince(field),
  }));
  const parts = shape.parts.map((part) => ({
    name: part.plainName,
    since: Math.max(part.since, begin),
    absent: [],
    ...(part.kind === "group" ? { entries: testsOf(part.entry) } : {}),
  }));
  // Parts that came with their message or entry need no later version than that one.
  return [...fields, ...parts].filter(
    ({ since, unicodeSince: later = 0, entries = [] }: Test) =>
      Math.max(since, later) > begin || entries.length > 0,
  );
}

function neededBy(tests: readonly Test[], value: object): number {
  let version = 0;
  for (const { name, since, absent, unicodeSince: later = 0, entries } of tests) {
    const isList = Array.isArray(absent);
    // Programs may leave out lists and texts that are newer than their message.
    const part = (value as Record<string, unknown>)[name] ?? (isList ? absent : undefined);
    const isThere = isList ? (part as { length: number }).length > 0 : part !== absent;
    if (isThere) version = Math.max(version, since);
    if (later > version && needsUnicode(part)) version = later;
    if (entries === undefined) continue;
    for (const entry of part as readonly object[]) version = Math.max(version, neededBy(entries, entry));
  }
  return version;
}

/** True for a text with other characters than printable ASCII. */
export const needsUnicode = (value: unknown): boolean =>
  typeof value === "string" && !isAsciiText(value, value.length);
