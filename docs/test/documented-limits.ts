import { readFileSync } from "node:fs";

/** Reads the limits that a section of docs/reference/limits.md lists, by their names in the code. */
export function documentedLimits(heading: string): Record<string, number> {
  const section = readFileSync("docs/reference/limits.md", "utf8")
    .split(`\n## ${heading}\n`)[1]
    .split("\n## ")[0];
  const rows = [...section.matchAll(/^\| .* \| ([\d,]+) \| `(\w+)` \|$/gm)];
  if (rows.length <= 6) {
    throw new RangeError(`docs/reference/limits.md lists only ${rows.length} limits under ${heading}`);
  }
  return Object.fromEntries(rows.map(([, value, name]) => [name, Number(value.replaceAll(",", ""))]));
}
