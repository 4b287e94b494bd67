const SHOWN_MAX = 5;

/** Finds the names that `text` may stand for, nearest first: those that contain it, or differ in a few letters. */
export function nearestNames(text: string, names: readonly string[]): string[] {
  const wanted = text.toLowerCase();
  return names
    .map((name) => {
      const lower = name.toLowerCase();
      const holds = lower.includes(wanted) || wanted.includes(lower);
      return { name, distance: holds ? 0 : editDistance(wanted, lower) };
    })
    .filter(({ name, distance }) => distance <= Math.max(2, name.length / 3))
    .toSorted((one, other) => one.distance - other.distance)
    .slice(0, SHOWN_MAX)
    .map(({ name }) => name);
}

/** Counts the letters to insert, delete or replace (Levenshtein 1966), by rows (Wagner and Fischer 1974). */
function editDistance(from: string, to: string): number {
  const row = Array.from({ length: to.length + 1 }, (_, at) => at);
  for (let i = 1; i <= from.length; i++) {
    let diagonal = row[0]!;
    row[0] = i;
    for (let j = 1; j <= to.length; j++) {
      const replaced = diagonal + (from[i - 1] === to[j - 1] ? 0 : 1);
      diagonal = row[j]!;
      row[j] = Math.min(replaced, diagonal + 1, row[j - 1]! + 1);
    }
  }
  return row.at(-1)!;
}
