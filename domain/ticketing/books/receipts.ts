import type { Decoder as AccountsDecoder } from "../../accounts/accounts-messages.ts";
import type { Context } from "../../contract/context.ts";
import {
  type PageQuery,
  PAGE_ROWS_MAX,
  readRows,
  type RowPage,
  tellGap,
} from "../../contract/history-page.ts";
import type { EventTime, History, RowKey, RowRange, Table } from "../../contract/projection.ts";
import { type Decoder as TicketingDecoder, PaymentWay } from "../ticketing-messages.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "../ticketing-history-messages.ts";
import { PeriodSums } from "./period-sums.ts";
import { payeesMax } from "./receipts-part.ts";

type Receipt = Message<"ReceiptPage">["receipts"][number];
type ReceiptSum = Message<"ReceiptSumList">["sums"][number];
type ClerkSum = Message<"ClerkCashList">["clerks"][number];
type InvoiceLine = Message<"InvoiceLinePage">["lines"][number];
type Period = Pick<PageQuery, "hasFromUs" | "fromUs" | "hasToUs" | "toUs">;

/** Tables of the receipts and invoices, and of the money at the window. */
export class ReceiptRows {
  /** Receipts by payee, time and number. */
  readonly receipts: Table<Receipt>;
  readonly receiptSums: PeriodSums<Receipt, ReceiptSum>;
  /** Amounts by time, payee and number of the receipt. Pay-outs have payee 0, and their cursor in the log. */
  readonly window: PeriodSums<ClerkSum, ClerkSum>;
  /** Key in `receipts` of each receipt, by customer, time, payee and number. */
  readonly byCustomer: Table<{ readonly receipt: RowKey }>;
  /** Lines of invoices by payee, time, number, cancellation and line. */
  readonly invoices: Table<InvoiceLine>;
  /** Encrypted recipients by payee and invoice number. They stand for the plain ones in lines from before version 4. */
  readonly recipients: Table<Pick<InvoiceLine, "recipient">>;
  /** Shows that have left memory. The books name them for years. */
  readonly pastShows: Table<Message<"PastShowDetails">>;

  constructor(history: History) {
    this.receipts = history.table("receipts");
    this.receiptSums = new PeriodSums(history, "receipt-sums", this.receipts, {
      timeIndex: 1,
      groupBy: ["assetId", "taxPpm", "way"],
      sumOf: ({ assetId, taxPpm, way, amount, taxAmount, keptAmount }): ReceiptSum => ({
        assetId,
        taxPpm,
        way,
        receiptCount: 1,
        takenAmount: Math.max(0, amount),
        returnedAmount: Math.max(0, -amount),
        taxAmount,
        keptAmount,
      }),
    });
    this.window = new PeriodSums(history, "window-sums", history.table<ClerkSum>("window-money"), {
      timeIndex: 0,
      groupBy: ["clerkPrincipalId", "assetId"],
      sumOf: (row) => row,
    });
    this.byCustomer = history.table("customer-receipts");
    this.invoices = history.table("invoice-lines");
    this.recipients = history.table("invoice-recipients");
    this.pastShows = history.table("past-shows");
  }

  issued(event: TicketingDecoder<"ReceiptIssued">, { timeUs }: EventTime): void {
    const { accountId, isRefund, amount: paid, taxAmount: tax, ...receipt } = event.toObject();
    const { payeeAccountId, receiptNumber, assetId, way, clerkPrincipalId } = receipt;
    const sign = isRefund ? -1 : 1;
    const amount = sign * paid || 0; // No -0.
    const taxAmount = sign * tax || 0;
    const row = { ...receipt, customerAccountId: accountId, issuedAtUs: timeUs, amount, taxAmount };
    const key = [payeeAccountId, timeUs, receiptNumber];
    this.receiptSums.add(key, row);
    this.byCustomer.set([accountId, timeUs, payeeAccountId, receiptNumber], { receipt: key });
    if (clerkPrincipalId === undefined || amount === 0) return;
    const cashAmount = way === PaymentWay.Cash ? amount : 0;
    const terminalAmount = amount - cashAmount;
    const sum = { clerkPrincipalId, assetId, cashAmount, terminalAmount, paidOutAmount: 0 };
    this.window.add([timeUs, payeeAccountId, receiptNumber], sum);
  }

  invoiceChanged(event: TicketingDecoder<"InvoiceChanged">, { timeUs }: EventTime): void {
    const { payeeAccountId, holds, ...invoice } = event.toObject();
    const key = [payeeAccountId, timeUs, invoice.invoiceNumber, Number(invoice.isCancelled)];
    for (const [nth, line] of holds.entries()) {
      this.invoices.set([...key, nth], { ...invoice, ...line, issuedAtUs: timeUs });
    }
  }

  recipientEncrypted({
    payeeAccountId,
    invoiceNumber,
    recipient,
  }: TicketingDecoder<"RecipientEncrypted">): void {
    this.recipients.set([payeeAccountId, invoiceNumber], { recipient });
  }

  putAway(event: TicketingDecoder<"ShowPutAway">): void {
    const { showId, startsAt, name = "" } = event.toObject();
    this.pastShows.set([showId], startsAt === undefined ? { name } : { name, startsAt });
  }

