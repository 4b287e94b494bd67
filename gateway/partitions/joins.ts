import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import type { Fields, Join } from "./partition-rules.ts";

/** Rows of a page when the query has no page size. */
export const PAGE_ROWS = 100;

/** Returns the fields that all replies share. Rows are complete from the time at which they are in every partition. */
export function headOf(replies: readonly Fields[]): Fields {
  const since = replies.flatMap((reply) => (reply["completeSinceUs"] as number | undefined) ?? []);
  return since.length === 0 ? replies[0] : { ...replies[0], completeSinceUs: Math.max(...since) };
}

/** Joins the rows of all partitions, those of the first one first, as far as a reply has room. */
export function rowsOfAll(...lists: readonly string[]): Join {
  return (replies, message) => {
    const rowsOf = (list: string): Fields[] => replies.flatMap((reply) => rowsIn(reply, list));
    const joined = lists.map((list) => [list, rowsOf(list).slice(0, rowsMaxOf(message, list))]);
    return { ...headOf(replies), ...(Object.fromEntries(joined) as Fields) };
  };
}

/** Joins the rows of all partitions in the order of an id, up to a limit and as far as a reply has room. */
export function rowsById(list: string, id: string, limit: number = Infinity): Join {
  return (replies, message) => {
    const rows = replies.flatMap((reply) => rowsIn(reply, list));
    const inOrder = rows.toSorted((one, other) => Number(one[id]) - Number(other[id]));
    return { ...headOf(replies), [list]: inOrder.slice(0, Math.min(limit, rowsMaxOf(message, list))) };
  };
}

/** Joins the rows with the highest ids, as far as a reply has room. */
export function lastRowsById(list: string, id: string): Join {
  return (replies, message) => {
    const newest = newestRowsOfAll(list, id)(replies, message);
    return { ...newest, [list]: rowsIn(newest, list).toReversed() };
  };
}

/** Joins the rows of all partitions, the newest first. */
export function newestRowsOfAll(list: string, time: string): Join {
  return (replies, message) => {
    const rows = replies.flatMap((reply) => rowsIn(reply, list));
    const inOrder = rows.toSorted((one, other) => Number(other[time]) - Number(one[time]));
    return { ...headOf(replies), [list]: inOrder.slice(0, rowsMaxOf(message, list)) };
  };
}

/** Makes one row for each value of some fields, with the sums of all others. */
export function sumsBy(by: string | readonly string[], list: string, limit: number = Infinity): Join {
  const names = [by].flat();
  return (replies, message) => {
    const rows = new Map<string, Fields>();
    for (const row of replies.flatMap((reply) => rowsIn(reply, list))) {
      const key = names.map((name) => row[name]).join();
      const sum = rows.get(key);
      rows.set(key, sum === undefined ? row : added(sum, row, names));
    }
    const inOrder = [...rows.values()].toSorted(
      (one, other) => Number(one[names[0]]) - Number(other[names[0]]),
    );
    return { ...headOf(replies), [list]: inOrder.slice(0, Math.min(limit, rowsMaxOf(message, list))) };
  };
}

/** Applies a join, and adds up some further fields. */
export function withSums(join: Join, ...names: readonly string[]): Join {
  return (replies, message) => {
    const total = sums(replies, message);
    return { ...join(replies, message), ...Object.fromEntries(names.map((name) => [name, total[name]])) };
  };
}

/** Takes the reply with the largest count, for things that all partitions have copies of. */
export function largest(count: string): Join {
  return (replies) =>
    replies.reduce((one, other) => (Number(other[count]) > Number(one[count]) ? other : one));
}

/** Adds up all numbers that are no ids. `isLast` holds if it does everywhere. */
export const sums: Join = (replies) => replies.reduce((one, other) => added(one, other));

/**
 * Makes a page of rows in the order of their ids, which are higher in each partition than in those before. A partition
 * whose page is full may have more rows: those of later partitions are for a later page.
 */
export function pageOfAll(list: string): Join {
  return (replies, message) => {
    const rowsMax = rowsMaxOf(message, list);
    const rows: Fields[] = [];
    let isLast = true;
    for (const reply of replies) {
      const own = rowsIn(reply, list);
      rows.push(...own);
      isLast = rows.length <= rowsMax && reply["isLast"] !== false && own.length < rowsMax;
      if (!isLast) break;
    }
    const [first] = replies;
    return { ...first, ...("isLast" in first ? { isLast } : {}), [list]: rows.slice(0, rowsMax) };
  };
}

/** Makes a page of rows whose cursor is the id of the next row. It ends where the page of any partition does. */
export function pageById(list: string, id: string): Join {
  return (replies, message) => {
    const rows = replies.flatMap((reply) => rowsIn(reply, list));
    rows.sort((one, other) => Number(one[id]) - Number(other[id]));
    const ends = [rows[rowsMaxOf(message, list)]?.[id], ...replies.map((reply) => reply["cursor"])];
    const end = Math.min(...ends.map((each) => Number(each ?? Infinity)));
    const page = { ...headOf(replies), [list]: rows.filter((row) => Number(row[id]) < end) };
    return end === Infinity ? page : { ...page, cursor: String(end) };
  };
}

/** Returns the first reply, because all partitions have the same. */
export const anyOfAll: Join = ([reply]) => reply;

function rowsIn(reply: Fields, list: string): readonly Fields[] {
  return reply[list] as readonly Fields[];
}

function rowsMaxOf({ definition }: MessageProtocol, list: string): number {
  const group = definition.fields[list];
  return group?.kind === "group" ? group.entriesMax : Infinity;
}

/** @param kept names of numbers that are no amounts */
function added(one: Fields, other: Fields, kept: readonly string[] = []): Fields {
  const fields = Object.entries({ ...other, ...one }).map(([name, value]) => {
    if (name === "isLast") return [name, value === true && other[name] === true];
    const isAmount =
      typeof (value ?? other[name]) === "number" && !name.endsWith("Id") && !kept.includes(name);
    return [name, isAmount ? Number(one[name] ?? 0) + Number(other[name] ?? 0) : value];
  });
  return Object.fromEntries(fields) as Fields;
}
