import { accountsContract } from "../accounts/accounts-contract.ts";
import { decoders as accountsDecoders } from "../accounts/accounts-messages.ts";
import type { Context } from "../contract/context.ts";
import { PAGE_ROWS_MAX, readRows, tellGap } from "../contract/history-page.ts";
import { KnownIds } from "../contract/wire/json/known-ids.ts";
import {
  type History,
  on,
  type OpenProjection,
  type Projection,
  ProjectionHandlers,
} from "../contract/projection.ts";
import { protocol } from "../contract/protocol.ts";
import { beginOf, DAY_US, UTC, type WallClock } from "../contract/values/wall-clock.ts";
import { ReceiptQueries, ReceiptRows } from "./books/receipts.ts";
import { type SalesRow, SoldTickets, type TicketRow } from "./tickets/sold-tickets.ts";
import { ticketingContract } from "./ticketing-contract.ts";
import { ticketingHistoryContract } from "./ticketing-history-contract.ts";
import {
  type Decoder,
  encoders,
  RejectionCode,
  ticketingHistoryCodecs,
  ticketingHistoryService,
} from "./ticketing-history-messages.ts";
import { decoders } from "./ticketing-messages.ts";
import { OrderRows } from "./orders/order-rows.ts";
import { OrderSearch } from "./orders/order-search.ts";
import { KeyUses } from "./customers/key-uses.ts";
import { DocumentRows } from "./documents/document-rows.ts";

/** Tables of the tickets with their buyers, and of the revenue of shows. */
export const ticketingHistory: Projection = {
  name: "ticketing-history",
  version: 4,
  protocol: protocol(ticketingHistoryContract, ticketingHistoryCodecs),
  guards: {
    AccountTickets: { query: "accounts.Account", field: "accountId" },
    SoldTickets: { query: "ticketing.SalesAccess", field: "showId" },
    FindGuests: { query: "ticketing.TicketsOfShow", field: "showId" },
    ShowSales: { query: "ticketing.SalesAccess", field: "showId" },
    Receipts: { query: "accounts.Account", field: "accountId" },
    CustomerReceipts: { query: "accounts.Account", field: "accountId" },
    WrittenInvoices: { query: "accounts.Account", field: "accountId" },
    IssuedDocuments: { query: "accounts.Account", field: "accountId" },
    Document: { query: "accounts.Account", field: "accountId" },
    ReceiptSums: { query: "accounts.Account", field: "accountId" },
  },
  open(history: History): OpenProjection {
    const tickets = new SoldTickets(history);
    const shows = new KnownIds(history, "known-shows");
    const receipts = new ReceiptRows(history);
    const orders = new OrderRows(history, tickets);
    const documents = new DocumentRows(history, receipts);
    return {
      service: ticketingHistoryService(
        new TicketingHistory(history, tickets, shows, receipts, orders, documents),
      ),
      prepare: () => orders.buyerIndex.prepare(),
      dropErased: (isErased) => orders.buyerIndex.dropErased(isErased),
      handlers: [
        on(ticketingContract, decoders.SaleChanged, ({ showId }) => shows.add(showId)),
        on(ticketingContract, decoders.HoldChanged, (event) => tickets.holdChanged(event)),
        on(ticketingContract, decoders.GuestNamed, (event) => tickets.named(event)),
        on(ticketingContract, decoders.PurchaseFieldsChanged, (event) => tickets.fieldsChanged(event)),
        on(ticketingContract, decoders.TicketsIssued, (event, at) => tickets.issued(event, at)),
        on(ticketingContract, decoders.TicketPlaces, (event, at) => tickets.placed(event, at)),
        on(ticketingContract, decoders.TicketHanded, (event) => tickets.handed(event)),
        on(ticketingContract, decoders.TicketsRefunded, (event, at) => tickets.refunded(event, at)),
        on(ticketingContract, decoders.ReceiptIssued, (event, at) => {
          receipts.issued(event, at);
          orders.receipt(event, at);
        }),
        on(ticketingContract, decoders.OrderChanged, (event, at) => orders.changed(event, at)),
        on(ticketingContract, decoders.OrderNoted, (event, at) => orders.noted(event, at)),
        on(ticketingContract, decoders.InvoiceChanged, (event, at) => receipts.invoiceChanged(event, at)),
        on(ticketingContract, decoders.DocumentIssued, (event) => documents.issued(event)),
        on(ticketingContract, decoders.LetterheadRead, (event) => documents.letterheadRead(event)),
        on(ticketingContract, decoders.RecipientEncrypted, (event) => receipts.recipientEncrypted(event)),
        on(ticketingContract, decoders.ShowPutAway, (event, at) => {
          receipts.putAway(event);
          orders.dropOldBuyers(at);
        }),
        on(accountsContract, accountsDecoders.PaidOut, (event, at) => receipts.paidOut(event, at)),
      ],
    };
  },
};

