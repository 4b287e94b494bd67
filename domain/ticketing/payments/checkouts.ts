import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, encoders, RefundWay, RejectionCode } from "../ticketing-messages.ts";
import { checkPurchase } from "./held-together.ts";
import type { Payment } from "./payment-book.ts";
import { divide, isPrepaid, sumOf } from "./ticket-charges.ts";
import type { Hold } from "../holds/hold.ts";

/** How the price of some holds is paid, in minor units. */
export interface Split {
  readonly holds: readonly Hold[];
  readonly assetId: number;
  /** Account that an extension has named; 0 for none. */
  readonly prepaidAccountId: number;
  /** Money that this account adds now. Below 0, earlier prepaid money goes back. */
  readonly addedAmount: number;
  /** All prepaid money of the order after that. */
  readonly prepaidAmount: number;
  /** The rest, for the guest's other method. */
  readonly dueAmount: number;
}

/**
 * Divides a price among an order's deposits, a prepaid account such as a gift card's, and the rest. Cold path.
 *
 * Invariant: the `Prepayment` query, a sale at the counter, a card payment, a reservation and an invoice all use `split`.
 * So what a screen shows is what the command takes, whichever method pays the rest.
 */
export class Checkouts {
  constructor(
    protected readonly office: Pick<
      Office,
      | "accounts"
      | "holds"
      | "payments"
      | "checks"
      | "hooks"
      | "placement"
      | "deposits"
      | "ledger"
      | "prepayments"
    >,
  ) {}

  onPrepayment(query: Decoder<"Prepayment">, context: Context): void {
    const { holds, minimumAmount } = query.toObject();
    const holdIds = holds.map(({ holdId }) => holdId);
    const split = checkPurchase(this.office, holdIds, context) ?? this.split(holdIds, context, minimumAmount);
    this.office.hooks.drop();
    if (split instanceof Rejection) return reject(split, context);
    const { prepaidAmount, dueAmount } = split;
    const balance = this.balanceOf(split, context);
    new encoders.PrepaymentDetails().reply(context).set({ balance, prepaidAmount, dueAmount });
  }

  /**
   * Divides the price of holds that `checkPurchase` has accepted. After a split, the caller keeps or drops the changes of
   * extensions.
   *
   * @param minimumAmount smallest rest that the other method can pay. Prepaid money leaves that much, or nothing
   */
  split(holdIds: readonly number[], context: Context, minimumAmount: number = 0): Split | Rejection {
    const { hooks, deposits, ledger, placement, prepayments } = this.office;
    const holds = holdIds.map((holdId) => this.office.holds.known(holdId));
    const { assetId } = holds[0].show.terms;
    const amount = holds.reduce((sum, hold) => sum + hold.amount, 0);
    const checkout = { accountId: holds[0].accountId, assetId, amount };
    const prepaidAccountId = amount === 0 ? 0 : prepayments.findAccount(checkout, holds, context);
    if (prepaidAccountId instanceof Rejection) {
      hooks.drop();
      return prepaidAccountId;
    }
    const orderId = placement.unpaidOrderOf(holds) ?? 0;
    const earlier = sumOf(divide(deposits.of(orderId), amount).taken.filter(isPrepaid));
    const unpaid = ledger.dueFor(orderId, holds);
    const rest = Math.max(0, unpaid - this.freeOf({ prepaidAccountId, assetId }));
    const dueAmount = rest > 0 && minimumAmount <= unpaid + earlier ? Math.max(rest, minimumAmount) : rest;
    const addedAmount = unpaid - dueAmount;
    return { holds, assetId, prepaidAccountId, addedAmount, prepaidAmount: earlier + addedAmount, dueAmount };
  }

