import type { ticketing, ticketingHistory } from "../client/index.ts";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import type { Language, Texts } from "../site/language.ts";
import type { NamedShow } from "./show-names.ts";
import type { Bill, BillRow } from "./bill-page.ts";
import { transferDetails } from "./transfer-details.ts";
import type { Issuer, Letterhead } from "./letterhead.ts";
import { type Document, numberOf } from "./documents.ts";

export type InvoiceState = Pick<ticketing.InvoiceDetails, "status" | "payBy" | "dueAmount" | "debtAmount">;
type Receipt = ticketingHistory.ReceiptPage["receipts"][number];

/** Amount on a bill, with the tax in it. */
interface Line {
  readonly text: string;
  readonly amount: number;
  readonly taxPpm: number;
  readonly taxAmount: number;
}

const PAYMENT_METHODS: Readonly<Record<ticketingHistory.PaymentWay, keyof Texts>> = {
  account: "wayAccount",
  prepaid: "wayPrepaid",
  cash: "wayCash",
  card: "wayCard",
  terminal: "wayCard",
  transfer: "wayTransfer",
};

/** Puts bills into words. It asks nothing, so the same facts and letterhead always give the same text. */
export class BillWriter {
  readonly #venue: Issuer;
  readonly #language: Language;
  readonly #currency: Letterhead["currency"];

  constructor(venue: Issuer, language: Language, currency: Letterhead["currency"]) {
    this.#venue = venue;
    this.#language = language;
    this.#currency = currency;
  }

