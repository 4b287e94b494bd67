import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import type { ReversedPart } from "../payments/late-reversals.ts";
import type { OrderCredit } from "../payments/payment-book.ts";
import { bookingOf, type Charge, divide, isPrepaid, paidAmong, sumOf } from "../payments/ticket-charges.ts";
import { divideAmong, taxIn } from "../prices/share.ts";
import { earnedWith } from "../shows/takings.ts";
import { type Encoder, encoders, PaymentWay, RefundWay } from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";
import { RECEIPT_SUMS } from "../ticketing-versions.ts";
import { addReceipt } from "./receipt-sums.ts";
import type { Office } from "../office/office.ts";
import { type Deposit, methodOf } from "../ledger/deposits.ts";
import type { Purchase } from "../tickets/till.ts";
import type { RefundResult } from "../tickets/ticket-refunds.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import { bookedAs, type Booking, groupByBooking } from "../products/product-names.ts";
import type { ProductChoice } from "../products/product.ts";

type Payer = Pick<Charge, "accountId" | "orderId">;

/** What one payer pays, or gets back, by one method and at one tax rate: an amount for tickets with its tax, and booking fees. */
export interface Share {
  readonly payer: Charge;
  readonly amount: number;
  readonly tax: number;
  readonly taxPpm: number;
  readonly fee: number;
}

/** Money of one ticket: its charges, the earliest first, and the fee and tax in them. */
export interface TicketLine {
  readonly charges: readonly Charge[];
  readonly fee: number;
  readonly tax: number;
  readonly taxPpm: number;
}

/** Issues a numbered receipt for each amount that an account takes or gives back for tickets. Hot path. */
export class ReceiptBook {
  private readonly issued = new encoders.ReceiptIssued();

  constructor(
    private readonly office: Pick<Office, "shows" | "tickets" | "payments" | "charges" | "invoiceHandlers">,
  ) {}

  /** Issues the receipts of a purchase. */
  purchase(purchase: Purchase, context: Context): void {
    const { tickets, charges } = this.office;
    const { show, firstTicketId: first, ticketCount, amount, fee } = purchase;
    if (charges.enteredOf(first) !== undefined || show.products.size > 0) {
      return this.mixedPurchase(first, ticketCount, show, context);
    }
    const { refundMethod, paymentId } = tickets.known(first);
    const way = this.paymentMethodOf(refundMethod, paymentId);
    const tax = this.taxOfTickets(first, ticketCount, show);
    this.issue(show, show.terms.taxPpm, purchase, way, amount - fee, tax, false, 0, context);
    this.issueForFee(show, purchase, way, fee, false, context);
  }

  /** Issues the receipts of returned tickets, also if the venue keeps the whole price. */
  returned({ show, tickets: refunded, repayment, method }: RefundResult, context: Context): void {
    const { tickets } = this.office;

    const lines = refunded.map(({ ticketId, charges = [] }) => {
      const ticket = tickets.known(ticketId);
      const { taxPpm, ...named } = bookedAs(show, ticket.choice);
      const tax = taxIn(ticket.priceWithoutFee, taxPpm) - taxIn(earnedWith(ticket), taxPpm);
      return {
        charges,
        tax,
        taxPpm,
        ...named,
        kept: ticket.keptAmount,
        fee: repayment.fee === 0 ? 0 : ticket.fee,
      };
    });
    const receipts = Array.from(
      Map.groupBy(lines, ({ taxPpm }) => taxPpm),
      ([taxPpm, own]) => {
        return { taxPpm, kept: totalOf(own, "kept"), shares: this.divideRefund(own, repayment, context) };
      },
    );
    for (const { shares, kept } of receipts) this.issueShares(show, shares, true, kept, context);

    const credits = groupByBooking(lines).flatMap((own) => {
      const [{ taxPpm, productName, beginsAt }] = own;
      const byOrder = Map.groupBy(this.divideRefund(own, repayment, context), ({ payer }) => payer.orderId);
      return Array.from(byOrder, ([orderId, shares]) => {
        const [feeAmount, taxAmount] = [totalOf(shares, "fee"), totalOf(shares, "tax")];
        const line = {
          showId: show.terms.id,
          placeCount: own.length,
          amount: totalOf(shares, "amount") + feeAmount,
        };
        return { ...line, orderId, feeAmount, taxPpm, taxAmount, productName, beginsAt };
      });
    });
    this.office.invoiceHandlers.credit(credits, context);

    const payer = tickets.known(refunded[0].ticketId);
    for (const { taxPpm, kept } of receipts.filter(({ shares }) => shares.length === 0)) {
      this.issue(show, taxPpm, payer, this.paymentMethodOf(method, 0), 0, 0, true, kept, context);
    }
  }

