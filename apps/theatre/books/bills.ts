import type { ticketing, ticketingHistory } from "../client/index.ts";
import { referenceOf } from "../payments/bank/transfer-reference.ts";
import type { Venue } from "../site/venue.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Language, Texts } from "../site/language.ts";
import type { Office } from "../site/office.ts";
import type { Asset } from "../site/programme.ts";
import { type NamedShow, showNames } from "./show-names.ts";

export type Receipt = ticketingHistory.ReceiptPage["receipts"][number];
/** Parts of a venue that its bills show. */
export type Issuer = Pick<Venue, "name" | "address" | "timeZone" | "invoiceTerms">;

/** Amount on a bill, with the tax in it. */
interface Line {
  readonly text: string;
  readonly amount: number;
  readonly taxPpm: number;
  readonly taxAmount: number;
}

const PAYMENT_METHODS: Readonly<Record<ticketingHistory.PaymentWay, keyof Texts>> = {
  account: "wayAccount",
  cash: "wayCash",
  card: "wayCard",
  terminal: "wayCard",
  transfer: "wayTransfer",
};

/** Writes receipts and invoices for print. Their amounts and their tax are those of the books. */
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
    const language = this.#language;
    const { invoiceNumber, writtenAt, recipient, holds, assetId } = invoice;
    const { assets } = await this.#office.query("accounts.assets", {});
    const shows = await showNames(
      this.#office,
      holds.map(({ showId }) => showId),
    );
    const lines = holds.map(({ showId, placeCount: count, amount, feeAmount, taxPpm, taxAmount }) => {
      const text = language.say("invoiceTickets", { count, show: this.#titleOf(shows.get(showId)!) });
      return { text, amount: amount - feeAmount, taxPpm, taxAmount };
    });
    const fee = {
      text: language.say("serviceFee"),
      amount: sumOf(holds, "feeAmount"),
      taxPpm: 0,
      taxAmount: 0,
    };
    return this.#bill(
      language.say("invoiceTitle", { number: invoiceNumber }),
      html`<p>${language.day(writtenAt, this.#venue.timeZone)}${this.#orderOf(invoice)}</p>
        <p class="lines">${recipient}</p>
        ${this.#table(fee.amount === 0 ? lines : [...lines, fee], assetOf(assets, assetId))}
        ${this.#stateOf(invoice).map((text) => html`<p>${text}</p>`)}`,
    );
  }

  async receipts(receipts: readonly Receipt[]): Promise<Html[]> {
    const language = this.#language;
    const { assets } = await this.#office.query("accounts.assets", {});
    const shows = await showNames(
      this.#office,
      receipts.map(({ showId }) => showId),
    );
    return receipts.map((receipt) => {
      const { receiptNumber, issuedAtUs, showId, assetId, amount, keptAmount, isFee, way } = receipt;
      const asset = assetOf(assets, assetId);
      const item = language.say(amount > 0 ? "receiptTickets" : "receiptRefund", {
        show: this.#titleOf(shows.get(showId)!),
      });
      const text = isFee ? `${language.say("serviceFee")} · ${item}` : item;
      return this.#bill(
        language.say("receiptTitle", { number: receiptNumber }),
        html`<p>
            ${language.moment(issuedAtUs, this.#venue.timeZone)} ·
            ${language.say(PAYMENT_METHODS[way])}${this.#orderOf(receipt)}
          </p>
          ${this.#table([{ ...receipt, text }], asset)}
          ${keptAmount > 0 && html`<p>${language.say("receiptKept", { amount: language.money(keptAmount, asset) })}</p>`}`,
      );
    });
  }

  #bill(title: string, body: Html): Html {
    const { name, address, invoiceTerms } = this.#venue;
    return html`<article class="bill" lang="${this.#language.code}">
      <h2>${title}</h2>
      <p>${[name, address].filter(Boolean).join(", ")}</p>
      ${body} ${invoiceTerms !== "" && html`<p class="lines">${invoiceTerms}</p>`}
    </article>`;
  }

  /** Lists the lines, their total, and the tax of each rate. */
  #table(lines: readonly Line[], asset: Asset): Html {
    const language = this.#language;
    const row = (text: string, amount: number): Html =>
      html`<tr>
        <td>${text}</td>
        <td>${language.money(amount, asset)}</td>
      </tr>`;
    const total = sumOf(lines, "amount");
    const rates = [...new Set(lines.map(({ taxPpm }) => taxPpm))].filter((rate) => rate > 0);
    return html`<table>
      <tr>
        <th>${language.say("billItem")}</th>
        <th>${language.say("billAmount")}</th>
      </tr>
      ${lines.map(({ text, amount }) => row(text, amount))}
      <tr>
        <th scope="row">${language.say("total")}</th>
        <td><b>${language.money(total, asset)}</b></td>
      </tr>
      ${rates.length > 0 && row(language.say("billNet"), total - sumOf(lines, "taxAmount"))}
      ${rates.map((rate) => {
        const ofRate = lines.filter(({ taxPpm }) => taxPpm === rate);
        return row(language.say("billTax", { rate: language.percent(rate) }), sumOf(ofRate, "taxAmount"));
      })}
    </table>`;
  }

  /** Asks for the money, unless the invoice is paid or cancelled. */
  #stateOf({ status, paymentId, payBy }: ticketing.InvoiceDetails): string[] {
    const language = this.#language;
    if (status !== "requested") {
      return [language.say(status === "bought" ? "invoicePaid" : "invoiceCancelled")];
    }
    const transfer = language.say("invoiceTransfer", { reference: referenceOf(paymentId) });
    if (payBy === 0) return [transfer];
    return [transfer, language.say("invoiceHeld", { time: language.moment(payBy, this.#venue.timeZone) })];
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
