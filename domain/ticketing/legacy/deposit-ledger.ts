import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import type { Payment } from "../payments/payment-book.ts";
import { OrderStep, type PaymentWay } from "../ticketing-messages.ts";
import type { Deposit } from "../ledger/deposits.ts";
import type { Hold } from "../holds/hold.ts";

/** The money of unpaid orders in version 5, which stored each deposit until tickets or a refund replaced it. */
export class DepositLedger {
  constructor(
    private readonly office: Pick<
      Office,
      "storedDeposits" | "payments" | "receipts" | "prepayments" | "timeline" | "formerTransfers" | "ledger"
    >,
  ) {}

  /** @param holds those that the payment buys together with the order's deposits; undefined if it buys none */
  book(last: Deposit, holds: readonly Hold[] | undefined, context: Context): void {
    if (holds === undefined) return this.deposit(last, context);
    const { storedDeposits: deposits, payments, receipts, formerTransfers, ledger } = this.office;
    const { orderId } = last;
    const earlier = deposits.usableOf(orderId);
    const isCard = last.paymentId !== 0 && !payments.isInvoice(last.paymentId);
    const funds = isCard ? [last, ...earlier] : [...earlier, last];
    deposits.set(orderId, deposits.filedOf(orderId));
    for (const deposit of earlier) receipts.deposit(deposit, true, context);
    for (const { transferId, amount } of funds) formerTransfers.use(transferId, amount, context);
    for (const surplus of ledger.sell(holds, funds, last, context)) {
      this.deposit({ ...surplus, transferId: 0 }, context);
    }
  }

  deposit(paid: Deposit, context: Context): void {
    if (paid.amount === 0) return;
    const { storedDeposits: deposits, payments, receipts } = this.office;
    deposits.set(paid.orderId, [
      ...deposits.of(paid.orderId),
      { ...paid, refundId: ++payments.lastRefundId },
    ]);
    receipts.deposit(paid, false, context);
    this.office.prepayments.review(paid.accountId, context);
  }

  /** Takes back a deposit that was booked on the wrong order. */
  undo(deposit: Deposit, context: Context): void {
    const { storedDeposits: deposits, receipts } = this.office;
    deposits.set(
      deposit.orderId,
      deposits.of(deposit.orderId).filter((each) => each !== deposit),
    );
    receipts.deposit(deposit, true, context);
  }

  /** Records that the office has paid back an entry of `surplusOf`. */
  payBack(surplus: Deposit, way: PaymentWay, context: Context): void {
    const { receipts, timeline } = this.office;
    this.takeOut(surplus, context);
    receipts.deposit(surplus, true, context, way);
    timeline.note(
      surplus,
      OrderStep.RefundPaid,
      { assetId: surplus.assetId, amount: surplus.amount },
      context,
    );
  }

  /** Sets an entry of `surplusOf` aside for a file of transfers. */
  file(surplus: Deposit, fileId: number, context: Context): void {
    const { storedDeposits: deposits } = this.office;
    this.takeOut(surplus, context);
    deposits.set(surplus.orderId, [...deposits.of(surplus.orderId), { ...surplus, fileId, transferId: 0 }]);
  }

  private takeOut({ orderId, refundId, transferId, amount }: Deposit, context: Context): void {
    const { storedDeposits: deposits, payments, formerTransfers } = this.office;
    const rest = deposits.of(orderId).flatMap((each) => {
      if (each.refundId !== refundId) return each;
      // The rest gets another id, so that a repeated command cannot pay it.
      return each.amount === amount
        ? []
        : { ...each, amount: each.amount - amount, refundId: ++payments.lastRefundId };
    });
    deposits.set(orderId, rest);
    formerTransfers.use(transferId, amount, context);
  }

  /** Makes the assignments to an invoice final, when it is no longer open. The money stays with the order. */
  settleTransfers({ orderId, paymentId }: Payment, context: Context): void {
    const { storedDeposits: deposits, formerTransfers } = this.office;
    const settled = deposits.of(orderId).map((each) => {
      if (each.paymentId !== paymentId) return each;
      formerTransfers.use(each.transferId, each.amount, context);
      return { ...each, transferId: 0 };
    });
    deposits.set(orderId, settled);
  }
}
