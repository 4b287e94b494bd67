import { AfterSaleHandlers } from "../after-sale/after-sale-handlers.ts";
import { TicketExchange } from "../after-sale/ticket-exchange.ts";
import { Expectations } from "../bank/expectations.ts";
import { JournalHandlers } from "../bank/journal-handlers.ts";
import { Reconciliation } from "../bank/reconciliation.ts";
import { FormerTransfers } from "../legacy/former-transfers.ts";
import { TransferHandlers } from "../bank/transfer-handlers.ts";
import { InvoiceHandlers } from "../books/invoice-handlers.ts";
import { OwedMoneyHandlers } from "../books/owed-money-handlers.ts";
import { DocumentIssuer } from "../documents/document-issuer.ts";
import { DocumentMigration } from "../legacy/document-migration.ts";
import { ReceiptBook } from "../books/receipt-book.ts";
import { ContactHandlers } from "../customers/contact-handlers.ts";
import { DoorHandlers } from "../door/door-handlers.ts";
import { QueueHandlers } from "../fairness/queue-handlers.ts";
import { VoucherHandlers } from "../fairness/voucher-handlers.ts";
import { WaitingListHandlers } from "../fairness/waiting-list-handlers.ts";
import { ChartHandlers } from "../halls/chart-handlers.ts";
import { HoldChanges } from "../holds/hold-changes.ts";
import { HoldChecks } from "../holds/hold-checks.ts";
import { HoldHandlers } from "../holds/hold-handlers.ts";
import { HoldDeadlines } from "../holds/hold-deadlines.ts";
import { HoldLifecycle } from "../holds/hold-lifecycle.ts";
import { OutageWatch } from "../holds/outage-watch.ts";
import { EmailHandlers } from "../emails/email-handlers.ts";
import { EmailingEvents } from "../emails/emailing-events.ts";
import { Permissions } from "./permissions.ts";
import { PaymentHandlers } from "../payments/payment-handlers.ts";
import { Checkouts } from "../payments/checkouts.ts";
import { PaymentChecks } from "../payments/payment-checks.ts";
import { EmailClaims } from "../legacy/email-claims.ts";
import { PaymentPolling } from "../legacy/payment-polling.ts";
import { RefundHandlers } from "../payments/refund-handlers.ts";
import { PaymentRequests } from "../payments/payment-requests.ts";
import { TicketMoney } from "../payments/ticket-money.ts";
import { SeriesHandlers } from "../series/series-handlers.ts";
import { SubscriptionHandlers } from "../series/subscription-handlers.ts";
import { Settlement } from "../shows/settlement.ts";
import { ShowArchive } from "../shows/show-archive.ts";
import { ShowHandlers } from "../shows/show-handlers.ts";
import { ShowRefunds } from "../shows/show-refunds.ts";
import { ShowReport } from "../shows/show-report.ts";
import { TaxCorrection } from "../books/tax-correction.ts";
import { ProgrammeQueries } from "../site/programme-queries.ts";
import { SiteHandlers } from "../site/site-handlers.ts";
import { TakingsReport } from "../shows/takings-report.ts";
import { TicketingQueries } from "../ticketing-queries.ts";
import { TicketRefunds } from "../tickets/ticket-refunds.ts";
import { Till } from "../tickets/till.ts";
import { BoxOffice } from "./box-office.ts";
import { CustomFieldHandlers } from "../extensions/custom-field-handlers.ts";
import { HoldReview } from "../extensions/hold-review.ts";
import { OfficeHooks } from "../extensions/office-hooks.ts";
import { OrderHandlers } from "../orders/order-handlers.ts";
import { OrderMigration } from "../legacy/order-migration.ts";
import { OrderPlacement } from "../orders/order-placement.ts";
import { OrderTimeline } from "../orders/order-timeline.ts";
import { PlainDataHandlers } from "../legacy/plain-data-handlers.ts";
import { LedgerAssignments } from "../legacy/assignments.ts";
import { Prepayments } from "../ledger/prepayments.ts";
import { OrderLedger } from "../ledger/order-ledger.ts";
import { ReservationNotices } from "../orders/reservation-notices.ts";
import { VenueSettingsHandlers } from "../site/venue-settings.ts";
import { PromisedParts } from "../legacy/before-ledger.ts";
import { Funding } from "../ledger/funding.ts";
import { Payouts } from "../ledger/payouts.ts";
import { IncomingPayments } from "../ledger/incoming-payments.ts";
import { LedgerHandlers } from "../ledger/ledger-handlers.ts";
import { RefundFileHandlers } from "../ledger/refund-files.ts";
import { DepositLedger } from "../legacy/deposit-ledger.ts";
import { StoredRefunds } from "../legacy/stored-refunds.ts";

/**
 * The ticket office: its state, and every object that works on it.
 *
 * Each object gets the whole office, and declares the members that it uses as `Pick<Office, …>`. A constructor may
 * read only the state and the members above its own, because the others do not exist yet.
 */
