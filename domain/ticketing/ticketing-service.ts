import type { Accounts } from "../accounts/accounts.ts";
import type { ArrayCopier, Bound, Context, StateReader, StateWriter } from "../contract/context.ts";
import type { Lifecycle } from "../contract/service.ts";
import { StoredState } from "../contract/services/state/stored-state.ts";
import { bankParts } from "./bank/transfer-book.ts";
import type { TransferHandlers } from "./bank/transfer-handlers.ts";
import type { InvoiceHandlers } from "./books/invoice-handlers.ts";
import type { OwedMoneyHandlers } from "./books/owed-money-handlers.ts";
import { BoxOffice } from "./office/box-office.ts";
import { Catalogue } from "./halls/catalogue.ts";
import type { ChartHandlers } from "./halls/chart-handlers.ts";
import type { HoldHandlers } from "./holds/hold-handlers.ts";
import type { AfterSaleHandlers } from "./after-sale/after-sale-handlers.ts";
import type { QueueHandlers } from "./fairness/queue-handlers.ts";
import type { VoucherHandlers } from "./fairness/voucher-handlers.ts";
import type { WaitingListHandlers } from "./fairness/waiting-list-handlers.ts";
import type { ShowArchive } from "./shows/show-archive.ts";
import type { DoorHandlers } from "./door/door-handlers.ts";
import { emailParts } from "./emails/email-book.ts";
import type { EmailHandlers } from "./emails/email-handlers.ts";
import { numberAfterRestore } from "./office/restored-numbers.ts";
import type { TicketingState } from "./office/ticketing-state.ts";
import type { PaymentHandlers } from "./payments/payment-handlers.ts";
import type { RefundHandlers } from "./payments/refund-handlers.ts";
import { reversalsPart } from "./payments/reversals.ts";
import type { ContactHandlers } from "./customers/contact-handlers.ts";
import type { ShowHandlers } from "./shows/show-handlers.ts";
import type { ShowReport } from "./shows/show-report.ts";
import type { TaxCorrection } from "./books/tax-correction.ts";
import type { ProgrammeQueries } from "./site/programme-queries.ts";
import { siteParts } from "./site/site-content.ts";
import type { SiteHandlers } from "./site/site-handlers.ts";
import type { TakingsReport } from "./shows/takings-report.ts";
import { confirmCustomer } from "./fairness/proofs.ts";
import type { SeriesHandlers } from "./series/series-handlers.ts";
import type { SubscriptionHandlers } from "./series/subscription-handlers.ts";
import { answerFigures } from "./shows/office-figures.ts";
import type { Settlement } from "./shows/settlement.ts";
import { violations } from "./ticketing-invariants.ts";
import { type TicketingLimits, ticketingLimits } from "./ticketing-limits.ts";
import type { Decoder } from "./ticketing-messages.ts";
import type { TicketingQueries } from "./ticketing-queries.ts";
import { ticketingState } from "./ticketing-snapshot.ts";
import { EMAIL_EFFECTS, ORDERS, PAYMENT_CHECKS, REFUND_EFFECTS } from "./ticketing-versions.ts";
import { createHandlers, type OfficeHandlers } from "./office/office-handlers.ts";
import { Extensions } from "../contract/services/extensions/extensions.ts";
import type { CustomFieldHandlers } from "./extensions/custom-field-handlers.ts";
import { extensionParts } from "./extensions/extension-records.ts";
import { orderParts } from "./orders/order-book.ts";
import type { OrderHandlers } from "./orders/order-handlers.ts";
import type { OrderMigration } from "./orders/order-migration.ts";
import { keyLinksPart } from "./customers/key-links.ts";
import type { PlainDataHandlers } from "./customers/plain-data-handlers.ts";

const wholeState = new StoredState<TicketingState>([
  ticketingState,
  ...emailParts,
  ...siteParts,
  ...extensionParts,
  reversalsPart,
  ...orderParts,
  keyLinksPart,
  ...bankParts,
]);

