import type { AfterSaleHandlers } from "../after-sale/after-sale-handlers.ts";
import type { TicketExchange } from "../after-sale/ticket-exchange.ts";
import { Expectations } from "../bank/expectations.ts";
import { JournalHandlers } from "../bank/journal-handlers.ts";
import { Reconciliation } from "../bank/reconciliation.ts";
import { FormerTransfers } from "../legacy/former-transfers.ts";
import type { TransferHandlers } from "../bank/transfer-handlers.ts";
import { InvoiceHandlers } from "../books/invoice-handlers.ts";
import { OwedMoneyHandlers } from "../books/owed-money-handlers.ts";
import { DocumentIssuer } from "../documents/document-issuer.ts";
import { DocumentMigration } from "../legacy/document-migration.ts";
import type { ReceiptBook } from "../books/receipt-book.ts";
import { ErasureHandlers } from "../customers/erasure-handlers.ts";
import type { ContactHandlers } from "../customers/contact-handlers.ts";
import { CorrectionHandlers } from "../counter/correction-handlers.ts";
import { CounterHandlers } from "../counter/counter-handlers.ts";
import { DoorHandlers } from "../door/door-handlers.ts";
import { QueueHandlers } from "../fairness/queue-handlers.ts";
import { VoucherHandlers } from "../fairness/voucher-handlers.ts";
import { WaitingListHandlers } from "../fairness/waiting-list-handlers.ts";
import { fork } from "../fork/fork.ts";
import { ForkHandlers } from "../fork/fork-handlers.ts";
import { ChartHandlers } from "../halls/chart-handlers.ts";
import type { HoldChanges } from "../holds/hold-changes.ts";
import type { HoldChecks } from "../holds/hold-checks.ts";
import type { HoldHandlers } from "../holds/hold-handlers.ts";
import type { HoldDeadlines } from "../holds/hold-deadlines.ts";
import type { HoldLifecycle } from "../holds/hold-lifecycle.ts";
import type { OutageWatch } from "../holds/outage-watch.ts";
import { EmailHandlers } from "../emails/email-handlers.ts";
import type { EmailingEvents } from "../emails/emailing-events.ts";
import type { Permissions } from "./permissions.ts";
import type { PaymentHandlers } from "../payments/payment-handlers.ts";
import type { Checkouts } from "../payments/checkouts.ts";
import type { PaymentChecks } from "../payments/payment-checks.ts";
import { EmailClaims } from "../emails/email-claims.ts";
import { PaymentPolling } from "../legacy/payment-polling.ts";
import { LateReversals } from "../payments/late-reversals.ts";
import type { RefundHandlers } from "../payments/refund-handlers.ts";
import type { PaymentRequests } from "../payments/payment-requests.ts";
import type { TicketMoney } from "../payments/ticket-money.ts";
import { SeriesHandlers } from "../series/series-handlers.ts";
import { SubscriptionHandlers } from "../series/subscription-handlers.ts";
import { Settlement } from "../shows/settlement.ts";
import { ShowArchive } from "../shows/show-archive.ts";
import { ShowHandlers } from "../shows/show-handlers.ts";
import { ShowRefunds } from "../shows/show-refunds.ts";
import { OrderTransfers } from "../ledger/order-transfers.ts";
import { ShowReport } from "../shows/show-report.ts";
import { TaxCorrection } from "../books/tax-correction.ts";
import { ProgrammeQueries } from "../site/programme-queries.ts";
import { SiteHandlers } from "../site/site-handlers.ts";
import { TakingsReport } from "../shows/takings-report.ts";
import { TicketingQueries } from "../ticketing-queries.ts";
import type { TicketRefunds } from "../tickets/ticket-refunds.ts";
import type { Till } from "../tickets/till.ts";
import { BoxOffice } from "./box-office.ts";
import { CustomFieldHandlers } from "../extensions/custom-field-handlers.ts";
import { HoldReview } from "../extensions/hold-review.ts";
import { OfficeHooks } from "../extensions/office-hooks.ts";
import type { OrderHandlers } from "../orders/order-handlers.ts";
import { OrderMigration } from "../legacy/order-migration.ts";
import type { OrderPlacement } from "../orders/order-placement.ts";
import { OrderTimeline } from "../orders/order-timeline.ts";
import { PlainDataHandlers } from "../customers/plain-data-handlers.ts";
import { LedgerAssignments } from "../legacy/assignments.ts";
import { Prepayments } from "../ledger/prepayments.ts";
import type { OrderLedger } from "../ledger/order-ledger.ts";
import type { ReservationNotices } from "../orders/reservation-notices.ts";
import { VenueSettingsHandlers } from "../site/venue-settings.ts";
import { PromisedParts } from "../legacy/before-ledger.ts";
import { Funding } from "../ledger/funding.ts";
import { Payouts } from "../ledger/payouts.ts";
import { IncomingPayments } from "../ledger/incoming-payments.ts";
import { LedgerHandlers } from "../ledger/ledger-handlers.ts";
import { RefundFileHandlers } from "../ledger/refund-files.ts";
import { ArchivedInvoices } from "../legacy/archived-invoices.ts";
import { DepositLedger } from "../legacy/deposit-ledger.ts";
import { StoredRefunds } from "../legacy/stored-refunds.ts";
import {
  VersionedAfterSaleHandlers,
  VersionedTicketExchange,
  VersionedTicketMoney,
  VersionedTicketRefunds,
  VersionedTill,
} from "../legacy/versioned-tickets.ts";
import {
  VersionedCheckouts,
  VersionedEmailingEvents,
  VersionedOrderHandlers,
  VersionedOrderLedger,
  VersionedOrderPlacement,
  VersionedPaymentChecks,
  VersionedPaymentHandlers,
  VersionedPaymentRequests,
  VersionedRefundHandlers,
  VersionedReservationNotices,
  VersionedTransferHandlers,
} from "../legacy/versioned-orders.ts";
import {
  VersionedHoldChanges,
  VersionedHoldChecks,
  VersionedHoldDeadlines,
  VersionedHoldHandlers,
  VersionedHoldLifecycle,
  VersionedOutageWatch,
  VersionedPermissions,
} from "../legacy/versioned-holds.ts";
import { VersionedContactHandlers } from "../legacy/shared-keys.ts";
import { VersionedReceiptBook } from "../legacy/versioned-events.ts";
import { SubscriptionDiscounts } from "../series/subscription-discounts.ts";
import { ReservationChanges } from "../orders/reservation-changes.ts";
import { ProductHandlers } from "../products/product-handlers.ts";
import { AttendeeHandlers } from "../attendees/attendee-handlers.ts";
import * as legacy from "../legacy/legacy.ts";
import { StoredDeposits } from "../legacy/stored-deposits.ts";
import { TicketCosts } from "../legacy/ticket-costs.ts";
import { TransferBook } from "../legacy/transfer-book.ts";

