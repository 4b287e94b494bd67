import type { FastifyRequest } from "fastify";
import type { ticketing } from "../client/index.ts";
import { type Order, readOrders } from "./guest-orders.ts";
import type { Guest } from "./guests.ts";
import type { Language } from "./language.ts";
import { type Contact, NO_CONTACT } from "./pages/contact.ts";
import type { Answer, ProductQuestion } from "./attendees/answers.ts";
import { type Opening, openingsOf, productOf } from "./products/catalogue.ts";
import { kindName, type Performance, type Place } from "./programme.ts";
import type { Site } from "./site.ts";
import { allHolds } from "../client/whole-lists.ts";

type Listed = ticketing.TicketList["tickets"][number];

/** A ticket with its holder. Before version 4 it has no order, and none of an order's marks. */
type OwnedTicket = Pick<
  Listed,
  "ticketId" | "showId" | "status" | "price" | "sectionNumber" | "seat" | "orderId"
> &
  Partial<Order["tickets"][number]> & { readonly accountId: number };

/** A valid ticket of a guest. */
export interface GuestTicket extends Pick<
  OwnedTicket,
  | "ticketId"
  | "orderId"
  | "accountId"
  | "isGift"
  | "isSubscription"
  | "isPaidAtWindow"
  | "exchangeNoticeMinutes"
  | "voucherCode"
  | "parentTicketId"
> {
  /** Its place in the hall, or its product with the option. */
  readonly place: Pick<Place, "name" | "seat">;
  readonly productNumber: number;
  /** They have no code of their own: that of the ticket opens their quotas too. */
  readonly addOns: readonly GuestTicket[];
  /** Times at which it admits, without those of its add-ons. */
  readonly openings: readonly Opening[];
  /** Its first opening, or else the start of its show, or for an add-on of its ticket; undefined without a date. */
  readonly startsAt: number | undefined;
  readonly questions: readonly ProductQuestion[];
  readonly answers: readonly Answer[];
  /** Empty if unknown. */
  readonly attendeeName: string;
  /** Minor units, without its add-ons. */
  readonly price: number;
  /** Booking fee in the price. */
  readonly feeAmount: number;
  /** Tax in the price. */
  readonly taxAmount: number;
  readonly taxPpm: number;
  /** Name of the price type, such as `child`; empty if the price has none. */
  readonly kind: string;
  /** Text of its QR code: signed for the door, or the code of a gift card, which is empty until it is made. */
  readonly code: string;
  readonly isGiftCard?: boolean;
}

/** Tickets of a guest for one show. */
export interface TicketsOfPerformance {
  readonly performance: Performance;
  /** Add-ons are not listed, but in their tickets. */
  readonly tickets: readonly GuestTicket[];
}

/** Purchases that a browser has made, or has opened by links in emails. */
export interface Purchases {
  readonly guest: Guest | undefined;
  readonly contact: Contact;
  readonly orders: readonly Order[];
  readonly performances: readonly TicketsOfPerformance[];
}

/** Tickets stay on the page this long after a show has begun, or its last quota has closed. */
const KEPT_US = 86_400_000_000;

export async function purchasesOf(site: Site, request: FastifyRequest): Promise<Purchases> {
  const [guest, linked] = await Promise.all([site.guests.find(request), site.orderLinks.find(request)]);
  const own = guest && (await purchasesOfAccount(guest));
  const orders = [
    ...new Map([...linked, ...(own?.orders ?? [])].map((order) => [order.orderId, order])).values(),
  ];
  const { name, mail } =
    own !== undefined && own.contact.mail !== "" ? own.contact : (linked[0] ?? NO_CONTACT);
  const performances = await byPerformance(site, [...ticketsIn(orders), ...(own?.orderless ?? [])]);
  return { guest, contact: { name, mail }, orders, performances };
}

/** Lists the tickets of orders, by show and in the order of the shows' dates. */
export function ticketsOfOrders(site: Site, orders: readonly Order[]): Promise<TicketsOfPerformance[]> {
  return byPerformance(site, ticketsIn(orders));
}

/** Lists the tickets of an account in the same way, for emails that were noted before version 4. */
export async function ticketsOfAccount(
  site: Site,
  account: Pick<Guest, "accountId" | "office">,
): Promise<TicketsOfPerformance[]> {
  const { orders, orderless } = await purchasesOfAccount({ ...account, isFromLink: false });
  return byPerformance(site, [...ticketsIn(orders), ...orderless]);
}

/**
 * True if the guest may change the ticket: the venue does not hold it, as after a sale at the window, it is no gift card, which
 * is final, and it does not merely wait for its refund.
 */
export const isOwnTicket = ({ show }: Performance, { accountId, isGiftCard }: GuestTicket): boolean =>
  accountId !== show.payeeAccountId && isGiftCard !== true && show.phase !== "cancelled";

/** Lists tickets, each followed by its add-ons. */
export const withAddOns = (tickets: readonly GuestTicket[]): GuestTicket[] =>
  tickets.flatMap((ticket) => [ticket, ...ticket.addOns]);

/** Names a ticket and its attendee, such as `Conference pass · Ann Lee`. */
export const ticketTitle = (language: Language, { place, attendeeName }: GuestTicket): string =>
  [language.place(place), attendeeName].filter(Boolean).join(" · ");

