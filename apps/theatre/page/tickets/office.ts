import type { Reply } from "@lockstep/web/page/session/reply.ts";
import type { LockstepError, ticketing } from "../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";

import type { PriceSplit } from "../../client/price-split.ts";
import { holdBestPlaces } from "../../client/seat-choice.ts";
import { hallDateText } from "../hall-date.ts";
import type { Buyer } from "../orders/buyer.ts";
import { refusalText } from "../refusal-text.ts";
import { ticketsText } from "../orders/order-texts.ts";
import type { Guests } from "../box-office/purchase/held-places.tsx";
import { moneyText } from "../box-office/purchase/money.ts";
import { selectedShowId, showFeed, type ShowFeed } from "../box-office/show-feed.ts";
import { namedRefusal } from "../box-office/products/catalogue.ts";
import type { WantedLine } from "../box-office/products/wanted-lines.ts";
import { SeatClicks } from "../box-office/hall/seat-clicks.ts";
import { unless } from "../orders/show-titles.ts";
import { counterGuest, keepCounterGuest } from "./counter-guest.ts";
import type { PrintableTicket } from "./ticket-sheet.tsx";
import { type Answer, answered } from "@lockstep/web/page/session/answered.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { partsOf, refundText } from "../orders/refund-text.ts";

/** Request of a guest at the window. */
export interface GuestRequest {
  readonly seatCount: number;
  readonly wheelchairCount: number;
  readonly sectionNumber: number;
}

export type Hold = Reply<"ticketing.hold">;

/** Places that are held for the guest at the window until payment. */
export const offer: Signal<Hold | undefined> = signal();

/** Returns to the guest whose seats were held before a reload or a visit to another screen, unless they have an order now. */
export function restoreOffer(): () => void {
  const stop = effect(() => {
    const [from, holdId] = [client.value, counterGuest()?.holdId];
    if (from === undefined || !isOnline.value || holdId === undefined || offer.peek() !== undefined) return;
    // A hold that ended long ago is unknown.
    void showingFailure("the held seats", from.query("ticketing.hold", { holdId })).then((hold) => {
      if (hold === undefined || offer.peek() !== undefined) return;
      keepOffer(
        hold.status === "pending" && (hold.orderId ?? hold.paymentId) === undefined ? hold : undefined,
      );
    });
  });
  return () => {
    stop();
    offer.value = undefined;
  };
}

function keepOffer(hold: Hold | undefined): void {
  if (hold?.holdId !== counterGuest()?.holdId) {
    keepCounterGuest(hold && { holdId: hold.holdId, name: "", mail: "" });
  }
  offer.value = hold;
}

/** Tickets of the last sale, to be printed for the guest. */
export const soldTickets: Signal<readonly PrintableTicket[]> = signal([]);
/** Order of the last sale or reservation. */
export const lastOrderId: Signal<string | undefined> = signal();
/** Result of the last sale or refund. */
export const answer: Signal<Answer | undefined> = signal();

export function complain({ message }: Error): void {
  answer.value = { isRefusal: true, text: message };
}

/** Clicks on the seat map of the selected show. */
export const clicks: SeatClicks = new SeatClicks(
  () => (offer.value?.showId === selectedShowId.value ? offer.value.seats.map(({ seat }) => seat) : []),
  holdSeats,
);

/** Rejections of a hold that has expired, or that someone else has ended. */
const HOLD_ENDED = ["HOLD_TIMED_OUT", "HOLD_VOIDED", "HOLD_POSTED", "UNKNOWN_HOLD", "SHOW_CANCELLED"];

/** The holds of the counter are in the account that the show pays, because cash belongs to the venue. */
const ofVenue = ({ showId, payeeAccountId }: ShowFeed["show"]): { showId: number; accountId: number } => ({
  showId,
  accountId: payeeAccountId,
});

/** Gives the guest at the window exactly these seats of the selected show. */
async function holdSeats(indexes: readonly number[]): Promise<void> {
  const [from, hold, { show }] = [client.peek()!, offer.peek(), showFeed.peek()!];
  if (indexes.length === 0) return release();
  const seats = indexes.map((seat) => ({ seat }));
  const isOfShow = hold?.showId === show.showId;
  if (isOfShow && hold.lines.length > 0) throw new Error("Finish or release the products first.");
  if (isOfShow && hold.sectionNumber !== undefined) {
    throw new Error("Finish or release the general-admission tickets first.");
  }
  const changed = isOfShow
    ? await from
        .command("ticketing.exchange-hold", { holdId: hold.holdId, seats })
        .catch(unless(...HOLD_ENDED))
    : undefined;
  await serve(changed ?? (await from.command("ticketing.hold-seats", { ...ofVenue(show), seats })));
}

export async function findPlaces(
  { show, hall }: Pick<ShowFeed, "show" | "hall">,
  { sectionNumber, ...party }: GuestRequest,
): Promise<void> {
  const sections = hall.sections.map(({ number, capacity }) => ({ number, isArea: capacity > 0 }));
  await serve(await holdBestPlaces(client.peek()!, { ...ofVenue(show), ...party }, sections, sectionNumber));
}