export class Office extends BoxOffice {
  // Rules that several handlers share.
  readonly permissions: Permissions = new Permissions(this.accounts, this.shows);
  readonly hooks: OfficeHooks = new OfficeHooks(this);
  readonly timeline: OrderTimeline = new OrderTimeline(this.tickets);
  readonly placement: OrderPlacement = new OrderPlacement(this);
  readonly receipts: ReceiptBook = new ReceiptBook(this);
  readonly events: EmailingEvents = new EmailingEvents(this);
  readonly checks: HoldChecks = new HoldChecks(this);
  readonly review: HoldReview = new HoldReview(this);
  readonly deadlines: HoldDeadlines = new HoldDeadlines(this);
  readonly outageWatch: OutageWatch = new OutageWatch(this);
  readonly holdLifecycle: HoldLifecycle = new HoldLifecycle(this);
  readonly holdChanges: HoldChanges = new HoldChanges(this);
  readonly till: Till = new Till(this);
  readonly money: TicketMoney = new TicketMoney(this);
  readonly refunds: TicketRefunds = new TicketRefunds(this);
  readonly showRefunds: ShowRefunds = new ShowRefunds(this);
  readonly paymentRequests: PaymentRequests = new PaymentRequests(this);
  readonly ticketExchange: TicketExchange = new TicketExchange(this);
  readonly ledger: OrderLedger = new OrderLedger(this);
  readonly funding: Funding = new Funding(this);
  readonly payouts: Payouts = new Payouts(this);
  readonly prepayments: Prepayments = new Prepayments(this);
  readonly expectations: Expectations = new Expectations(this);

  // Handlers. The service finds them by their `on…` methods.
  readonly customFieldHandlers: CustomFieldHandlers = new CustomFieldHandlers(this);
  readonly emailHandlers: EmailHandlers = new EmailHandlers(this);
  readonly refundHandlers: RefundHandlers = new RefundHandlers(this);
  readonly waitingListHandlers: WaitingListHandlers = new WaitingListHandlers(this);
  readonly queueHandlers: QueueHandlers = new QueueHandlers(this);
  readonly settlement: Settlement = new Settlement(this);
  readonly showArchive: ShowArchive = new ShowArchive(this);
  readonly invoiceHandlers: InvoiceHandlers = new InvoiceHandlers(this);
  readonly documents: DocumentIssuer = new DocumentIssuer(this);
  readonly afterSaleHandlers: AfterSaleHandlers = new AfterSaleHandlers(this);
  readonly paymentHandlers: PaymentHandlers = new PaymentHandlers(this);
  readonly checkouts: Checkouts = new Checkouts(this);
  readonly paymentChecks: PaymentChecks = new PaymentChecks(this);
  readonly orderHandlers: OrderHandlers = new OrderHandlers(this);
  readonly reservationNotices: ReservationNotices = new ReservationNotices(this);
  readonly chartHandlers: ChartHandlers = new ChartHandlers(this);
  readonly showHandlers: ShowHandlers = new ShowHandlers(this);
  readonly holdHandlers: HoldHandlers = new HoldHandlers(this);
  readonly doorHandlers: DoorHandlers = new DoorHandlers(this);
  readonly voucherHandlers: VoucherHandlers = new VoucherHandlers(this);
  readonly seriesHandlers: SeriesHandlers = new SeriesHandlers(this);
  readonly subscriptionHandlers: SubscriptionHandlers = new SubscriptionHandlers(this);
  readonly showReport: ShowReport = new ShowReport(this);
  readonly taxCorrection: TaxCorrection = new TaxCorrection(this);
  readonly siteHandlers: SiteHandlers = new SiteHandlers(this);
  readonly settingsHandlers: VenueSettingsHandlers = new VenueSettingsHandlers(this);
  readonly programmeQueries: ProgrammeQueries = new ProgrammeQueries(this);
  readonly takingsReport: TakingsReport = new TakingsReport(this);
  readonly contactHandlers: ContactHandlers = new ContactHandlers(this);
  readonly journalHandlers: JournalHandlers = new JournalHandlers(this);
  readonly reconciliation: Reconciliation = new Reconciliation(this);
  readonly transferHandlers: TransferHandlers = new TransferHandlers(this);
  readonly owedMoneyHandlers: OwedMoneyHandlers = new OwedMoneyHandlers(this);
  readonly incoming: IncomingPayments = new IncomingPayments(this);
  readonly ledgerHandlers: LedgerHandlers = new LedgerHandlers(this);
  readonly refundFileHandlers: RefundFileHandlers = new RefundFileHandlers(this);
  readonly queries: TicketingQueries = new TicketingQueries(this);

  // Handlers for the logs and data of earlier versions.
  readonly depositLedger: DepositLedger = new DepositLedger(this);
  readonly storedRefunds: StoredRefunds = new StoredRefunds(this);
  readonly emailClaims: EmailClaims = new EmailClaims(this);
  readonly orderMigration: OrderMigration = new OrderMigration(this);
  readonly documentMigration: DocumentMigration = new DocumentMigration(this);
  readonly plainDataHandlers: PlainDataHandlers = new PlainDataHandlers(this);
  readonly paymentPolling: PaymentPolling = new PaymentPolling(this);
  readonly assignments: LedgerAssignments = new LedgerAssignments(this);
  readonly formerTransfers: FormerTransfers = new FormerTransfers(this);
  readonly promisedParts: PromisedParts = new PromisedParts(this);
}

type IfHandlers<Member> = Extract<keyof Member, `on${Capitalize<string>}`> extends never ? never : Member;
/** A member of the office that handles messages. */
export type Handlers = { [Name in keyof Office]: IfHandlers<Office[Name]> }[keyof Office];

export function handlersOf(office: Office): Handlers[] {
  return Object.values(office).filter((member: object): member is Handlers =>
    Object.getOwnPropertyNames(Object.getPrototypeOf(member)).some((name) => /^on[A-Z]/.test(name)),
  );
}