export const hasQuestions = (ticket: GuestTicket): boolean =>
  withAddOns([ticket]).some(({ questions }) => questions.length > 0);

export const areGiftCards = (all: readonly TicketsOfPerformance[]): boolean =>
  all.length > 0 &&
  all.every(({ tickets }) => tickets.length > 0 && tickets.every(({ isGiftCard }) => isGiftCard));

const ticketsIn = (orders: readonly Order[]): OwnedTicket[] =>
  orders.flatMap(({ orderId, accountId, tickets }) =>
    tickets.map((ticket) => ({ ...ticket, orderId, accountId })),
  );

async function purchasesOfAccount({
  accountId,
  office,
  isFromLink,
}: Omit<Guest, "principalId">): Promise<{ contact: Contact; orders: Order[]; orderless: OwnedTicket[] }> {
  const listed: Listed[] = [];
  for (let isLast = false; !isLast;) {
    const afterTicketId = listed.at(-1)?.ticketId;
    const page = await office.query("ticketing.tickets", {
      accountId,
      ...(afterTicketId !== undefined && { afterTicketId }),
    });
    listed.push(...page.tickets);
    ({ isLast } = page);
  }
  const holds = await allHolds(office, accountId);
  const held = await Promise.all(holds.map(({ holdId }) => office.query("ticketing.hold", { holdId })));
  const contact = await office.query("ticketing.contact", { accountId });
  const orders = await readOrders(
    office,
    [...listed, ...held].map(({ orderId }) => orderId),
  );
  const orderless = listed
    .filter(({ orderId }) => orderId === undefined)
    .map(({ ticketId }) => office.query("ticketing.ticket", { ticketId }));
  // A link to the cart went to one buyer, and others may have used the same browser before.
  const isShown = ({ mail }: Order): boolean =>
    !isFromLink || mail.toLowerCase() === contact.mail.toLowerCase();
  return { contact, orders: orders.filter(isShown), orderless: await Promise.all(orderless) };
}

async function byPerformance(site: Site, owned: readonly OwnedTicket[]): Promise<TicketsOfPerformance[]> {
  const inOrder = owned.toSorted((one, other) => Number(one.ticketId) - Number(other.ticketId));
  const all = await Promise.all(
    [...new Set(inOrder.map(({ showId }) => showId))].map(async (showId) => {
      const valid = inOrder.filter((ticket) => ticket.showId === showId && ticket.status === "valid");
      const lines = valid.map(({ priceType = 1 }) => ({ productNumber: priceType }));
      const performance = await site.programme.performanceWith(showId, lines);
      const described = await Promise.all(valid.map((ticket) => describe(site, performance, ticket)));
      // A cancelled show refunds in steps, so an add-on may outlast its ticket.
      const validIds = new Set(valid.map(({ ticketId }) => ticketId));
      const byParent = Map.groupBy(described, ({ parentTicketId = "" }) =>
        validIds.has(parentTicketId) ? parentTicketId : "",
      );
      const tickets = (byParent.get("") ?? []).map((ticket) => ({
        ...ticket,
        addOns: (byParent.get(ticket.ticketId) ?? []).map((addOn) => ({
          ...addOn,
          startsAt: addOn.openings[0]?.opensAt ?? ticket.startsAt,
        })),
      }));
      return { performance, tickets };
    }),
  );
  const isShown = ({ performance: { show }, tickets }: TicketsOfPerformance): boolean =>
    (show.endsAt ?? show.startsAt ?? Infinity) + KEPT_US > site.nowUs &&
    (tickets.length > 0 || show.phase === "cancelled");
  return all
    .filter(isShown)
    .toSorted((one, other) => (one.performance.show.startsAt ?? 0) - (other.performance.show.startsAt ?? 0));
}

async function describe(site: Site, performance: Performance, ticket: OwnedTicket): Promise<GuestTicket> {
  const {
    showId,
    ticketId,
    seat,
    sectionNumber,
    issue = 0,
    priceType = 1,
    feeAmount = 0,
    taxAmount = 0,
    productName = "",
    answers = [],
    attendeeName = "",
  } = ticket;
  const listed = performance.show.prices.find((each) => (each.priceType ?? 1) === priceType);
  const { questions = [], taxPpm = performance.show.taxPpm ?? 0 } = productOf(performance, priceType) ?? {};
  const place =
    seat === undefined
      ? { name: productName || performance.sections[sectionNumber - 1]!.name }
      : await site.programme.placeOf(performance, seat);
  const cardCode =
    performance.show.startsAt === undefined ? await site.giftCards.codeOf(ticketId) : undefined;
  const openings = openingsOf(performance, priceType, sectionNumber);
  return {
    ...ticket,
    place,
    feeAmount,
    taxAmount,
    taxPpm,
    kind: listed === undefined ? "" : kindName(listed),
    productNumber: priceType,
    addOns: [],
    openings,
    startsAt: openings[0]?.opensAt ?? performance.show.startsAt,
    questions,
    answers,
    attendeeName,
    code: cardCode ?? site.codes.codeOf({ showId, ticketId, issue }),
    isGiftCard: cardCode !== undefined,
  };
}
