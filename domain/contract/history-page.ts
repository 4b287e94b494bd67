import type { Context } from "./context.ts";
import { ascii, optional, u16, u53 } from "./fields.ts";
import type { ChannelEvents, EventCursor, History, KeptEvent, RowKey, Table } from "./projection.ts";

/** Maximum number of rows in a page, in the contracts of all projections. */
export const PAGE_ROWS_MAX = 1_000;
const PAGE_ROWS = 100;
/**
 * Maximum number of events that one answer reads in search of matching ones, so that other requests do not
 * wait for it.
 */
const EVENTS_READ_MAX = 100_000;

export const timeUs = u53("cluster time of the event", "microseconds since 1970");

/** Fields of a query whose answer has pages. */
export const pageFields = {
  pageSize: optional(u16("maximum number of rows in the page, 1 to 1,000; 100 by default")),
  fromUs: optional(u53("beginning of the time range, inclusive", "microseconds since 1970")),
  toUs: optional(u53("end of the time range, exclusive", "microseconds since 1970")),
  cursor: optional(ascii(32, "`cursor` of the previous page; absent for the first page")),
};
/** Field of a reply that has pages. */
export const cursor = optional(
  ascii(32, "`cursor` of the request for the next page; absent on the last page"),
);

/** Field of a reply that may lack earlier events. */
export const completeSinceUs = optional(
  u53("beginning of the known history; absent if the history is complete", "microseconds since 1970"),
);

/** Sets `completeSinceUs` in a reply, unless the history is complete. */
export function tellGap(reply: { completeSinceUs: number }, history: History): void {
  if (history.completeSinceUs > 0) reply.completeSinceUs = history.completeSinceUs;
}

export const pageRejections = {
  BadCursor: { code: 100, doc: "The cursor is invalid. Use the one from the previous page." },
  BadLimit: { code: 101, doc: "A page has 1 to 1,000 rows[, not {value}]." },
};

/** Field of a query whose rows stand for days. */
export const timeZone = optional(
  ascii(40, "time zone that defines the days, such as Europe/Berlin; UTC by default"),
);

export const clockRejections = {
  BadTimeZone: { code: 102, doc: "The time zone is unknown. Use an IANA name, such as Europe/Berlin." },
};

/** A decoded query with the fields of `pageFields`. */
export interface PageQuery {
  readonly hasPageSize: boolean;
  readonly pageSize: number;
  readonly hasFromUs: boolean;
  readonly fromUs: number;
  readonly hasToUs: boolean;
  readonly toUs: number;
  readonly hasCursor: boolean;
  readonly cursor: string;
}

export interface EventPage {
  readonly events: readonly KeptEvent[];
  /** Cursor of the next page; undefined on the last one. */
  readonly cursor: string | undefined;
  /** First event of the next page, if it was read. */
  readonly next?: EventCursor;
}

/**
 * Reads the events that a query asks for, of one value of a channel's key, the newest first.
 * @param begin reads from this cursor on instead, the oldest first
 * @returns undefined if the query is rejected
 */
export function readPage(
  history: History,
  channel: Pick<ChannelEvents, "newest" | "oldest">,
  key: number,
  query: PageQuery,
  context: Context,
  isWanted: (event: KeptEvent) => boolean = () => true,
  begin?: EventCursor,
): EventPage | undefined {
  if (begin !== undefined) return readPageAfter(history, channel, key, query, context, isWanted, begin);
  const limit = limitOf(query, context);
  if (limit === undefined) return undefined;
  const before = pageCursorOf(history, query, context);
  if (before === "rejected") return undefined;
  const toUs = query.hasToUs ? query.toUs : Infinity;
  const fromUs = query.hasFromUs ? query.fromUs : 0;
  const events: KeptEvent[] = [];
  let read = 0;
  let last: EventCursor | undefined;
  for (const event of channel.newest(key, before)) {
    if (event.timeUs < fromUs) break;
    // The rows of one event are read together, because the next page begins before its cursor.
    const isNext = last?.position !== event.position || last.step !== event.step;
    if (isNext && read >= EVENTS_READ_MAX) return { events, cursor: cursorOf(last!) };
    if (event.timeUs < toUs && isWanted(event)) {
      if (events.length === limit) return { events, cursor: cursorOf(events[limit - 1]), next: event };
      events.push(event);
    }
    last = event;
    read++;
  }
  return { events, cursor: undefined };
}

