import { endOfField, rootOf, type Shape, storedFields, firstVersion } from "./shape.ts";

/**
 * Growth of a contract's messages over the versions. Encoders leave out parts that are newer than the version
 * that they write. A message carries the version that introduced its newest written part, so that one that
 * never grew has the same bytes in every version. Foreign schemas have all parts in every message.
 */

/** Returns the later versions that added parts to the message, ascending. */
export function growthOf(shape: Shape): readonly number[] {
  return rootOf(shape).growth;
}

/** Returns the version that introduced the shape: a message or a group's entry. */
export function beginningOf(shape: Shape): number {
  const { parent } = shape;
  if (parent === undefined) return firstVersion(shape);
  const part = parent.parts.find((candidate) => candidate.kind === "group" && candidate.entry === shape);
  return Math.max(part?.since ?? 0, beginningOf(parent));
}

/** True if a message of the version has a part that was added to the shape with `since`. */
export function isWritten(shape: Shape, since: number, version: number): boolean {
  return growthOf(shape).length === 0 || Math.max(since, beginningOf(shape)) <= version;
}

/** Returns the length of the block with the fields of the version, in bytes. */
export function blockLengthAt(shape: Shape, version: number): number {
  const isNewest = storedFields(shape).every(({ since }) => since <= version);
  if (growthOf(shape).length === 0 || isNewest) return shape.block.blockLength;
  return leastBlockLength(shape, version);
}

/** Returns the length that a block needs for the fields of its writer's version, in bytes. */
export function leastBlockLength(shape: Shape, version: number): number {
  const ends = storedFields(shape).flatMap((field) => (field.since <= version ? [endOfField(field)] : []));
  return Math.max(0, ...ends);
}
