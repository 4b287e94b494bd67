import type { Accounts } from "../accounts/accounts.ts";
import type { ArrayCopier, Bound, Context, StateReader, StateWriter } from "../contract/context.ts";
import type { Lifecycle } from "../contract/service.ts";
import { StoredState } from "../contract/state/stored-state.ts";
import type { InvoiceDesk } from "./books/invoice-desk.ts";
import { OwedMoneyDesk } from "./books/owed-money-desk.ts";
import { BoxOffice } from "./office/box-office.ts";
import { Catalogue } from "./halls/catalogue.ts";
import { ChartDesk } from "./halls/chart-desk.ts";
import { HoldCounter } from "./holds/hold-counter.ts";
import type { AfterSaleDesk } from "./after-sale/after-sale-desk.ts";
import type { TicketExchange } from "./after-sale/ticket-exchange.ts";
import type { QueueDesk } from "./fairness/queue-desk.ts";
import { VoucherDesk } from "./fairness/voucher-desk.ts";
import type { WaitingListDesk } from "./fairness/waiting-list-desk.ts";
import type { ShowArchive } from "./shows/show-archive.ts";
import { DoorDesk } from "./door/door-desk.ts";
import { mailParts } from "./mails/mail-book.ts";
import type { MailDesk } from "./mails/mail-desk.ts";
import { numberAfterRestore } from "./office/restored-numbers.ts";
import type { TicketingState } from "./office/ticketing-state.ts";
import type { PaymentDesk } from "./payments/payment-desk.ts";
import { ContactDesk } from "./customers/contact-desk.ts";
import { ShowDesk } from "./shows/show-desk.ts";
import { ShowReport } from "./shows/show-report.ts";
import { TakingsReport } from "./shows/takings-report.ts";
import { confirmCustomer } from "./fairness/proofs.ts";
import { SeriesDesk } from "./series/series-desk.ts";
import { SubscriptionDesk } from "./series/subscription-desk.ts";
import { answerFigures } from "./shows/office-figures.ts";
import type { Settlement } from "./shows/settlement.ts";
import { violations } from "./ticketing-invariants.ts";
import { type TicketingLimits, ticketingLimits } from "./ticketing-limits.ts";
import type { Decoder } from "./ticketing-messages.ts";
import { TicketingQueries } from "./ticketing-queries.ts";
import { ticketingState } from "./ticketing-snapshot.ts";

const wholeState = new StoredState<TicketingState>([ticketingState, ...mailParts]);

/** Keeps the state of the box office, and lists the desks that handle its messages. */
export class Ticketing implements Lifecycle {
  readonly catalogue: Catalogue;
  readonly office: BoxOffice;
  // prettier-ignore
  readonly handledBy: readonly [
    ChartDesk, ShowDesk, ShowArchive, HoldCounter, DoorDesk, AfterSaleDesk, QueueDesk, VoucherDesk,
    WaitingListDesk, SeriesDesk, SubscriptionDesk, Settlement, PaymentDesk, ShowReport, TakingsReport,
    ContactDesk, MailDesk, InvoiceDesk, OwedMoneyDesk, TicketingQueries,
  ];
  private readonly showDesk: ShowDesk;
  private readonly afterSaleDesk: AfterSaleDesk;
  private readonly ticketExchange: TicketExchange;

  /** @param accounts accounts that pay for the tickets */
  constructor(accounts: Accounts, limits: TicketingLimits = ticketingLimits) {
    this.catalogue = new Catalogue(accounts, limits);
    this.office = new BoxOffice(this.catalogue, accounts);
    const { office } = this;
    this.showDesk = new ShowDesk(office);
    this.afterSaleDesk = office.afterSaleDesk;
    this.ticketExchange = office.ticketExchange;
    this.handledBy = [
      new ChartDesk(office),
      this.showDesk,
      office.showArchive,
      new HoldCounter(office),
      new DoorDesk(office),
      this.afterSaleDesk,
      office.queueDesk,
      new VoucherDesk(office),
      office.waitingListDesk,
      new SeriesDesk(office),
      new SubscriptionDesk(office),
      office.settlement,
      office.paymentDesk,
      new ShowReport(office),
      new TakingsReport(office),
      new ContactDesk(office),
      office.mailDesk,
      office.invoiceDesk,
      new OwedMoneyDesk(office),
      new TicketingQueries(office),
    ];
  }

  // These commands may free seats. The waiting list gets them first.

  onChangeSale(command: Decoder<"ChangeSale">, context: Context): void {
    this.office.waitingListDesk.offerFreed(this.showDesk.changeSale(command, context), context);
  }

  onChangeShow(command: Decoder<"ChangeShow">, context: Context): void {
    const { startsAt } = this.office.shows.get(command.showId)?.terms ?? {};
    const show = this.showDesk.change(command, context);
    this.office.waitingListDesk.offerFreed(show, context);
    const hasMoved = show !== undefined && show.terms.startsAt !== startsAt;
    if (hasMoved) this.office.mailDesk.writeToAll("show-moved", show, context);
  }

  onChangeCapacity(command: Decoder<"ChangeCapacity">, context: Context): void {
    this.office.waitingListDesk.offerFreed(this.showDesk.changeCapacity(command, context), context);
  }

  onAssignSeats(command: Decoder<"AssignSeats">, context: Context): void {
    this.office.waitingListDesk.offerFreed(this.showDesk.assignSeats(command, context), context);
  }

  onReturnTickets(command: Decoder<"ReturnTickets">, context: Context): void {
    this.office.waitingListDesk.offerFreed(this.afterSaleDesk.return(command, context), context);
  }

  onExchangeTickets(command: Decoder<"ExchangeTickets">, context: Context): void {
    this.office.waitingListDesk.offerFreed(this.ticketExchange.exchange(command, context), context);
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
