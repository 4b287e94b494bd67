import type { Accounts } from "../../accounts/accounts.ts";
import { Extensions } from "../../contract/services/extensions/extensions.ts";
import { JournalBook } from "../bank/journal-book.ts";
import type { Catalogue } from "../halls/catalogue.ts";
import type { TicketingLimits } from "../ticketing-limits.ts";
import type { Show } from "../halls/show.ts";
import { HoldTable } from "../holds/hold-table.ts";
import { TicketTable } from "../tickets/ticket-table.ts";
import { PaymentBook } from "../payments/payment-book.ts";
import { TicketCharges } from "../payments/ticket-charges.ts";
import type { Series } from "../series/series-handlers.ts";
import { SiteContent } from "../site/site-content.ts";
import { Proofs } from "../fairness/proofs.ts";
import { Contacts } from "../customers/contacts.ts";
import { EmailBook } from "../emails/email-book.ts";
import { ExtensionRecords } from "../extensions/extension-records.ts";
import { OrderBook } from "../orders/order-book.ts";
import { RetainedInvoices } from "../customers/retained-invoices.ts";
import { OrderKeys } from "../customers/order-keys.ts";
import { KeyLinks } from "../customers/key-links.ts";
import { Deposits } from "../ledger/deposits.ts";
import { RefundAccounts } from "../ledger/refund-accounts.ts";
import { VenueSettings } from "../site/venue-settings.ts";
import { LedgerBook } from "../ledger/ledger-book.ts";
import type { RefundFile } from "../ledger/refund-files.ts";
import { DueRefunds } from "../ledger/due-refunds.ts";
import type { LetterheadRequest } from "../documents/document-issuer.ts";
import { AnswerBook } from "../attendees/answer-book.ts";
import type { Office } from "./office.ts";

/** State of shows, holds and tickets: the tables that snapshots store, without the handlers that work on them. */
export abstract class BoxOffice {
  readonly shows: ReadonlyMap<number, Show>;
  readonly limits: TicketingLimits;
  readonly holds: HoldTable;
  readonly tickets: TicketTable = new TicketTable();
  readonly payments: PaymentBook = new PaymentBook();
  readonly orders: OrderBook = new OrderBook();
  readonly ledgerBook: LedgerBook = new LedgerBook();
  readonly refundFiles: Map<number, RefundFile> = new Map();
  readonly deposits: Deposits = new Deposits(this);
  readonly dueRefunds: DueRefunds = new DueRefunds(this);
  // @before ticketing 6
  abstract readonly storedDeposits: Office["storedDeposits"];
  readonly refundAccounts: RefundAccounts = new RefundAccounts(this);
  readonly bank: JournalBook = new JournalBook();
  // @before ticketing 6
  abstract readonly transfers: Office["transfers"];
  /** Names of guests without an account, by the hold that was sold to them. Orders have them since version 4. */
  // @before ticketing 4
  readonly guests: Map<number, string> = new Map();
  /** Prices at which holders offer their tickets. */
  readonly offers: Map<number, number> = new Map();
  // @before ticketing 3
  abstract readonly ticketCosts: Office["ticketCosts"];
  readonly charges: TicketCharges;
  readonly series: Map<number, Series> = new Map();
  readonly site: SiteContent = new SiteContent();
  readonly settings: VenueSettings = new VenueSettings();
  readonly letterheadRequests: Map<number, LetterheadRequest> = new Map();
  readonly proofs: Proofs = new Proofs();
  readonly contacts: Contacts;
  readonly keyLinks: KeyLinks = new KeyLinks();
  readonly orderKeys: OrderKeys = new OrderKeys();
  readonly retainedInvoices: RetainedInvoices = new RetainedInvoices();
  readonly emails: EmailBook;
  readonly records: ExtensionRecords = new ExtensionRecords();
  readonly answers: AnswerBook = new AnswerBook();

  constructor(
    readonly catalogue: Catalogue,
    readonly accounts: Accounts,
    readonly extensions: Extensions = new Extensions(),
  ) {
    this.shows = catalogue.shows;
    this.limits = catalogue.limits;
    this.holds = new HoldTable(this.limits.holdsMax, this.shows);
    this.contacts = new Contacts(this.limits.contactsMax);
    this.emails = new EmailBook(this.limits.waitingEmailsMax, this.limits);
    this.charges = new TicketCharges(this);
  }
}
