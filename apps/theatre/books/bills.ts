import type { ticketing, ticketingHistory } from "../client/index.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { allAssets, assetWithId } from "@lockstep/gateway/client/units/all-rows";
import { Language } from "../site/language.ts";
import type { Office } from "../site/office.ts";
import { showNames } from "./show-names.ts";
import { type Bill, billPage } from "./bill-page.ts";
import { type Issuer, type Letterhead, letterheadOf } from "./letterhead.ts";
import { type Document, documentsOf, presentDocuments } from "./documents.ts";
import { BillWriter, type InvoiceState } from "./bill-writer.ts";

export type Receipt = ticketingHistory.ReceiptPage["receipts"][number];
export type { Issuer };

/** Reads receipts, invoices and credit notes for print. */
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

  /** Writes an invoice and its credit notes, after a notice if its payment has changed since. */
  async ofInvoice(invoice: ticketing.InvoiceDetails): Promise<Bill[]> {
    const issued = await documentsOf(this.#office, { paymentId: invoice.paymentId });
    const isWhole = issued[0]?.noteNumber === 0;
    return this.#withNotice(
      isWhole ? issued : await presentDocuments(this.#office, invoice, this.#venue),
      invoice,
    );
  }

  /** The same for an invoice that has left memory; nothing for an unknown one. */
  async ofPastInvoice(paymentId: string): Promise<Bill[]> {
    const issued = await documentsOf(this.#office, { paymentId });
    return issued.length === 0 ? [] : this.#withNotice(issued, await this.#endOf(issued));
  }

  async ofDocuments(documents: readonly Document[]): Promise<Bill[]> {
    const bills: Bill[] = [];
    for (const document of documents) bills.push((await this.#writerOf(document)).document(document));
    return bills;
  }

  async #withNotice(documents: readonly Document[], state: InvoiceState | undefined): Promise<Bill[]> {
    const invoice = documents[0]!;
    const notice = state && (await this.#writerOf(invoice)).notice(invoice, state, this.#venue);
    return [...(notice === undefined ? [] : [notice]), ...(await this.ofDocuments(documents))];
  }

  async receipts(receipts: readonly Receipt[]): Promise<Html[]> {
    const assets = await allAssets(this.#office);
    const shows = await showNames(
      this.#office,
      receipts.map(({ showId }) => showId),
    );
    return receipts.map((receipt) => {
      const asset = assets.find(({ assetId }) => assetId === receipt.assetId)!;
      return billPage(
        new BillWriter(this.#venue, this.#language, asset).receipt(receipt, shows.get(receipt.showId)!),
      );
    });
  }

  async #writerOf(document: Document): Promise<BillWriter> {
    const { assetId, venueName, venueAddress, isAddressSet } = document;
    const language = this.#venue.languages?.get(document.language) ?? this.#language;
    const letterhead =
      document.letterhead === ""
        ? letterheadOf(this.#venue, language, await assetWithId(this.#office, assetId))
        : (JSON.parse(document.letterhead) as Letterhead);
    const venue = {
      ...letterhead,
      name: venueName || letterhead.name,
      ...(isAddressSet && { address: venueAddress }),
    };
    return new BillWriter(venue, new Language(letterhead.language, letterhead.texts), letterhead.currency);
  }

  /** Tells how an invoice that has left memory has ended; undefined if its order stayed in debt. */
  async #endOf(documents: readonly Document[]): Promise<InvoiceState | undefined> {
    if (documents.some(({ isCancellation }) => isCancellation)) return { status: "failed", payBy: 0 };
    const { orderId } = documents[0]!;
    if (orderId === undefined) return undefined;
    const { paidAmount } = await this.#office.query("ticketing.order-record", { orderId });
    const charged = documents
      .flatMap(({ lines }) => lines)
      .reduce((sum, { amount, isCredit }) => sum + (isCredit ? -amount : amount), 0);
    return paidAmount >= charged ? { status: "bought", payBy: 0 } : undefined;
  }
}
