import type { ticketing, ticketingHistory } from "../client/index.ts";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import type { Venue } from "../site/venue.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { allAssets, assetWithId } from "@lockstep/gateway/client/units/all-rows";
import type { Language, Texts } from "../site/language.ts";
import { type Office, unlessInactive } from "../site/office.ts";
import type { Asset } from "../site/programme.ts";
import { type NamedShow, showNames } from "./show-names.ts";
import { type Bill, billPage, type BillRow } from "./bill-page.ts";
import { transferDetails } from "./transfer-details.ts";

export type Receipt = ticketingHistory.ReceiptPage["receipts"][number];
/** Parts of a venue that its bills show. */
export type Issuer = Pick<Venue, "name" | "address" | "timeZone" | "invoiceTerms" | "bankAccount">;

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

/** Writes receipts, invoices and credit notes for print. Their amounts and their tax are those of the books. */
export class Bills {
  readonly #office: Office;
  readonly #venue: Issuer;
  readonly #language: Language;

  constructor(office: Office, venue: Issuer, language: Language) {
    this.#office = office;
    this.#venue = venue;
    this.#language = language;
  }

  async invoice(invoice: ticketing.InvoiceDetails): Promise<Html> {
    return html`${(await this.ofInvoice(invoice)).map(billPage)}`;
  }

  /** Writes an invoice, and then its credit notes. */
  async ofInvoice(invoice: ticketing.InvoiceDetails): Promise<Bill[]> {
    const language = this.#language;
    const { invoiceNumber, paymentId, writtenAt, recipient, holds, amount, dueAmount = amount } = invoice;
    const credits =
      (await unlessInactive(this.#office.query("ticketing.credit-notes", { paymentId })))?.lines ?? [];
    const asset = await assetWithId(this.#office, invoice.assetId);
    const shows = await showNames(
      this.#office,
      [...holds, ...credits].map(({ showId }) => showId),
    );
    const dated = (timeUs: number): string =>
      language.day(timeUs, this.#venue.timeZone) + this.#orderOf(invoice);
    const title = language.say("invoiceTitle", { number: invoiceNumber });
    const isOpen = invoice.status === "requested" && invoice.payBy > 0;
    const transfer = isOpen
      ? transferDetails(this.#venue, language, { paymentId, amount: dueAmount, asset })
      : undefined;
    const balance = [
      { text: language.say("billPaid"), amount: language.money(amount - dueAmount, asset) },
      { text: language.say("billDue"), amount: language.money(dueAmount, asset), isTotal: true },
    ];
    const original = this.#bill({
      title,
      head: [dated(writtenAt), recipient],
      rows: [
        ...this.#table(this.#linesOf(holds, shows, 1), asset),
        ...(isOpen && dueAmount < amount ? balance : []),
      ],
      foot: [...this.#stateOf(invoice, shows.get(holds[0]!.showId)!.timeZone), transfer?.text ?? ""],
      payment:
        transfer?.code === undefined
          ? undefined
          : { code: transfer.code, caption: language.say("scanToPay") },
    });
    const notes = [...new Set(credits.map(({ noteNumber }) => noteNumber))].map((nth) => {
      const lines = credits.filter(({ noteNumber }) => noteNumber === nth);
      const credited = lines.filter(({ isReplacement }) => !isReplacement);
      const charged = lines.filter(({ isReplacement }) => isReplacement);
      return this.#bill({
        title: language.say("creditNoteTitle", { number: `${invoiceNumber}-C${nth}` }),
        head: [`${dated(lines[0]!.issuedAt)} · ${title}`, recipient],
        rows: this.#table(
          [...this.#linesOf(credited, shows, -1), ...this.#linesOf(charged, shows, 1)],
          asset,
        ),
        foot: [],
      });
    });
    return [original, ...notes];
  }

  async receipts(receipts: readonly Receipt[]): Promise<Html[]> {
    const language = this.#language;
    const assets = await allAssets(this.#office);
    const shows = await showNames(
      this.#office,
      receipts.map(({ showId }) => showId),
    );
    return receipts.map((receipt) => {
      const { receiptNumber, issuedAtUs, showId, assetId, amount, keptAmount, isFee, way } = receipt;
      const asset = assetOf(assets, assetId);
      const [paid, back] =
        receipt.isDeposit === true
          ? (["receiptDeposit", "receiptDepositUsed"] as const)
          : (["receiptTickets", "receiptRefund"] as const);
      const item = language.say(amount > 0 ? paid : back, {
        show: this.#titleOf(shows.get(showId)!),
      });
      const text = isFee ? `${language.say("serviceFee")} · ${item}` : item;
      return billPage(
        this.#bill({
          title: language.say("receiptTitle", { number: receiptNumber }),
          head: [
            `${language.moment(issuedAtUs, this.#venue.timeZone)} · ${language.say(PAYMENT_METHODS[way])}${this.#orderOf(receipt)}`,
          ],
          rows: this.#table([{ ...receipt, text }], asset),
          foot:
            keptAmount > 0
              ? [language.say("receiptKept", { amount: language.money(keptAmount, asset) })]
              : [],
        }),
      );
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

  /** Makes a line for the tickets of each show, and one for all booking fees. @param sign -1 for a credit note */
  #linesOf(
    places: readonly Omit<ticketing.InvoiceDetails["holds"][number], "holdId">[],
    shows: ReadonlyMap<number, NamedShow>,
    sign: 1 | -1,
  ): Line[] {
    const language = this.#language;
    const lines = places.map(({ showId, placeCount: count, amount, feeAmount, taxPpm, taxAmount }) => {
      const text = language.say("invoiceTickets", { count, show: this.#titleOf(shows.get(showId)!) });
      return { text, amount: sign * (amount - feeAmount), taxPpm, taxAmount: sign * taxAmount };
    });
    const fees = sign * sumOf(places, "feeAmount");
    return fees === 0
      ? lines
      : [...lines, { text: language.say("serviceFee"), amount: fees, taxPpm: 0, taxAmount: 0 }];
  }

  /** Lists the lines, their total, and the net amount and tax of each rate. */
  #table(lines: readonly Line[], asset: Asset): BillRow[] {
    const language = this.#language;
    const row = (text: string, amount: number): BillRow => ({ text, amount: language.money(amount, asset) });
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

  /** Asks for the money, unless the invoice is paid or cancelled. */
  #stateOf(
    { status, paymentId, payBy }: ticketing.InvoiceDetails,
    timeZone = this.#venue.timeZone,
  ): string[] {
    const language = this.#language;
    if (status !== "requested") {
      return [language.say(status === "bought" ? "invoicePaid" : "invoiceCancelled")];
    }
    const transfer = language.say("invoiceTransfer", { reference: referenceOf(paymentId) });
    if (payBy === 0) return [language.say("invoiceExpired", { reference: referenceOf(paymentId) })];
    return [transfer, language.say("invoiceHeld", { time: language.moment(payBy, timeZone) })];
  }

  #orderOf({ orderId }: Pick<Receipt, "orderId">): string {
    return orderId === undefined ? "" : ` · ${this.#language.say("order", { number: orderId })}`;
  }

  #titleOf({ name, startsAt, timeZone = this.#venue.timeZone }: NamedShow): string {
    return startsAt === undefined ? name : `${name}, ${this.#language.moment(startsAt, timeZone)}`;
  }
}

const assetOf = (assets: readonly Asset[], wanted: number): Asset =>
  assets.find(({ assetId }) => assetId === wanted)!;

const sumOf = <Key extends string>(rows: readonly Readonly<Record<Key, number>>[], key: Key): number =>
  rows.reduce((sum, row) => sum + row[key], 0);