  document(document: Document): Bill {
    const language = this.#language;
    const { invoiceNumber, noteNumber, issuedAt, recipient, lines, iban, holder } = document;
    const title = language.say("invoiceTitle", { number: invoiceNumber });
    const date = language.day(issuedAt, this.#venue.timeZone) + this.#orderOf(document);
    const rows = this.#table([
      ...this.#linesOf(
        lines.filter(({ isCredit }) => isCredit),
        -1,
      ),
      ...this.#linesOf(
        lines.filter(({ isCredit }) => !isCredit),
        1,
      ),
    ]);
    if (noteNumber !== 0) {
      return this.#bill({
        title: language.say("creditNoteTitle", { number: numberOf(document) }),
        head: [`${date} · ${title}`, recipient],
        rows,
        foot: [],
      });
    }
    const request = this.#request(document, { bankAccount: iban === "" ? undefined : { iban, holder } });
    return this.#bill({ title, head: [date, recipient], ...request, rows: [...rows, ...request.rows] });
  }

  /** Says what has become of an invoice's request to pay. @returns undefined if the invoice says it all */
  notice(invoice: Document, state: InvoiceState, venue: Pick<Issuer, "bankAccount">): Bill | undefined {
    const language = this.#language;
    const { status, payBy, debtAmount, dueAmount = invoice.dueAmount } = state;
    const notice = { ...this.document(invoice), isNotice: true, head: [], rows: [], payment: undefined };
    if (status !== "requested") {
      return { ...notice, foot: [language.say(status === "bought" ? "invoicePaid" : "invoiceCancelled")] };
    }
    if (payBy === 0 && debtAmount === undefined) {
      return {
        ...notice,
        foot: [language.say("invoiceExpired", { reference: referenceOf(invoice.paymentId) })],
      };
    }
    const lacksAccount = invoice.iban === "" && venue.bankAccount !== undefined;
    if (dueAmount === invoice.dueAmount && payBy === invoice.payBy && !lacksAccount) return undefined;
    const request = this.#request({ ...invoice, dueAmount, payBy }, venue);
    // After a reversal, credit notes may have lowered what is due, so the difference is not what was paid.
    return { ...notice, ...request, rows: debtAmount === undefined ? request.rows : request.rows.slice(1) };
  }

  receipt(receipt: Receipt, show: NamedShow): Bill {
    const language = this.#language;
    const { receiptNumber, issuedAtUs, amount, keptAmount, isFee, way } = receipt;
    const [paid, back] =
      receipt.isDeposit === true
        ? (["receiptDeposit", "receiptDepositUsed"] as const)
        : (["receiptTickets", "receiptRefund"] as const);
    const item = language.say(amount > 0 ? paid : back, { show: this.#titleOf(show) });
    const text = isFee ? `${language.say("serviceFee")} · ${item}` : item;
    return this.#bill({
      title: language.say("receiptTitle", { number: receiptNumber }),
      head: [
        `${language.moment(issuedAtUs, this.#venue.timeZone)} · ${language.say(PAYMENT_METHODS[way])}${this.#orderOf(receipt)}`,
      ],
      rows: this.#table([{ ...receipt, text }]),
      foot:
        keptAmount > 0
          ? [language.say("receiptKept", { amount: language.money(keptAmount, this.#currency) })]
          : [],
    });
  }

  #bill({ head, foot, ...rest }: Omit<Bill, "language" | "columns">): Bill {
    const [{ name, address, invoiceTerms }, language] = [this.#venue, this.#language];
    return {
      ...rest,
      language: language.code,
      head: [[name, address].filter(Boolean).join(", "), ...head],
      columns: { text: language.say("billItem"), amount: language.say("billAmount") },
      foot: [...foot, invoiceTerms].filter(Boolean),
    };
  }

  /** Makes a line for the tickets of each show or product, and one for all booking fees. @param sign -1 for a credit note */
  #linesOf(places: Document["lines"], sign: 1 | -1): Line[] {
    const language = this.#language;
    const lines = places.map(
      ({ placeCount: count, amount, feeAmount, taxPpm, taxAmount, productName, ...show }) => {
        const title = this.#titleOf(show);
        const text = productName
          ? `${count} × ${productName} · ${title}`
          : language.say("invoiceTickets", { count, show: title });
        return { text, amount: sign * (amount - feeAmount), taxPpm, taxAmount: sign * taxAmount };
      },
    );
    const fees = sign * sumOf(places, "feeAmount");
    return fees === 0
      ? lines
      : [...lines, { text: language.say("serviceFee"), amount: fees, taxPpm: 0, taxAmount: 0 }];
  }

  /** Lists the lines, their total, and the net amount and tax of each rate. */
  #table(lines: readonly Line[]): BillRow[] {
    const language = this.#language;
    const row = (text: string, amount: number): BillRow => ({
      text,
      amount: language.money(amount, this.#currency),
    });
    const rates = [...new Set(lines.map(({ taxPpm }) => taxPpm))];
    const byRate = rates.flatMap((ppm) => {
      const [ofRate, rate] = [lines.filter(({ taxPpm }) => taxPpm === ppm), language.percent(ppm)];
      const tax = sumOf(ofRate, "taxAmount");
      const net = row(
        language.say("billNet") + (rates.length > 1 ? `, ${rate}` : ""),
        sumOf(ofRate, "amount") - tax,
      );
      return ppm === 0 ? [net] : [net, row(language.say("billTax", { rate }), tax)];
    });
    return [
      ...lines.map(({ text, amount }) => row(text, amount)),
      { ...row(language.say("total"), sumOf(lines, "amount")), isTotal: true },
      ...(rates.some((ppm) => ppm > 0) ? byRate : []),
    ];
  }

  /** Asks for the amount due. */
  #request(
    { paymentId, dueAmount, payBy, lines }: Document,
    venue: Pick<Issuer, "bankAccount">,
  ): Pick<Bill, "rows" | "foot" | "payment"> {
    if (dueAmount === 0) return { rows: [], foot: [] };
    const [language, asset] = [this.#language, this.#currency];
    const paid = sumOf(lines, "amount") - dueAmount;
    const { text = "", code } =
      transferDetails(venue, language, { paymentId, amount: dueAmount, asset }) ?? {};
    const balance = [
      { text: language.say("billPaid"), amount: language.money(paid, asset) },
      { text: language.say("billDue"), amount: language.money(dueAmount, asset), isTotal: true },
    ];
    const held = lines.every(({ productName }) => productName) ? "invoiceHeldEvent" : "invoiceHeld";
    const time = language.moment(payBy, lines[0]!.timeZone || this.#venue.timeZone);
    return {
      rows: paid > 0 ? balance : [],
      foot: [
        language.say("invoiceTransfer", { reference: referenceOf(paymentId) }),
        payBy === 0 ? "" : language.say(held, { time }),
        text,
      ].filter(Boolean),
      payment: code === undefined ? undefined : { code, caption: language.say("scanToPay") },
    };
  }

  #orderOf({ orderId }: Pick<Receipt, "orderId">): string {
    return orderId === undefined ? "" : ` · ${this.#language.say("order", { number: orderId })}`;
  }

  #titleOf({ name, startsAt, timeZone }: Pick<NamedShow, "name"> & Partial<NamedShow>): string {
    return startsAt === undefined
      ? name
      : `${name}, ${this.#language.moment(startsAt, timeZone || this.#venue.timeZone)}`;
  }
}

const sumOf = <Key extends string>(rows: readonly Readonly<Record<Key, number>>[], key: Key): number =>
  rows.reduce((sum, row) => sum + row[key], 0);
