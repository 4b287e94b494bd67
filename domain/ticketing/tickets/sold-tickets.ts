import type { EventTime, History, RowKey, Table } from "../../contract/projection.ts";
import { MINUTE_US } from "../../contract/values/wall-clock.ts";
import { type Decoder, HoldStatus, TicketStatus } from "../ticketing-messages.ts";

export interface TicketRow {
  readonly ticketId: number;
  readonly showId: number;
  readonly accountId: number;
  readonly holdId: number;
  readonly boughtAtUs: number;
  readonly rowName: string;
  readonly label: string;
  /** Section of the ticket. Section, category and price are absent for tickets from before version 2. */
  readonly sectionNumber?: number;
  readonly category?: number;
  readonly price?: number;
  /** Booking fee in the price; absent without one, and for tickets from before version 9. */
  readonly feeAmount?: number | undefined;
  /** Absent for a place in the hall. */
  readonly productName?: string;
  readonly status: TicketStatus;
  readonly refundedAtUs?: number;
}

/** Sales of a category in a quarter of an hour. All time zones differ from UTC by multiples of it. */
export interface SalesRow {
  readonly beginsUs: number;
  readonly category: number;
  readonly soldCount: number;
  readonly refundedCount: number;
  readonly takings: number;
}

const QUARTER_HOUR_US = 15 * MINUTE_US;

/** Tables of sold tickets, with buyers and prices. */
export class SoldTickets {
  /** Tickets by show, section, seat and id, the order for a walk through the hall. */
  readonly byPlace: Table<TicketRow>;
  /** Key in `byPlace` of each ticket, by account and ticket. */
  readonly byAccount: Table<{ readonly place: RowKey }>;
  /** Key in `byPlace` of each ticket, by ticket. */
  private readonly places: Table<{ readonly place: RowKey }>;
  /** Sales by show, time and category. */
  readonly sales: Table<SalesRow>;
  /** Number of held seats and places of each show. */
  readonly held: Table<{ readonly seatCount: number }>;
  /** Names of guests, by hold for sales at the window, and by account. Customers can have theirs deleted. */
  private readonly guests: Table<{ readonly name: string }>;
  /** Custom fields of purchases, by account and hold. They are erased like names. */
  private readonly purchases: Table<{ readonly holdId: number; readonly customFields: string }>;
  /** Number of seats of each pending hold. */
  private readonly holds: Table<{ readonly seatCount: number }>;

  constructor(history: History) {
    this.byPlace = history.table("tickets");
    this.byAccount = history.table("account-tickets");
    this.places = history.table("ticket-places");
    this.sales = history.table("show-sales");
    this.held = history.table("show-held");
    this.holds = history.table("ticket-holds");
    this.guests = history.table("ticket-guests");
    this.purchases = history.table("ticket-fields");
  }

  named({ accountId, hasHoldId, holdId, name }: Decoder<"GuestNamed">): void {
    const key = hasHoldId ? ["hold", holdId] : ["account", accountId];
    if (name === "") this.guests.delete(key);
    else this.guests.set(key, { name });
  }

  find(ticketId: number): TicketRow | undefined {
    const place = this.places.get([ticketId])?.place;
    return place && this.byPlace.get(place);
  }

  /** Returns those of some tickets that are for a show, in the order of `byPlace`. */
  inOrderOfPlaces(showId: number, ticketIds: Iterable<number>): TicketRow[] {
    return Array.from(ticketIds, (ticketId) => (this.places.get([ticketId])?.place ?? []) as number[])
      .filter((place) => place[0] === showId)
      .sort((a, b) => a.reduce((order, part, at) => order || part - b[at], 0))
      .map((place) => this.byPlace.get(place)!);
  }

  /** Returns the name on a ticket without an order. */
  guestOf({ holdId, accountId }: TicketRow): string {
    const guest = this.guests.get(["hold", holdId]) ?? this.guests.get(["account", accountId]);
    return guest?.name ?? "";
  }

  fieldsChanged({ accountId, hasHoldId, holdId, customFields }: Decoder<"PurchaseFieldsChanged">): void {
    if (customFields !== "") return this.purchases.set([accountId, holdId], { holdId, customFields });
    const all = { from: [accountId, 0], to: [accountId + 1, 0] };
    const holdIds = hasHoldId ? [holdId] : Array.from(this.purchases.range(all), ({ value }) => value.holdId);
    for (const each of holdIds) this.purchases.delete([accountId, each]);
  }

  /** Returns the custom fields of a ticket's purchase. Later holders have none. */
  customFieldsOf({ accountId, holdId }: TicketRow): string {
    return this.purchases.get([accountId, holdId])?.customFields ?? "";
  }