function readPageAfter(
  history: History,
  channel: Pick<ChannelEvents, "newest" | "oldest">,
  key: number,
  query: PageQuery,
  context: Context,
  isWanted: (event: KeptEvent) => boolean,
  begin: EventCursor,
): EventPage | undefined {
  const limit = limitOf(query, context);
  if (limit === undefined) return undefined;
  const after = query.hasCursor ? pageCursorOf(history, query, context) : begin;
  if (after === "rejected") return undefined;
  const toUs = query.hasToUs ? query.toUs : Infinity;
  const fromUs = query.hasFromUs ? query.fromUs : 0;
  const events: KeptEvent[] = [];
  let read = 0;
  let last = begin;
  for (const event of channel.oldest(key, after)) {
    if (event.timeUs >= toUs) break;
    if (events.length === limit || read === EVENTS_READ_MAX) return { events, cursor: cursorOf(last) };
    if (event.timeUs >= fromUs && isWanted(event)) events.push(event);
    last = event;
    read++;
  }
  return { events, cursor: undefined };
}

/** Returns the cursor before which the page's events are; undefined for the end of the list. */
export function pageCursorOf(
  history: History,
  query: PageQuery,
  context: Context,
): EventCursor | "rejected" | undefined {
  if (!query.hasCursor) return query.hasToUs ? history.placeAt(query.toUs) : undefined;
  const place = parseCursor(query.cursor);
  if (place !== undefined) return place;
  context.reject(pageRejections.BadCursor.code);
  return "rejected";
}

/** @returns undefined if the query is rejected */
export function limitOf(
  query: Pick<PageQuery, "hasPageSize" | "pageSize">,
  context: Context,
): number | undefined {
  const limit = query.hasPageSize ? query.pageSize : PAGE_ROWS;
  if (limit >= 1 && limit <= PAGE_ROWS_MAX) return limit;
  context.reject(pageRejections.BadLimit.code, limit);
  return undefined;
}

export function cursorOf({ position, step }: EventCursor): string {
  return `${position}.${step}`;
}

function parseCursor(text: string): EventCursor | undefined {
  const match = /^(\d{1,16})\.(\d{1,5})$/.exec(text);
  return match === null ? undefined : { position: Number(match[1]), step: Number(match[2]) };
}

export interface RowPage<Row> {
  readonly rows: readonly Row[];
  /** Cursor of the next page; undefined on the last one. */
  readonly cursor: string | undefined;
}

/**
 * Reads a page of rows whose keys begin with `begin` and go on with numbers.
 * @returns undefined if the query is rejected
 */
export function readRows<Row extends object>(
  table: Pick<Table<Row>, "range">,
  begin: RowKey,
  query: Pick<PageQuery, "hasPageSize" | "pageSize" | "hasCursor" | "cursor">,
  context: Context,
  isWanted: (row: Row, key: RowKey) => boolean = () => true,
  isReverse = false,
): RowPage<Row> | undefined {
  const limit = limitOf(query, context);
  if (limit === undefined) return undefined;
  const isCursor = !query.hasCursor || ROW_CURSOR.test(query.cursor);
  if (!isCursor) {
    context.reject(pageRejections.BadCursor.code);
    return undefined;
  }
  const place = query.hasCursor ? [...begin, ...query.cursor.split(".").map(Number)] : begin;
  const end = [...begin, Number.MAX_SAFE_INTEGER];
  const rows: Row[] = [];
  let read = 0;
  const range = isReverse ? { from: begin, to: query.hasCursor ? place : end } : { from: place, to: end };
  let last: RowKey = begin;
  for (const { key, value } of table.range({ ...range, isReverse })) {
    const cursor = (isReverse ? last : key).slice(begin.length).join(".");
    if (rows.length === limit || read === EVENTS_READ_MAX) return { rows, cursor };
    if (isWanted(value, key)) rows.push(value);
    last = key;
    read++;
  }
  return { rows, cursor: undefined };
}

const ROW_CURSOR = /^\d{1,16}(\.\d{1,16}){0,3}$/;
