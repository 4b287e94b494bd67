import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { type LockstepClient, LockstepError, type ticketing } from "../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";

import type { Section } from "../box-office/hall/hall.ts";
import type { Guests } from "../box-office/purchase/held-places.tsx";
import { moneyText } from "../box-office/purchase/money.ts";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { type Answer, answered } from "@lockstep/web/page/session/answered.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { partsOf, refundText } from "../orders/refund-text.ts";

export type OfficeTicket = ticketing.ShowTicketList["tickets"][number] & {
  /** Custom fields of its purchase, such as `Membership number: 7`; empty for none. */
  readonly answers: string;
};

/** Request of a guest at the window. */
export interface GuestWish {
  readonly seatCount: number;
  readonly wheelchairCount: number;
  /** Undefined for the best places in the whole hall. */
  readonly section: Section | undefined;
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
    from.query("ticketing.hold", { holdId }).then(
      (hold) => keepOffer(hold.status === "pending" ? hold : undefined),
      () => undefined, // The hold ended long ago.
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
/** Result of the last sale or refund. */
export const answer: Signal<Answer | undefined> = signal();

export function complain({ message }: Error): void {
  answer.value = { isRefusal: true, text: message };
}

/** Holds places for the account that the show pays, because cash belongs to the venue. */
export async function findPlaces({ show }: ShowFeed, wish: GuestWish): Promise<string> {
  const from = client.peek()!;
  const { section, seatNames, seatCount, wheelchairCount } = wish;
  const own = { showId: show.showId, accountId: show.payeeAccountId };
  const sectionNumber = section?.number;
  const { holdId } =
    seatNames !== ""
      ? await from.command("ticketing.hold-seats", { ...own, seatNames })
      : section !== undefined && section.capacity > 0
        ? await from.command("ticketing.hold-places", { ...own, seatCount, sectionNumber: section.number })
        : await from.command("ticketing.hold-best-available", {
            ...own,
            seatCount,
            wheelchairCount,
            attributesAllowed: [],
            together: "section",
            ...(sectionNumber === undefined ? {} : { sectionNumber }),
          });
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
  guestName: string,
  isByCard: boolean,
): Promise<string> {
  const { holdId, showId, seats, seatCount, amount } = hold;
  const { firstTicketId } = await client
    .peek()!
    .command("ticketing.sell-hold", { holdId, guestName, isByCard });
  keepOffer(undefined);
  await loadTickets(showId);
  const first = BigInt(firstTicketId);
  soldTickets.value = ticketsNow().filter(({ ticketId }) => {
    return BigInt(ticketId) >= first && BigInt(ticketId) < first + BigInt(seatCount);
  });
  const places = seats.length === 0 ? [`${seatCount} tickets`] : seats.map(({ seat }) => feed.nameOf(seat));
  return `Sold for ${moneyText(feed, amount)}: ${places.join(", ")}.`;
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
  tickets.value = await ticketsOf(from, showId).catch(() => "refused");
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
