import type { LockstepClient, ticketing } from "../../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { staffFetch } from "../../staff-fetch.ts";

export interface Seat {
  /** Index in the chart, from 0, by which commands name the seat. */
  readonly index: number;
  readonly rowName: string;
  readonly label: string;
  readonly x: number;
  readonly y: number;
  readonly category: number;
  readonly isAccessible: boolean;
  readonly hasRestrictedView: boolean;
}

export interface Section {
  /** Number of the section, from 1. */
  readonly number: number;
  readonly name: string;
  readonly firstSeat: number;
  readonly seatCount: number;
  /** Places of a general-admission section; 0 for a section with seats. */
  readonly capacity: number;
  /** Price category of a general-admission section. */
  readonly category: number;
}

export interface Hall {
  readonly chartId: number;
  readonly name: string;
  /** Time zone of the hall; undefined if it has none. */
  readonly timeZone?: string;
  readonly seatCount: number;
  /** Point that the best seats face. */
  readonly focalX: number;
  readonly focalY: number;
  readonly sections: readonly Section[];
}

/** Chart of an event that sells only products. It has no sections, and the venue's time zone. */
export const NO_HALL = 0;

/** Halls loaded so far, by chart. */
export const knownHalls: Signal<ReadonlyMap<number, Hall>> = signal(new Map());

const halls = new Map<number, Promise<Hall>>();
const sectionSeats = new Map<string, Promise<readonly Seat[]>>();

/** Loads a hall. A sealed chart never changes, so each is loaded once. */
export function hallOf(client: LockstepClient, chartId: number): Promise<Hall> {
  return remember(halls, chartId, async () => {
    const hall = chartId === NO_HALL ? await noHall() : await loadHall(client, chartId);
    knownHalls.value = new Map([...knownHalls.peek(), [chartId, hall]]);
    return hall;
  });
}

/** Loads the seats of a section, in the order of the plan. */
export function seatsOf(
  client: LockstepClient,
  { chartId }: Hall,
  section: Section,
): Promise<readonly Seat[]> {
  return remember(sectionSeats, `${chartId} ${section.number}`, async () => {
    const seats: Seat[] = [];
    while (seats.length < section.seatCount) {
      const fromSeat = section.firstSeat + seats.length;
      const fields = { chartId, sectionNumber: section.number, fromSeat };
      const list = await client.query("ticketing.section-seats", fields, { consistency: "local" });
      if (list.seats.length === 0) break;
      seats.push(...list.seats.map((seat, at) => seatOf(seat, fromSeat + at)));
    }
    return seats;
  });
}

/** Groups seats by their rows' names, in the order of the plan. */
export function rowsOf(seats: readonly Seat[]): ReadonlyMap<string, readonly Seat[]> {
  const rows = new Map<string, Seat[]>();
  for (const seat of seats) {
    rows.getOrInsert(seat.rowName, []).push(seat);
  }
  return rows;
}

async function loadHall(client: LockstepClient, chartId: number): Promise<Hall> {
  const chart = await client.query("ticketing.chart", { chartId });
  return { ...chart, sections: chart.sections.map(sectionOf) };
}

/** The public site shows such an event by the venue's clock, so staff must not enter it by their own. */
async function noHall(): Promise<Hall> {
  const response = await staffFetch("/staff/time-zone", "application/json");
  if (!response.ok) throw new Error(`The venue’s time zone could not be loaded (status ${response.status}).`);
  const { timeZone } = (await response.json()) as { readonly timeZone: string };
  return { chartId: NO_HALL, name: "", timeZone, seatCount: 0, focalX: 0, focalY: 0, sections: [] };
}

function sectionOf(section: ticketing.ChartDetails["sections"][number], at: number): Section {
  const { name, firstSeat, seatCount, capacity, category = 0 } = section;
  return { number: at + 1, name, firstSeat, seatCount, capacity, category };
}

function seatOf(seat: ticketing.SectionSeatList["seats"][number], index: number): Seat {
  const { rowName, label, x, y, category, attributes } = seat;
  return {
    index,
    rowName,
    label,
    x,
    y,
    category,
    isAccessible: attributes.includes("accessible"),
    hasRestrictedView: attributes.includes("restrictedView"),
  };
}

/** Caches a value; after a failure, the next call loads it again. */
function remember<Key, Value>(
  known: Map<Key, Promise<Value>>,
  key: Key,
  load: () => Promise<Value>,
): Promise<Value> {
  let found = known.get(key);
  if (found === undefined) {
    found = load();
    found.catch(() => known.delete(key)); // The caller gets the error.
    known.set(key, found);
  }
  return found;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Extent {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/**
 * Returns the smallest rectangle with all points in it. It uses a loop, because a call cannot have that many arguments.
 */
export function extentOf(points: readonly Point[]): Extent {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const { x, y } of points) {
    left = Math.min(left, x);
    top = Math.min(top, y);
    right = Math.max(right, x);
    bottom = Math.max(bottom, y);
  }
  return { left, top, right, bottom };
}
