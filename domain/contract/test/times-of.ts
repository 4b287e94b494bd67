/** Counts how often an attempt succeeds before it first fails. */
export function timesOf(attempt: (nth: number) => boolean): number {
  let count = 0;
  while (count < 2_000 && attempt(count)) count++;
  return count;
}
