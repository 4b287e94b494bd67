import type { RequestEntry } from "../catalog.ts";
import { Problem } from "../problem.ts";

type Values = Readonly<Record<string, unknown>>;

/**
 * Finds the fields that ask for the next page of a list, so that no export ends early without a word. Lists of the history have a
 * `cursor`. Those of the state go on behind their last row, with a field such as `afterShowId`, or skip a number of rows.
 *
 * @param asked fields of the request for this page
 * @returns undefined after the last page
 * @throws Problem if the list has more rows, and no way to ask for them
 */
export function nextPageOf(
  entry: RequestEntry,
  asked: Values,
  reply: Values,
): Record<string, string> | undefined {
  const { fields, replies } = entry;
  const told = replies[0].definition.fields;
  const given = (name: string, value: unknown): Record<string, string> | undefined =>
    typeof value === "string" || typeof value === "number" ? { [name]: `${value}` } : undefined;
  if ("cursor" in told) return given("cursor", reply["cursor"]);
  if ("nextBeforeId" in told) return given("beforeId", reply["nextBeforeId"]);

  const rows = Object.values(reply).find(Array.isArray) as readonly Values[];
  const isFull = rows.length >= Math.min(Number(asked["pageSize"] ?? Infinity), rowsMaxOf(entry));
  const last = rows.at(-1);
  if (last === undefined || ("isLast" in told ? reply["isLast"] === true : !isFull)) return undefined;
  for (const name of Object.keys(fields)) {
    const key = /^(?:after|before)([A-Z]\w*)$/.exec(name)?.[1]!.replace(/^./, (first) => first.toLowerCase());
    if (key !== undefined && key in last) return given(name, last[key]);
    if (key === "id") return given(name, Object.values(last)[0]);
    if (name === "offset" || name === "skipCount") return given(name, Number(asked[name] ?? 0) + rows.length);
    if (name === "fromSeat") return given(name, Number(reply["firstSeat"]) + rows.length);
    if (name === "toUs" && "pageSize" in fields && "beginsUs" in last) return given(name, last["beginsUs"]);
  }
  if (!("isLast" in told)) return undefined;
  throw new Problem(
    "INVALID_PARAMETER",
    `The export would lack rows: ${entry.name} lists at most ${rowsMaxOf(entry)}. Ask for fewer.`,
  );
}

/** Returns the most rows that a list's reply can have. */
export const rowsMaxOf = ({ replies }: RequestEntry): number =>
  Object.values(replies[0].definition.fields).find((field) => field.kind === "group")!.entriesMax;
