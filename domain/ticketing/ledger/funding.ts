import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { isPrepaid } from "../payments/ticket-charges.ts";
import { RefundState } from "../ticketing-messages.ts";
import { depositOf } from "./deposits.ts";
import { type LedgerPayment, type LedgerRefund, totalOf } from "./ledger-payment.ts";

/** Moves what one payment of an order has paid for to another. Cold path. */
export class Funding {
  constructor(private readonly office: Pick<Office, "ledgerBook" | "deposits" | "payments" | "receipts">) {}

  /**
   * Restores two invariants after a payment has come, gone or come back: no refund is owed of money that never came, and an
   * order never has both a debt and a deposit. Prepaid money is exempt, because it is held for seats.
   */
  settle(orderId: number, context: Context): void {
    const { ledgerBook, deposits, payments, receipts } = this.office;
    for (const debtor of ledgerBook.of(orderId).filter((each) => this.debtOf(each) > 0)) {
      for (const refund of owedBy(debtor)) {
        const amount = Math.min(refund.amount, this.debtOf(debtor));
        ledgerBook.setRefund(debtor, { ...refund, amount: refund.amount - amount });
        if (amount > 0) receipts.deposit(depositOf(debtor, amount), false, context, refund.method);
      }
      for (const deposit of deposits.of(orderId).filter((each) => !isPrepaid(each))) {
        this.move(debtor, ledgerBook.get(deposit.ledgerId!)!, Math.min(deposit.amount, this.debtOf(debtor)));
      }
    }
    for (const payment of ledgerBook.of(orderId)) {
      if (payment.surplusId !== 0 || ledgerBook.balanceOf(payment) <= 0) continue;
      ledgerBook.change(payment, { surplusId: ++payments.lastRefundId });
    }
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
    ledgerBook.increase(from, "closedAmount", -left);
    ledgerBook.increase(to, "closedAmount", left);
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
