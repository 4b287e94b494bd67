import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import {
  type Decoder,
  encoders,
  LedgerState,
  type Message,
  PaymentWay,
  RefundState,
  RejectionCode,
} from "../ticketing-messages.ts";
import { isReversible } from "./incoming-payments.ts";
import { listedPaymentsMax } from "./ledger-part.ts";
import {
  accountIn,
  isDue,
  isPaidOut,
  isReversed,
  type LedgerPayment,
  noAccount,
  type PayerAccount,
  totalOf,
} from "./ledger-payment.ts";
import { isSameAccount } from "./refund-accounts.ts";

type Listed = Message<"OrderPaymentList">["payments"][number];

/** Lists the payments of an order, and changes the accounts of their payers. Cold path. */
export class LedgerHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      "ledgerBook" | "orders" | "tickets" | "shows" | "charges" | "payouts" | "refundAccounts" | "funding"
    >,
  ) {}

  onOrderPayments({ orderId }: Decoder<"OrderPayments">, context: Context): void {
    const { ledgerBook, tickets, shows, charges } = this.office;
    const listed = new Map<number | string, Listed>(
      ledgerBook.of(orderId).map((each) => [each.ledgerId, this.describe(each)]),
    );
    for (const { id: ticketId, showId } of tickets.of("orderId", orderId)) {
      if (ledgerBook.shares.has(ticketId)) continue;
      const { assetId } = shows.get(showId)!.terms;
      for (const charge of charges.keptOf(ticketId)) {
        const { accountId, paymentId } = charge;
        const way = charges.methodOf(charge);
        const key =
          charges.paymentFor(charge, assetId)?.ledgerId ?? `${way} ${accountId} ${paymentId} ${assetId}`;
        const payment = listed.get(key) ?? { ...packed, way, accountId, assetId };
        listed.set(key, { ...payment, amount: payment.amount + charge.amount });
      }
    }
    new encoders.OrderPaymentList()
      .reply(context)
      .set({ payments: [...listed.values()].slice(-listedPaymentsMax) });
  }

  onSetRefundAccount(command: Decoder<"SetRefundAccount">, context: Context): void {
    const { orderId, refundId, ...account } = command.toObject();
    const { orders, refundAccounts } = this.office;
    const payments = refundId === undefined ? this.nextPayerOf(orderId) : this.payerOf(orderId, refundId);
    const isKnown = payments.length > 0 || (refundId === undefined && orders.get(orderId) !== undefined);
    if (payments.length > 0) refundAccounts.save(payments, account, context);
    else if (isKnown) refundAccounts.set(orderId, account, context);
    refundAccounts.release(account, context);
    this.office.funding.settleDebts(orderId, context); // The account may be one that owes.
    if (isKnown) new encoders.OrderUpdated().reply(context).orderId = orderId;
    else if (refundId === undefined) context.reject(RejectionCode.UnknownOrder, orderId);
    else context.reject(RejectionCode.UnknownPayment, refundId);
  }

  /** Returns the account that `SetRefundAccount` would replace. */
  accountOf(orderId: number): PayerAccount {
    return accountIn(this.nextPayerOf(orderId).at(0) ?? this.office.refundAccounts.of(orderId));
  }

  private payerOf(orderId: number, refundId: number): LedgerPayment[] {
    const { ledgerBook } = this.office;
    const payment = ledgerBook.withRefund(refundId);
    if (payment?.orderId !== orderId) return [];
    return payment.iban === ""
      ? [payment]
      : ledgerBook.of(orderId).filter((each) => isSameAccount(each, payment));
  }

  /** Finds the payments of one payer, preferably one whose refund waits for an account. No other payer's money is redirected. */
  private nextPayerOf(orderId: number): LedgerPayment[] {
    const { ledgerBook, payouts } = this.office;
    const all = orderId === 0 ? [] : ledgerBook.of(orderId);
    const owed = all.filter((payment) =>
      payouts
        .refundsOf(payment)
        .some(
          ({ refund }) =>
            refund.state === RefundState.Owed && (refund.method === PaymentWay.Transfer || refund.isRefused),
        ),
    );
    const standing = all.filter((payment) => !isReversed(payment));
    const first =
      owed.find(({ iban }) => iban === "") ??
      owed.find(({ isAccountRefused }) => isAccountRefused) ??
      owed.at(0) ??
      standing.find(({ method }) => method === PaymentWay.Transfer) ??
      standing.at(0);
    return first === undefined ? [] : all.filter((each) => isSameAccount(each, first));
  }

  private describe(payment: LedgerPayment): Listed {
    const { ledgerBook, payouts } = this.office;
    const refunds = payouts.refundsOf(payment).map(({ refund }) => refund);
    const { reversedBy, ...facts } = payment;
    return {
      ...facts,
      ...(isReversed(payment) && { reversedBy }),
      way: payment.method,
      owedAmount: totalOf(refunds.filter(isDue)),
      refundedAmount: payment.repaidAmount + totalOf(refunds.filter(isPaidOut)),
      balance: ledgerBook.balanceOf(payment),
      isReversible: isReversible(payment),
    };
  }
}

const packed = {
  ...noAccount,
  state: LedgerState.Confirmed,
  amount: 0,
  owedAmount: 0,
  refundedAmount: 0,
  balance: 0,
  isReversible: false,
};
