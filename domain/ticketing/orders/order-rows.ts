import type { EventTime, History, RowKey, Table } from "../../contract/projection.ts";
import type { Message } from "../ticketing-history-messages.ts";
import { type Decoder, OrderStep } from "../ticketing-messages.ts";
import type { SoldTickets } from "../tickets/sold-tickets.ts";
import { BuyerIndex, type BuyerRow } from "./buyer-index.ts";
import { contactKeptUs } from "../customers/contacts.ts";

export interface OrderRow {
  readonly orderId: number;
  readonly accountId: number;
  readonly placedAtUs: number;
  readonly showIds: readonly number[];
  readonly assetId?: number;
  readonly paidAmount: number;
}
type Entry = Message<"OrderRecordDetails">["timeline"][number];

/** Tables of all orders, which outlive their shows. */
export class OrderRows {
  readonly orders: Table<OrderRow>;
  /** Names and email addresses, by order. No other table of orders has personal data. */
  readonly buyers: Table<BuyerRow>;
  readonly buyerIndex: BuyerIndex;
  /** Tickets by order, including those that went to another one. */
  readonly tickets: Table<{ readonly ticketId: number }>;
  /** Present order of each ticket. */
  readonly ofTicket: Table<{ readonly orderId: number }>;
  /** Key of each receipt in `ReceiptRows.receipts`, by order, time, payee and number. */
  readonly receipts: Table<{ readonly receipt: RowKey }>;
  /** Entries by order, time and position. Steps of one kind that a command repeats for each ticket are one entry. */
  readonly timeline: Table<Entry>;

  constructor(
    history: History,
    private readonly sold: SoldTickets,
  ) {
    this.orders = history.table("ticket-orders");
    this.buyers = history.table("order-buyers");
    this.buyerIndex = new BuyerIndex(history, this.buyers);
    this.tickets = history.table("order-tickets");
    this.ofTicket = history.table("order-of-ticket");
    this.receipts = history.table("order-receipts");
    this.timeline = history.table("order-timeline");
  }

  changed({ orderId, accountId, name, mail }: Decoder<"OrderChanged">, { timeUs }: EventTime): void {
    this.update({ orderId, accountId }, timeUs, 0);
    this.setBuyer({ orderId, name, mail });
  }

  noted(event: Decoder<"OrderNoted">, at: EventTime): void {
    const { orderId, accountId, ticketId = 0, ...entry } = event.toObject();
    const { step, ticketCount, showId, assetId, amount = 0 } = entry;
    const isMoney = step === OrderStep.Paid || step === OrderStep.Refunded;
    // The migration publishes what happened earlier, and the ticket's row has the time.
    const ticket = isMoney || step === OrderStep.Migrated ? this.sold.find(ticketId) : undefined;
    const timeUs = (step === OrderStep.Refunded ? ticket?.refundedAtUs : ticket?.boughtAtUs) ?? at.timeUs;
    const paid = isMoney ? (step === OrderStep.Paid ? amount : -amount) : 0;
    this.update({ orderId, accountId, showId, assetId }, timeUs, paid);
    if (step === OrderStep.Migrated || step === OrderStep.Issued || step === OrderStep.TransferredIn) {
      for (let id = ticketId; id < ticketId + ticketCount; id++) {
        this.tickets.set([orderId, id], { ticketId: id });
        this.ofTicket.set([id], { orderId });
      }
    }
    const key = [orderId, timeUs, ticket === undefined ? at.position : 0, step, showId ?? 0, entry.way ?? 0];
    const before = this.timeline.get(key);
    const sums = before && {
      ticketCount: before.ticketCount + ticketCount,
      ...(entry.amount !== undefined && { amount: (before.amount ?? 0) + amount }),
    };
    this.timeline.set(key, { ...entry, timeUs, ...sums });
  }

  /** Enters a receipt. An exchange reverses the old payment and books the new one; the timeline has the difference. */
  receipt(event: Decoder<"ReceiptIssued">, { timeUs, position }: EventTime): void {
    if (!event.hasOrderId) return;
    const { orderId, accountId, payeeAccountId, receiptNumber, showId, assetId, way } = event;
    const paid = event.isRefund ? -event.amount : event.amount;
    this.update({ orderId, accountId, showId, assetId }, timeUs, paid);
    const receipt = [payeeAccountId, timeUs, receiptNumber];
    this.receipts.set([orderId, timeUs, payeeAccountId, receiptNumber], { receipt });
    const keyOf = (step: OrderStep): RowKey => [orderId, timeUs, position, step, 0, way];
    const amountOf = (step: OrderStep): number => this.timeline.get(keyOf(step))?.amount ?? 0;
    const sum = paid + amountOf(OrderStep.Paid) - amountOf(OrderStep.Refunded);
    const [step, other] =
      sum > 0 ? [OrderStep.Paid, OrderStep.Refunded] : [OrderStep.Refunded, OrderStep.Paid];
    this.timeline.delete(keyOf(other));
    const entry = { timeUs, step, assetId, way, amount: Math.abs(sum), ticketCount: 0, failure: "" };
    if (sum === 0) this.timeline.delete(keyOf(step));
    else this.timeline.set(keyOf(step), entry);
  }

  /** Drops the buyers of orders that are as old as the contacts that the office forgets. */
  dropOldBuyers({ timeUs }: EventTime): void {
    const orderIds: number[] = [];
    for (const {
      value: { orderId },
    } of this.buyers.range({ from: [0], to: [Number.MAX_SAFE_INTEGER] })) {
      if (this.orders.get([orderId])!.placedAtUs + contactKeptUs > timeUs) break;
      orderIds.push(orderId);
    }
    for (const orderId of orderIds) this.setBuyer({ orderId, name: "", mail: "" });
  }

  /** Returns the name on the present order of a ticket; undefined for a ticket without an order. */
  nameOf(ticketId: number): string | undefined {
    const orderId = this.ofTicket.get([ticketId])?.orderId;
    return orderId === undefined ? undefined : (this.buyers.get([orderId])?.name ?? "");
  }

  private setBuyer(buyer: BuyerRow): void {
    if (buyer.name === "" && buyer.mail === "") this.buyers.delete([buyer.orderId]);
    else this.buyers.set([buyer.orderId], buyer);
    this.buyerIndex.changed(buyer.orderId);
  }

  private update(
    facts: Pick<OrderRow, "orderId" | "accountId"> &
      Partial<Record<"showId" | "assetId", number | undefined>>,
    timeUs: number,
    paid: number,
  ): void {
    const { orderId, accountId, showId, assetId } = facts;
    const first = { orderId, accountId, placedAtUs: timeUs, showIds: [], paidAmount: 0 };
    const row: OrderRow = this.orders.get([orderId]) ?? first;
    const isNewShow = showId !== undefined && !row.showIds.includes(showId);
    this.orders.set([orderId], {
      ...row,
      ...(assetId !== undefined && { assetId }),
      placedAtUs: Math.min(row.placedAtUs, timeUs),
      showIds: isNewShow ? [...row.showIds, showId] : row.showIds,
      paidAmount: row.paidAmount + paid,
    });
  }
}
