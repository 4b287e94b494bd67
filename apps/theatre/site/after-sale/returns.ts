import { HOUR_US } from "@lockstep/domain/contract/values/wall-clock";
import { RejectedError } from "@lockstep/gateway/problem";
import type { Venue } from "../venue.ts";
import type { Office } from "../office.ts";
import type { Performance } from "../programme.ts";

/** Returns the time until which guests may give back tickets for a show; undefined if it has passed. */
export function returnableUntil(
  { returns }: Venue,
  { show }: Performance,
  nowUs: number,
): number | undefined {
  if (returns === false || show.phase === "cancelled") return undefined;
  const until = (show.startsAt ?? Infinity) - returns.untilHours * HOUR_US;
  return until > nowUs ? until : undefined;
}

/** True if guests may still exchange or offer their tickets for a show: until it begins. */
export const isChangeable = ({ show }: Performance, nowUs: number): boolean =>
  (show.startsAt ?? Infinity) > nowUs;

/** Returns the amount that the venue keeps of each ticket, in minor units. */
export function returnFee({ returns }: Venue, { asset }: Performance): number {
  return returns === false ? 0 : Math.round((returns.fee ?? 0) * 10 ** asset.decimals);
}

/** Takes tickets back and refunds them. Those that were paid in different ways need a command each. */
export async function takeBack(
  staff: Office,
  ticketIds: readonly string[],
  keptAmount: number,
): Promise<void> {
  const take = (ids: readonly string[]): Promise<unknown> =>
    staff.command("ticketing.return-tickets", { keptAmount, tickets: ids.map((ticketId) => ({ ticketId })) });
  try {
    await take(ticketIds);
  } catch (error) {
    if (!(error instanceof RejectedError) || error.code !== "NOT_ONE_PURCHASE") throw error;
    for (const ticketId of ticketIds) await take([ticketId]);
  }
}
