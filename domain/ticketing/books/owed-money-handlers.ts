import type { Context } from "../../contract/context.ts";
import type { DueRefund } from "../payments/payment-book.ts";
import { Takings } from "../shows/takings.ts";
import {
  type Decoder,
  encoders,
  type Message,
  PaymentWay,
  RejectionCode,
  ReversalStatus,
  SalePhase,
} from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import { methodOf, type Deposit } from "../ledger/deposits.ts";

const listMax = 500;

/** Lists the money that guests have not got back yet, and notes what the office has paid itself. Cold path. */
export class OwedMoneyHandlers {
  private readonly list = new encoders.OwedMoneyList();
  private readonly noted = new encoders.RefundNoted();

  constructor(
    private readonly office: Pick<
      Office,
      | "accounts"
      | "shows"
      | "tickets"
      | "payments"
      | "contacts"
      | "receipts"
      | "refundHandlers"
      | "orders"
      | "deposits"
      | "refundAccounts"
      | "ledger"
      | "emailHandlers"
    >,
  ) {}

  /** Every list is sorted, because a snapshot changes the order of the maps. */
  onOwedMoney(_query: Decoder<"OwedMoney">, context: Context): void {
    this.list.reply(context).set({
      refunds: this.refunds(this.office.payments.refunds.values(), this.office.deposits.orderIds()),
      accounts: this.accounts(),
      shows: this.shows(),
      reversals: this.reversals(),
    });
  }

  /** Lists what the venue owes one order. */
  owedTo(orderId: number): Message<"OwedMoneyList">["refunds"] {
    return this.refunds(
      [...this.office.payments.refunds.values()].filter((due) => due.orderId === orderId),
      [orderId],
    );
  }

  onPayRefund(command: Decoder<"PayRefund">, context: Context): void {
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

  onFileRefund({ refundId, fileId, amount }: Decoder<"FileRefund">, context: Context): void {
    const { payments, ledger } = this.office;
    const [due, surplus] = [payments.refunds.get(refundId), this.surplusWith(refundId)];
    const refund = due !== undefined && this.isPayable(due) ? due : surplus;
    if (refund?.fileId !== 0 || fileId === 0) return context.reject(RejectionCode.UnknownPayment, refundId);
    if (amount !== refund.amount) return context.reject(RejectionCode.PriceChanged, refund.amount);
    this.noted.reply(context).refundId = refundId;
    if (surplus === undefined) payments.refunds.set(refundId, { ...due!, fileId });
    else ledger.file(surplus, fileId, context);
  }

  private surplusWith(refundId: number): Deposit | undefined {
    const { deposits, ledger } = this.office;
    const isMeant = (each: Deposit): boolean => each.refundId === refundId;
    return ledger.surplusOf(deposits.all().find(isMeant)?.orderId ?? 0).find(isMeant);
  }

  private payBack(surplus: Deposit, isByTransfer: boolean, context: Context): void {
    const { ledger, emailHandlers } = this.office;
    const { refundId, accountId, showId, orderId, amount } = surplus;
    const way = isByTransfer ? PaymentWay.Transfer : methodOf(surplus);
    this.noted.reply(context).refundId = refundId;
    ledger.payBack(surplus, way, context);
    emailHandlers.note(way === PaymentWay.Cash ? "cash-back" : "money-back", accountId, showId, context, {
      amount,
      orderId,
    });
  }

  private isPayable(due: DueRefund): boolean {
    return (due.isForOffice || due.isRefused) && !this.office.payments.reversals.isDisputed(due);
  }

  private reversals() {
    const { payments } = this.office;
    const latest = [...payments.reversals.byPayment]
      .toSorted(([one], [other]) => other - one)
      .slice(0, listMax);
    const listed = latest.flatMap(([paymentId, entries]) => {
      const { accountId, assetId, places, firstTicketId, orderId } = payments.get(paymentId)!;
      const payment = {
        paymentId,
        accountId,
        assetId,
        showId: places[0]?.showId ?? 0,
        name: this.nameOf(accountId, orderId),
      };
      return entries
        .filter(({ status }) => status !== ReversalStatus.Void)
        .map(({ status, amount, usedAmount }) => ({
          ...payment,
          ...(firstTicketId > 0 && { firstTicketId }),
          status,
          amount,
          openAmount: Math.max(0, amount - usedAmount),
        }));
    });
    return listed.slice(0, listMax);
  }

  /** Lists the money that accounts got back for tickets, less what customers have used since. */
  private accounts() {
    const { accounts } = this.office;
    return accounts.owed
      .all()
      .sort((a, b) => a.accountId - b.accountId || a.assetId - b.assetId)
      .map(({ accountId, assetId, amount }) => {
        const left = Math.min(amount, accounts.freeOf(accountId, assetId));
        return { accountId, assetId, amount: left, name: this.nameOf(accountId) };
      })
      .filter(({ amount }) => amount > 0)
      .slice(0, listMax);
  }

  /** Describes refunds, and the deposits that some orders do not need. */
  private refunds(
    dues: Iterable<DueRefund>,
    orderIds: readonly number[],
  ): Message<"OwedMoneyList">["refunds"] {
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
      name: this.nameOf(refund.accountId, refund.orderId),
    }));
  }

  /** Returns the payment method by which the customer paid, and by which a refund first goes back. */
  private paymentMethodOf({ paymentId }: DueRefund): PaymentWay {
    return this.office.payments.isInvoice(paymentId) ? PaymentWay.Transfer : PaymentWay.Card;
  }

  private shows() {
    const cancelled = [...this.office.shows.values()].filter(({ phase }) => phase === SalePhase.Cancelled);
    return cancelled
      .map((show) => {
        const { tickets } = this.office;
        const takings = new Takings();
        for (const id of tickets.ofShow(show.terms.id)) {
          takings.addTicket(show, tickets.pageOf(id), tickets.rowOf(id));
        }
        const { id: showId, assetId, name } = show.terms;
        return { showId, assetId, name, amount: takings.owedAmount, ticketCount: takings.owedCount };
      })
      .filter(({ ticketCount }) => ticketCount > 0)
      .sort((a, b) => a.showId - b.showId)
      .slice(0, listMax);
  }

  private nameOf(accountId: number, orderId = 0): string {
    const { orders, contacts } = this.office;
    return (orderId === 0 ? contacts.byAccount.get(accountId) : orders.get(orderId))?.name ?? "";
  }
}
