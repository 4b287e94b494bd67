import type { Context } from "../../contract/context.ts";
import type { Assignments, Part } from "./assignments.ts";
import type { Transfer } from "./transfer-book.ts";
import type { Share } from "../books/receipt-book.ts";
import { depositFor, type Unpaid } from "../ledger/order-ledger.ts";
import type { Office } from "../office/office.ts";
import type { Payment } from "../payments/payment-book.ts";
import { divideAmong } from "../prices/share.ts";
import { PaymentStatus, PaymentWay } from "../ticketing-messages.ts";
import { BY_TRANSFER } from "../ledger/deposits.ts";
import type { Repayment } from "../payments/ticket-money.ts";

// Money of unpaid orders in version 4, where an order was paid at once and only a transfer knew of its part payments.

type Payer = Pick<Office, "records" | "paymentRequests" | "paymentHandlers" | "invoiceHandlers">;

/** Books the whole amount of an order. Cash and the terminal cancel its invoice. */
export function payWholeOrder(
  office: Payer,
  { holds, payment }: Unpaid,
  way: PaymentWay,
  context: Context,
): void {
  const { invoiceHandlers, paymentHandlers } = office;
  if (way === PaymentWay.Transfer) {
    return void captureWhole(office, payment!, `recorded ${payment!.paymentId}`, context);
  }
  if (payment !== undefined && payment.invoiceNumber > 0) invoiceHandlers.cancel(payment, context);
  paymentHandlers.sellAtWindow(
    holds.map((hold) => hold.id),
    way === PaymentWay.Terminal,
    "",
    context,
  );
}

function captureWhole(office: Payer, payment: Payment, reference: string, context: Context): Payment {
  const settled = office.paymentHandlers.capture(payment, reference, payment.amount, context);
  office.records.payments.delete(payment.paymentId);
  office.paymentRequests.publish(settled, context);
  return settled;
}

/** Part payments that transfers have promised to invoices. A promise counts only while its invoice is unpaid. */
export class PromisedParts implements Assignments {
  constructor(
    private readonly office: Payer &
      Pick<Office, "payments" | "transfers" | "formerTransfers" | "depositLedger">,
  ) {}

  parts(): readonly Part[] {
    return [...this.office.transfers.open.values()].flatMap((transfer) =>
      this.liveOf(transfer).map((part) => ({ ...part, transferId: transfer.transferId })),
    );
  }

  dueOn(invoice: Payment): number {
    return this.partsFor(invoice).reduce((due, { amount }) => due - amount, invoice.amount);
  }

  assign(transfer: Transfer, invoice: Payment, amount: number, context: Context): boolean {
    const { transfers, formerTransfers } = this.office;
    const [{ transferId }, { paymentId }] = [transfer, invoice];
    const others = this.liveOf(transfer).filter((part) => part.paymentId !== paymentId);
    transfers.open.set(transferId, {
      ...transfer,
      parts: amount === 0 ? others : [...others, { paymentId, amount }],
    });
    if (this.dueOn(invoice) > 0) return false;
    const parts = this.partsFor(invoice);
    const { status } = captureWhole(this.office, invoice, `transfer ${transferId}`, context);
    for (const part of parts) formerTransfers.use(part.transferId, part.amount, context);
    return status === PaymentStatus.Refunded;
  }

  liveOf({ parts }: Transfer): Transfer["parts"] {
    return parts.filter(({ paymentId }) => this.office.payments.open.has(paymentId));
  }

  /** Turns the promises into deposits, and expects the transfers that clerks have recorded in a statement. */
  migrate(context: Context): void {
    const { payments, transfers, depositLedger } = this.office;
    for (const { paymentId, amount, transferId } of this.parts()) {
      depositLedger.deposit(
        depositFor(payments.get(paymentId)!, { way: BY_TRANSFER, amount, transferId }),
        context,
      );
    }
    for (const transfer of transfers.open.values()) {
      transfers.open.set(transfer.transferId, { ...transfer, parts: [] });
    }
    for (const { paymentId, reference, amount } of payments.invoices()) {
      if (reference === `recorded ${paymentId}`) transfers.expect(paymentId, amount);
    }
  }

  private partsFor(invoice: Payment): Part[] {
    return this.parts().filter(({ paymentId }) => paymentId === invoice.paymentId);
  }
}

/** Divides a refund among its receipts with all fees on the first tickets, which therefore matched no sale. */
export function sharesWithFeesFirst(repayment: Repayment, tax: number): Omit<Share, "taxPpm">[] {
  let feeLeft = repayment.fee;
  const shares = repayment.charges.map((payer) => {
    const fee = Math.min(feeLeft, payer.amount);
    feeLeft -= fee;
    return { payer, fee, amount: payer.amount - fee };
  });
  const taxes = divideAmong(
    tax,
    shares.map(({ amount }) => amount),
  );
  return shares.map((share, nth) => ({ ...share, tax: taxes[nth]! }));
}
