import { eastAsianWidth } from "get-east-asian-width";
import { shownText } from "./terminal-text.ts";

export type Cell = string | number;

const GAP = 2;

/** Formats columns for a terminal, without colours and lines, so that the output can be piped. */
export function textTable(head: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const lines = [head, ...rows].map((row) => row.map((cell) => shownText(String(cell))));
  const widths: number[] = [];
  for (const cells of lines) {
    for (const [at, cell] of cells.entries()) widths[at] = Math.max(widths[at] ?? 0, widthOf(cell));
  }
  const padded = (cell: string, at: number): string => cell + " ".repeat(widths[at] + GAP - widthOf(cell));
  return lines
    .filter((cells) => cells.length > 0)
    .map((cells) => cells.map(padded).join("").trimEnd())
    .join("\n");
}

/** Counts a terminal's columns: two for a wide character, and none for an accent that combines with the one before. */
function widthOf(text: string): number {
  let width = 0;
  for (const character of text.replaceAll(/\p{Mn}|\p{Cf}/gu, "")) {
    width += eastAsianWidth(character.codePointAt(0)!);
  }
  return width;
}
