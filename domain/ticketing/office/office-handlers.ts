import { AfterSaleHandlers } from "../after-sale/after-sale-handlers.ts";
import { TicketExchange } from "../after-sale/ticket-exchange.ts";
import { TransferHandlers } from "../bank/transfer-handlers.ts";
import { InvoiceHandlers } from "../books/invoice-handlers.ts";
import { OwedMoneyHandlers } from "../books/owed-money-handlers.ts";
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
import type { BoxOffice } from "./box-office.ts";
import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import { CustomFieldHandlers } from "../extensions/custom-field-handlers.ts";
import { HoldReview } from "../extensions/hold-review.ts";
import { OfficeHooks } from "../extensions/office-hooks.ts";
import { OrderHandlers } from "../orders/order-handlers.ts";
import { OrderMigration } from "../orders/order-migration.ts";
import { OrderPlacement } from "../orders/order-placement.ts";
import { OrderTimeline } from "../orders/order-timeline.ts";
import { PlainDataHandlers } from "../customers/plain-data-handlers.ts";

/** The objects that handle the messages of the ticket office. */
export interface OfficeHandlers {
  readonly chartHandlers: ChartHandlers;
  readonly showHandlers: ShowHandlers;
  readonly showArchive: ShowArchive;
  readonly holdHandlers: HoldHandlers;
  readonly doorHandlers: DoorHandlers;
  readonly afterSaleHandlers: AfterSaleHandlers;
  readonly ticketExchange: TicketExchange;
  readonly queueHandlers: QueueHandlers;
  readonly voucherHandlers: VoucherHandlers;
  readonly waitingListHandlers: WaitingListHandlers;
  readonly seriesHandlers: SeriesHandlers;
  readonly subscriptionHandlers: SubscriptionHandlers;
  readonly settlement: Settlement;
  readonly paymentHandlers: PaymentHandlers;
  readonly showReport: ShowReport;
  readonly takingsReport: TakingsReport;
  readonly taxCorrection: TaxCorrection;
  readonly siteHandlers: SiteHandlers;
  readonly programmeQueries: ProgrammeQueries;
  readonly contactHandlers: ContactHandlers;
  readonly plainDataHandlers: PlainDataHandlers;
  readonly emailHandlers: EmailHandlers;
  readonly refundHandlers: RefundHandlers;
  readonly invoiceHandlers: InvoiceHandlers;
  readonly transferHandlers: TransferHandlers;
  readonly owedMoneyHandlers: OwedMoneyHandlers;
  readonly customFieldHandlers: CustomFieldHandlers;
  readonly orderHandlers: OrderHandlers;
  readonly orderMigration: OrderMigration;
  readonly queries: TicketingQueries;
  readonly outageWatch: OutageWatch;
}

