import type { ticketingHistory } from "../client/index.ts";
import { csvTable } from "@lockstep/gateway/http/csv";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { allPages } from "../books/all-pages.ts";
import { showNames } from "../books/show-names.ts";
import type { Office } from "../site/office.ts";
import type { VenueClock } from "./venue-clock.ts";
import { documentsIn, numberOf } from "../books/documents.ts";

/** Names of the ways of money in lists for people. */
export const PAYMENT_METHODS: Readonly<Record<ticketingHistory.PaymentWay, string>> = {
  account: "customer's account",
  prepaid: "gift card",
  cash: "cash",
  card: "card, online",
  terminal: "card, window",
  transfer: "bank transfer",
};

/** The same on pages. The file keeps its released name for the card terminal. */
export const METHOD_LABELS: typeof PAYMENT_METHODS = { ...PAYMENT_METHODS, terminal: "card terminal" };

const COLUMNS =
  "kind number date show showDate way currency amount taxRate tax kept taken givenBack clerk recipient".split(
    " ",
  );

/**
 * Writes the books of a month as a table: a row for each receipt, the totals by tax rate and way, the invoices and the credit notes.
 *
 * @param office requests of an owner of the account, or of an operator
 * @param accountId the account that takes the money for tickets
 * @param month such as `2027-03`
 */
export async function monthFile(
  office: Office,
  accountId: number,
  month: string,
  clock: VenueClock,
): Promise<string> {
  const period = { accountId, ...clock.month(month) };
  const assets = await allAssets(office);
  const receiptPages = await allPages((paging) =>
    office.query("ticketing.receipts", { ...period, ...paging }),
  );
  const invoicePages = await allPages((paging) =>
    office.query("ticketing.written-invoices", { ...period, ...paging }),
  );
  const receipts = receiptPages.flatMap((page) => page.receipts);
  const lines = invoicePages.flatMap((page) => page.lines);
  const notes = (await documentsIn(office, period)).filter(({ noteNumber }) => noteNumber !== 0);
  const { sums } = await office.query("ticketing.receipt-sums", period);
  const shows = await showNames(
    office,
    [...receipts, ...lines].map(({ showId }) => showId),
  );

  const money = (assetId: number, taxPpm: number, amounts: Readonly<Record<string, number>>): object => {
    const { code, decimals } = assets.find((asset) => asset.assetId === assetId)!;
    const written = Object.entries(amounts).map(([column, amount]) => [column, decimal(amount, decimals)]);
    return { currency: code, taxRate: rateText(taxPpm), ...Object.fromEntries(written) };
  };
  const about = ({
    showId,
    issuedAtUs,
  }: {
    readonly showId: number;
    readonly issuedAtUs: number;
  }): object => {
    const { name, startsAt, timeZone } = shows.get(showId)!;
    return { date: clock.text(issuedAtUs), show: name, showDate: startsAt && clock.text(startsAt, timeZone) };
  };
  /** Makes a row for the tickets of a line, and one for their booking fees. */
  const rowsOf = (
    head: object,
    assetId: number,
    line: Readonly<Record<"amount" | "feeAmount" | "taxPpm" | "taxAmount", number>>,
    isCredit: boolean,
  ): Record<string, unknown>[] => {
    const { amount, feeAmount, taxPpm, taxAmount } = line;
    const sign = isCredit ? -1 : 1;
    const price = money(assetId, taxPpm, { amount: sign * (amount - feeAmount), tax: sign * taxAmount });
    const fee = money(assetId, 0, { amount: sign * feeAmount, tax: 0 });
    return (feeAmount === 0 ? [price] : [price, fee]).map((amounts) => ({ ...head, ...amounts }));
  };
  return csvTable(COLUMNS, [
    ...receipts.map((row) => ({
      kind: row.isFee ? "fee receipt" : row.isDeposit === true ? "deposit receipt" : "receipt",
      number: row.receiptNumber,
      ...about(row),
      way: PAYMENT_METHODS[row.way],
      ...money(row.assetId, row.taxPpm, { amount: row.amount, tax: row.taxAmount, kept: row.keptAmount }),
      clerk: row.clerkPrincipalId,
    })),
    ...sums.map(
      ({
        assetId,
        taxPpm,
        way,
        takenAmount: taken,
        returnedAmount: givenBack,
        taxAmount: tax,
        keptAmount: kept,
      }) => ({
        kind: "total",
        way: PAYMENT_METHODS[way],
        ...money(assetId, taxPpm, { amount: taken - givenBack, tax, kept, taken, givenBack }),
      }),
    ),
    ...lines.flatMap((line) => {
      const { invoiceNumber: number, isCancelled, assetId } = line;
      const kind = isCancelled ? "cancelled invoice" : "invoice";
      return rowsOf(
        { kind, number, ...about(line), recipient: oneLine(line.recipient) },
        assetId,
        line,
        isCancelled,
      );
    }),
    ...notes.flatMap((note) => {
      const head = {
        kind: "credit note",
        number: numberOf(note),
        date: clock.text(note.issuedAt),
        recipient: oneLine(note.recipient),
      };
      if (note.isCancellation) return [head]; // The rows of the cancelled invoice have its amounts.
      return note.lines.flatMap((line) => {
        const showDate = line.startsAt && clock.text(line.startsAt, line.timeZone || undefined);
        return rowsOf({ ...head, show: line.name, showDate }, note.assetId, line, line.isCredit);
      });
    }),
  ]);
}

const oneLine = (text: string): string => text.replaceAll("\n", ", ");
const rateText = (ppm: number): string => `${ppm / 10_000} %`;

/** Writes minor units with their decimals: `-45.00`. */
export function decimal(amount: number, decimals: number): string {
  const digits = String(Math.abs(amount)).padStart(decimals + 1, "0");
  const sign = amount < 0 ? "-" : "";
  return decimals === 0 ? sign + digits : `${sign}${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}