  holdChanged({ holdId, showId, status, seatCount }: Decoder<"HoldChanged">): void {
    const before = this.holds.get([holdId])?.seatCount ?? 0;
    const now = status === HoldStatus.Pending ? seatCount : 0;
    if (now === 0) this.holds.delete([holdId]);
    else this.holds.set([holdId], { seatCount: now });
    const held = this.held.get([showId])?.seatCount ?? 0;
    this.held.set([showId], { seatCount: held + now - before });
  }

  /** Adds purchased tickets. From version 2 on, an event with their places follows. */
  issued(event: Decoder<"TicketsIssued">, { timeUs }: EventTime): void {
    const { accountId, holdId, showId, firstTicketId, ticketCount, amount } = event;
    const purchase = { showId, accountId, holdId, boughtAtUs: timeUs, status: TicketStatus.Valid };
    for (let ticketId = firstTicketId; ticketId < firstTicketId + ticketCount; ticketId++) {
      this.write([showId, 0, 0, ticketId], { ...purchase, ticketId, rowName: "", label: "" });
    }
    this.count(showId, 0, timeUs, ticketCount, 0, amount);
  }

  placed(event: Decoder<"TicketPlaces">, { timeUs }: EventTime): void {
    const { showId } = event;
    let ticketId = event.firstTicketId;
    for (const { seat = 0, feeAmount, productName, ...place } of event.toObject().places) {
      const key = this.places.get([ticketId])?.place;
      const row = key && this.byPlace.get(key);
      if (row !== undefined) {
        this.byPlace.delete(key!);
        this.write([showId, place.sectionNumber, seat, ticketId], {
          ...row,
          ...place,
          showId,
          ...(feeAmount && { feeAmount }),
          ...(productName && { productName }),
        });
        // A ticket that already has a place was exchanged: it counts as returned there and as sold here.
        if (row.category === undefined) this.count(showId, 0, timeUs, -1, 0, -place.price);
        else this.count(row.showId, row.category, timeUs, 0, 1, -takingsOf(row));
        this.count(showId, place.category, timeUs, 1, 0, place.price - (feeAmount ?? 0));
      }
      ticketId++;
    }
  }

  /** Notes that a ticket belongs to another account. */
  handed({ ticketId, accountId, isGone }: Decoder<"TicketHanded">): void {
    const place = this.places.get([ticketId])?.place;
    const row = place && this.byPlace.get(place);
    if (isGone) this.byAccount.delete([accountId, ticketId]);
    else if (row !== undefined) this.write(place!, { ...row, accountId });
  }

  refunded(event: Decoder<"TicketsRefunded">, { timeUs }: EventTime): void {
    const { showId, ticketId: first, ticketCount } = event;
    const rows = Array.from({ length: ticketCount }, (_, nth) => this.find(first + nth) ?? {});
    // Booking fees go back only on top of the whole price, and are no takings.
    const beyondPrices = event.amount - rows.reduce((sum: number, row) => sum + takingsOf(row), 0);
    const fees = rows.reduce((sum: number, { feeAmount = 0 }: Partial<TicketRow>) => sum + feeAmount, 0);
    let left = event.amount - Math.min(fees, Math.max(0, beyondPrices));
    for (let ticketId = first; ticketId < first + ticketCount; ticketId++) {
      const key = this.places.get([ticketId])?.place;
      const row = key && this.byPlace.get(key);
      if (row === undefined) continue; // The ticket was bought before the history began.
      this.byPlace.set(key!, { ...row, status: TicketStatus.Refunded, refundedAtUs: timeUs });
      // A refund in addition to the prices counts with the last ticket.
      const paid = ticketId === first + ticketCount - 1 ? left : Math.min(left, takingsOf(row));
      left -= paid;
      this.count(showId, row.category ?? 0, timeUs, 0, 1, -paid);
    }
  }

  private write(place: RowKey, row: TicketRow): void {
    this.byPlace.set(place, row);
    this.places.set([row.ticketId], { place });
    this.byAccount.set([row.accountId, row.ticketId], { place });
  }

  private count(
    showId: number,
    category: number,
    timeUs: number,
    soldCount: number,
    refundedCount: number,
    takings: number,
  ): void {
    const beginsUs = timeUs - (timeUs % QUARTER_HOUR_US);
    const key = [showId, beginsUs, category];
    const before = this.sales.get(key);
    const row = {
      beginsUs,
      category,
      soldCount: (before?.soldCount ?? 0) + soldCount,
      refundedCount: (before?.refundedCount ?? 0) + refundedCount,
      takings: (before?.takings ?? 0) + takings,
    };
    const isNothing = row.soldCount === 0 && row.refundedCount === 0 && row.takings === 0;
    if (isNothing) this.sales.delete(key);
    else this.sales.set(key, row);
  }
}

const takingsOf = ({ price = 0, feeAmount = 0 }: Partial<TicketRow>): number => price - feeAmount;
