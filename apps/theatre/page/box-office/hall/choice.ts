import type { LockstepError, ticketing } from "../../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { dateText } from "@lockstep/web/page/units/time.ts";
import { loadHold, loadPayment, paymentOf, timedOut } from "../purchase/customer.ts";
import type { Guests } from "../purchase/held-places.tsx";
import { proveCustomer } from "../purchase/customer-proof.ts";
import { showFeed } from "../show-feed.ts";
import { lookForQueue } from "../waiting/queue.ts";

/** Picked seats that are not held yet, by index. */
export const picked: Signal<ReadonlySet<number>> = signal(new Set());
/** Answer to the last request: the reason of a refusal, or the result. */
export const answer: Signal<{ readonly isRefusal: boolean; readonly text: string } | undefined> = signal();
export const isBusy: Signal<boolean> = signal(false);

export interface PartyWish {
  readonly seatCount: number;
  readonly sectionNumber?: number | undefined;
  readonly category?: number | undefined;
  readonly wheelchairCount: number;
}

/** Request that found too few seats; the customer can join the waiting list with it. */
export const unmetWish: Signal<PartyWish | undefined> = signal();

export function togglePicked(seat: number): void {
  const next = new Set(picked.peek());
  if (!next.delete(seat)) next.add(seat);
  picked.value = next;
  answer.value = undefined;
  unmetWish.value = undefined;
  timedOut.value = false;
}

export function holdPicked(): Promise<void> {
  const seats = [...picked.peek()].map((seat) => ({ seat }));
  return act(async () => {
    await command("ticketing.hold-seats", { ...ownShow(), seats });
    picked.value = new Set();
    return undefined;
  });
}

/** Holds the best seats for a party, or its places in a general-admission section. */
export function holdBest(wish: PartyWish, isStanding: boolean): Promise<void> {
  const { seatCount, sectionNumber, category, wheelchairCount } = wish;
  return act(async () => {
    unmetWish.value = undefined;
    try {
      if (isStanding) {
        await command("ticketing.hold-places", { ...ownShow(), sectionNumber: sectionNumber!, seatCount });
      } else {
        await command("ticketing.hold-best-available", {
          ...ownShow(),
          seatCount,
          wheelchairCount,
          attributesAllowed: ["restrictedView"],
          together: "section",
          ...(sectionNumber === undefined ? {} : { sectionNumber }),
          ...(category === undefined ? {} : { category }),
        });
      }
    } catch (error) {
      const isTooMuch = ["SOLD_OUT", "NOT_TOGETHER"].includes((error as LockstepError).code);
      // The waiting list distinguishes prices, not parts of the hall.
      if (isTooMuch && sectionNumber === undefined) unmetWish.value = wish;
      throw error;
    }
    return undefined;
  });
}

/** Sends the complete choice each time, so that the last one applies if several are in progress. */
export async function chooseGuests(holdId: string, guests: Guests): Promise<void> {
  try {
    await command("ticketing.choose-price-types", { holdId, guests });
    await loadHold(client.peek()!, holdId);
  } catch (error) {
    answer.value = { isRefusal: true, text: (error as Error).message };
  }
}

export function buy(holdId: string): Promise<void> {
  return act(async () => {
    const { ticketCount } = await command("ticketing.buy-hold", { holdId });
    return soldText(ticketCount);
  });
}

/**
 * Pays by card, on the page of the venue's payment service if it has one.
 *
 * @param cardToken the payment service's identifier of the card; empty if the service asks the customer for one
 */
export function payByCard(holdId: string, cardToken: string): Promise<void> {
  return act(async () => {
    const { paymentId } = await command("ticketing.request-payment", { holdId, cardToken });
    await loadPayment(client.peek()!, paymentId);
    const url = paymentOf(holdId)?.url;
    if (url !== undefined) open(url, "_blank", "noopener"); // This page goes on when the money is there.
    return undefined;
  });
}

/** Sells a hold that the customer has paid at the window's card terminal. */
export function payAtTerminal(holdId: string): Promise<void> {
  return act(async () => {
    const { ticketCount } = await command("ticketing.sell-hold", { holdId, isByCard: true });
    return soldText(ticketCount);
  });
}

const soldText = (count: number): string =>
  count === 1 ? "The ticket is yours." : `The ${count} tickets are yours.`;

/** Uses a voucher for the selected show. */
export function enterCode(code: string): Promise<void> {
  return act(async () => {
    const {
      isPresale,
      discountPpm = 0,
      allocation,
    } = await command("ticketing.use-voucher", {
      ...ownShow(),
      code,
    });
    const effects = [
      isPresale && "you can choose seats before the sale begins",
      allocation !== undefined && "you can book reserved seats",
      discountPpm > 0 && `prices are ${discountPpm / 10_000} % lower`,
    ].filter((text) => text !== false);
    return `Your code is valid: ${effects.join(", and ")}.`;
  });
}

export function giveBack(holdId: string): Promise<void> {
  return act(async () => {
    await command("ticketing.release-hold", { holdId });
    return undefined;
  });
}

/** Reserves the seats for as long as the show allows, for payment within that time. */
export function reserve(holdId: string): Promise<void> {
  return act(async () => {
    const { deadline } = await command("ticketing.reserve-hold", { holdId });
    return `The seats are reserved until ${dateText(deadline)}. Please pay here by then.`;
  });
}

export function extend(holdId: string): Promise<void> {
  return act(async () => {
    await command("ticketing.extend-hold", { holdId });
    return undefined;
  });
}

const command: NonNullable<typeof client.value>["command"] = (path, fields) =>
  client.peek()!.command(path, fields);

const ownShow = (): Pick<ticketing.HoldSeats, "showId" | "accountId"> => ({
  showId: showFeed.peek()!.show.showId,
  accountId: accountId.peek(),
});

/** Runs one action at a time, and shows its result. */
export async function act(work: () => Promise<string | undefined>): Promise<void> {
  if (isBusy.peek()) return;
  isBusy.value = true;
  timedOut.value = false;
  try {
    const text = await work().catch(async (error: LockstepError) => {
      if (error.code !== "PROOF_NEEDED") throw error;
      await proveCustomer(accountId.peek());
      return work();
    });
    answer.value = text === undefined ? undefined : { isRefusal: false, text };
  } catch (error) {
    const { code, problem } = error as LockstepError;
    if (code === "SEAT_TAKEN") dropTaken(Number(problem["value"]));
    if (code === "NOT_ADMITTED") lookForQueue();
    answer.value = { isRefusal: true, text: (error as Error).message };
  } finally {
    isBusy.value = false;
  }
}

function dropTaken(seat: number): void {
  picked.value = new Set([...picked.peek()].filter((each) => each !== seat));
}

export const ANYWHERE = 0;

/** Section in which to find the best seats. */
export const wantedSection: Signal<number> = signal(ANYWHERE);