/**
 * The ticket office: its state, and every object that works on it.
 *
 * Each object gets the whole office, and declares the members that it uses as `Pick<Office, …>`. A constructor may
 * read only the state and the members above its own, because the others do not exist yet.
 *
 * Only this file imports legacy/, whose `Versioned…` subclasses add to a member's rules what the logs of earlier versions need.
 */
export class Office extends BoxOffice {
  // Rules that several handlers share.
  readonly permissions: Permissions = new VersionedPermissions(this.accounts, this.shows);
  readonly hooks: OfficeHooks = new OfficeHooks(this);
  readonly timeline: OrderTimeline = new OrderTimeline(this.tickets);
  readonly placement: OrderPlacement = new VersionedOrderPlacement(this);
  readonly receipts: ReceiptBook = new VersionedReceiptBook(this);
  readonly events: EmailingEvents = new VersionedEmailingEvents(this);
  readonly checks: HoldChecks = new VersionedHoldChecks(this);
  readonly review: HoldReview = new HoldReview(this);
  readonly deadlines: HoldDeadlines = new VersionedHoldDeadlines(this);
  readonly outageWatch: OutageWatch = new VersionedOutageWatch(this);
  readonly holdLifecycle: HoldLifecycle = new VersionedHoldLifecycle(this);
  readonly holdChanges: HoldChanges = new VersionedHoldChanges(this);
  readonly subscriptionDiscounts: SubscriptionDiscounts = new SubscriptionDiscounts(this);
  readonly reservationChanges: ReservationChanges = new ReservationChanges(this);
  readonly till: Till = new VersionedTill(this);
  readonly money: TicketMoney = new VersionedTicketMoney(this);
  readonly refunds: TicketRefunds = new VersionedTicketRefunds(this);
  readonly showRefunds: ShowRefunds = new ShowRefunds(this);
  readonly paymentRequests: PaymentRequests = new VersionedPaymentRequests(this);
  readonly ticketExchange: TicketExchange = new VersionedTicketExchange(this);
  readonly ledger: OrderLedger = new VersionedOrderLedger(this);
  readonly funding: Funding = new Funding(this);
  readonly payouts: Payouts = new Payouts(this);
  readonly lateReversals: LateReversals = new LateReversals(this);
  readonly prepayments: Prepayments = new Prepayments(this);
  readonly expectations: Expectations = new Expectations(this);