  /** Divides the price of a sale at the counter. @returns undefined if cash or the terminal pays all of it */
  splitSale(
    holdIds: readonly number[],
    seenAmount: number | undefined,
    context: Context,
  ): Split | Rejection | undefined {
    const { hooks } = this.office;
    if (seenAmount === undefined && !this.mayBePrepaid(context)) return undefined;
    const split = this.split(holdIds, context);
    if (split instanceof Rejection) return split;
    if (seenAmount !== undefined && seenAmount !== split.dueAmount) {
      hooks.drop();
      return new Rejection(RejectionCode.PriceChanged, split.dueAmount);
    }
    const price = split.holds.reduce((sum, hold) => sum + hold.amount, 0);
    // A till that names no amount knows nothing of deposits, and has taken the price.
    if (split.prepaidAmount > 0 || (seenAmount ?? price) < price) return split;
    hooks.keep(context);
    return undefined;
  }

  /** Divides the price of an invoice. @returns undefined if no extension prepays */
  splitInvoice(holdIds: readonly number[], context: Context): Split | Rejection | undefined {
    return this.mayBePrepaid(context) ? this.split(holdIds, context) : undefined;
  }

  /**
   * Divides the price of a hold that is about to be reserved, together with the other holds of its order.
   *
   * @returns undefined if no extension prepays, if the hold has been through a checkout, or if it could not be bought yet
   */
  splitReservation(holdId: number, context: Context): Split | Rejection | undefined {
    const { ledger, payments, placement } = this.office;
    const hold = this.office.holds.get(holdId);
    if (!this.mayBePrepaid(context) || hold === undefined || hold.isReserved) return undefined;
    const orderId = placement.unpaidOrderOf([hold]);
    if (orderId === undefined && hold.note.orderId !== 0) return undefined;
    const holds = orderId === undefined ? [hold] : ledger.unpaidOf(orderId, hold.accountId).holds;
    const holdIds = holds.map((each) => each.id);
    const isBeingPaid = holdIds.some((id) => payments.underWayFor(id) !== undefined);
    return isBeingPaid || checkPurchase(this.office, holdIds, context)
      ? undefined
      : this.split(holdIds, context);
  }

  /** Books the prepaid part of a split. If nothing is due then, it issues the tickets. */
  prepay(orderId: number, split: Split, context: Context): void {
    const { deposits, ledger, prepayments } = this.office;
    const { holds, prepaidAccountId, assetId, addedAmount, dueAmount } = split;
    if (addedAmount > 0) {
      ledger.payHolds(orderId, holds, prepayments.receive(prepaidAccountId, assetId, addedAmount), context);
    } else if (addedAmount < 0) {
      const latestFirst = deposits.of(orderId).filter(isPrepaid).toReversed();
      prepayments.giveBack(divide(latestFirst, -addedAmount).taken, context);
    } else if (dueAmount === 0) {
      ledger.payHolds(orderId, holds, { way: RefundWay.Cash, amount: 0, transferId: 0 }, context);
    }
  }

  /** Settles a new invoice whose split leaves nothing due. */
  coverInvoice(invoice: Payment, { prepaidAccountId, assetId, addedAmount }: Split, context: Context): void {
    const received = this.office.prepayments.receive(prepaidAccountId, assetId, addedAmount);
    this.office.ledger.payInvoice(invoice, received, `recorded ${invoice.paymentId}`, context);
  }

  /** Frees the prepaid money of a cart whose card payment has failed. A reservation keeps its own. */
  undo({ orderId, accountId }: Payment, context: Context): void {
    const { deposits, ledger, prepayments } = this.office;
    if (!deposits.of(orderId).some(isPrepaid)) return;
    const { holds, payment } = ledger.unpaidOf(orderId, accountId);
    if (payment !== undefined || holds.some((hold) => hold.isReserved)) return;
    prepayments.giveBack(deposits.of(orderId), context);
  }

  protected mayBePrepaid(_context: Context): boolean {
    return this.office.hooks.prepays;
  }

  /** Returns the prepaid money that the checkout can use. */
  protected balanceOf(split: Split, _context: Context): number {
    return split.prepaidAmount - split.addedAmount + this.freeOf(split);
  }

  private freeOf({ prepaidAccountId, assetId }: Pick<Split, "prepaidAccountId" | "assetId">): number {
    return prepaidAccountId === 0 ? 0 : this.office.accounts.freeOf(prepaidAccountId, assetId);
  }
}
