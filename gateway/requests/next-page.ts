import type { RequestEntry } from "../catalog.ts";
import { Problem } from "../problem.ts";
import { listsOf, type ReplyList, rowsIn } from "./reply-lists.ts";

type Values = Readonly<Record<string, unknown>>;

/**
 * Finds the fields that ask for the next page of a list, so that no export ends early without a word. Lists of the history have a
 * `cursor`. Those of the state go on behind their last row, with a field such as `afterShowId`, or skip a number of rows.
 *
 * @param asked fields of the request for this page
 * @param list the exported one of the reply's lists
 * @returns undefined after the last page
 * @throws Problem if the list has more rows, and no way to ask for them
 */
export function nextPageOf(
  entry: RequestEntry,
  asked: Values,
  reply: Values,
  list: ReplyList = listsOf(entry)[0],
): Record<string, string> | undefined {
  const { fields, replies } = entry;
  const told = replies[0].definition.fields;
  const paged = pagedListOf(entry);
  // A list that begins with the same key, as a ticket's entrances do, belongs to the page's rows. Any other is whole on the first page.
  if (Object.keys(list.fields)[0] !== Object.keys(paged.fields)[0]) return checkWhole(entry, reply, list);
  const given = (name: string, value: unknown): Record<string, string> | undefined =>
    typeof value === "string" || typeof value === "number" ? { [name]: `${value}` } : undefined;
  if ("cursor" in told) return given("cursor", reply["cursor"]);
  if ("nextBeforeId" in told) return given("beforeId", reply["nextBeforeId"]);
  if ("nextNumber" in told && "nextDay" in told) {
    if (!reply["nextNumber"]) return undefined;
    // An empty `toDay` counts as none, so the list would begin again.
    if (reply["nextDay"] === "" && "beforeNumber" in fields) {
      throw new Problem(
        "INVALID_PARAMETER",
        `The export would lack rows: ${entry.name} cannot page through entries without a day.`,
      );
    }
    const [day, number] = "afterNumber" in fields ? ["fromDay", "afterNumber"] : ["toDay", "beforeNumber"];
    return { ...given(day, reply["nextDay"]), ...given(number, reply["nextNumber"]) };
  }

  const rows = rowsIn(reply, paged);
  const isFull = rows.length >= Math.min(Number(asked["pageSize"] ?? Infinity), rowsMaxOf(entry));
  const last = rows.at(-1);
  // A page of candles is also short when the node has read enough for one answer, so only an empty one is the last.
  if (last !== undefined && "toUs" in fields && "pageSize" in fields && "beginsUs" in last) {
    return given("toUs", last["beginsUs"]);
  }
  if (last === undefined || ("isLast" in told ? reply["isLast"] === true : !isFull)) return undefined;
  for (const name of Object.keys(fields)) {
    const key = keyOf(name);
    if (key !== undefined && key in last) return given(name, last[key]);
    if (key === "id") return given(name, Object.values(last)[0]);
    if (name === "offset" || name === "skipCount") return given(name, Number(asked[name] ?? 0) + rows.length);
    if (name === "fromSeat") return given(name, Number(reply["firstSeat"]) + rows.length);
  }
  if (!("isLast" in told)) return checkWhole(entry, reply, list);
  throw new Problem(
    "INVALID_PARAMETER",
    `The export would lack rows: ${entry.name} lists at most ${rowsMaxOf(entry)}. Ask for fewer.`,
  );
}

/** Returns the most rows that a page can have. */
export const rowsMaxOf = (entry: RequestEntry): number => pagedListOf(entry).entriesMax;

/** Finds the list that the pages divide: the one with the key of a field such as `afterTicketId`, or whose rows the reply counts. */
function pagedListOf(entry: RequestEntry): ReplyList {
  const lists = listsOf(entry);
  const told = entry.replies[0].definition.fields;
  const keys = Object.keys(entry.fields).map(keyOf);
  const isPaged = ({ name, fields }: ReplyList): boolean =>
    Object.keys(fields).some((key) => keys.includes(key)) ||
    ("skipCount" in entry.fields && `${name.slice(0, -1)}Count` in told) ||
    ("nextNumber" in told && name === "entries");
  return lists.find(isPaged) ?? lists[0];
}

/** Turns `afterShowId` into `showId`. */
const keyOf = (field: string): string | undefined =>
  /^(?:after|before)([A-Z]\w*)$/.exec(field)?.[1]!.replace(/^./, (first) => first.toLowerCase());

/** @throws Problem if one of a reply's several lists is full: these have no pages of their own */
function checkWhole(entry: RequestEntry, reply: Values, list: ReplyList): undefined {
  if (listsOf(entry).length === 1 || rowsIn(reply, list).length < list.entriesMax) return;
  throw new Problem(
    "INVALID_PARAMETER",
    `The export may lack rows: ${entry.name} lists at most ${list.entriesMax} ${list.name}. Ask for JSON to see those.`,
  );
}
