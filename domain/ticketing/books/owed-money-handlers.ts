import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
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
import { PAYMENT_LEDGER } from "../ticketing-versions.ts";
import { isDue, type LedgerPayment } from "../ledger/ledger-payment.ts";
import { payoutOf } from "../ledger/payouts.ts";
import { MoneyPage } from "./money-page.ts";

export type OwedRefund = Omit<Message<"OwedMoneyList">["refunds"][number], "name">;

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
      | "orders"
      | "ledgerBook"
      | "payouts"
      | "refundFileHandlers"
      | "storedRefunds"
    >,
  ) {}

  /** Every list is sorted, because a snapshot changes the order of the maps. */
  onOwedMoney(query: Decoder<"OwedMoney">, context: Context): void {
    const { skipCount, isForStaff = false } = query.toObject();
    const refunds = [
      // @before ticketing 6
      ...this.office.storedRefunds.list(),
      ...this.refundsOf(this.office.ledgerBook.open()),
    ];
    const [accounts, shows] = [this.accounts(), this.shows()];
    const page = new MoneyPage(skipCount);
    this.list.reply(context).set({
      refunds: this.named(page.of(isForStaff ? refunds.filter(needsStaff) : refunds)),
      accounts: page.of(accounts),
      shows: page.of(shows),
      reversals: page.of(this.reversals()),
      remainingCount: page.remainingCount,
      totals: totalsOf(refunds, [...accounts, ...shows]),
    });
  }

  /** Lists what the venue owes one order. */
  owedTo(orderId: number): Message<"OwedMoneyList">["refunds"] {
    const { storedRefunds, ledgerBook } = this.office;
    return this.named([
      // @before ticketing 6
      ...storedRefunds.list(orderId),
      ...new MoneyPage().of(this.refundsOf(ledgerBook.of(orderId))),
    ]);
  }

  onPayRefund(command: Decoder<"PayRefund">, context: Context): void {
    const { payouts, storedRefunds } = this.office;
    if (context.version < PAYMENT_LEDGER) return storedRefunds.pay(command, context);
    const { refundId, isByTransfer, isInCash = false, amount } = command.toObject();
    const entry = payouts.payable(refundId, amount);
    if (entry instanceof Rejection) return reject(entry, context);
    if (isInCash && entry.refund.fileId !== 0) return context.reject(RejectionCode.RefundNotOwed, refundId);
    this.noted.reply(context).refundId = refundId;
    const planned = isByTransfer ? PaymentWay.Transfer : entry.refund.method;
    payouts.pay(entry, isInCash || planned === PaymentWay.Card ? PaymentWay.Cash : planned, context);
  }

  onFileRefund(command: Decoder<"FileRefund">, context: Context): void {
    if (context.version < PAYMENT_LEDGER) this.office.storedRefunds.file(command, context);
    else this.office.refundFileHandlers.append(command.toObject(), context);
  }

  private reversals() {
    const { payments } = this.office;
    // After a payment has left memory, the receipts have all but its open disputes.
    const latest = [...payments.reversals.byPayment]
      .map(([paymentId, entries]) => {
        const isPast = payments.get(paymentId) === undefined;
        return [
          paymentId,
          entries.filter(({ status }) => !isPast || status === ReversalStatus.Disputed),
        ] as const;
      })
      .filter(([, entries]) => entries.length > 0)
      .toSorted(([one], [other]) => other - one);
    const latestIds = new Set(latest.map(([paymentId]) => paymentId));
    const past = new Map(
      (latestIds.size === 0 ? [] : payments.past.where(({ paymentId }) => latestIds.has(paymentId))).map(
        ({ show, charge }) => [charge.paymentId, { ...show, ...charge, places: [show], firstTicketId: 0 }],
      ),
    );
    return latest.flatMap(([paymentId, entries]) => {
      const { accountId, assetId, places, firstTicketId, orderId } =
        payments.get(paymentId) ?? past.get(paymentId)!;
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
      .filter(({ amount }) => amount > 0);
  }

  private refundsOf(payments: readonly LedgerPayment[]): OwedRefund[] {
    const { payouts } = this.office;
    return payments
      .flatMap((payment) => payouts.refundsOf(payment))
      .filter(({ refund }) => isDue(refund))
      .sort((a, b) => a.refund.refundId - b.refund.refundId)
      .map((entry) => {
        const { payment, refund } = entry;
        const isDisputed = this.office.payments.reversals.isDisputed(payment);
        return {
          ...payoutOf(entry),
          accountId: payment.accountId,
          showId: refund.showId || payment.showId,
          way: refund.method,
          isRefused: refund.isRefused && !isDisputed,
          isDisputed,
          isUnconfirmed: payouts.restsOnClaim(entry) || undefined,
          isAccountRefused: payment.isAccountRefused || undefined,
          orderId: payment.orderId || undefined,
          fileId: refund.fileId || undefined,
        };
      });
  }

  private shows() {
    const cancelled = [...this.office.shows.values()].filter(({ phase }) => phase === SalePhase.Cancelled);
    return cancelled
      .map((show) => {
        const { tickets } = this.office;
        const takings = new Takings();
        for (const ticket of tickets.of("showId", show.terms.id)) takings.add(show, ticket);
        const { id: showId, assetId, name } = show.terms;
        return { showId, assetId, name, amount: takings.owedAmount, ticketCount: takings.owedCount };
      })
      .filter(({ ticketCount }) => ticketCount > 0)
      .sort((a, b) => a.showId - b.showId);
  }

  private named(refunds: readonly OwedRefund[]): Message<"OwedMoneyList">["refunds"] {
    return refunds.map((refund) => ({ ...refund, name: this.nameOf(refund.accountId, refund.orderId) }));
  }

  private nameOf(accountId: number, orderId = 0): string {
    const { orders, contacts } = this.office;
    return (orderId === 0 ? contacts.byAccount.get(accountId) : orders.get(orderId))?.name ?? "";
  }
}

const needsStaff = ({ way, isRefused, isUnknown, isDisputed }: OwedRefund): boolean =>
  way !== PaymentWay.Card || isRefused || isUnknown || isDisputed;

type Total = NonNullable<Message<"OwedMoneyList">["totals"]>[number];
type Debt = Omit<Total, "refundCount">;

function totalsOf(refunds: readonly Debt[], others: readonly Debt[]): Total[] {
  const totals = new Map<number, { assetId: number; amount: number; refundCount: number }>();
  for (const [at, { assetId, amount }] of [...refunds, ...others].entries()) {
    const total = totals.getOrInsert(assetId, { assetId, amount: 0, refundCount: 0 });
    total.amount += amount;
    if (at < refunds.length) total.refundCount++;
  }
  return [...totals.values()].sort((a, b) => a.assetId - b.assetId);
}
