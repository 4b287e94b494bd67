import Table from "cli-table3";
import { shownText } from "./terminal-text.ts";

export type Cell = string | number;

/** Formats columns for a terminal, without colours and lines, so that the output can be piped. */
export function textTable(head: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const table = new Table({
    head: [...head],
    style: { head: [], border: [], "padding-left": 0, "padding-right": 2 },
    chars: { ...NO_LINES },
  });
  table.push(...rows.map((row) => row.map((cell) => (typeof cell === "string" ? shownText(cell) : cell))));
  return table
    .toString()
    .split("\n")
    .map((line) => line.trimEnd())
    .join("\n");
}

const NO_LINES = {
  top: "",
  "top-mid": "",
  "top-left": "",
  "top-right": "",
  bottom: "",
  "bottom-mid": "",
  "bottom-left": "",
  "bottom-right": "",
  left: "",
  "left-mid": "",
  mid: "",
  "mid-mid": "",
  right: "",
  "right-mid": "",
  middle: "",
} as const;
