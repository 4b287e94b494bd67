import type { Context } from "../../contract/context.ts";
import { limitOf, readRows, tellGap } from "../../contract/history-page.ts";
import type { History, Table } from "../../contract/projection.ts";
import type { ReceiptRows } from "../books/receipts.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "../ticketing-history-messages.ts";
import { TicketStatus } from "../ticketing-messages.ts";
import type { SoldTickets, TicketRow } from "../tickets/sold-tickets.ts";
import { foundGuestsMax, foundOrdersMax, guestLettersMin, recordRowsMax } from "./order-history-part.ts";
import type { OrderRow, OrderRows } from "./order-rows.ts";
import { matcherOf, searchable } from "./searchable.ts";
import { ticketsInCode } from "../door/coded-tickets.ts";

type Ticket = Message<"OrderRecordDetails">["tickets"][number];

/** A number as people copy it from an email or a ticket: `1042`, `#1042`, `Order 1042`, `Ticket 7`. */
const NUMBER = /^(?:\p{L}{1,12}\.? ?)?#?(\d{1,16})$/u;

/** Such as `ann1984`, which is the number of an order only if no buyer has it. */
const ADDRESS_WITH_DIGITS = /^\p{L}+\.? ?\d+$/u;

/** Most tickets, or matching orders, that a search at the door prefers to read. */
const DOOR_ROWS_MAX = 1_000;

/** Answers the office's queries for orders from the history. */
export class OrderSearch {
  constructor(
    private readonly history: History,
    private readonly rows: OrderRows,
    private readonly sold: SoldTickets,
    private readonly books: ReceiptRows,
  ) {}

  onFindOrders(query: Decoder<"FindOrders">, context: Context): void {
    const { orders, buyerIndex } = this.rows;
    const text = query.text.trim();
    const size = limitOf(query, context);
    if (size === undefined) return;
    const paging = {
      hasPageSize: true,
      pageSize: Math.min(size, foundOrdersMax),
      hasCursor: query.hasCursor,
      cursor: query.cursor,
    };
    const byNumber = this.numbered(text);
    const matching: Pick<Table<{ readonly orderId: number }>, "range"> = {
      range: ({ to }) =>
        buyerIndex.matching(text, to[0] as number).map((orderId) => ({ key: [orderId], value: { orderId } })),
    };
    // Digits are also part of many addresses, which would bury the order with that number.
    const page =
      byNumber.length > 0 && !ADDRESS_WITH_DIGITS.test(text)
        ? { rows: [], cursor: undefined }
        : readRows(text === "" ? orders : matching, [], paging, context, () => true, true);
    if (page === undefined) return;
    const found = page.rows.length === 0 ? byNumber : page.rows.map(({ orderId }) => orderId);
    const reply = new encoders.OrderPage().reply(context);
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    for (const orderId of found) {
      reply.orders.add().set(this.summaryOf(orders.get([orderId])!, this.ticketsOf(orderId)));
    }
  }

  onFindGuests({ showId, text }: Decoder<"FindGuests">, context: Context): void {
    const numbered = this.numbered(text.trim(), true);
    // An usher finds one guest at the door, and gets no list of all.
    if (
      !NUMBER.test(text.trim()) &&
      searchable(text).replaceAll(/[^\p{L}\p{N}]/gu, "").length < guestLettersMin
    ) {
      return context.reject(RejectionCode.SearchTooShort, guestLettersMin);
    }
    const matches = matcherOf(text);
    const tickets: Message<"GuestTicketList">["tickets"][number][] = [];
    for (const ticket of this.ticketsToSearch(showId, text, numbered)) {
      const { ticketId, status, sectionNumber = 0, rowName, label, productName = "" } = ticket;
      const orderId = this.rows.ofTicket.get([ticketId])?.orderId;
      if (orderId === undefined || status !== TicketStatus.Valid) continue;
      const { name = "", mail = "" } = this.rows.buyers.get([orderId]) ?? {};
      // Only a whole address matches, so that an usher cannot work one out letter by letter.
      const hasAddress =
        text.includes("@") && searchable(this.history.reveal(mail)) === searchable(text).trim();
      if (numbered.includes(orderId) || hasAddress || matches(this.history.reveal(name))) {
        tickets.push({ ticketId, orderId, sectionNumber, rowName, label, name, productName });
      }
      if (tickets.length > foundGuestsMax) break;
    }
    const isLast = tickets.length <= foundGuestsMax;
    new encoders.GuestTicketList()
      .reply(context)
      .set({ showId, isLast, tickets: tickets.slice(0, foundGuestsMax) });
  }

