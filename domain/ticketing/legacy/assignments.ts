import type { Context } from "../../contract/context.ts";
import { BY_TRANSFER } from "../ledger/deposits.ts";
import type { Office } from "../office/office.ts";
import type { Payment } from "../payments/payment-book.ts";
import type { Transfer } from "./transfer-book.ts";

/** Money of a transfer for an invoice that is not paid in full. A clerk can still undo it. */
export interface Part {
  readonly transferId: number;
  readonly paymentId: number;
  readonly amount: number;
}

/** Books the money of transfers on invoices. */
export interface Assignments {
  parts(): readonly Part[];
  dueOn(invoice: Payment): number;
  /** Sets the money of a transfer for an invoice. @returns true if it completes the invoice too late for the seats */
  assign(transfer: Transfer, invoice: Payment, amount: number, context: Context): boolean;
}

/** Assignments as payments in the ledger of the invoice's order. */
export class LedgerAssignments implements Assignments {
  constructor(
    private readonly office: Pick<
      Office,
      "orders" | "deposits" | "refundAccounts" | "ledger" | "depositLedger"
    >,
  ) {}

  parts(): readonly Part[] {
    return this.office.deposits.all().filter(({ transferId }) => transferId !== 0);
  }

  dueOn(invoice: Payment): number {
    return this.office.ledger.dueOn(invoice);
  }

  assign(transfer: Transfer, invoice: Payment, amount: number, context: Context): boolean {
    const { deposits, refundAccounts, ledger } = this.office;
    const [{ transferId }, { orderId, paymentId }] = [transfer, invoice];
    const former = deposits
      .of(orderId)
      .find((each) => each.transferId === transferId && each.paymentId === paymentId);
    if (amount === (former?.amount ?? 0)) return false;
    if (former !== undefined) this.office.depositLedger.undo(former, context);
    if (amount === 0) {
      if (refundAccounts.of(orderId).iban === transfer.iban) refundAccounts.set(orderId, undefined, context);
      return false;
    }
    this.notePayer(transfer, invoice, context);
    return ledger.payInvoice(
      invoice,
      { way: BY_TRANSFER, amount, transferId },
      `transfer ${transferId}`,
      context,
    );
  }

  /** Refunds go to the first account that has paid. Anyone can send a cent with an order's reference later. */
  notePayer(transfer: Transfer, { orderId }: Payment, context: Context): void {
    const { orders, refundAccounts } = this.office;
    const isWanted = orders.get(orderId) !== undefined && refundAccounts.of(orderId).iban === "";
    if (isWanted) refundAccounts.set(orderId, transfer, context);
  }
}
