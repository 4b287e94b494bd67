import type { Accounts } from "../accounts/accounts.ts";
import type { ArrayCopier, Bound, Context, StateReader, StateWriter } from "../contract/context.ts";
import type { Lifecycle } from "../contract/service.ts";
import { StoredState } from "../contract/state/stored-state.ts";
import type { InvoiceDesk } from "./books/invoice-desk.ts";
import type { OwedMoneyDesk } from "./books/owed-money-desk.ts";
import { BoxOffice } from "./office/box-office.ts";
import { Catalogue } from "./halls/catalogue.ts";
import type { ChartDesk } from "./halls/chart-desk.ts";
import type { HoldCounter } from "./holds/hold-counter.ts";
import type { AfterSaleDesk } from "./after-sale/after-sale-desk.ts";
import type { QueueDesk } from "./fairness/queue-desk.ts";
import type { VoucherDesk } from "./fairness/voucher-desk.ts";
import type { WaitingListDesk } from "./fairness/waiting-list-desk.ts";
import type { ShowArchive } from "./shows/show-archive.ts";
import type { DoorDesk } from "./door/door-desk.ts";
import { mailParts } from "./mails/mail-book.ts";
import type { MailDesk } from "./mails/mail-desk.ts";
import { numberAfterRestore } from "./office/restored-numbers.ts";
import type { TicketingState } from "./office/ticketing-state.ts";
import type { PaymentDesk } from "./payments/payment-desk.ts";
import type { ContactDesk } from "./customers/contact-desk.ts";
import type { ShowDesk } from "./shows/show-desk.ts";
import type { ShowReport } from "./shows/show-report.ts";
import type { TakingsReport } from "./shows/takings-report.ts";
import { confirmCustomer } from "./fairness/proofs.ts";
import type { SeriesDesk } from "./series/series-desk.ts";
import type { SubscriptionDesk } from "./series/subscription-desk.ts";
import { answerFigures } from "./shows/office-figures.ts";
import type { Settlement } from "./shows/settlement.ts";
import { violations } from "./ticketing-invariants.ts";
import { type TicketingLimits, ticketingLimits } from "./ticketing-limits.ts";
import type { Decoder } from "./ticketing-messages.ts";
import type { TicketingQueries } from "./ticketing-queries.ts";
import { ticketingState } from "./ticketing-snapshot.ts";
import { createHandlers, type OfficeHandlers } from "./office/office-handlers.ts";

const wholeState = new StoredState<TicketingState>([ticketingState, ...mailParts]);

/** Keeps the state of the box office, and lists the desks that handle its messages. */
export class Ticketing implements Lifecycle {
  readonly catalogue: Catalogue;
  readonly office: BoxOffice;
  readonly handlers: OfficeHandlers;
  // prettier-ignore
  readonly handledBy: readonly [
    ChartDesk, ShowDesk, ShowArchive, HoldCounter, DoorDesk, AfterSaleDesk, QueueDesk, VoucherDesk,
    WaitingListDesk, SeriesDesk, SubscriptionDesk, Settlement, PaymentDesk, ShowReport, TakingsReport,
    ContactDesk, MailDesk, InvoiceDesk, OwedMoneyDesk, TicketingQueries,
  ];

  /** @param accounts accounts that pay for the tickets */
  constructor(accounts: Accounts, limits: TicketingLimits = ticketingLimits) {
    this.catalogue = new Catalogue(accounts, limits);
    this.office = new BoxOffice(this.catalogue, accounts);
    const handlers = (this.handlers = createHandlers(this.office));
    this.handledBy = [
      handlers.chartDesk,
      handlers.showDesk,
      handlers.showArchive,
      handlers.holdCounter,
      handlers.doorDesk,
      handlers.afterSaleDesk,
      handlers.queueDesk,
      handlers.voucherDesk,
      handlers.waitingListDesk,
      handlers.seriesDesk,
      handlers.subscriptionDesk,
      handlers.settlement,
      handlers.paymentDesk,
      handlers.showReport,
      handlers.takingsReport,
      handlers.contactDesk,
      handlers.mailDesk,
      handlers.invoiceDesk,
      handlers.owedMoneyDesk,
      handlers.queries,
    ];
  }

  // These commands may free seats. The waiting list gets them first.

  onChangeSale(command: Decoder<"ChangeSale">, context: Context): void {
    this.handlers.waitingListDesk.offerFreed(this.handlers.showDesk.changeSale(command, context), context);
  }

  onChangeShow(command: Decoder<"ChangeShow">, context: Context): void {
    const { startsAt } = this.office.shows.get(command.showId)?.terms ?? {};
    const show = this.handlers.showDesk.change(command, context);
    this.handlers.waitingListDesk.offerFreed(show, context);
    const hasMoved = show !== undefined && show.terms.startsAt !== startsAt;
    if (hasMoved) this.handlers.mailDesk.writeToAll("show-moved", show, context);
  }

  onChangeCapacity(command: Decoder<"ChangeCapacity">, context: Context): void {
    this.handlers.waitingListDesk.offerFreed(
      this.handlers.showDesk.changeCapacity(command, context),
      context,
    );
  }

  onAssignSeats(command: Decoder<"AssignSeats">, context: Context): void {
    this.handlers.waitingListDesk.offerFreed(this.handlers.showDesk.assignSeats(command, context), context);
  }

  onReturnTickets(command: Decoder<"ReturnTickets">, context: Context): void {
    this.handlers.waitingListDesk.offerFreed(this.handlers.afterSaleDesk.return(command, context), context);
  }

  onExchangeTickets(command: Decoder<"ExchangeTickets">, context: Context): void {
    this.handlers.waitingListDesk.offerFreed(
      this.handlers.ticketExchange.exchange(command, context),
      context,
    );
  }

  onConfirmCustomer(command: Decoder<"ConfirmCustomer">, context: Context): void {
    confirmCustomer(this.office, command, context);
  }

  onOfficeFigures(_query: Decoder<"OfficeFigures">, context: Context): void {
    answerFigures(this.office, context);
  }

  onRestored(context: Context): void {
    numberAfterRestore(this.office, context);
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    wholeState.write(this, writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    wholeState.read(this, reader, version);
  }

  copyState(copy: ArrayCopier): readonly unknown[] {
    return wholeState.copy(this, copy);
  }

  adoptState(copied: readonly unknown[]): void {
    wholeState.adopt(this, copied);
  }

  /** Lists seats, holds and tickets that are oversold, orphaned or counted wrongly. Cold. */
  violations(): string[] {
    return violations(this.office);
  }

  bounds(): readonly Bound[] {
    const { holds, limits, shows, tickets } = this.office;
    return [
      { name: "halls", count: this.catalogue.charts.size, max: limits.chartsMax },
      { name: "shows", count: shows.size, max: limits.showsMax },
      { name: "holds", count: holds.pendingCount, max: holds.pendingMax },
      { name: "tickets", count: tickets.count, max: limits.ticketsMax },
    ];
  }
}
