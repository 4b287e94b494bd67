import type { Context } from "../../contract/context.ts";
import type { DueRefund } from "../payments/payment-book.ts";
import { type Decoder, encoders, PaymentWay, RefundWay, RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import { methodOf, type Deposit } from "../ledger/deposits.ts";
import type { OwedRefund } from "../books/owed-money-handlers.ts";
import { type Charge, sumOf } from "../payments/ticket-charges.ts";
import type { Show } from "../halls/show.ts";

const listMax = 500;

/** The refunds that the office paid until version 5, which stored those of tickets apart from deposits. */
export class StoredRefunds {
  private readonly noted = new encoders.RefundNoted();

  constructor(
    private readonly office: Pick<
      Office,
      | "shows"
      | "payments"
      | "receipts"
      | "refundHandlers"
      | "storedDeposits"
      | "refundAccounts"
      | "ledger"
      | "depositLedger"
      | "emailHandlers"
    >,
  ) {}

  /** @param orderId undefined for all orders */
  list(orderId?: number): OwedRefund[] {
    const { payments, storedDeposits } = this.office;
    const isMeant = (id: number): boolean => id === (orderId ?? id);
    return this.refunds(
      [...payments.refunds.values()].filter((due) => isMeant(due.orderId)),
      storedDeposits.orderIds().filter(isMeant),
    );
  }

  pay(command: Decoder<"PayRefund">, context: Context): void {
    const { refundId, isByTransfer, amount } = command.toObject();
    const { payments, refundHandlers, shows, receipts } = this.office;
    const [due, surplus] = [payments.refunds.get(refundId), this.surplusWith(refundId)];
    const owed = (due ?? surplus)?.amount;
    if (owed !== undefined && (amount ?? owed) !== owed) {
      return context.reject(RejectionCode.PriceChanged, owed);
    }
    if (surplus !== undefined) return this.payBack(surplus, isByTransfer, context);
    // The payment service still pays the others, and the guest would get the money twice.
    if (due === undefined || !this.isPayable(due)) {
      return context.reject(RejectionCode.UnknownPayment, refundId);
    }
    this.noted.reply(context).refundId = refundId;
    const planned = this.paymentMethodOf(due);
    const way = isByTransfer || planned === PaymentWay.Transfer ? PaymentWay.Transfer : PaymentWay.Cash;
    const { accountId = 0 } = payments.get(due.paymentId) ?? {};
    const show = shows.get(payments.showOf(due));
    if (show && way !== planned) {
      receipts.paymentMethodChanged(
        show,
        { accountId, orderId: due.orderId },
        due.amount,
        planned,
        way,
        context,
      );
    }
    refundHandlers.end(due, way === PaymentWay.Cash ? "cash-back" : "money-back", context);
  }

  file({ refundId, fileId, amount }: Decoder<"FileRefund">, context: Context): void {
    const { payments, depositLedger } = this.office;
    const [due, surplus] = [payments.refunds.get(refundId), this.surplusWith(refundId)];
    const refund = due !== undefined && this.isPayable(due) ? due : surplus;
    if (refund?.fileId !== 0 || fileId === 0) return context.reject(RejectionCode.UnknownPayment, refundId);
    if (amount !== refund.amount) return context.reject(RejectionCode.PriceChanged, refund.amount);
    this.noted.reply(context).refundId = refundId;
    if (surplus === undefined) payments.refunds.set(refundId, { ...due!, fileId });
    else depositLedger.file(surplus, fileId, context);
  }

  private surplusWith(refundId: number): Deposit | undefined {
    const { storedDeposits: deposits, ledger } = this.office;
    const isMeant = (each: Deposit): boolean => each.refundId === refundId;
    return ledger.surplusOf(deposits.all().find(isMeant)?.orderId ?? 0).find(isMeant);
  }

  private payBack(surplus: Deposit, isByTransfer: boolean, context: Context): void {
    const { depositLedger, emailHandlers } = this.office;
    const { refundId, accountId, showId, orderId, amount } = surplus;
    const way = isByTransfer ? PaymentWay.Transfer : methodOf(surplus);
    this.noted.reply(context).refundId = refundId;
    depositLedger.payBack(surplus, way, context);
    emailHandlers.note(way === PaymentWay.Cash ? "cash-back" : "money-back", accountId, showId, context, {
      amount,
      orderId,
    });
  }

  private isPayable(due: DueRefund): boolean {
    return (due.isForOffice || due.isRefused) && !this.office.payments.reversals.isDisputed(due);
  }

  /** Describes refunds, and the deposits that some orders do not need. */
  private refunds(dues: Iterable<DueRefund>, orderIds: readonly number[]): OwedRefund[] {
    const { payments, ledger, refundAccounts } = this.office;
    const inOrder = [...dues].sort((a, b) => a.refundId - b.refundId);
    const ofTickets = inOrder.slice(0, listMax).map((due) => {
      const { accountId = 0, assetId = 0 } = payments.get(due.paymentId) ?? {};
      const showId = payments.showOf(due);
      const isDisputed = payments.reversals.isDisputed(due);
      return {
        ...due,
        isRefused: due.isRefused && !isDisputed,
        isDisputed,
        accountId,
        assetId,
        showId,
        way: this.paymentMethodOf(due),
      };
    });
    const ofDeposits = orderIds
      .flatMap((orderId) => ledger.surplusOf(orderId))
      .map((each) => ({
        ...each,
        way: methodOf(each),
        isRefused: false,
        isUnknown: false,
        isDisputed: false,
      }));
    return [...ofTickets, ...ofDeposits].slice(0, listMax).map((refund) => ({
      ...refund,
      ...refundAccounts.of(refund.orderId),
      orderId: refund.orderId || undefined,
      fileId: refund.fileId || undefined,
    }));
  }

  /** Returns the payment method by which the customer paid, and by which a refund first goes back. */
  private paymentMethodOf({ paymentId }: DueRefund): PaymentWay {
    return this.office.payments.isInvoice(paymentId) ? PaymentWay.Transfer : PaymentWay.Card;
  }
}

/** Adds a refund for each charge of a payment service. */
export function storeRefunds(
  { payments }: Pick<Office, "payments">,
  show: Show,
  charges: readonly Charge[],
): DueRefund[] {
  const byCard = charges.filter(({ way }) => way === RefundWay.Card);
  const references = [...new Set(byCard.map(({ reference }) => reference))];
  return references.map((reference) => {
    const same = byCard.filter((charge) => charge.reference === reference);
    const { paymentId, orderId } = same[0]!;
    const subject = { orderId, showId: orderId === 0 ? 0 : show.terms.id };
    return payments.giveBack(paymentId, sumOf(same), reference, subject);
  });
}
