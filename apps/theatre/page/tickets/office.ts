import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { type LockstepClient, LockstepError, type ticketing } from "../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";

import type { PriceSplit } from "../../client/price-split.ts";
import { holdBestPlaces } from "../../client/seat-choice.ts";
import { hallDateText } from "../hall-date.ts";
import type { Buyer } from "../orders/buyer.ts";
import { ticketsText } from "../orders/order-texts.ts";
import type { Guests } from "../box-office/purchase/held-places.tsx";
import { moneyText } from "../box-office/purchase/money.ts";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { type Answer, answered } from "@lockstep/web/page/session/answered.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { showingFailure, unlessRefused } from "@lockstep/web/page/session/failed-loads.ts";
import { partsOf, refundText } from "../orders/refund-text.ts";

export type OfficeTicket = ticketing.ShowTicketList["tickets"][number] & {
  /** Custom fields of its purchase, such as `Membership number: 7`; empty for none. */
  readonly answers: string;
};

/** In place of a section's number: the whole hall. */
export const ANYWHERE = 0;

/** Request of a guest at the window. */
export interface GuestRequest {
  readonly seatCount: number;
  readonly wheelchairCount: number;
  readonly sectionNumber: number;
  /** `F 12, F 13`; empty unless the guest names the seats. */
  readonly seatNames: string;
}

export type Hold = Reply<"ticketing.hold">;

/** Tickets of the selected show, newest first; an organizer may not see those of others. */
export const tickets: Signal<readonly OfficeTicket[] | "loading" | "refused"> = signal("loading");
/** Places that are held for the guest at the window until payment. */
export const offer: Signal<Hold | undefined> = signal();
/** Keeps the hold for the guest at the window over a reload. */
const KEPT_OFFER = "lockstep.offer";

/** Returns to the guest whose seats were held before a reload. */
export function restoreOffer(): () => void {
  return effect(() => {
    const from = client.value;
    const holdId = sessionStorage.getItem(KEPT_OFFER);
    if (from === undefined || !isOnline.value || holdId === null || offer.peek() !== undefined) return;
    // A hold that ended long ago is unknown.
    void showingFailure("the held seats", from.query("ticketing.hold", { holdId })).then(
      (hold) => hold && keepOffer(hold.status === "pending" ? hold : undefined),
    );
  });
}

function keepOffer(hold: Hold | undefined): void {
  offer.value = hold;
  if (hold === undefined) sessionStorage.removeItem(KEPT_OFFER);
  else sessionStorage.setItem(KEPT_OFFER, hold.holdId);
}

/** Tickets of the last sale, to be printed for the guest. */
export const soldTickets: Signal<readonly OfficeTicket[]> = signal([]);
/** Order of the last sale or reservation. */
export const lastOrderId: Signal<string | undefined> = signal();
/** Result of the last sale or refund. */
export const answer: Signal<Answer | undefined> = signal();

export function complain({ message }: Error): void {
  answer.value = { isRefusal: true, text: message };
}

/** Holds places for the account that the show pays, because cash belongs to the venue. */
export async function findPlaces(
  { show, hall }: Pick<ShowFeed, "show" | "hall">,
  request: GuestRequest,
): Promise<string> {
  const from = client.peek()!;
  const { sectionNumber, seatNames, seatCount, wheelchairCount } = request;
  const own = { showId: show.showId, accountId: show.payeeAccountId };
  const sections = hall.sections.map(({ number, capacity }) => ({ number, isArea: capacity > 0 }));
  const { holdId } =
    seatNames !== ""
      ? await from.command("ticketing.hold-seats", { ...own, seatNames })
      : await holdBestPlaces(from, { ...own, seatCount, wheelchairCount }, sections, sectionNumber);
  keepOffer(await from.query("ticketing.hold", { holdId }));
  return "";
}

export async function chooseGuests(hold: Hold, guests: Guests): Promise<string> {
  await client.peek()!.command("ticketing.choose-price-types", { holdId: hold.holdId, guests });
  return reloadOffer(hold);
}

/** Reads the price of the held places again. */
export async function reloadOffer({ holdId }: Hold): Promise<string> {
  offer.value = await client.peek()!.query("ticketing.hold", { holdId });
  return "";
}

/** @returns the message for the guest */
export async function sell(
  feed: ShowFeed,
  hold: Hold,
  { prepaidAmount, dueAmount, isBinding }: PriceSplit,
  buyer: Buyer,
  isByCard: boolean,
): Promise<string> {
  const { holdId, showId, seats, seatCount, amount } = hold;
  const { firstTicketId, orderId } = await client
    .peek()!
    .command("ticketing.sell-hold", {
      holdId,
      guestName: buyer.name,
      isByCard,
      ...(isBinding && { dueAmount }),
    })
    .catch(async (error: LockstepError) => {
      if (error.code === "PRICE_CHANGED") await reloadOffer(hold); // The gift card was used meanwhile.
      throw error;
    });
  keepOffer(undefined);
  const trouble = orderId === undefined || buyer.mail === "" ? "" : await tellBuyer(orderId, buyer);
  lastOrderId.value = orderId;
  await loadTickets(showId);
  const first = BigInt(firstTicketId);
  soldTickets.value = ticketsNow().filter(({ ticketId }) => {
    return BigInt(ticketId) >= first && BigInt(ticketId) < first + BigInt(seatCount);
  });
  const places = seats.length === 0 ? [ticketsText(seatCount)] : seats.map(({ seat }) => feed.nameOf(seat));
  const share = prepaidAmount === 0 ? "" : ` The gift card has paid ${moneyText(feed, prepaidAmount)}.`;
  return `Sold for ${moneyText(feed, amount)}: ${places.join(", ")}.${share}${trouble}`;
}

