import type { Context } from "../../contract/context.ts";
import { PAGE_ROWS_MAX, tellGap } from "../../contract/history-page.ts";
import type { History, Table } from "../../contract/projection.ts";
import { readPeriod, type ReceiptRows } from "../books/receipts.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "../ticketing-history-messages.ts";
import type { Decoder as TicketingDecoder, Message as TicketingMessage } from "../ticketing-messages.ts";

type Identity = Message<"Document">;

/** Keeps invoices and credit notes, and answers their queries. A row is written once, and retention deletes none. */
export class DocumentRows {
  /** By invoice and credit note. */
  private readonly documents: Table<TicketingMessage<"DocumentIssued">>;
  /** By payee and date, and by order; then as above. */
  private readonly byDate: Table<Identity>;
  private readonly byOrder: Table<Identity>;
  private readonly letterheads: Table<{ readonly letterhead: string }>;

  constructor(
    private readonly history: History,
    private readonly books: Pick<ReceiptRows, "pastShows" | "recipients">,
  ) {
    this.documents = history.table("documents");
    this.byDate = history.table("documents-by-date");
    this.byOrder = history.table("order-documents");
    this.letterheads = history.table("letterheads");
  }

  issued(event: TicketingDecoder<"DocumentIssued">): void {
    const document = event.toObject();
    const { accountId, paymentId, noteNumber, orderId, issuedAt } = document;
    const key = [paymentId, noteNumber];
    // The carry-over repeats a credit note that was issued between two of its steps.
    if (this.documents.get(key) !== undefined) return;
    const lines = document.lines.map((line) => ({
      ...line,
      ...(line.name === "" && this.books.pastShows.get([line.showId])),
    }));
    this.documents.set(key, { ...document, lines });
    this.byDate.set([accountId, issuedAt, ...key], { accountId, paymentId, noteNumber });
    if (orderId !== undefined) this.byOrder.set([orderId, ...key], { accountId, paymentId, noteNumber });
  }

  letterheadRead({ letterheadId, letterhead }: TicketingDecoder<"LetterheadRead">): void {
    this.letterheads.set([letterheadId], { letterhead });
  }

  /** Lists all invoices, without their credit notes. */
  *invoices(): Generator<TicketingMessage<"DocumentIssued">> {
    for (const { value } of this.documents.range({ from: [0], to: [Number.MAX_SAFE_INTEGER] })) {
      if (value.noteNumber === 0) yield value;
    }
  }

  invoicesOf(orderId: number): TicketingMessage<"DocumentIssued">[] {
    const invoices = rowsOf(this.byOrder, orderId).filter(({ noteNumber }) => noteNumber === 0);
    return invoices.map(({ paymentId }) => this.documents.get([paymentId, 0])!);
  }

  onIssuedDocuments(query: Decoder<"IssuedDocuments">, context: Context): void {
    const page = readPeriod(this.byDate, query, context);
    if (page !== undefined) this.answer(page.rows, page.cursor, context);
  }

  onInvoiceDocuments(query: Decoder<"InvoiceDocuments">, context: Context): void {
    const { paymentId, orderId = 0 } = query.toObject();
    const rows = paymentId === undefined ? rowsOf(this.byOrder, orderId) : rowsOf(this.documents, paymentId);
    this.answer(rows.slice(0, PAGE_ROWS_MAX), undefined, context);
  }

  onDocument({ accountId, paymentId, noteNumber }: Decoder<"Document">, context: Context): void {
    const document = this.documents.get([paymentId, noteNumber]);
    if (document?.accountId !== accountId) return context.reject(RejectionCode.UnknownDocument);
    const { letterhead = "" } = this.letterheads.get([document.letterheadId]) ?? {};
    const encrypted = this.books.recipients.get([accountId, document.invoiceNumber]);
    new encoders.DocumentDetails().reply(context).set({ ...document, ...encrypted, letterhead });
  }

  private answer(rows: readonly Identity[], cursor: string | undefined, context: Context): void {
    const reply = new encoders.DocumentPage().reply(context);
    if (cursor !== undefined) reply.cursor = cursor;
    tellGap(reply, this.history);
    for (const { accountId, paymentId, noteNumber } of rows) {
      reply.documents.add().set({ accountId, paymentId, noteNumber });
    }
  }
}

const rowsOf = <Row extends object>(table: Table<Row>, id: number): Row[] =>
  Array.from(table.range({ from: [id, 0], to: [id, Number.MAX_SAFE_INTEGER] }), ({ value }) => value);