  onOrderRecord({ orderId }: Decoder<"OrderRecord">, context: Context): void {
    const { orders, receipts, timeline } = this.rows;
    const order = orders.get([orderId]);
    if (order === undefined) return context.reject(RejectionCode.UnknownOrder, orderId);
    const tickets = this.ticketsOf(orderId);
    new encoders.OrderRecordDetails().reply(context).set({
      ...this.summaryOf(order, tickets),
      tickets: tickets.slice(0, recordRowsMax),
      receipts: rowsOf(receipts, orderId)
        .slice(-recordRowsMax)
        .map(({ receipt }) => this.books.receipts.get(receipt)!),
      timeline: rowsOf(timeline, orderId).slice(-recordRowsMax),
    });
  }

  /**
   * Lists tickets of a show in the order of their places, among them all that a search finds. A small show is read whole, which
   * costs less than the matching orders of all shows. So is any show for a common word, whose page is soon full.
   */
  private ticketsToSearch(showId: number, text: string, numbered: readonly number[]): Iterable<TicketRow> {
    const ofShow = (): IteratorObject<TicketRow> =>
      Iterator.from(this.sold.byPlace.range({ from: [showId], to: [showId + 1] })).map(({ value }) => value);
    const first = ofShow()
      .take(DOOR_ROWS_MAX + 1)
      .toArray();
    if (first.length <= DOOR_ROWS_MAX) return first;
    const orderIds = this.rows.buyerIndex
      .matching(text)
      .take(DOOR_ROWS_MAX + 1)
      .toArray();
    if (orderIds.length > DOOR_ROWS_MAX) return ofShow();
    const tickets = [...numbered, ...orderIds].flatMap((orderId) => rowsOf(this.rows.tickets, orderId));
    return this.sold.inOrderOfPlaces(showId, new Set(tickets.map(({ ticketId }) => ticketId)));
  }

  /** Finds the orders that a text names by their own number, or by the number or the code of a ticket. At the door, a bare number is an order's. */
  private numbered(text: string, isAtDoor = false): number[] {
    const { orders, ofTicket } = this.rows;
    const number = Number(NUMBER.exec(text)?.[1] ?? 0);
    const coded = ticketsInCode(text);
    // An exchanged ticket is for another show than its old code says.
    const scanned =
      coded.find(({ showId, ticketId }) => this.sold.find(ticketId)?.showId === showId) ?? coded[0];
    const ofThatTicket = ofTicket.get([scanned?.ticketId ?? number])?.orderId ?? 0;
    const isTicket = scanned !== undefined || /^ticket/i.test(text);
    const orderIds = isTicket
      ? [ofThatTicket]
      : /^\d/.test(text) && !isAtDoor
        ? [number, ofThatTicket]
        : [number];
    return [...new Set(orderIds)].filter((orderId) => orders.get([orderId]) !== undefined);
  }

  private summaryOf(
    { showIds, ...order }: OrderRow,
    tickets: readonly Ticket[],
  ): Message<"OrderPage">["orders"][number] {
    const valid = tickets.filter(
      ({ status, isTransferred }) => status === TicketStatus.Valid && !isTransferred,
    );
    const present = valid.length === 0 ? showIds : [...new Set(valid.map(({ showId }) => showId))];
    const { name = "", mail = "" } = this.rows.buyers.get([order.orderId]) ?? {};
    const counts = { showCount: present.length, ticketCount: tickets.length, validCount: valid.length };
    return { ...order, showId: present[0] ?? 0, ...counts, name, mail };
  }

  private ticketsOf(orderId: number): Ticket[] {
    return rowsOf(this.rows.tickets, orderId).flatMap(({ ticketId }) => {
      const row = this.sold.find(ticketId);
      if (row === undefined) return []; // The ticket was bought before the history began.
      const { showId, status, price = 0, sectionNumber = 0, rowName, label, productName = "" } = row;
      const isTransferred = this.rows.ofTicket.get([ticketId])?.orderId !== orderId;
      return [{ ticketId, showId, status, isTransferred, price, sectionNumber, rowName, label, productName }];
    });
  }
}

function rowsOf<Row extends object>(table: Table<Row>, orderId: number): Row[] {
  return Array.from(table.range({ from: [orderId], to: [orderId + 1] }), ({ value }) => value);
}
