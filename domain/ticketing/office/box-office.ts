import { Contacts } from "../customers/contacts.ts";
import type { Catalogue } from "../halls/catalogue.ts";
import { QueueDesk } from "../fairness/queue-desk.ts";
import { WaitingListDesk } from "../fairness/waiting-list-desk.ts";
import type { OfficeEvents } from "./office-events.ts";
import { Settlement } from "../shows/settlement.ts";
import { ShowArchive } from "../shows/show-archive.ts";
import type { Accounts } from "../../accounts/accounts.ts";
import { type Context, Role } from "../../contract/context.ts";
import { TicketCosts } from "../after-sale/ticket-costs.ts";
import { HoldChecks } from "../holds/hold-checks.ts";
import { HoldChanges } from "../holds/hold-changes.ts";
import { HoldDesk } from "../holds/hold-desk.ts";
import { HoldTable } from "../holds/hold-table.ts";
import { MailBook } from "../mails/mail-book.ts";
import { MailedEvents } from "../mails/mailed-events.ts";
import { InvoiceDesk } from "../books/invoice-desk.ts";
import { MailDesk } from "../mails/mail-desk.ts";
import { OfficeChange } from "./office-change.ts";
import { OutageWatch } from "../holds/outage-watch.ts";
import { Proofs } from "../fairness/proofs.ts";
import { PaymentBook } from "../payments/payment-book.ts";
import type { Series } from "../series/series-desk.ts";
import type { Show } from "../halls/show.ts";
import { TicketTable } from "../tickets/ticket-table.ts";
import type { TicketingLimits } from "../ticketing-limits.ts";
import { isOffice } from "../ticketing-roles.ts";
import { CLERKS_RUN_NO_SHOWS, ORGANISERS } from "../ticketing-versions.ts";
import { Till } from "../tickets/till.ts";
import { AfterSaleDesk } from "../after-sale/after-sale-desk.ts";
import { TicketExchange } from "../after-sale/ticket-exchange.ts";
import { PaymentDesk } from "../payments/payment-desk.ts";
import { TicketCharges } from "../payments/ticket-charges.ts";
import { TicketMoney } from "../payments/ticket-money.ts";
import { TicketRefunds } from "../tickets/ticket-refunds.ts";

/** State of shows, holds and tickets, with the desks that work on it together. */
export class BoxOffice {
  readonly shows: ReadonlyMap<number, Show>;
  readonly limits: TicketingLimits;
  readonly holds: HoldTable;
  readonly tickets: TicketTable = new TicketTable();
  readonly payments: PaymentBook = new PaymentBook();
  /** Names of guests without an account, by the hold that was sold to them. */
  readonly guests: Map<number, string> = new Map();
  /** Prices at which holders offer their tickets. */
  readonly offers: Map<number, number> = new Map();
  readonly ticketCosts: TicketCosts = new TicketCosts();
  readonly charges: TicketCharges = new TicketCharges(this);
  readonly series: Map<number, Series> = new Map();
  readonly proofs: Proofs = new Proofs();
  readonly contacts: Contacts = new Contacts();
  readonly mails: MailBook = new MailBook();
  /** Result of the last command, or the reason of its refusal. */
  readonly change: OfficeChange = new OfficeChange();
  readonly events: OfficeEvents = new MailedEvents(this);
  readonly invoiceDesk: InvoiceDesk = new InvoiceDesk(this);
  readonly mailDesk: MailDesk = new MailDesk(this);
  readonly outageWatch: OutageWatch = new OutageWatch(this);
  readonly checks: HoldChecks = new HoldChecks(this);
  readonly holdDesk: HoldDesk;
  readonly holdChanges: HoldChanges = new HoldChanges(this);
  readonly till: Till = new Till(this);
  readonly money: TicketMoney = new TicketMoney(this);
  readonly refunds: TicketRefunds = new TicketRefunds(this);
  readonly paymentDesk: PaymentDesk = new PaymentDesk(this);
  readonly afterSaleDesk: AfterSaleDesk = new AfterSaleDesk(this);
  readonly ticketExchange: TicketExchange = new TicketExchange(this);
  readonly settlement: Settlement = new Settlement(this);
  readonly showArchive: ShowArchive = new ShowArchive(this);
  readonly waitingListDesk: WaitingListDesk = new WaitingListDesk(this);
  readonly queueDesk: QueueDesk = new QueueDesk(this);

  constructor(
    readonly catalogue: Catalogue,
    readonly accounts: Accounts,
  ) {
    this.shows = catalogue.shows;
    this.limits = catalogue.limits;
    this.holds = new HoldTable(this.limits.holdsMax);
    this.holdDesk = new HoldDesk(this);
  }

  /** @param slot slot of a pending hold; a show with pending holds stays in memory */
  showOf(slot: number): Show {
    return this.shows.get(this.holds.showId[slot])!;
  }

  /**
   * True if the caller may run the show: an operator or the owner of an account that the show pays.
   * @param show undefined for an unknown show; only operators learn that it does not exist
   */
  mayRun(show: Show | undefined, context: Context): boolean {
    if (context.version < CLERKS_RUN_NO_SHOWS && isOffice(context)) return true;
    if ((context.roles & Role.Operator) !== 0) return true;
    if (show === undefined || context.version < ORGANISERS) return false;
    const { payeeAccountId, organiserAccountId } = show.terms;
    return this.isOwn(payeeAccountId, context) || this.isOwn(organiserAccountId, context);
  }

  /**
   * True if the caller may take back tickets of the show and see its sales: the office or the show's
   * organiser.
   */
  maySell(show: Show | undefined, context: Context): boolean {
    return isOffice(context) || this.mayRun(show, context);
  }

  /**
   * Checks that the caller may read the data of an account: its owner or the office. @returns 0, or the
   * rejection code
   */
  mayRead(accountId: number, context: Context): number {
    const roles = isOffice(context) ? context.roles | Role.Operator : context.roles;
    return this.accounts.authorize(accountId, context.principalId, roles);
  }

  isOwn(accountId: number, { principalId }: Context): boolean {
    return this.accounts.ownerOf(accountId) === principalId;
  }
}
