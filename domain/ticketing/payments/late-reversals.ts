/*
 * While a payment is in memory, a chargeback or a dashboard refund reaches the books with the refund of its tickets. Afterwards
 * no ticket can be refunded, so it is booked directly.
 *
 * Invariant: for each charge whose payment has left memory, the receipts have taken back exactly `Reversals.creditOf`. Only
 * changes of that sum are booked, so a repeated or late notice books nothing.
 */
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { key, number, StoredEntity, type StoredIn } from "../../contract/services/state/stored-entity.ts";
import { partOf as statePartOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { type Share, sharesOf } from "../books/receipt-book.ts";
import type { Show } from "../halls/show.ts";
import type { Office } from "../office/office.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { partOf, shareOf, taxIn } from "../prices/share.ts";
import { earnedWith } from "../shows/takings.ts";
import { PaymentWay, SalePhase } from "../ticketing-messages.ts";
import { LATE_REVERSALS } from "../ticketing-versions.ts";
import type { PastCharge, PastEntry } from "./past-charges.ts";
import { isCaptured, isCardPayment, type Payment } from "./payment-book.ts";
import type { Charged } from "./reversals.ts";

const storedArrears = new StoredEntity("reversalArrears", {
  nth: key,
  showId: number,
  assetId: number,
  /** Customer whose charge it is. */
  accountId: number,
  fromAccountId: number,
  toAccountId: number,
  amount: number,
});
/** Money of a booked reversal that an account has yet to pay. */
export type Arrears = Readonly<Omit<StoredIn<typeof storedArrears>, "nth">>;

/** Part of a charge with a receipt of its own. The excess is what has gone back beyond the price. */
export interface ReversedPart extends PastEntry {
  readonly kind: "tickets" | "fee" | "excess";
  readonly amount: number;
  readonly tax: number;
}

/** Books chargebacks and dashboard refunds of payments that have left memory. Cold path. */
export class LateReversals {
  constructor(
    private readonly office: Pick<
      Office,
      "accounts" | "tickets" | "charges" | "payments" | "receipts" | "events"
    >,
  ) {}

  /** Sums the tickets of a show by card charge. Call it before they leave memory. */
  chargesOf(show: Show, context: Context): PastCharge[] {
    if (context.version < LATE_REVERSALS) return [];
    const { tickets, charges, payments } = this.office;
    const lines = [...tickets.of("showId", show.terms.id)]
      .filter(({ id, paymentId }) => paymentId !== 0 || charges.enteredOf(id) !== undefined)
      .sort((one, other) => one.id - other.id)
      .map((ticket) => ({
        charges: charges.keptOf(ticket.id),
        fee: ticket.retainedAmount - earnedWith(ticket),
        tax: taxIn(earnedWith(ticket), show.taxOf(ticket.priceType)),
        taxPpm: show.taxOf(ticket.priceType),
      }));
    return sharesOf(lines).flatMap((share) => {
      const payment = payments.get(share.payer.paymentId);
      const isByCard = payment !== undefined && charges.methodOf(share.payer) === PaymentWay.Card;
      return isByCard ? pastChargeOf(payment, share.payer.reference, share) : [];
    });
  }

  /**
   * Remembers the charges of a show that has left, and books what has gone back without a refund of tickets.
   *
   * @param forgotten payments that have left with it
   */
  leave(
    { terms, phase }: Show,
    ofTickets: readonly PastCharge[],
    forgotten: readonly Payment[],
    context: Context,
  ): void {
    const { payments } = this.office;
    const { byPayment } = payments.reversals;
    const isRemembered = (payment: Payment): boolean =>
      context.version >= LATE_REVERSALS && isCardPayment(payment) && isCaptured(payment);
    for (const payment of forgotten) if (!isRemembered(payment)) byPayment.delete(payment.paymentId);
    if (context.version < LATE_REVERSALS) return;

    const gone = forgotten
      .filter(isRemembered)
      .sort((one, other) => one.paymentId - other.paymentId)
      .flatMap((payment) =>
        [payment, ...payment.secondCharges].map(({ reference }) => pastChargeOf(payment, reference)),
      );
    const nameOf = ({ paymentId, reference }: Charged): string => `${paymentId} ${reference}`;
    const paying = new Set(ofTickets.map(nameOf));
    const { id: showId, assetId, payeeAccountId, feeAccountId, commissionPpm } = terms;
    const dropped = payments.past.add({
      showId,
      leftAt: context.now,
      assetId,
      payeeAccountId,
      feeAccountId,
      // The organiser of a cancelled show has earned nothing.
      organiserAccountId: phase === SalePhase.Cancelled ? payeeAccountId : terms.organiserAccountId,
      commissionPpm,
      charges: [...ofTickets, ...gone.filter((charge) => !paying.has(nameOf(charge)))],
    });
    for (const charge of gone) this.book(charge, 0, context);
    this.collect(context);
    for (const { paymentId } of dropped.flatMap(({ charges }) => charges)) {
      if (!byPayment.has(paymentId) || payments.get(paymentId) !== undefined) continue;
      if (payments.past.where((each) => each.paymentId === paymentId).length === 0) {
        byPayment.delete(paymentId);
      }
    }
    payments.arrears = payments.arrears.filter((each) => payments.past.byShow.has(each.showId));
  }

  /** Books a change of a charge's credit, if its payment has left memory. */
  book(charged: Charged, formerCredit: number, context: Context): void {
    const { payments, receipts } = this.office;
    const credit = payments.reversals.creditOf(charged);
    if (credit === formerCredit || payments.get(charged.paymentId) !== undefined) return;
    const entries = payments.past.of(charged);
    if (entries.length === 0) return;
    const isRefund = credit > formerCredit;
    const [less, more] = (isRefund ? [formerCredit, credit] : [credit, formerCredit]).map((sum) =>
      partsOf(entries, sum),
    );
    for (const [nth, whole] of more.entries()) {
      const part = { ...whole, amount: whole.amount - less[nth].amount, tax: whole.tax - less[nth].tax };
      if (part.amount === 0) continue;
      receipts.reversal(part, isRefund, context);
      payments.arrears = [...payments.arrears, ...movesOf(part, isRefund)];
    }
    this.collect(context);
  }

  /** Moves the money of booked reversals, as far as the balances allow. The rest waits until the next show leaves. */
  private collect(context: Context): void {
    const { accounts, payments, events } = this.office;
    payments.arrears = payments.arrears.flatMap((owed) => {
      const { showId: id, assetId, accountId, fromAccountId: from, toAccountId: to } = owed;
      const amount =
        from === EXTERNAL_ACCOUNT ? owed.amount : Math.min(owed.amount, accounts.freeOf(from, assetId));
      if (amount === 0 || accounts.transfer(from, to, assetId, amount) !== 0) return owed;
      const isRefund = to === EXTERNAL_ACCOUNT;
      const isOutside = isRefund || from === EXTERNAL_ACCOUNT;
      const flow = { accountId: isOutside ? accountId : from, amount, isRefund, isOutside };
      events.paid({ terms: { id, assetId } }, flow, isRefund ? from : to, context);
      return amount === owed.amount ? [] : { ...owed, amount: owed.amount - amount };
    });
  }
}

function pastChargeOf(
  { paymentId, status, accountId, orderId }: Payment,
  reference: string,
  { amount = 0, taxPpm = 0, tax: taxAmount = 0, fee: feeAmount = 0 }: Partial<Share> = {},
): PastCharge {
  return { paymentId, reference, status, accountId, orderId, amount, taxPpm, taxAmount, feeAmount };
}

/** Takes a sum from the tickets of a charge first, then from its fees. No part shrinks when the sum grows. */
function partsOf(entries: readonly PastEntry[], sum: number): ReversedPart[] {
  let left = sum;
  const take = (entry: PastEntry, kind: ReversedPart["kind"], most: number, tax = 0): ReversedPart => {
    const amount = Math.min(left, most);
    left -= amount;
    return { ...entry, kind, amount, tax: tax === 0 ? 0 : partOf(tax, amount, most) };
  };
  return [
    ...entries.map((entry) => take(entry, "tickets", entry.charge.amount, entry.charge.taxAmount)),
    ...entries.map((entry) => take(entry, "fee", entry.charge.feeAmount)),
    take(entries[0], "excess", Infinity),
  ];
}

/** As with a refund, the organiser bears the price of tickets, less the commission. */
function movesOf({ show, charge, kind, amount }: ReversedPart, isRefund: boolean): Arrears[] {
  const { showId, assetId, payeeAccountId, feeAccountId, organiserAccountId, commissionPpm } = show;
  const move = (from: number, to: number, moved: number): Arrears => ({
    showId,
    assetId,
    accountId: charge.accountId,
    fromAccountId: isRefund ? from : to,
    toAccountId: isRefund ? to : from,
    amount: moved,
  });
  const isShared = kind === "tickets" && organiserAccountId !== payeeAccountId;
  const moves = [
    move(organiserAccountId, payeeAccountId, isShared ? amount - shareOf(amount, commissionPpm) : 0),
    move(kind === "fee" ? feeAccountId : payeeAccountId, EXTERNAL_ACCOUNT, amount),
  ].filter((each) => each.amount > 0);
  return isRefund ? moves : moves.reverse();
}

export const arrearsPart: StatePart<TicketingState> = statePartOf(
  storedArrears,
  ({ office }) => office.payments.arrears.map((owed, nth) => ({ nth, ...owed })),
  ({ office }, { nth: _nth, ...owed }) => office.payments.arrears.push(owed),
  { since: LATE_REVERSALS },
);
