import type { Context } from "../../contract/context.ts";
import { leaveSeries } from "../series/series-handlers.ts";
import type { Show } from "../halls/show.ts";
import { type Decoder, encoders, SalePhase } from "../ticketing-messages.ts";
import { ARCHIVED_SHOWS, ISSUED_DOCUMENTS, ORDERS, REFUND_METHODS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";
import { archivePayments } from "../ledger/ledger-archive.ts";

const day = 86_400_000_000;
/**
 * Time for which a show stays in memory after its beginning, or after its last quota has closed. The books of its month can be closed in the
 * first half of the next one.
 */
const keptUs = 45 * day;
/**
 * Time for which a show without a date stays in memory after the end of its sale. Customers can return
 * tickets until then.
 */
const undatedKeptUs = 30 * day;
/** Longest time for which guests can come for their money. */
const owedUs = 3 * 366 * day;

/**
 * Removes past shows from memory, with their tickets, payments and orders. The history keeps them. So a venue needs
 * only memory for the shows of some weeks, even after years.
 */
export class ShowArchive {
  constructor(
    private readonly office: Pick<
      Office,
      | "catalogue"
      | "limits"
      | "holds"
      | "tickets"
      | "payments"
      | "guests"
      | "offers"
      | "ticketCosts"
      | "charges"
      | "series"
      | "events"
      | "settlement"
      | "customFieldHandlers"
      | "placement"
      | "deposits"
      | "transfers"
      | "settings"
      | "ledgerBook"
      | "dueRefunds"
      | "shows"
      | "orders"
      | "refundAccounts"
      | "refundFiles"
      | "lateReversals"
      | "answers"
      | "legacy"
    >,
  ) {}

  /** Sets the time at which a show leaves memory. A show without a date stays while it is on sale. */
  plan(show: Show, context: Context): void {
    if (context.version < ARCHIVED_SHOWS) return;
    const { id, startsAt } = show.terms;
    const isOver = show.phase >= SalePhase.Closed;
    if (!isOver && startsAt === 0) new encoders.ShowLeaves().cancel(context, id);
    else {
      const overAt = Math.max(show.endsAt, isOver ? context.now : 0);
      new encoders.ShowLeaves().schedule(context, overAt + (startsAt === 0 ? undatedKeptUs : keptUs), id);
    }
  }

  onShowLeaves({ key }: Decoder<"ShowLeaves">, context: Context): void {
    const show = this.office.catalogue.shows.get(key);
    if (show === undefined) return;
    const isNeeded = this.isHeld(show) || this.isOwing(show, context);
    if (isNeeded) new encoders.ShowLeaves().schedule(context, context.now + day, key);
    else this.remove(show, context);
  }

  /** Makes room for a new show when memory is scarce: removes the first past show without holds. */
  makeRoom(context: Context): void {
    const { limits, tickets, catalogue } = this.office;
    const isRoomy = catalogue.shows.size < limits.showsMax && tickets.count < limits.ticketsMax * 0.75;
    if (isRoomy || context.version < ARCHIVED_SHOWS) return;
    const over = [...catalogue.shows.values()]
      .filter(({ phase, endsAt }) => {
        const wasYesterday = endsAt !== 0 && endsAt + day <= context.now;
        return wasYesterday || (phase >= SalePhase.Closed && endsAt <= context.now);
      })
      .sort((a, b) => a.terms.startsAt - b.terms.startsAt || a.terms.id - b.terms.id);
    const first = over.find((show) => !this.isHeld(show));
    if (first === undefined) return;
    new encoders.ShowLeaves().cancel(context, first.terms.id);
    this.remove(first, context);
  }

  /** True if guests have yet to get their money back or to pay it, for three years at most. */
  private isOwing({ phase, terms }: Show, { now, version }: Context): boolean {
    const isOld = Math.max(terms.startsAt, terms.onSaleAt) + owedUs <= now;
    if (isOld || version < REFUND_METHODS) return false;
    const { payments, tickets } = this.office;
    const isCancelled = phase === SalePhase.Cancelled;
    if (this.office.deposits.all().some(({ showId }) => showId === terms.id)) return true;
    const { ledgerBook, dueRefunds } = this.office;
    if (ledgerBook.open().some((each) => each.showId === terms.id && ledgerBook.balanceOf(each) < 0)) {
      return true;
    }
    return (
      payments.owesFor(terms.id, dueRefunds.all()) ||
      (isCancelled && [...tickets.of("showId", terms.id)].some(({ isValid }) => isValid))
    );
  }

  private isHeld({ terms }: Show): boolean {
    return this.office.holds.listPending("showId", terms.id, 1).length > 0;
  }

  private remove(show: Show, context: Context): void {
    const { tickets, offers, payments, series, ticketCosts, charges, settlement, catalogue } = this.office;
    const { id: showId, startsAt, name } = show.terms;
    // The organiser receives the amount due now, as far as the payee's balance allows.
    settlement.settle(show, context);
    const cardCharges = this.office.lateReversals.chargesOf(show, context);
    let soldCount = 0;
    for (const { id, isValid } of tickets.of("showId", showId)) {
      if (isValid) soldCount++;
      if (context.version < ORDERS) this.office.legacy.forgetGuest(this.office, id, context);
      this.office.customFieldHandlers.leave(show, id, context);
      this.office.answers.eraseTicket(id, context);
      offers.delete(id);
      // @before ticketing 3
      ticketCosts.byTicket.delete(id);
      charges.forget(id);
      tickets.forget(id);
    }
    catalogue.putAway(showId);
    leaveSeries(series, showId);
    // Tickets that were exchanged for a later show still need their invoice, for its credit notes.
    const forgotten = payments.forgetWithout(catalogue.shows, ({ orderId }) => {
      const { showIds = [] } = this.office.orders.get(orderId) ?? {};
      return context.version >= ISSUED_DOCUMENTS && showIds.some((id) => catalogue.shows.has(id));
    });
    this.office.lateReversals.leave(show, cardCharges, forgotten, context);
    // @before ticketing 6
    this.office.transfers.keepExpected((paymentId) => payments.isInvoice(paymentId));
    this.office.settings.bands.delete(showId);
    this.office.placement.retire(catalogue.shows, context);
    archivePayments(this.office, context);
    this.office.customFieldHandlers.leavePayments();
    new encoders.ShowPutAway()
      .publish(context)
      .set({ showId, soldCount, startsAt: startsAt || undefined, name });
  }
}