class TicketingHistory extends ProjectionHandlers {
  readonly handledBy: readonly [ReceiptQueries, OrderSearch, DocumentRows, KeyUses];

  constructor(
    private readonly history: History,
    private readonly tickets: SoldTickets,
    private readonly shows: KnownIds,
    receipts: ReceiptRows,
    private readonly orders: OrderRows,
    documents: DocumentRows,
  ) {
    super();
    this.handledBy = [
      new ReceiptQueries(history, receipts),
      new OrderSearch(history, orders, tickets, receipts),
      documents,
      new KeyUses(history, orders, receipts, documents),
    ];
  }

  onSoldTickets(query: Decoder<"SoldTickets">, context: Context): void {
    const { showId, status, sectionNumber, rowName, label } = query;
    if (!this.isShow(showId, context)) return;
    const isWanted = (row: TicketRow): boolean =>
      (!query.hasStatus || row.status === status) &&
      (!query.hasSectionNumber || row.sectionNumber === sectionNumber) &&
      (!query.hasRowName || row.rowName === rowName) &&
      (!query.hasLabel || row.label === label);
    const page = readRows(this.tickets.byPlace, [showId], query, context, isWanted);
    if (page !== undefined) this.answerTickets(page.rows, page.cursor, context);
  }

  onAccountTickets(query: Decoder<"AccountTickets">, context: Context): void {
    const { byAccount, byPlace } = this.tickets;
    if (query.hasShowId && !this.isShow(query.showId, context)) return;
    const isWanted = ({ place }: { readonly place: readonly unknown[] }): boolean =>
      !query.hasShowId || place[0] === query.showId;
    const page = readRows(byAccount, [query.accountId], query, context, isWanted, true);
    if (page === undefined) return;
    this.answerTickets(
      page.rows.map(({ place }) => byPlace.get(place)!),
      page.cursor,
      context,
    );
  }

  onShowSales(query: Decoder<"ShowSales">, context: Context): void {
    const clock = query.hasTimeZone ? this.history.clockOf(query.timeZone) : UTC;
    if (clock === undefined) return context.reject(RejectionCode.BadTimeZone);
    const { showId } = query;
    if (!this.isShow(showId, context)) return;
    const { held, sales } = this.tickets;
    const from = [showId, query.hasFromUs ? query.fromUs : 0];
    const to = [showId, query.hasToUs ? query.toUs : Number.MAX_SAFE_INTEGER];
    const rows = [...sales.range({ from, to, isReverse: true })].map(({ value }) => value);
    const report = new encoders.SalesReport().reply(context);
    report.showId = showId;
    report.heldCount = held.get([showId])?.seatCount ?? 0;
    report.soldCount = sumOf(rows, "soldCount");
    report.refundedCount = sumOf(rows, "refundedCount");
    report.takings = sumOf(rows, "takings");
    tellGap(report, this.history);
    const days = salesByDay(rows, clock);
    for (const day of days.slice(0, PAGE_ROWS_MAX)) report.days.add().set(day);
  }

  private isShow(showId: number, context: Context): boolean {
    return this.shows.check(showId, RejectionCode.UnknownShow, context);
  }

  private answerTickets(rows: readonly TicketRow[], cursor: string | undefined, context: Context): void {
    const page = new encoders.TicketPage().reply(context);
    if (cursor !== undefined) page.cursor = cursor;
    tellGap(page, this.history);
    for (const { feeAmount: _unlisted, ...row } of rows) {
      page.tickets.add().set({
        ...row,
        guestName: this.orders.nameOf(row.ticketId) ?? this.tickets.guestOf(row),
        customFields: this.tickets.customFieldsOf(row),
      });
    }
  }
}

function sumOf(rows: readonly SalesRow[], column: "soldCount" | "refundedCount" | "takings"): number {
  return rows.reduce((sum, row) => sum + row[column], 0);
}

/** Sums the sales of each day. @param rows sales, the newest first; the days have the same order */
function salesByDay(rows: readonly SalesRow[], clock: WallClock): SalesRow[] {
  const days = new Map<string, SalesRow>();
  for (const row of rows) {
    const beginsUs = beginOf({ lengthUs: DAY_US }, row.beginsUs, clock);
    const key = `${beginsUs} ${row.category}`;
    const day = days.get(key);
    const both = day === undefined ? [row] : [day, row];
    days.set(key, {
      beginsUs,
      category: row.category,
      soldCount: sumOf(both, "soldCount"),
      refundedCount: sumOf(both, "refundedCount"),
      takings: sumOf(both, "takings"),
    });
  }
  return [...days.values()];
}
