import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import { type Charge, sumOf } from "../payments/ticket-charges.ts";
import { divideAmong, taxIn } from "../prices/share.ts";
import { earnedWith } from "../shows/takings.ts";
import { type Encoder, encoders, PaymentWay, RefundWay } from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";
import { BOOKS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

type Payer = Pick<Charge, "accountId" | "orderId">;

/** Issues a numbered receipt for each amount that an account takes or gives back for tickets. Hot path. */
export class ReceiptBook {
  private readonly issued = new encoders.ReceiptIssued();
  /** Payer of the purchase in `change`; one object, so that a purchase allocates nothing. */
  private readonly buyer = { accountId: 0, orderId: 0 };

  constructor(private readonly office: Pick<Office, "holds" | "tickets" | "payments" | "change">) {}

  /** Issues the receipts of the purchase in `change`. */
  purchase(context: Context): void {
    if (context.version < BOOKS) return;
    const { change, holds, tickets } = this.office;
    const { slot, show, paidAmount, paidFee } = change;
    const first = holds.firstTicketId[slot];
    const paymentId = tickets.pageOf(first).paymentId[tickets.rowOf(first)];
    const way = this.paymentMethodOf(tickets.refundMethodOf(first), paymentId);
    const { buyer } = this;
    buyer.accountId = holds.accountId[slot];
    buyer.orderId = change.orderId;
    const tax = this.taxOfTickets(first, holds.count[slot], show);
    this.issue(show, buyer, way, paidAmount - paidFee, tax, false, 0, context);
    this.issueForFee(show, buyer, way, paidFee, false, context);
  }

  /** Issues the receipts of the returned tickets in `change`, also if the venue keeps the whole price. */
  returned(show: Show, context: Context): void {
    if (context.version < BOOKS) return;
    const { change, tickets } = this.office;
    const { taxPpm } = show.terms;
    let [kept, tax, feeLeft] = [0, 0, change.paidFee];
    for (const { ticketId } of change.refunded) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      kept += page.keptAmount[at];
      tax += taxIn(page.price[at] - page.fee[at], taxPpm) - taxIn(earnedWith(page, at), taxPpm);
    }
    const fees = change.paidBack.map(({ amount }) => {
      const fee = Math.min(feeLeft, amount);
      feeLeft -= fee;
      return fee;
    });
    const taxes = divideAmong(
      tax,
      change.paidBack.map(({ amount }, nth) => amount - fees[nth]!),
    );
    for (const [nth, payer] of change.paidBack.entries()) {
      const { way, paymentId, amount } = payer;
      const paidBy = this.paymentMethodOf(way, paymentId);
      this.issue(show, payer, paidBy, amount - fees[nth]!, taxes[nth]!, true, kept, context);
      this.issueForFee(show, payer, paidBy, fees[nth]!, true, context);
      kept = 0;
    }
    const [{ ticketId }] = change.refunded;
    const payer = { accountId: tickets.accountOf(ticketId), orderId: tickets.orderOf(ticketId) };
    this.issue(show, payer, this.paymentMethodOf(change.refundMethod, 0), 0, 0, true, kept, context);
  }

  /**
   * Issues the receipts of tickets that change their show, price or payer: one takes the old payments back, the
   * other has the new ones. So the receipts of each show and tax rate have the same sums as its tickets.
   *
   * @param charges charges of each ticket, without booking fees
   */
  changed(show: Show, charges: readonly (readonly Charge[])[], isRefund: boolean, context: Context): void {
    if (context.version < BOOKS) return;
    const { taxPpm } = show.terms;
    const all = charges.flat();
    const tax = charges.reduce((sum, ofTicket) => sum + taxIn(sumOf(ofTicket), taxPpm), 0);
    const taxes = divideAmong(
      tax,
      all.map(({ amount }) => amount),
    );
    for (const [nth, payer] of all.entries()) {
      const { way, paymentId, amount } = payer;
      this.issue(
        show,
        payer,
        this.paymentMethodOf(way, paymentId),
        amount,
        taxes[nth]!,
        isRefund,
        0,
        context,
      );
    }
  }

  /**
   * Issues the receipts of a refund that goes back by another payment method than that of its first receipt: one takes the
   * money back, the other pays it out.
   */
  paymentMethodChanged(
    show: Show,
    payer: Payer,
    amount: number,
    from: PaymentWay,
    to: PaymentWay,
    context: Context,
  ): void {
    const tax = taxIn(amount, show.terms.taxPpm);
    this.issue(show, payer, from, amount, tax, false, 0, context);
    this.issue(show, payer, to, amount, tax, true, 0, context);
  }

  /** Sums the tax of new tickets. Most of a purchase have one price. */
  private taxOfTickets(first: number, count: number, { terms: { taxPpm } }: Show): number {
    if (taxPpm === 0) return 0;
    const { tickets } = this.office;
    let [sum, price, tax] = [0, 0, 0];
    for (let ticketId = first; ticketId < first + count; ticketId++) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      if (page.price[at] - page.fee[at] !== price) {
        price = page.price[at] - page.fee[at];
        tax = taxIn(price, taxPpm);
      }
      sum += tax;
    }
    return sum;
  }

  private paymentMethodOf(way: RefundWay, paymentId: number): PaymentWay {
    const isByTransfer = way === RefundWay.Card && this.office.payments.isInvoice(paymentId);
    return isByTransfer ? PaymentWay.Transfer : (way as number as PaymentWay);
  }

  private issueForFee(
    { terms }: Show,
    payer: Payer,
    way: PaymentWay,
    fee: number,
    isRefund: boolean,
    context: Context,
  ): void {
    if (fee === 0) return;
    this.publish(terms.feeAccountId, terms, 0, payer, way, fee, 0, isRefund, 0, context).isFee = true;
  }

  private issue(
    { terms }: Show,
    payer: Payer,
    way: PaymentWay,
    amount: number,
    tax: number,
    isRefund: boolean,
    kept: number,
    context: Context,
  ): void {
    const { payeeAccountId, taxPpm } = terms;
    if (amount === 0 && kept === 0) return;
    this.publish(payeeAccountId, terms, taxPpm, payer, way, amount, tax, isRefund, kept, context);
  }

  private publish(
    payeeAccountId: number,
    { id, assetId }: Show["terms"],
    taxPpm: number,
    payer: Payer,
    way: PaymentWay,
    amount: number,
    tax: number,
    isRefund: boolean,
    kept: number,
    context: Context,
  ): Encoder<"ReceiptIssued"> {
    const receipt = this.issued.publish(context);
    receipt.payeeAccountId = payeeAccountId;
    receipt.receiptNumber = this.office.payments.receiptNumbers.next(payeeAccountId);
    receipt.accountId = payer.accountId;
    if (payer.orderId !== 0) receipt.orderId = payer.orderId;
    receipt.showId = id;
    receipt.assetId = assetId;
    receipt.amount = amount;
    receipt.keptAmount = kept;
    receipt.taxPpm = taxPpm;
    receipt.taxAmount = tax;
    receipt.isRefund = isRefund;
    receipt.isFee = false;
    receipt.way = way;
    const isAtWindow = way === PaymentWay.Cash || way === PaymentWay.Terminal;
    if (isAtWindow && isOffice(context)) receipt.clerkPrincipalId = context.principalId;
    return receipt;
  }
}
