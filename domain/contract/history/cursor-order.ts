import type { EventCursor } from "../projection.ts";

/** Compares two cursors: below 0 if `one` comes before `other`, 0 if they are equal, above 0 if it comes after. */
export function compareCursors(one: EventCursor, other: EventCursor): number {
  return compareCursorParts(one.position, one.step, other.position, other.step);
}

export function isAfter(one: EventCursor, other: EventCursor): boolean {
  return compareCursors(one, other) > 0;
}

export function laterCursor(one: EventCursor, other: EventCursor): EventCursor {
  return isAfter(other, one) ? other : one;
}

/** Does what `compareCursors` does, for code that reads cursors from bytes and must not allocate them. */
export function compareCursorParts(
  position: number,
  step: number,
  otherPosition: number,
  otherStep: number,
): number {
  return position !== otherPosition ? position - otherPosition : step - otherStep;
}
