import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { isPrepaid } from "../payments/ticket-charges.ts";
import { PaymentWay, RefundState } from "../ticketing-messages.ts";
import { depositOf } from "./deposits.ts";
import { isLive, isReversed, type LedgerPayment, type LedgerRefund, totalOf } from "./ledger-payment.ts";
import { isSameAccount } from "./refund-accounts.ts";

/** Moves what one payment of an order has paid for to another. Cold path. */
export class Funding {
  constructor(private readonly office: Pick<Office, "ledgerBook" | "deposits" | "payments" | "receipts">) {}

  /**
   * Restores these invariants after a payment has come, gone or come back:
   * - No refund is owed of money that never came.
   * - An order never has both a debt and a deposit. Prepaid money is exempt while it is held for seats.
   * - No transfer is owed to an account that still has the refund of a reversed payment.
   *
   * @param spentId a prepaid payment that has left its account
   */
  settle(orderId: number, context: Context, spentId?: number): void {
    const { ledgerBook, deposits, payments } = this.office;
    for (const debtor of ledgerBook.of(orderId).filter((each) => this.debtOf(each) > 0)) {
      for (const refund of owedBy(debtor)) this.withhold(debtor, refund, this.debtOf(debtor), context);
      for (const deposit of deposits
        .of(orderId)
        .filter((each) => !isPrepaid(each) || each.ledgerId === spentId)) {
        this.move(debtor, ledgerBook.get(deposit.ledgerId!)!, Math.min(deposit.amount, this.debtOf(debtor)));
      }
      this.setOff(debtor, context);
    }
    for (const payment of ledgerBook.of(orderId)) {
      if (payment.surplusId !== 0 || ledgerBook.balanceOf(payment) <= 0) continue;
      ledgerBook.change(payment, { surplusId: ++payments.lastRefundId });
    }
  }

  /** Settles an order that has a new refund or a new account, within the same command, so that no file gets in between. */
  settleDebts(orderId: number, context: Context): void {
    if (this.office.ledgerBook.debtOf(orderId) > 0) this.settle(orderId, context);
  }

  /** Makes a part of a payment one of its own, which pays for as much as it can. A surplus stays with the rest. */
  split(whole: LedgerPayment, amount: number): LedgerPayment {
    const { ledgerBook } = this.office;
    const used = whole.amount - ledgerBook.balanceOf(whole);
    const part = ledgerBook.add({
      ...whole,
      amount,
      repaidAmount: 0,
      closedAmount: 0,
      surplusId: 0,
      refunds: [],
    });
    ledgerBook.increase(whole, "amount", -amount);
    const owed = totalOf(owedBy(whole));
    const gone = Math.max(0, Math.min(amount, used - owed));
    this.move(whole, part, gone);
    this.moveOwed(whole, part, Math.min(amount, used) - gone);
    return ledgerBook.get(part.ledgerId)!;
  }

  /** Keeps up to an amount of a refund, as its payment's balance. @returns what it has kept */
  private withhold(
    payment: LedgerPayment,
    refund: LedgerRefund,
    amountMax: number,
    context: Context,
  ): number {
    const { ledgerBook, receipts } = this.office;
    const amount = Math.min(refund.amount, amountMax);
    ledgerBook.setRefund(payment, { ...refund, amount: refund.amount - amount });
    if (amount > 0) receipts.deposit(depositOf(payment, amount), false, context, refund.method);
    return amount;
  }

  /** Recovers the refunds of a reversed payment from those still owed to the same account. Other payers keep theirs. */
  private setOff(debtor: LedgerPayment, context: Context): void {
    const { ledgerBook } = this.office;
    const sent = debtor.refunds.filter((refund) => isLive(refund) && refund.iban !== "");
    for (const payment of ledgerBook.of(debtor.orderId)) {
      if (isReversed(payment) || !sent.some((refund) => isSameAccount(refund, payment))) continue;
      for (const refund of owedBy(payment).filter(({ method }) => method === PaymentWay.Transfer)) {
        const lost = this.debtOf(debtor) - ledgerBook.spentOf(debtor);
        if (lost > 0) this.moveBurden(debtor, payment, this.withhold(payment, refund, lost, context));
      }
    }
  }

  /** Moves shares of tickets, and then the burden of money that has left. */
  private move(from: LedgerPayment, to: LedgerPayment, amount: number): void {
    if (amount === 0) return;
    const { ledgerBook } = this.office;
    const paidFor = [...ledgerBook.shares].filter(([, shares]) =>
      shares.some(({ ledgerId }) => ledgerId === from.ledgerId),
    );
    let left = amount;
    for (const [ticketId, shares] of paidFor.sort(([a], [b]) => a - b)) {
      const moved = shares.flatMap((share) => {
        const part = share.ledgerId === from.ledgerId ? Math.min(left, share.amount) : 0;
        left -= part;
        return [
          { ledgerId: to.ledgerId, amount: part },
          { ...share, amount: share.amount - part },
        ];
      });
      ledgerBook.setShares(
        ticketId,
        moved.filter((share) => share.amount > 0),
      );
    }
    this.moveBurden(from, to, left);
  }

  private moveBurden(from: LedgerPayment, to: LedgerPayment, amount: number): void {
    const { ledgerBook } = this.office;
    ledgerBook.increase(from, "closedAmount", -amount);
    ledgerBook.increase(to, "closedAmount", amount);
  }

  private moveOwed(from: LedgerPayment, to: LedgerPayment, amount: number): void {
    const { ledgerBook, payments } = this.office;
    let left = amount;
    for (const refund of owedBy(from)) {
      const part = Math.min(left, refund.amount);
      if (part <= 0) return;
      left -= part;
      const refundId = ++payments.lastRefundId;
      ledgerBook.setRefund(from, { ...refund, amount: refund.amount - part });
      ledgerBook.setRefund(to, { ...refund, refundId, payoutId: refundId, amount: part });
    }
  }

  private debtOf({ ledgerId }: LedgerPayment): number {
    const { ledgerBook } = this.office;
    return Math.max(0, -ledgerBook.balanceOf(ledgerBook.get(ledgerId)!));
  }
}

const owedBy = ({ refunds }: LedgerPayment): LedgerRefund[] =>
  refunds.filter(({ state }) => state === RefundState.Owed);
