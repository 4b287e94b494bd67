import { effect, type Signal, signal } from "@preact/signals";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { http } from "@lockstep/web/page/session/http.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import type { LockstepClient } from "../../client/index.ts";
import { hallOf, NO_HALL } from "../box-office/hall/hall.ts";
import { type Catalogue, catalogueOf } from "../box-office/products/catalogue.ts";
import { shows } from "../box-office/show-feed.ts";
import { unless } from "../orders/show-titles.ts";
import { canScan, loadReader } from "./camera.ts";
import { type Entrances, entrancesOf } from "./door-entrances.ts";
import { ticketsForDoor } from "./door-list.ts";
import { nearbyShows, offeredShows } from "./door-shows.ts";
import { storeChanges, type StoredDoor, storeDoor } from "./door-storage.ts";
import { hasKeptScan } from "./kept-scans.ts";
import { keepPageCopy } from "./page-copy.ts";
import { list, listedCounts, restoreList, showsAtDoor, syncScans, takeEntrances } from "./scans.ts";

/** Interval at which the lists are loaded anew, for refunds and exchanges. */
const LIST_MS = 300_000;
/** Interval at which scans are reported that the ticket office has not answered in time. */
const REPORT_MS = 5_000;

/** Shows whose tickets the user may not check: for an organiser, those of others. */
export const foreignShowIds: Signal<ReadonlySet<number>> = signal(new Set());

/** Keeps the door's list up to date, and reports the scans that the door has judged alone. */
export function followDoor(): () => void {
  void restoreList();
  return effect(() => {
    const [from, showIds] = [client.value, listedShowIds()];
    if (from === undefined || !isOnline.value) return undefined;
    // Without HTTPS, a browser neither checks signatures nor keeps pages.
    if (!isSecureContext) {
      for (const showId of showIds) void showingFailure("the entrances", loadEntrances(from, showId));
      return undefined;
    }
    const stop = new AbortController();
    const load = (): void => void showingFailure("the list for offline scans", loadLists(from, stop.signal));
    load();
    const timers = [setInterval(load, LIST_MS), setInterval(() => void syncScans(), REPORT_MS)];
    const subscriptions = showIds.map((showId) =>
      from.subscribe(
        { channel: "ticketing.door", key: showId },
        {
          onEvent: ({ body }) => {
            if (hasKeptScan(body.ticketId)) return;
            list.takeScan({ ...body, insideOf: body.insideOf.map(({ sectionNumber }) => sectionNumber) });
            storeChanges(list.changes());
          },
          onError: () => undefined, // An organiser may not follow the shows of others.
        },
      ),
    );
    return () => {
      stop.abort();
      for (const timer of timers) clearInterval(timer);
      for (const subscription of subscriptions) subscription.close();
    };
  });
}

/** Includes today's other shows, because the usher may turn to one while the network is away. */
function listedShowIds(): number[] {
  return [
    ...new Set([...showsAtDoor(), ...nearbyShows(shows.value, clusterNowUs()).map(({ showId }) => showId)]),
  ];
}

async function loadLists(from: LockstepClient, stop: AbortSignal): Promise<void> {
  await restoreList();
  const { publicKey } = (await http.peek()!.query("ticketing.ticket-key", {})) as unknown as {
    publicKey: string;
  };
  await list.trust(publicKey);
  await syncScans();
  const included = list.changes().filter(({ ticketId }) => !hasKeptScan(ticketId));
  const lists: StoredDoor["lists"][number][] = [];
  for (const showId of listedShowIds()) {
    const [catalogue, entrances] = await loadEntrances(from, showId);
    const tickets = await ticketsForDoor(from, showId, catalogue).catch(unless("FORBIDDEN"));
    if (tickets === undefined) foreignShowIds.value = new Set(foreignShowIds.peek()).add(showId);
    else lists.push({ showId, tickets, entrances });
  }
  const chartIds = new Set(shows.peek().map(({ chartId }) => chartId));
  const halls = await Promise.all(Array.from(chartIds, (chartId) => hallOf(from, chartId)));
  if (stop.aborted || lists.length === 0) return;
  for (const { showId, tickets } of lists) list.takeAll(showId, tickets, included);
  list.keepChangesOf(offeredShows(shows.peek(), clusterNowUs()).map(({ showId }) => showId));
  await storeDoor({ publicKey, shows: shows.peek(), halls, lists });
  if (stop.aborted) return;
  storeChanges(list.changes());
  if (canScan) await loadReader();
  await keepPageCopy();
  listedCounts.value = new Map(lists.map(({ showId, tickets }) => [showId, tickets.length]));
}

async function loadEntrances(from: LockstepClient, showId: number): Promise<[Catalogue, Entrances]> {
  const catalogue = await catalogueOf(from, showId);
  const entrances = entrancesOf(
    catalogue,
    shows.peek().find((show) => show.showId === showId)?.chartId !== NO_HALL,
  );
  takeEntrances(showId, entrances);
  return [catalogue, entrances];
}
