import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { BUSY_SHOW_ID } from "@lockstep/domain/ticketing/halls/demo-shows";
import { actionComplaint, actOn } from "@lockstep/web/page/cluster/node-actions.ts";
import { leaderId, nodes } from "@lockstep/web/page/session/nodes.ts";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import { demoGuest } from "../../client/demo-guests.ts";
import type { LockstepClient, ticketing } from "../../client/index.ts";

/** They buy two seats on average, so the demo's hall has room for all. */
const GUESTS = 140;
const GUEST_MS = 70;
/** Guests who come before the kill begins. */
const GUESTS_BEFORE = 30;

export interface RushWatcher {
  onAnnounced(showId: number): void;
  onProgress(text: string): void;
}

export interface RushOutcome {
  /** Purchases that the cluster has acknowledged, and their seats. */
  readonly orderCount: number;
  readonly seatCount: number;
  /** Acknowledged tickets that the show does not have. */
  readonly lostCount: number;
  /** Tickets for a seat that has another one. */
  readonly twiceCount: number;
}

/** Sells an extra date of the demo's busy show to a crowd, kills the leader meanwhile, and starts that node again. */
export async function rushThroughFailover(from: LockstepClient, watcher: RushWatcher): Promise<RushOutcome> {
  const leader = nodes.peek().find(({ nodeId }) => nodeId === leaderId.peek());
  if (leader === undefined || nodes.peek().some(({ report }) => report?.isCutOff !== false)) {
    throw new Error("The rush needs all nodes. Bring the missing one back on the Cluster screen.");
  }
  const showId = await announceExtraDate(from);
  watcher.onAnnounced(showId);
  watcher.onProgress(`${GUESTS} guests are rushing for an extra date…`);

  async function failOver(): Promise<void> {
    await sleep(GUESTS_BEFORE * GUEST_MS);
    watcher.onProgress(`Killing the leader, node ${leader!.nodeId}, while ${GUESTS} guests are buying…`);
    await actOn(leader!, "kill");
    if (actionComplaint.peek() === undefined) await actOn(leader!, "start");
    if (actionComplaint.peek() !== undefined) throw new Error(actionComplaint.peek());
  }
  const guests = Array.from({ length: GUESTS }, (_, nth) =>
    sleep(nth * GUEST_MS).then(() => buy(from, showId, nth)),
  );
  const [purchases] = await Promise.all([Promise.all(guests), failOver()]);

  const { tickets } = await from.query("ticketing.tickets-of-show", { showId });
  const issued = new Set(tickets.map(({ ticketId }) => Number(ticketId)));
  const acknowledged = purchases.flatMap(({ firstTicketId, ticketCount }) =>
    Array.from({ length: ticketCount }, (_, nth) => Number(firstTicketId) + nth),
  );
  return {
    orderCount: purchases.length,
    seatCount: acknowledged.length,
    lostCount: acknowledged.filter((ticketId) => !issued.has(ticketId)).length,
    twiceCount: tickets.length - new Set(tickets.map(({ seat }) => seat)).size,
  };
}

/** A date of its own gives each rush an empty hall. @returns its id */
async function announceExtraDate(from: LockstepClient): Promise<number> {
  const { shows } = await from.query("ticketing.shows", {});
  const { showId } = await from.query("ticketing.next-show-id", {});
  const startsAt = Math.max(...shows.map((show) => show.startsAt ?? 0)) + DAY_US;
  await from.command("ticketing.repeat-show", { showId: BUSY_SHOW_ID, dates: [{ showId, startsAt }] });
  return showId;
}

/** The client repeats each command at the next leader, under the same idempotency key. */
async function buy(from: LockstepClient, showId: number, nth: number): Promise<ticketing.HoldBought> {
  const party = { showId, accountId: accountId.peek(), seatCount: 1 + (nth % 3) };
  const { holdId } = await from.command("ticketing.hold-best-available", party);
  const bought = await from.command("ticketing.buy-hold", { holdId });
  await from.command("ticketing.change-order", {
    orderId: bought.orderId!,
    name: demoGuest(nth).name,
    mail: "",
  });
  return bought;
}

const sleep = (durationMs: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, durationMs));