/** Gives the guest at the window exactly these products. */
export async function holdProducts(
  { show, catalogue }: ShowFeed,
  lines: readonly WantedLine[],
): Promise<void> {
  try {
    await holdLines(show, lines);
  } catch (error) {
    throw namedRefusal(error, catalogue.peek());
  }
}

/** The same for a show that the screen has not loaded, whose rejections name no product. */
export async function holdLines(show: ticketing.ShowDetails, lines: readonly WantedLine[]): Promise<void> {
  const [from, hold] = [client.peek()!, offer.peek()];
  const changed =
    hold?.showId === show.showId
      ? await from
          .command("ticketing.change-products", { holdId: hold.holdId, lines })
          .catch(unless(...HOLD_ENDED))
      : undefined;
  await serve(changed ?? (await from.command("ticketing.hold-products", { ...ofVenue(show), lines })));
}

/** Makes a hold that of the guest at the window, and releases any other that the guest had. */
async function serve({ holdId }: ticketing.HoldPlaced): Promise<void> {
  const hold = await client.peek()!.query("ticketing.hold", { holdId });
  const released = offer.peek()?.holdId === holdId ? undefined : release();
  keepOffer(hold);
  await released;
}

/** Opens the order that has a seat. @returns a sentence if there is none */
export async function openSeat(feed: ShowFeed, seat: number): Promise<string> {
  const { orderId } = await client.peek()!.query("ticketing.seat-holder", { showId: feed.show.showId, seat });
  if (orderId === undefined) {
    throw new Error(`${feed.nameOf(seat)} is held for a guest who is still choosing.`);
  }
  location.hash = `orders/${orderId}`;
  return "";
}

export async function chooseGuests({ holdId }: Hold, guests: Guests): Promise<void> {
  await client.peek()!.command("ticketing.choose-price-types", { holdId, guests });
}

/** Reads the price of the held places again. */
export async function reloadOffer({ holdId }: Hold): Promise<string> {
  const hold = await client.peek()!.query("ticketing.hold", { holdId });
  if (offer.peek()?.holdId === holdId) offer.value = hold;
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
  const { holdId, showId, seats, seatCount, lines, amount } = hold;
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
  const products = Array.from(
    Map.groupBy(lines, ({ productName }) => productName),
    ([productName, { length }]) => `${length} × ${productName}`,
  );
  const places =
    seats.length === 0
      ? [products.join("; ") || ticketsText(seatCount)]
      : seats.map(({ seat }) => feed.nameOf(seat));
  const area = feed.hall.sections.find(({ number }) => number === hold.sectionNumber);
  soldTickets.value = Array.from({ length: seatCount }, (_, nth) => {
    const ticketId = String(BigInt(firstTicketId) + BigInt(nth));
    return {
      ticketId,
      showId,
      place: lines[nth]?.productName ?? area?.name ?? places[nth]!,
      guest: buyer.name,
    };
  });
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
    return ` Check the buyer on the order’s page: ${refusalText(error)}`;
  }
}

/** Puts the places of the guest at the window back on sale. */
export async function release(): Promise<void> {
  const holdId = offer.peek()?.holdId;
  keepOffer(undefined);
  if (holdId === undefined) return;
  await client
    .peek()!
    .command("ticketing.release-hold", { holdId })
    .catch(unless(...HOLD_ENDED));
}

/** Refunds a ticket with its add-ons. @returns instructions for returning the money */
export async function refund(feed: ShowFeed, ticketId: string, addOnIds: readonly string[]): Promise<string> {
  const [from, tickets] = [client.peek()!, [ticketId, ...addOnIds].map((each) => ({ ticketId: each }))];
  const made =
    addOnIds.length === 0
      ? await from.command("ticketing.refund-tickets", { ticketId, ticketCount: 1 })
      : await from.command("ticketing.return-tickets", { tickets });
  return `Ticket ${ticketId}: ${refundText(partsOf(made), feed.show.assetId)}`;
}

/** @returns instructions for returning the money, if the guest has paid */
export async function voidSale(
  sold: readonly { readonly ticketId: string }[],
  assetId: number,
): Promise<string> {
  const tickets = sold.map(({ ticketId }) => ({ ticketId }));
  const made = await client.peek()!.command("ticketing.void-sale", { tickets });
  const ifPaid = made.amount === 0 ? "" : " If the guest has not paid, pay nothing.";
  return `The sale is undone. ${refundText(partsOf(made), assetId)}${ifPaid}`;
}

export function act(work: () => Promise<string>): Promise<void> {
  soldTickets.value = [];
  lastOrderId.value = undefined;
  return answered(answer, async () => {
    try {
      return await work();
    } catch (error) {
      throw new Error(refusalText(error), { cause: error });
    }
  });
}
