import { ascii, bool, group, id, optional, u32, u53, utf8 } from "../../contract/fields.ts";
import { completeSinceUs, cursor, PAGE_ROWS_MAX, pageFields } from "../../contract/history-page.ts";
import { invoiceLine, invoiceLinesMax } from "../books/books-part.ts";
import { addedIn } from "../messages/contract-part.ts";
import { recipient } from "../messages/personal-fields.ts";
import { office } from "../ticketing-roles.ts";
import { ISSUED_DOCUMENTS } from "../ticketing-versions.ts";
import { productName } from "../messages/ticketing-fields.ts";

export const letterheadBytesMax = 60_000;

const accountId = u32("the account that takes the money for tickets");
const assetId = u32("asset of the amounts");
const letterheadId = id("the letterhead");
const letterhead = utf8(
  letterheadBytesMax,
  "the venue's details, currency and wording as JSON; empty until they are logged",
);
const language = ascii(20, "language of the buyer; empty for the venue's");

const identity = {
  accountId,
  paymentId: id("the payment of the invoice"),
  noteNumber: u53("number of the credit note among those of the invoice; 0 for the invoice"),
};

const document = {
  ...identity,
  invoiceNumber: u53("number of the invoice"),
  orderId: optional(id("the order")),
  issuedAt: u53("date of the document", "microseconds since 1970"),
  isCancellation: bool("true for a credit note that cancels an unpaid invoice"),
  assetId,
  dueAmount: u53("amount that it asks for", "minor units"),
  payBy: u53("time until which it holds the seats; 0 for none", "microseconds since 1970"),
  isAddressSet: bool("true if `venueAddress` replaces that of the letterhead"),
  language,
  lines: group(2 * invoiceLinesMax, "its lines", {
    ...invoiceLine,
    isCredit: bool("true if the amount is credited, not charged"),
    startsAt: optional(u53("time at which the show begins", "microseconds since 1970")),
    name: utf8(100, "name of the show"),
    timeZone: utf8(100, "time zone of the hall; empty for the venue's"),
    productName,
  }),
  recipient,
  venueName: utf8(800, "name that staff have set; empty for that of the letterhead"),
  venueAddress: utf8(800, "address that staff have set"),
  iban: utf8(34, "IBAN of the venue's account; empty without one"),
  holder: utf8(140, "name of its holder"),
};

/** Documents part of the contract: invoices and credit notes on their way to the history. */
export const documentsPart = addedIn(ISSUED_DOCUMENTS, {
  effects: {
    ReadLetterhead: {
      id: 1960,
      doc: "Logs what new invoices and credit notes take from the venue's folder, which is not replicated.",
      fields: { assetId, language },
      result: { letterhead },
    },
  },
  timers: {
    // @before ticketing 6
    DocumentsGoOn: {
      id: 1961,
      doc: "Publishes more of the invoices and credit notes from before version 6.",
      key: "always 0",
      fields: {
        afterPaymentId: u53("last published invoice"),
        lastPaymentId: u53("last payment before the activation"),
      },
    },
  },
  events: {
    DocumentIssued: {
      id: 1962,
      doc: "The content of an invoice or credit note.",
      channel: "books",
      fields: { letterheadId, ...document },
    },
    LetterheadRead: {
      id: 1963,
      doc: "The letterhead of documents that were just issued.",
      channel: "books",
      fields: { letterheadId, letterhead },
    },
  },
});

/** Documents part of the history's contract. */
export const documentHistoryPart = addedIn(ISSUED_DOCUMENTS, {
  queries: {
    IssuedDocuments: {
      id: 14,
      doc: "Lists the invoices and credit notes of an account, oldest first.",
      reply: "DocumentPage",
      fields: {
        accountId,
        pageSize: pageFields.pageSize,
        cursor: pageFields.cursor,
        fromUs: pageFields.fromUs,
        toUs: pageFields.toUs,
      },
    },
    InvoiceDocuments: {
      id: 15,
      doc: "Lists an invoice, or all invoices of an order, each followed by its credit notes.",
      roles: office,
      reply: "DocumentPage",
      fields: { paymentId: optional(identity.paymentId), orderId: document.orderId },
    },
    Document: {
      id: 16,
      doc: "Returns an invoice or credit note as it was issued.",
      reply: "DocumentDetails",
      fields: identity,
    },
  },
  replies: {
    DocumentPage: {
      id: 51,
      doc: "Invoices and credit notes.",
      fields: { cursor, completeSinceUs, documents: group(PAGE_ROWS_MAX, "the documents", identity) },
    },
    DocumentDetails: { id: 52, doc: "An invoice or credit note.", fields: { ...document, letterhead } },
  },
});