/** Keeps the state of the box office, and lists the handlers of its messages. */
export class Ticketing implements Lifecycle {
  readonly catalogue: Catalogue;
  readonly office: BoxOffice;
  readonly handlers: OfficeHandlers;
  // prettier-ignore
  readonly handledBy: readonly [
    ChartHandlers, ShowHandlers, ShowArchive, HoldHandlers, DoorHandlers, AfterSaleHandlers, QueueHandlers, VoucherHandlers,
    WaitingListHandlers, SeriesHandlers, SubscriptionHandlers, Settlement, PaymentHandlers, ShowReport, TakingsReport,
    TaxCorrection, SiteHandlers, ProgrammeQueries,
    ContactHandlers, EmailHandlers, InvoiceHandlers, OwedMoneyHandlers, CustomFieldHandlers, TicketingQueries,
    RefundHandlers, OrderHandlers, OrderMigration, TransferHandlers, PlainDataHandlers,
  ];

  /** @param accounts accounts that pay for the tickets */
  constructor(
    accounts: Accounts,
    limits: TicketingLimits = ticketingLimits,
    extensions: Extensions = new Extensions(),
  ) {
    this.catalogue = new Catalogue(accounts, limits);
    this.office = new BoxOffice(this.catalogue, accounts);
    const handlers = (this.handlers = createHandlers(this.office, extensions));
    this.handledBy = [
      handlers.chartHandlers,
      handlers.showHandlers,
      handlers.showArchive,
      handlers.holdHandlers,
      handlers.doorHandlers,
      handlers.afterSaleHandlers,
      handlers.queueHandlers,
      handlers.voucherHandlers,
      handlers.waitingListHandlers,
      handlers.seriesHandlers,
      handlers.subscriptionHandlers,
      handlers.settlement,
      handlers.paymentHandlers,
      handlers.showReport,
      handlers.takingsReport,
      handlers.taxCorrection,
      handlers.siteHandlers,
      handlers.programmeQueries,
      handlers.contactHandlers,
      handlers.emailHandlers,
      handlers.invoiceHandlers,
      handlers.owedMoneyHandlers,
      handlers.customFieldHandlers,
      handlers.queries,
      handlers.refundHandlers,
      handlers.orderHandlers,
      handlers.orderMigration,
      handlers.transferHandlers,
      handlers.plainDataHandlers,
    ];
  }

  // These commands may free seats. The waiting list gets them first.

  onChangeSale(command: Decoder<"ChangeSale">, context: Context): void {
    this.handlers.waitingListHandlers.offerFreed(
      this.handlers.showHandlers.changeSale(command, context),
      context,
    );
  }

  onChangeShow(command: Decoder<"ChangeShow">, context: Context): void {
    const { startsAt } = this.office.shows.get(command.showId)?.terms ?? {};
    const show = this.handlers.showHandlers.change(command, context);
    this.handlers.waitingListHandlers.offerFreed(show, context);
    const hasMoved = show !== undefined && show.terms.startsAt !== startsAt;
    if (hasMoved) this.handlers.emailHandlers.writeToAll("show-moved", show, context);
  }

  onChangeCapacity(command: Decoder<"ChangeCapacity">, context: Context): void {
    this.handlers.waitingListHandlers.offerFreed(
      this.handlers.showHandlers.changeCapacity(command, context),
      context,
    );
  }

  onAssignSeats(command: Decoder<"AssignSeats">, context: Context): void {
    this.handlers.waitingListHandlers.offerFreed(
      this.handlers.showHandlers.assignSeats(command, context),
      context,
    );
  }

  onReturnTickets(command: Decoder<"ReturnTickets">, context: Context): void {
    this.handlers.waitingListHandlers.offerFreed(
      this.handlers.afterSaleHandlers.return(command, context),
      context,
    );
  }

  onExchangeTickets(command: Decoder<"ExchangeTickets">, context: Context): void {
    this.handlers.waitingListHandlers.offerFreed(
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

  onVersionActivated(context: Context): void {
    if (context.version === ORDERS) this.handlers.orderMigration.migrate(context);
    if (context.version === EMAIL_EFFECTS) this.handlers.emailHandlers.startEffects(context);
    if (context.version === REFUND_EFFECTS) this.handlers.refundHandlers.startEffects(context);
    if (context.version === PAYMENT_CHECKS) this.handlers.paymentHandlers.checkOpen(context);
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
