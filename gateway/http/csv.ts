import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "../catalog.ts";
import { listsOf, type ReplyList } from "../requests/reply-lists.ts";
import type { FieldForms } from "./field-forms.ts";

type Row = Readonly<Record<string, unknown>>;

/**
 * Places at which a spreadsheet may begin a formula. One that separates at semicolons or tabs sees no quotes around our cell, so it
 * also begins a cell behind each of those, and behind each line break.
 */
const FORMULA = /(?<=^|[;\t\r\n])(?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])|^(?=[\t\r])/g;
/** Amount below zero, which begins like a formula and is none. */
const DECIMAL = /^-\d+(\.\d+)?$/;

/** Names of fields with points in time: microseconds since 1970, which a table shows as dates. */
const MOMENT = /^(time|begins|until)Us$|AtUs$/;

const CUSTOM = "customFields.";

/**
 * Makes a whole table, or a page of one. A table with letters beyond ASCII begins with a byte-order mark, by which
 * spreadsheets recognise UTF-8.
 *
 * @param mayGoOn true if other pages may follow, with names in them
 */
export function csvTable(columns: readonly string[], rows: readonly Row[], mayGoOn = false): string {
  return marked(`${columns.join(",")}\r\n${csvLines(columns, rows)}`, mayGoOn);
}

/** Makes a table whose headings are users' text too. They are its first line, and are encoded like any other cell. */
export function csvOfCells(lines: readonly (readonly unknown[])[]): string {
  return marked(
    lines.map((cells) => `${cells.map((cell) => cellOf("", cell)).join(",")}\r\n`).join(""),
    false,
  );
}

function marked(text: string, mayGoOn: boolean): string {
  return mayGoOn || /[^\0-\x7f]/.test(text) ? `\uFEFF${text}` : text;
}

/** @param columns columns in this order; a value that a row lacks is empty */
function csvLines(columns: readonly string[], rows: readonly Row[]): string {
  return rows
    .map((row) => `${columns.map((column) => cellOf(column, valueIn(row, column))).join(",")}\r\n`)
    .join("");
}

/** Finds a value. The column of a custom field is `customFields.NAME`. */
function valueIn(row: Row, column: string): unknown {
  if (!column.startsWith(CUSTOM)) return row[column];
  return (row["customFields"] as Row | undefined)?.[column.slice(CUSTOM.length)];
}

/**
 * Encodes a cell by RFC 4180. Text that a spreadsheet would run as a formula begins with an apostrophe, which keeps it
 * text.
 */
function cellOf(column: string, value: unknown): string {
  if (value === undefined || value === null) return "";
  if (typeof value === "number" && MOMENT.test(column) && !column.startsWith(CUSTOM)) return dateOf(value);
  if (typeof value === "number" || typeof value === "boolean") return String(value);
  const text = typeof value === "string" ? value : JSON.stringify(value);
  const safe = DECIMAL.test(text) ? text : text.replaceAll(FORMULA, "'");
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** Formats a point in time by RFC 3339, with microseconds. */
export function dateOf(us: number): string {
  const seconds = new Date(Math.floor(us / 1_000_000) * 1_000).toISOString().slice(0, 19);
  return `${seconds}.${String(us % 1_000_000).padStart(6, "0")}Z`;
}

/** Returns true if rows of a query's table have text in any language. */
export function hasNames({ replies }: RequestEntry): boolean {
  return Object.values(replies[0].definition.fields).some(
    (field) => field.kind === "group" && Object.values(field.fields).some(isText),
  );
}

function isText(field: FieldDefinition): boolean {
  return "format" in field
    ? (field.declared ?? []).some(({ type }) => type === "text")
    : field.kind === "utf8";
}

/**
 * Lists the columns of a query's table, also when it has no rows; `undefined` when its answer has no list.
 *
 * @param forms other forms of fields; those that were asked for have a column each, behind the field's own
 * @param list one of the answer's lists, in place of the usual one
 */
export function columnsOf(
  entry: RequestEntry,
  forms?: FieldForms,
  list: ReplyList | undefined = listsOf(entry).at(0),
): readonly string[] | undefined {
  if (list === undefined) return undefined;
  const { fields } = list;
  const others = forms?.describe(fields, "reply") ?? [];
  return Object.entries(fields).flatMap(([name, definition]) =>
    "format" in definition
      ? (definition.declared ?? []).map((custom) => CUSTOM + custom.name)
      : [name, ...others.filter(({ field }) => field === name).map((other) => other.name)],
  );
}