  /** Sums a refund by payment method, as its receipts do. The clerk pays by these. */
  refundParts(charges: readonly Charge[]): { readonly way: PaymentWay; readonly amount: number }[] {
    const sums = new Map<PaymentWay, number>();
    for (const charge of paidAmong(charges)) {
      const method = this.methodOfCharge(charge);
      sums.set(method, (sums.get(method) ?? 0) + charge.amount);
    }
    return Array.from(sums, ([way, amount]) => ({ way, amount }));
  }

  /** Issues the receipt of a deposit, or its reversal. @param drawerId clerk whose takings it corrects; 0 for the caller */
  deposit(
    deposit: Deposit,
    isReversal: boolean,
    context: Context,
    way: PaymentWay = methodOf(deposit),
    drawerId: number = 0,
  ): void {
    const { payeeAccountId, showId: id, assetId, amount } = deposit;
    const receipt = this.publish(
      payeeAccountId,
      { id, assetId },
      0,
      deposit,
      way,
      amount,
      0,
      isReversal,
      0,
      context,
    );
    receipt.isDeposit = true;
    if (drawerId !== 0 && way !== PaymentWay.Transfer) receipt.clerkPrincipalId = drawerId;
  }

  /** Issues the receipt of a chargeback or dashboard refund whose tickets have left memory, or takes it back. */
  reversal({ show, charge, kind, amount, tax }: ReversedPart, isRefund: boolean, context: Context): void {
    const isFee = kind === "fee";
    const payeeAccountId = isFee ? show.feeAccountId : show.payeeAccountId;
    const terms = { id: show.showId, assetId: show.assetId };
    const taxPpm = kind === "tickets" ? charge.taxPpm : 0;
    const receipt = this.publish(
      payeeAccountId,
      terms,
      taxPpm,
      charge,
      PaymentWay.Card,
      amount,
      tax,
      isRefund,
      0,
      context,
    );
    receipt.isFee = isFee;
  }

  /** Offsets the refund receipts of charges that were never paid: the order's debt shrinks, and no money leaves. */
  offsetUnpaid(show: Show, charges: readonly Charge[], context: Context): void {
    for (const charge of charges.filter(({ isUnpaid }) => isUnpaid === true)) {
      this.deposit({ ...charge, ...bookingOf(show), refundId: 0, transferId: 0, fileId: 0 }, false, context);
    }
  }

  /**
   * Issues the receipts of tickets that change their show, price or payer: one takes the old payments back, the
   * other has the new ones. So the receipts of each show and tax rate have the same sums as its tickets.
   *
   * @param charges charges of each ticket, without booking fees
   * @param choices product of each ticket
   * @returns the same amounts as lines of credit notes
   */
  changed(
    show: Show,
    charges: readonly (readonly Charge[])[],
    choices: readonly ProductChoice[],
    isRefund: boolean,
    context: Context,
  ): OrderCredit[] {
    const lines = charges.map((ofTicket, nth) => ({ ofTicket, ...bookedAs(show, choices[nth]) }));
    return groupByBooking(lines).flatMap((own) =>
      this.changedAlike(
        show,
        own.map(({ ofTicket }) => ofTicket),
        own[0],
        isRefund,
        context,
      ),
    );
  }

  private changedAlike(
    show: Show,
    charges: readonly (readonly Charge[])[],
    { taxPpm, productName, beginsAt }: Booking,
    isRefund: boolean,
    context: Context,
  ): OrderCredit[] {
    const all = charges.flat();
    const tax = charges.reduce((sum, ofTicket) => sum + taxIn(sumOf(ofTicket), taxPpm), 0);
    const taxes = divideAmong(
      tax,
      all.map(({ amount }) => amount),
    );
    for (const [nth, payer] of all.entries()) {
      this.issue(
        show,
        taxPpm,
        payer,
        this.methodOfCharge(payer),
        payer.amount,
        taxes[nth]!,
        isRefund,
        0,
        context,
      );
    }
    const line = {
      showId: show.terms.id,
      feeAmount: 0,
      taxPpm,
      productName,
      beginsAt,
      isReplacement: !isRefund,
    };
    return Array.from(new Set(all.map(({ orderId }) => orderId)), (orderId) => {
      const isOwn = (charge: Charge): boolean => charge.orderId === orderId;
      return {
        ...line,
        orderId,
        placeCount: charges.filter((ofTicket) => ofTicket.some(isOwn)).length,
        amount: sumOf(all.filter(isOwn)),
        taxAmount: taxes.reduce((sum, part, nth) => (isOwn(all[nth]) ? sum + part : sum), 0),
      };
    });
  }