  // Handlers. The service finds them by their `on…` methods.
  readonly customFieldHandlers: CustomFieldHandlers = new CustomFieldHandlers(this);
  readonly emailHandlers: EmailHandlers = new EmailHandlers(this);
  readonly refundHandlers: RefundHandlers = new VersionedRefundHandlers(this);
  readonly waitingListHandlers: WaitingListHandlers = new WaitingListHandlers(this);
  readonly queueHandlers: QueueHandlers = new QueueHandlers(this);
  readonly settlement: Settlement = new Settlement(this);
  readonly showArchive: ShowArchive = new ShowArchive(this);
  readonly invoiceHandlers: InvoiceHandlers = new InvoiceHandlers(this);
  readonly documents: DocumentIssuer = new DocumentIssuer(this);
  readonly afterSaleHandlers: AfterSaleHandlers = new VersionedAfterSaleHandlers(this);
  readonly paymentHandlers: PaymentHandlers = new VersionedPaymentHandlers(this);
  readonly checkouts: Checkouts = new VersionedCheckouts(this);
  readonly paymentChecks: PaymentChecks = new VersionedPaymentChecks(this);
  readonly orderHandlers: OrderHandlers = new VersionedOrderHandlers(this);
  readonly reservationNotices: ReservationNotices = new VersionedReservationNotices(this);
  readonly chartHandlers: ChartHandlers = new ChartHandlers(this);
  readonly showHandlers: ShowHandlers = new ShowHandlers(this);
  readonly holdHandlers: HoldHandlers = new VersionedHoldHandlers(this);
  readonly productHandlers: ProductHandlers = new ProductHandlers(this);
  readonly attendeeHandlers: AttendeeHandlers = new AttendeeHandlers(this);
  readonly counterHandlers: CounterHandlers = new CounterHandlers(this);
  readonly correctionHandlers: CorrectionHandlers = new CorrectionHandlers(this);
  readonly doorHandlers: DoorHandlers = new DoorHandlers(this);
  readonly voucherHandlers: VoucherHandlers = new VoucherHandlers(this);
  readonly seriesHandlers: SeriesHandlers = new SeriesHandlers(this);
  readonly subscriptionHandlers: SubscriptionHandlers = new SubscriptionHandlers(this);
  readonly orderTransfers: OrderTransfers = new OrderTransfers(this);
  readonly showReport: ShowReport = new ShowReport(this);
  readonly taxCorrection: TaxCorrection = new TaxCorrection(this);
  readonly siteHandlers: SiteHandlers = new SiteHandlers(this);
  readonly settingsHandlers: VenueSettingsHandlers = new VenueSettingsHandlers(this);
  readonly programmeQueries: ProgrammeQueries = new ProgrammeQueries(this);
  readonly takingsReport: TakingsReport = new TakingsReport(this);
  readonly contactHandlers: ContactHandlers = new VersionedContactHandlers(this);
  readonly erasureHandlers: ErasureHandlers = new ErasureHandlers(this);
  readonly journalHandlers: JournalHandlers = new JournalHandlers(this);
  readonly reconciliation: Reconciliation = new Reconciliation(this);
  readonly transferHandlers: TransferHandlers = new VersionedTransferHandlers(this);
  readonly owedMoneyHandlers: OwedMoneyHandlers = new OwedMoneyHandlers(this);
  readonly incoming: IncomingPayments = new IncomingPayments(this);
  readonly ledgerHandlers: LedgerHandlers = new LedgerHandlers(this);
  readonly refundFileHandlers: RefundFileHandlers = new RefundFileHandlers(this);
  readonly emailClaims: EmailClaims = new EmailClaims(this);
  readonly plainDataHandlers: PlainDataHandlers = new PlainDataHandlers(this);
  readonly queries: TicketingQueries = new TicketingQueries(this);

  /** Not among the office's handlers: it is a service of its own. */
  readonly fork: ForkHandlers = new ForkHandlers(fork.entrance(this));

  // State and handlers for the logs and data of earlier versions.
  readonly legacy: typeof legacy = legacy;
  // @before ticketing 3
  readonly ticketCosts: TicketCosts = new TicketCosts();
  // @before ticketing 6
  readonly storedDeposits: StoredDeposits = new StoredDeposits();
  // @before ticketing 6
  readonly transfers: TransferBook = new TransferBook(this.limits.knownTransfersMax);
  // @before ticketing 6
  readonly depositLedger: DepositLedger = new DepositLedger(this);
  // @before ticketing 6
  readonly storedRefunds: StoredRefunds = new StoredRefunds(this);
  // @before ticketing 4
  readonly orderMigration: OrderMigration = new OrderMigration(this);
  // @before ticketing 6
  readonly documentMigration: DocumentMigration = new DocumentMigration(this);
  // @before ticketing 9
  readonly archivedInvoices: ArchivedInvoices = new ArchivedInvoices(this);
  // @before ticketing 5
  readonly paymentPolling: PaymentPolling = new PaymentPolling(this);
  // @before ticketing 6
  readonly assignments: LedgerAssignments = new LedgerAssignments(this);
  // @before ticketing 6
  readonly formerTransfers: FormerTransfers = new FormerTransfers(this);
  // @before ticketing 5
  readonly promisedParts: PromisedParts = new PromisedParts(this);
}

type IfHandlers<Member> = Extract<keyof Member, `on${Capitalize<string>}`> extends never ? never : Member;
/** A member of the office that handles messages. */
export type Handlers = { [Name in keyof Office]: IfHandlers<Office[Name]> }[Exclude<keyof Office, "fork">];

export function handlersOf(office: Office): Handlers[] {
  return Object.values(office).filter(
    (member): member is Handlers => member !== office.fork && hasHandlers(member),
  );
}

function hasHandlers(object: object): boolean {
  const prototype = Object.getPrototypeOf(object) as object | null;
  if (prototype === null) return false;
  return (
    Object.getOwnPropertyNames(prototype).some((name) => /^on[A-Z]/.test(name)) || hasHandlers(prototype)
  );
}
