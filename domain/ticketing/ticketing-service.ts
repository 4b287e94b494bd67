import type { Accounts } from "../accounts/accounts.ts";
import type { ArrayCopier, Bound, Context, StateReader, StateWriter } from "../contract/context.ts";
import type { Lifecycle } from "../contract/service.ts";
import { StoredState } from "../contract/services/state/stored-state.ts";
import type { EnteredText, TextHandling } from "../contract/values/personal.ts";
import { journalParts, layoutsPart } from "./bank/journal-book.ts";
import { Catalogue } from "./halls/catalogue.ts";
import { emailParts } from "./emails/email-book.ts";
import { numberAfterRestore } from "./office/restored-numbers.ts";
import type { TicketingState } from "./office/ticketing-state.ts";
import { arrearsPart } from "./payments/late-reversals.ts";
import { pastChargesPart } from "./payments/past-charges.ts";
import { reversalsPart } from "./payments/reversals.ts";
import { siteParts } from "./site/site-content.ts";
import { confirmCustomer } from "./fairness/proofs.ts";
import { answerFigures } from "./shows/office-figures.ts";
import { violations } from "./ticketing-invariants.ts";
import { type TicketingLimits, ticketingLimits } from "./ticketing-limits.ts";
import type { Decoder } from "./ticketing-messages.ts";
import { ticketingState } from "./ticketing-snapshot.ts";
import { type Handlers, handlersOf, Office } from "./office/office.ts";
import { Extensions } from "../contract/services/extensions/extensions.ts";
import { extensionParts } from "./extensions/extension-records.ts";
import { orderParts } from "./orders/order-book.ts";
import { keyLinksPart } from "./customers/key-links.ts";
import { keyOfBuyer, orderKeysParts } from "./customers/order-keys.ts";
import { retainedInvoicesPart } from "./customers/retained-invoices.ts";
import { refundAccountsPart } from "./ledger/refund-accounts.ts";
import { settingsParts } from "./site/venue-settings.ts";
import { ledgerParts } from "./ledger/ledger-book.ts";
import { refundFilesPart } from "./ledger/refund-files.ts";
import { letterheadsPart } from "./documents/document-issuer.ts";
import { answerParts, keyOfAttendee } from "./attendees/answer-book.ts";
import { GUARDED_ERASURES } from "./ticketing-versions.ts";

const stateOf = ({ legacy }: Office): StoredState<TicketingState> =>
  new StoredState([
    ticketingState,
    ...emailParts,
    ...siteParts,
    ...extensionParts,
    reversalsPart,
    ...orderParts,
    keyLinksPart,
    // @before ticketing 6
    ...legacy.transferParts,
    layoutsPart,
    // @before ticketing 6
    legacy.expectedPart,
    // @before ticketing 6
    legacy.depositsPart,
    refundAccountsPart,
    ...settingsParts,
    letterheadsPart,
    ...ledgerParts,
    refundFilesPart,
    ...journalParts,
    ...orderKeysParts,
    pastChargesPart,
    arrearsPart,
    retainedInvoicesPart,
    ...answerParts,
  ]);

/** The ticketing service: the lifecycle of the `Office`, and the commands that involve several of its handlers. */
export class Ticketing implements Lifecycle {
  readonly catalogue: Catalogue;
  readonly office: Office;
  readonly handledBy: readonly Handlers[];
  private readonly state: StoredState<TicketingState>;

  /** @param accounts accounts that pay for the tickets */
  constructor(
    accounts: Accounts,
    limits: TicketingLimits = ticketingLimits,
    extensions: Extensions = new Extensions(),
  ) {
    this.catalogue = new Catalogue(accounts, limits);
    this.office = new Office(this.catalogue, accounts, extensions);
    this.handledBy = handlersOf(this.office);
    this.state = stateOf(this.office);
    extensions.forkHandlers.set("theatre", this.office.fork);
  }

  // These commands may free seats. The waiting list gets them first.

  onChangeSale(command: Decoder<"ChangeSale">, context: Context): void {
    this.office.waitingListHandlers.offerFreed(
      this.office.showHandlers.changeSale(command, context),
      context,
    );
  }

  onChangeShow(command: Decoder<"ChangeShow">, context: Context): void {
    const { startsAt } = this.office.shows.get(command.showId)?.terms ?? {};
    const show = this.office.showHandlers.change(command, context);
    this.office.waitingListHandlers.offerFreed(show, context);
    const hasMoved = show !== undefined && show.terms.startsAt !== startsAt;
    if (hasMoved) this.office.emailHandlers.writeToAll("show-moved", show, context);
  }

  onChangeCapacity(command: Decoder<"ChangeCapacity">, context: Context): void {
    this.office.waitingListHandlers.offerFreed(
      this.office.showHandlers.changeCapacity(command, context),
      context,
    );
  }

  onAssignSeats(command: Decoder<"AssignSeats">, context: Context): void {
    this.office.waitingListHandlers.offerFreed(
      this.office.showHandlers.assignSeats(command, context),
      context,
    );
  }

  onReturnTickets(command: Decoder<"ReturnTickets">, context: Context): void {
    this.office.waitingListHandlers.offerFreed(
      this.office.afterSaleHandlers.return(command, context),
      context,
    );
  }

  onExchangeTickets(command: Decoder<"ExchangeTickets">, context: Context): void {
    this.office.waitingListHandlers.offerFreed(
      this.office.ticketExchange.exchange(command, context),
      context,
    );
  }

  onConfirmCustomer(command: Decoder<"ConfirmCustomer">, context: Context): void {
    confirmCustomer(this.office, command, context);
  }

  onOfficeFigures(_query: Decoder<"OfficeFigures">, context: Context): void {
    answerFigures(this.office, context);
  }

  beforeEncryption(entered: EnteredText): TextHandling | undefined {
    return keyOfAttendee(entered) ?? keyOfBuyer(this.office.orders, entered);
  }

  onVersionActivated(context: Context): void {
    const { legacy, orders, payments, orderKeys } = this.office;
    // @before ticketing 9
    if (context.version <= GUARDED_ERASURES) legacy.takeOverOpenWork(this.office, context);
    // Without an order or invoice so far, no archived one shares a key. The first noted key is too high a bound: a rejected
    // command may have made a lookup key before it.
    const isNew = orders.lastId === 0 && payments.lastPaymentId === 0;
    if (context.version >= GUARDED_ERASURES && isNew) orderKeys.firstNumber = 1;
  }

  onRestored(context: Context): void {
    numberAfterRestore(this.office, context);
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    this.state.write(this, writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    this.state.read(this, reader, version);
  }

  copyState(copy: ArrayCopier): readonly unknown[] {
    return this.state.copy(this, copy);
  }

  adoptState(copied: readonly unknown[]): void {
    this.state.adopt(this, copied);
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