  /** Issues the receipts of booking fees that leave a show with their tickets, or come to it. */
  feesMoved(show: Show, fees: readonly Charge[], isRefund: boolean, context: Context): void {
    for (const { payer, amount } of sharesOf([{ charges: fees, fee: 0, tax: 0, taxPpm: 0 }])) {
      this.issueForFee(show, payer, this.methodOfCharge(payer), amount, isRefund, context);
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
    const { taxPpm } = show.terms;
    const tax = taxIn(amount, taxPpm);
    this.issue(show, taxPpm, payer, from, amount, tax, false, 0, context);
    this.issue(show, taxPpm, payer, to, amount, tax, true, 0, context);
  }

  protected divideRefund(lines: readonly TicketLine[], _repayment: Repayment, _context: Context): Share[] {
    return sharesOf(lines);
  }

  private mixedPurchase(first: number, count: number, show: Show, context: Context): void {
    const { tickets, charges } = this.office;
    const lines = Array.from({ length: count }, (_, nth) => {
      const { fee, priceWithoutFee, priceType } = tickets.known(first + nth);
      const taxPpm = show.taxOf(priceType);
      return {
        charges: charges.of(first + nth),
        fee,
        tax: taxIn(priceWithoutFee, taxPpm),
        taxPpm,
      };
    });
    this.issueShares(show, sharesOf(lines), false, 0, context);
  }

  private issueShares(
    show: Show,
    shares: readonly Share[],
    isRefund: boolean,
    kept: number,
    context: Context,
  ): void {
    for (const [nth, { payer, amount, tax, taxPpm, fee }] of shares.entries()) {
      const way = this.methodOfCharge(payer);
      this.issue(show, taxPpm, payer, way, amount, tax, isRefund, nth === 0 ? kept : 0, context);
      this.issueForFee(show, payer, way, fee, isRefund, context);
    }
  }

  /** Sums the tax of new tickets. Most of a purchase have one price. */
  private taxOfTickets(first: number, count: number, { terms: { taxPpm } }: Show): number {
    if (taxPpm === 0) return 0;
    const { tickets } = this.office;
    let [sum, price, tax] = [0, 0, 0];
    for (let ticketId = first; ticketId < first + count; ticketId++) {
      const ticket = tickets.known(ticketId);
      if (ticket.priceWithoutFee !== price) {
        price = ticket.priceWithoutFee;
        tax = taxIn(price, taxPpm);
      }
      sum += tax;
    }
    return sum;
  }

  paymentMethodOf(way: RefundWay, paymentId: number): PaymentWay {
    const isByTransfer = way === RefundWay.Card && this.office.payments.isInvoice(paymentId);
    return isByTransfer ? PaymentWay.Transfer : (way as number as PaymentWay);
  }

  private methodOfCharge(charge: Charge): PaymentWay {
    // The proceeds of a resale go to an account, whichever payment they are of.
    if (charge.way === RefundWay.Card) return this.office.charges.methodOf(charge);
    return isPrepaid(charge) ? PaymentWay.Prepaid : this.paymentMethodOf(charge.way, charge.paymentId);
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
    taxPpm: number,
    payer: Payer,
    way: PaymentWay,
    amount: number,
    tax: number,
    isRefund: boolean,
    kept: number,
    context: Context,
  ): void {
    const { payeeAccountId } = terms;
    if (amount === 0 && kept === 0) return;
    this.publish(payeeAccountId, terms, taxPpm, payer, way, amount, tax, isRefund, kept, context);
  }

  private publish(
    payeeAccountId: number,
    { id, assetId }: Pick<Show["terms"], "id" | "assetId">,
    taxPpm: number,
    payer: Payer,
    way: PaymentWay,
    amount: number,
    tax: number,
    isRefund: boolean,
    kept: number,
    context: Context,
  ): Encoder<"ReceiptIssued"> {
    if (context.version >= RECEIPT_SUMS) {
      addReceipt(this.office.shows.get(id), way, isRefund ? -amount : amount);
    }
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

/** Sums tickets by payer, method and tax rate. A sale and its refund both use it, so their receipts mirror each other. */
export function sharesOf(lines: readonly TicketLine[]): Share[] {
  const shares = new Map<string, Share>();
  for (const { charges, fee, tax, taxPpm } of lines) {
    // The earliest charges bear the fee, as they do when it is not refunded.
    const fees = divide(charges, fee).taken;
    const amounts = charges.map(({ amount }, nth) => amount - (fees[nth]?.amount ?? 0));
    const taxes = divideAmong(tax, amounts);
    for (const [nth, payer] of charges.entries()) {
      const key = `${payer.orderId} ${payer.accountId} ${payer.way} ${payer.paymentId} ${isPrepaid(payer)} ${taxPpm}`;
      const sum = shares.get(key) ?? { amount: 0, tax: 0, fee: 0 };
      shares.set(key, {
        payer,
        taxPpm,
        amount: sum.amount + amounts[nth]!,
        tax: sum.tax + taxes[nth]!,
        fee: sum.fee + payer.amount - amounts[nth]!,
      });
    }
  }
  return [...shares.values()];
}

const totalOf = <Name extends string>(rows: readonly Readonly<Record<Name, number>>[], name: Name): number =>
  rows.reduce((sum, row) => sum + row[name], 0);
