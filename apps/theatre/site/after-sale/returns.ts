import { HOUR_US, MINUTE_US } from "@lockstep/domain/contract/values/wall-clock";
import { RejectedError } from "@lockstep/gateway/problem";
import type { Venue } from "../venue.ts";
import { type Office, unlessInactive } from "../office.ts";
import type { Performance } from "../programme.ts";
import { type GuestTicket, type TicketsOfPerformance, withAddOns } from "../guest-tickets.ts";
import { productOf } from "../products/catalogue.ts";

/** Returns the time at which the first of some tickets admits; infinite without a date. */
export const startOf = (tickets: readonly GuestTicket[]): number =>
  Math.min(...tickets.map(({ startsAt = Infinity }) => startsAt));

/** Returns the time until which guests may return tickets that admit from `startsAt`; undefined if it has passed. */
export function returnableUntil(
  { returns }: Venue,
  { show }: Performance,
  startsAt: number | undefined,
  nowUs: number,
): number | undefined {
  if (returns === false || show.phase === "cancelled") return undefined;
  const until = (startsAt ?? Infinity) - returns.untilHours * HOUR_US;
  return until > nowUs ? until : undefined;
}

/** True if guests may still reserve or offer tickets for a show: until it begins, or an event ends. */
export const isChangeable = ({ show, isEvent }: Performance, nowUs: number): boolean =>
  ((isEvent ? show.endsAt : undefined) ?? show.startsAt ?? Infinity) > nowUs;

/** Names the text that says why the guest cannot exchange these tickets on the site, which has no cash to pay back. */
export const obstacleToExchange = (tickets: readonly GuestTicket[]): "changeAtBoxOffice" | undefined =>
  tickets.some(({ isPaidAtWindow }) => isPaidAtWindow) ? "changeAtBoxOffice" : undefined;

/**
 * Does the same for a return. The rest of a subscription would keep a discount that it no longer earns, and an exchange for
 * a later date must not open returns again.
 */
export function obstacleToReturn(
  { returns }: Venue,
  tickets: readonly GuestTicket[],
): "subscriptionKept" | "exchangedLate" | "changeAtBoxOffice" | undefined {
  if (tickets.some(({ isSubscription }) => isSubscription)) return "subscriptionKept";
  const noticeUs = returns === false ? 0 : returns.untilHours * HOUR_US;
  const isLate = tickets.some(
    ({ exchangeNoticeMinutes = Infinity }) => exchangeNoticeMinutes * MINUTE_US <= noticeUs,
  );
  return isLate ? "exchangedLate" : obstacleToExchange(tickets);
}

/** Refuses to leave an order, or for add-ons a ticket, with some of a product but fewer than its minimum, which earned the price. */
export function obstacleToLeaving(
  { performance, tickets }: TicketsOfPerformance,
  leaving: readonly GuestTicket[],
): "minimumKept" | undefined {
  const groupOf = ({ orderId = "", parentTicketId = "", productNumber }: GuestTicket): string =>
    `${orderId} ${parentTicketId} ${productNumber}`;
  const leavingIds = new Set(leaving.map(({ ticketId }) => ticketId));
  const kept = Map.groupBy(
    withAddOns(tickets).filter(({ ticketId }) => !leavingIds.has(ticketId)),
    groupOf,
  );
  const isShort = leaving.some(
    (ticket) =>
      (kept.get(groupOf(ticket))?.length ?? Infinity) <
      (productOf(performance, ticket.productNumber)?.countMin ?? 0),
  );
  return isShort ? "minimumKept" : undefined;
}

/** Returns the amount that the venue keeps of each ticket, in minor units. */
export function returnFee({ returns }: Venue, { asset }: Performance): number {
  return returns === false ? 0 : Math.round((returns.fee ?? 0) * 10 ** asset.decimals);
}

/** Asks what `takeBack` would refund, in minor units. Before version 9, it follows from the prices. */
export async function refundFor(
  staff: Office,
  tickets: readonly GuestTicket[],
  keptAmount: number,
): Promise<number> {
  const amounts = [...Map.groupBy(tickets, ({ accountId }) => accountId).values()].map(async (own) => {
    const asked = { keptAmount, tickets: own.map(({ ticketId }) => ({ ticketId })) };
    const quote = await unlessInactive(staff.query("ticketing.refund-quote", asked));
    return (
      quote?.amount ??
      own.reduce((sum, { price, feeAmount }) => sum + Math.max(0, price - feeAmount - keptAmount), 0)
    );
  });
  return (await Promise.all(amounts)).reduce((sum, amount) => sum + amount, 0);
}

/** Takes tickets back and refunds them. Those that were paid in different ways, or by different accounts, need a command each. */
export async function takeBack(
  staff: Office,
  tickets: readonly GuestTicket[],
  keptAmount: number,
): Promise<void> {
  const take = (own: readonly GuestTicket[]): Promise<unknown> =>
    staff.command("ticketing.return-tickets", {
      keptAmount,
      tickets: own.map(({ ticketId }) => ({ ticketId })),
    });
  try {
    await take(tickets);
  } catch (error) {
    if (!(error instanceof RejectedError) || !["NOT_ONE_PURCHASE", "NOT_ONE_ACCOUNT"].includes(error.code)) {
      throw error;
    }
    const families = Map.groupBy(tickets, ({ ticketId, parentTicketId }) => parentTicketId ?? ticketId);
    for (const family of families.values()) await take(family);
  }
}
