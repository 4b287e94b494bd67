import type { BoxOffice } from "../office/box-office.ts";
import { type Charge, chargeOf } from "../payments/ticket-charges.ts";
import { PaymentWay, RefundWay } from "../ticketing-messages.ts";
import type { LedgerPayment } from "./ledger-payment.ts";

/** Money of an order that has bought no tickets: a part payment, or an overpayment. */
export interface Deposit extends Charge {
  /** Id under which the office pays it back. */
  readonly refundId: number;
  readonly showId: number;
  readonly payeeAccountId: number;
  readonly assetId: number;
  /** These two are 0 since version 6: see `StoredDeposits`. */
  readonly transferId: number;
  readonly fileId: number;
}

/** A bank transfer is a charge of its invoice, as a card's charge is one of its payment. */
export const BY_TRANSFER: RefundWay = RefundWay.Card;

export function methodOf({ way }: Deposit): PaymentWay {
  if (way === BY_TRANSFER) return PaymentWay.Transfer;
  if (way === RefundWay.Account) return PaymentWay.Prepaid;
  return way === RefundWay.Cash ? PaymentWay.Cash : PaymentWay.Terminal;
}

export function depositOf(payment: LedgerPayment, amount: number): Deposit {
  const { surplusId: refundId, showId, payeeAccountId, assetId } = payment;
  return {
    ...chargeOf(payment, amount),
    refundId,
    showId,
    payeeAccountId,
    assetId,
    transferId: 0,
    fileId: 0,
  };
}

/** Reads the deposits, which are the balances of payments. Until version 6 is active, they are stored instead. */
export class Deposits {
  constructor(private readonly office: Pick<BoxOffice, "ledgerBook" | "storedDeposits">) {}

  /** Lists an order's deposits, the earliest first. */
  of(orderId: number): readonly Deposit[] {
    const { ledgerBook, storedDeposits } = this.office;
    // @before ticketing 6
    if (!ledgerBook.has(orderId)) return storedDeposits.of(orderId);
    return ledgerBook
      .of(orderId)
      .map((payment) => depositOf(payment, ledgerBook.balanceOf(payment)))
      .filter(({ amount }) => amount > 0);
  }

  /** Lists those that can still pay for seats. */
  usableOf(orderId: number): Deposit[] {
    return this.of(orderId).filter(({ fileId }) => fileId === 0);
  }

  get hasPrepaid(): boolean {
    // @before ticketing 6
    if (this.office.storedDeposits.hasPrepaid) return true;
    return this.office.ledgerBook.hasPrepaid;
  }

  prepaidOrdersOf(accountId: number): number[] {
    const { ledgerBook, storedDeposits } = this.office;
    const own = ledgerBook.prepaid().filter((payment) => payment.accountId === accountId);
    return [
      // @before ticketing 6
      ...storedDeposits.prepaidOrdersOf(accountId),
      ...ordersOf(own),
    ];
  }

  orderIds(): number[] {
    const { ledgerBook, storedDeposits } = this.office;
    const unused = ledgerBook.open().filter((payment) => ledgerBook.balanceOf(payment) > 0);
    return [
      // @before ticketing 6
      ...storedDeposits.orderIds(),
      ...ordersOf(unused),
    ];
  }

  all(): Deposit[] {
    return this.orderIds().flatMap((orderId) => this.of(orderId));
  }
}

const ordersOf = (payments: readonly LedgerPayment[]): number[] =>
  [...new Set(payments.map(({ orderId }) => orderId))].sort((a, b) => a - b);