/** Makes the handlers, and gives each the parts that it uses. Each uses only the state and those above it. */
export function createHandlers(office: BoxOffice, extensions: Extensions): OfficeHandlers {
  const { accounts, catalogue, limits, shows, holds, tickets, payments, guests, orders, keyLinks } = office;
  const { offers, ticketCosts, charges, series, proofs, contacts, emails, records, change } = office;
  const permissions = new Permissions(accounts, shows);
  const hooks = new OfficeHooks({ extensions, tickets, records, change });
  const customFieldHandlers = new CustomFieldHandlers({
    shows,
    holds,
    tickets,
    payments,
    records,
    permissions,
    hooks,
    keyLinks,
  });
  const timeline = new OrderTimeline(tickets);
  const placement = new OrderPlacement({ holds, tickets, contacts, emails, orders, timeline, keyLinks });
  const receipts = new ReceiptBook({ holds, tickets, payments, change });
  const emailHandlers = new EmailHandlers({
    catalogue,
    limits,
    shows,
    holds,
    tickets,
    contacts,
    emails,
    permissions,
    orders,
    timeline,
  });
  const refundHandlers = new RefundHandlers({ payments, emailHandlers, timeline });
  const events = new EmailingEvents({
    holds,
    tickets,
    change,
    receipts,
    emailHandlers,
    refundHandlers,
    records,
    hooks,
    timeline,
  });
  const checks = new HoldChecks({ accounts, shows, holds, payments, proofs, change, hooks });
  const review = new HoldReview({ holds, tickets, checks, hooks });
  const deadlines = new HoldDeadlines({ holds, payments });
  const outageWatch = new OutageWatch({ limits, holds, deadlines });
  const holdLifecycle = new HoldLifecycle({
    shows,
    holds,
    tickets,
    payments,
    change,
    checks,
    deadlines,
    outageWatch,
    hooks,
    review,
  });
  const holdChanges = new HoldChanges({
    holds,
    change,
    checks,
    holdLifecycle,
    tickets,
    hooks,
    review,
    keyLinks,
  });
  const waitingListHandlers = new WaitingListHandlers({
    accounts,
    shows,
    holds,
    change,
    permissions,
    emailHandlers,
    events,
    checks,
    deadlines,
    holdLifecycle,
  });
  const queueHandlers = new QueueHandlers({ shows, change, permissions, checks });
  const till = new Till({ accounts, limits, holds, tickets, change, checks, records, placement });
  const settlement = new Settlement({ accounts, shows, tickets, permissions, events });
  const money = new TicketMoney({ accounts, payments, change, settlement });
  const refunds = new TicketRefunds({
    accounts,
    shows,
    tickets,
    payments,
    offers,
    ticketCosts,
    charges,
    change,
    permissions,
    money,
    hooks,
  });
  const showRefunds = new ShowRefunds({ tickets, charges, events, settlement, refunds });
  const showArchive = new ShowArchive({
    catalogue,
    limits,
    holds,
    tickets,
    payments,
    guests,
    offers,
    ticketCosts,
    charges,
    series,
    events,
    settlement,
    customFieldHandlers,
    placement,
  });
  const paymentRequests = new PaymentRequests({ holds, payments, change, checks, records, orders, timeline });
  const invoiceHandlers = new InvoiceHandlers({
    holds,
    payments,
    change,
    events,
    holdLifecycle,
    paymentRequests,
    placement,
  });
  const afterSaleHandlers = new AfterSaleHandlers({
    accounts,
    shows,
    tickets,
    payments,
    offers,
    ticketCosts,
    charges,
    change,
    permissions,
    receipts,
    emailHandlers,
    events,
    checks,
    money,
    refunds,
    paymentRequests,
    records,
    hooks,
    placement,
  });
  const ticketExchange = new TicketExchange({
    accounts,
    shows,
    holds,
    tickets,
    payments,
    offers,
    ticketCosts,
    charges,
    change,
    permissions,
    receipts,
    emailHandlers,
    events,
    checks,
    holdLifecycle,
    waitingListHandlers,
    money,
    paymentRequests,
    records,
    hooks,
    orders,
    timeline,
  });
  const paymentHandlers = new PaymentHandlers({
    holds,
    payments,
    guests,
    change,
    permissions,
    refundHandlers,
    events,
    checks,
    deadlines,
    holdLifecycle,
    till,
    paymentRequests,
    afterSaleHandlers,
    ticketExchange,
    records,
    hooks,
    placement,
  });
  return {
    showArchive,
    customFieldHandlers,
    afterSaleHandlers,
    ticketExchange,
    queueHandlers,
    waitingListHandlers,
    settlement,
    paymentHandlers,
    emailHandlers,
    refundHandlers,
    invoiceHandlers,
    outageWatch,
    orderHandlers: new OrderHandlers({
      shows,
      holds,
      tickets,
      payments,
      charges,
      orders,
      change,
      checks,
      permissions,
      timeline,
      placement,
      emailHandlers,
      invoiceHandlers,
      paymentHandlers,
    }),
    orderMigration: new OrderMigration({ office, placement, timeline }),
    chartHandlers: new ChartHandlers({ catalogue }),
    showHandlers: new ShowHandlers({
      catalogue,
      holds,
      change,
      permissions,
      emailHandlers,
      events,
      deadlines,
      holdLifecycle,
      queueHandlers,
      showRefunds,
      showArchive,
      invoiceHandlers,
    }),
    holdHandlers: new HoldHandlers({
      shows,
      holds,
      change,
      emailHandlers,
      events,
      outageWatch,
      holdLifecycle,
      holdChanges,
      waitingListHandlers,
      till,
      refunds,
      hooks,
      placement,
    }),
    doorHandlers: new DoorHandlers({ shows, tickets, guests, contacts, permissions, orders, timeline }),
    voucherHandlers: new VoucherHandlers({ shows, change, permissions, checks }),
    seriesHandlers: new SeriesHandlers({ shows, series, permissions }),
    subscriptionHandlers: new SubscriptionHandlers({
      accounts,
      shows,
      holds,
      series,
      change,
      events,
      holdLifecycle,
      checks,
      hooks,
      review,
    }),
    showReport: new ShowReport({ shows, tickets, charges, permissions }),
    taxCorrection: new TaxCorrection({ tickets, charges, permissions, receipts, events }),
    siteHandlers: new SiteHandlers({ site: office.site, shows, permissions }),
    programmeQueries: new ProgrammeQueries({ catalogue, site: office.site }),
    takingsReport: new TakingsReport({ shows, tickets, charges, permissions }),
    contactHandlers: new ContactHandlers({
      tickets,
      guests,
      contacts,
      emails,
      permissions,
      events,
      customFieldHandlers,
      orders,
      placement,
      keyLinks,
    }),
    plainDataHandlers: new PlainDataHandlers({ contacts, orders, payments, events, placement }),
    transferHandlers: new TransferHandlers({ payments, transfers: office.transfers, paymentHandlers }),
    owedMoneyHandlers: new OwedMoneyHandlers({
      accounts,
      shows,
      tickets,
      payments,
      contacts,
      receipts,
      refundHandlers,
      orders,
    }),
    queries: new TicketingQueries({ catalogue, shows, holds, tickets, payments, permissions }),
  };
}