/** Reserves the places for a guest who pays later, such as one on the telephone. @returns the message for the guest */
export async function reserve(
  feed: ShowFeed,
  { holdId }: Hold,
  buyer: Buyer,
  payBy: number | undefined,
): Promise<string> {
  if (buyer.name === "") throw new Error("Enter the guest’s name, so that the reservation can be found.");
  if (payBy === undefined) throw new Error("Enter the time by which the guest pays.");
  const from = client.peek()!;
  const { deadline } = await from.command("ticketing.reserve-hold", { holdId, payBy });
  const { orderId } = await from.query("ticketing.hold", { holdId });
  keepOffer(undefined);
  const reserved = `Reserved until ${hallDateText(deadline, feed.hall.timeZone)}`;
  if (orderId === undefined) return `${reserved}, as hold ${holdId}.`; // Before version 4.
  const trouble = await tellBuyer(orderId, buyer);
  lastOrderId.value = orderId;
  const { dueAmount } = await from.query("ticketing.order", { orderId });
  return `${reserved}, as order ${orderId}. ${moneyText(feed, dueAmount)} is due.${trouble}`;
}

/** Names the buyer of a new order, and emails it. @returns a sentence if that fails, because the order stands all the same */
async function tellBuyer(orderId: string, buyer: Buyer): Promise<string> {
  const from = client.peek()!;
  try {
    await from.command("ticketing.change-order", { orderId, ...buyer });
    if (buyer.mail !== "") await from.command("ticketing.resend-order", { orderId });
    return "";
  } catch (error) {
    return ` Check the buyer on the order’s page: ${(error as Error).message}`;
  }
}

/** Frees the window for the next guest. The seats stay held. */
export function handOver(): void {
  keepOffer(undefined);
}

export async function release({ holdId }: Hold): Promise<string> {
  keepOffer(undefined);
  await client.peek()!.command("ticketing.release-hold", { holdId });
  return "";
}

/** @returns instructions for returning the money */
export async function refund(feed: ShowFeed, ticketId: string): Promise<string> {
  const made = await client.peek()!.command("ticketing.refund-tickets", { ticketId, ticketCount: 1 });
  await loadTickets(feed.show.showId);
  return `Ticket ${ticketId}: ${refundText(partsOf(made), feed.show.assetId)}`;
}

function ticketsNow(): readonly OfficeTicket[] {
  return typeof tickets.peek() === "string" ? [] : (tickets.peek() as readonly OfficeTicket[]);
}

export async function loadTickets(showId: number): Promise<void> {
  const from = client.peek();
  if (from === undefined || !isOnline.peek() || showId === 0) return;
  const asked = ticketsOf(from, showId).catch(
    (error: unknown) => unlessRefused(error) ?? ("refused" as const),
  );
  tickets.value = (await showingFailure("the tickets", asked)) ?? "loading";
}

async function ticketsOf(from: LockstepClient, showId: number): Promise<OfficeTicket[]> {
  const answers = await answersOf(from, showId);
  const list: OfficeTicket[] = [];
  for (let isLast = false; !isLast;) {
    const after = list.at(-1)?.ticketId;
    const page = await from.query("ticketing.tickets-of-show", {
      showId,
      ...(after === undefined ? {} : { afterTicketId: after }),
    });
    list.push(...page.tickets.map((ticket) => ({ ...ticket, answers: answers.get(ticket.ticketId) ?? "" })));
    ({ isLast } = page);
  }
  return list.toReversed();
}

export function act(work: () => Promise<string>): Promise<void> {
  soldTickets.value = [];
  lastOrderId.value = undefined;
  return answered(answer, async () => {
    try {
      return await work();
    } catch (error) {
      throw new Error((error as Error).message, { cause: error });
    }
  });
}

/** Loads the custom fields of a show's tickets as text, by ticket. Those of a removed extension have no label any more. */
async function answersOf(from: LockstepClient, showId: number): Promise<ReadonlyMap<string, string>> {
  const answers = new Map<string, string>();
  try {
    const { fields } = await from.query("ticketing.custom-fields", {});
    const labels = new Map(fields.map(({ name, label }) => [name, label]));
    for (let afterTicketId: string | undefined, isLast = false; !isLast;) {
      const page = await from.query("ticketing.ticket-fields", {
        showId,
        ...(afterTicketId !== undefined && { afterTicketId }),
      });
      for (const { ticketId, customFields = {} } of page.tickets) {
        const lines = Object.entries(customFields).map(
          ([name, value]) => `${labels.get(name) ?? name}: ${inWords(value)}`,
        );
        answers.set(ticketId, lines.join(" · "));
      }
      afterTicketId = page.tickets.at(-1)?.ticketId;
      ({ isLast } = page);
    }
  } catch (error) {
    // An usher may not read them, and the active version may have none. The list of tickets reports any other trouble.
    if (!(error instanceof LockstepError)) throw error;
  }
  return answers;
}

const inWords = (value: unknown): string =>
  typeof value === "boolean" ? (value ? "yes" : "no") : String(value);