  /** Adds cash that a clerk paid out of an account. The refund to the account has the receipt. */
  paidOut(
    { principalId: clerkPrincipalId, assetId, amount }: AccountsDecoder<"PaidOut">,
    { timeUs, position, step }: EventTime,
  ): void {
    const sum = { clerkPrincipalId, assetId, cashAmount: -amount, terminalAmount: 0, paidOutAmount: amount };
    this.window.add([timeUs, 0, position, step], sum);
  }
}

/** Answers the accountant. */
export class ReceiptQueries {
  constructor(
    private readonly history: History,
    private readonly book: ReceiptRows,
  ) {}

  onReceipts(query: Decoder<"Receipts">, context: Context): void {
    this.answerReceipts(
      readPeriod(this.book.receipts, query, context, query.hasIsNewestFirst && query.isNewestFirst),
      context,
    );
  }

  onCustomerReceipts(query: Decoder<"CustomerReceipts">, context: Context): void {
    const { byCustomer, receipts } = this.book;
    const page = readRows(byCustomer, [query.accountId], query, context, () => true, true);
    this.answerReceipts(
      page && { ...page, rows: page.rows.map(({ receipt }) => receipts.get(receipt)!) },
      context,
    );
  }

  onWrittenInvoices(query: Decoder<"WrittenInvoices">, context: Context): void {
    const page = readPeriod(this.book.invoices, query, context);
    if (page === undefined) return;
    const reply = new encoders.InvoiceLinePage().reply(context);
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    for (const row of page.rows) {
      reply.lines.add().set({
        ...row,
        ...this.book.recipients.get([query.accountId, row.invoiceNumber]),
      });
    }
  }

  onPayees(_query: Decoder<"Payees">, context: Context): void {
    const accountIds = new Set([...payeesIn(this.book.receipts), ...payeesIn(this.book.invoices)]);
    if (accountIds.size > payeesMax) return context.reject(RejectionCode.TooManyRows, payeesMax);
    const inOrder = [...accountIds].sort((a, b) => a - b);
    new encoders.PayeeList().reply(context).set({ accounts: inOrder.map((accountId) => ({ accountId })) });
  }

  onPastShow({ showId }: Decoder<"PastShow">, context: Context): void {
    const show = this.book.pastShows.get([showId]);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    new encoders.PastShowDetails().reply(context).set(show);
  }

  onReceiptSums(query: Decoder<"ReceiptSums">, context: Context): void {
    const { from, to } = rangeOf(query);
    const sums = this.book.receiptSums.between([query.accountId], from, to);
    if (sums.length > PAGE_ROWS_MAX) return context.reject(RejectionCode.TooManyRows, PAGE_ROWS_MAX);
    const reply = new encoders.ReceiptSumList().reply(context);
    tellGap(reply, this.history);
    for (const sum of sums) reply.sums.add().set(sum);
  }

  onClerkCash(query: Decoder<"ClerkCash">, context: Context): void {
    const { from, to } = rangeOf(query);
    const sums = this.book.window.between([], from, to);
    if (sums.length > PAGE_ROWS_MAX) return context.reject(RejectionCode.TooManyRows, PAGE_ROWS_MAX);
    const reply = new encoders.ClerkCashList().reply(context);
    tellGap(reply, this.history);
    for (const sum of sums) reply.clerks.add().set(sum);
  }

  private answerReceipts(page: RowPage<Receipt> | undefined, context: Context): void {
    if (page === undefined) return;
    const reply = new encoders.ReceiptPage().reply(context);
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    for (const row of page.rows) reply.receipts.add().set(row);
  }
}

/** Reads a page of a table whose keys begin with payee and time. @returns undefined if the query is rejected */
export function readPeriod<Row extends object>(
  table: Table<Row>,
  query: PageQuery & { readonly accountId: number },
  context: Context,
  isReverse = false,
): RowPage<Row> | undefined {
  const { accountId, hasCursor } = query;
  const { from, to } = rangeOf(query);
  const range = (place: RowRange): ReturnType<Table<Row>["range"]> =>
    table.range({
      from: hasCursor && !isReverse ? place.from : [accountId, from],
      to: hasCursor && isReverse ? place.to : [accountId, to],
      isReverse,
    });
  return readRows({ range }, [accountId], query, context, () => true, isReverse);
}

/** Lists the first parts of a table's keys. It reads one row for each. */
function payeesIn(table: Pick<Table<object>, "range">): number[] {
  const payees: number[] = [];
  while (payees.length <= payeesMax) {
    const [first] = table.range({ from: [(payees.at(-1) ?? -1) + 1], to: [Number.MAX_SAFE_INTEGER] });
    if (first === undefined) break;
    payees.push(first.key[0] as number);
  }
  return payees;
}

function rangeOf({ hasFromUs, fromUs, hasToUs, toUs }: Period): {
  readonly from: number;
  readonly to: number;
} {
  return { from: hasFromUs ? fromUs : 0, to: hasToUs ? toUs : Number.MAX_SAFE_INTEGER };
}
