import { AfterSaleDesk } from "../after-sale/after-sale-desk.ts";
import { TicketExchange } from "../after-sale/ticket-exchange.ts";
import { InvoiceDesk } from "../books/invoice-desk.ts";
import { OwedMoneyDesk } from "../books/owed-money-desk.ts";
import { ReceiptBook } from "../books/receipt-book.ts";
import { ContactDesk } from "../customers/contact-desk.ts";
import { DoorDesk } from "../door/door-desk.ts";
import { QueueDesk } from "../fairness/queue-desk.ts";
import { VoucherDesk } from "../fairness/voucher-desk.ts";
import { WaitingListDesk } from "../fairness/waiting-list-desk.ts";
import { ChartDesk } from "../halls/chart-desk.ts";
import { HoldChanges } from "../holds/hold-changes.ts";
import { HoldChecks } from "../holds/hold-checks.ts";
import { HoldCounter } from "../holds/hold-counter.ts";
import { HoldDeadlines } from "../holds/hold-deadlines.ts";
import { HoldDesk } from "../holds/hold-desk.ts";
import { OutageWatch } from "../holds/outage-watch.ts";
import { MailDesk } from "../mails/mail-desk.ts";
import { MailedEvents } from "../mails/mailed-events.ts";
import { Permissions } from "./permissions.ts";
import { PaymentDesk } from "../payments/payment-desk.ts";
import { PaymentRequests } from "../payments/payment-requests.ts";
import { TicketMoney } from "../payments/ticket-money.ts";
import { SeriesDesk } from "../series/series-desk.ts";
import { SubscriptionDesk } from "../series/subscription-desk.ts";
import { Settlement } from "../shows/settlement.ts";
import { ShowArchive } from "../shows/show-archive.ts";
import { ShowDesk } from "../shows/show-desk.ts";
import { ShowRefunds } from "../shows/show-refunds.ts";
import { ShowReport } from "../shows/show-report.ts";
import { TakingsReport } from "../shows/takings-report.ts";
import { TicketingQueries } from "../ticketing-queries.ts";
import { TicketRefunds } from "../tickets/ticket-refunds.ts";
import { Till } from "../tickets/till.ts";
import type { BoxOffice } from "./box-office.ts";

/** The objects that handle the messages of the ticket office. */
export interface OfficeHandlers {
  readonly chartDesk: ChartDesk;
  readonly showDesk: ShowDesk;
  readonly showArchive: ShowArchive;
  readonly holdCounter: HoldCounter;
  readonly doorDesk: DoorDesk;
  readonly afterSaleDesk: AfterSaleDesk;
  readonly ticketExchange: TicketExchange;
  readonly queueDesk: QueueDesk;
  readonly voucherDesk: VoucherDesk;
  readonly waitingListDesk: WaitingListDesk;
  readonly seriesDesk: SeriesDesk;
  readonly subscriptionDesk: SubscriptionDesk;
  readonly settlement: Settlement;
  readonly paymentDesk: PaymentDesk;
  readonly showReport: ShowReport;
  readonly takingsReport: TakingsReport;
  readonly contactDesk: ContactDesk;
  readonly mailDesk: MailDesk;
  readonly invoiceDesk: InvoiceDesk;
  readonly owedMoneyDesk: OwedMoneyDesk;
  readonly queries: TicketingQueries;
  readonly outageWatch: OutageWatch;
}

/** Makes the handlers, and gives each the parts that it uses. Each uses only the state and those above it. */
export function createHandlers(office: BoxOffice): OfficeHandlers {
  const { accounts, catalogue, limits, shows, holds, tickets, payments, guests } = office;
  const { offers, ticketCosts, charges, series, proofs, contacts, mails, change } = office;
  const permissions = new Permissions(accounts, shows);
  const receipts = new ReceiptBook({ holds, tickets, payments, change });
  const mailDesk = new MailDesk({ catalogue, shows, holds, tickets, contacts, mails, permissions });
  const events = new MailedEvents({ holds, tickets, change, receipts, mailDesk });
  const checks = new HoldChecks({ accounts, shows, holds, payments, proofs, change });
  const deadlines = new HoldDeadlines({ holds, payments });
  const outageWatch = new OutageWatch({ limits, holds, deadlines });
  const holdDesk = new HoldDesk({ shows, holds, tickets, payments, change, checks, deadlines, outageWatch });
  const holdChanges = new HoldChanges({ holds, change, checks, holdDesk });
  const waitingListDesk = new WaitingListDesk({
    accounts,
    shows,
    holds,
    change,
    permissions,
    mailDesk,
    events,
    checks,
    deadlines,
    holdDesk,
  });
  const queueDesk = new QueueDesk({ shows, change, permissions, checks });
  const till = new Till({ accounts, limits, holds, tickets, change, checks });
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
  });
  const paymentRequests = new PaymentRequests({ holds, payments, change, checks });
  const invoiceDesk = new InvoiceDesk({ holds, payments, change, events, holdDesk, paymentRequests });
  const afterSaleDesk = new AfterSaleDesk({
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
    mailDesk,
    events,
    checks,
    money,
    refunds,
    paymentRequests,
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
    mailDesk,
    events,
    checks,
    holdDesk,
    waitingListDesk,
    money,
    paymentRequests,
  });
  const paymentDesk = new PaymentDesk({
    holds,
    payments,
    guests,
    change,
    permissions,
    mailDesk,
    events,
    checks,
    deadlines,
    holdDesk,
    till,
    paymentRequests,
    afterSaleDesk,
    ticketExchange,
  });
  return {
    showArchive,
    afterSaleDesk,
    ticketExchange,
    queueDesk,
    waitingListDesk,
    settlement,
    paymentDesk,
    mailDesk,
    invoiceDesk,
    outageWatch,
    chartDesk: new ChartDesk({ catalogue }),
    showDesk: new ShowDesk({
      catalogue,
      holds,
      change,
      permissions,
      mailDesk,
      events,
      deadlines,
      holdDesk,
      queueDesk,
      showRefunds,
      showArchive,
      invoiceDesk,
    }),
    holdCounter: new HoldCounter({
      shows,
      holds,
      change,
      mailDesk,
      events,
      outageWatch,
      holdDesk,
      holdChanges,
      waitingListDesk,
      till,
      refunds,
    }),
    doorDesk: new DoorDesk({ shows, tickets, guests, contacts, permissions }),
    voucherDesk: new VoucherDesk({ shows, change, permissions, checks }),
    seriesDesk: new SeriesDesk({ shows, series, permissions }),
    subscriptionDesk: new SubscriptionDesk({ accounts, shows, holds, series, change, events, holdDesk }),
    showReport: new ShowReport({ shows, tickets, charges, permissions }),
    takingsReport: new TakingsReport({ shows, tickets, charges, permissions }),
    contactDesk: new ContactDesk({ tickets, guests, contacts, mails, permissions, events }),
    owedMoneyDesk: new OwedMoneyDesk({ accounts, shows, tickets, payments, contacts, receipts, paymentDesk }),
    queries: new TicketingQueries({ catalogue, shows, holds, tickets, payments, permissions }),
  };
}
