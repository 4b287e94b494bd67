import type { Context } from "../../contract/context.ts";
import { isOpen, type Payment } from "../payments/payment-book.ts";
import { AssignedAs, type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { listedMax } from "../bank/bank-part.ts";
import type { Transfer } from "./transfer-book.ts";
import type { Office } from "../office/office.ts";
import { ORDER_LEDGER } from "../ticketing-versions.ts";
import type { Assignments, Part } from "./assignments.ts";
import { matchAmount } from "../bank/transfer-match.ts";
import { depositsMax, paymentMax } from "../ledger/order-ledger.ts";

/**
 * Reconciles bank transfers with invoices in versions 4 and 5. The money of a transfer is always in one of three places: used, assigned to
 * an unpaid invoice, or open. Cold path.
 */
export class FormerTransfers {
  constructor(
    private readonly office: Pick<
      Office,
      "limits" | "payments" | "transfers" | "refundAccounts" | "ledger" | "assignments" | "promisedParts"
    >,
  ) {}

  recordTransfer(command: Decoder<"RecordTransfer">, context: Context): void {
    const { transferId, iban = "", holder = "" } = command.toObject();
    this.record(command, context);
    // The log has the payer of a known or rejected transfer, too.
    if (!this.office.transfers.open.has(transferId)) context.erase?.({ transferId });
    this.office.refundAccounts.release({ iban, holder }, context);
  }

  private record(command: Decoder<"RecordTransfer">, context: Context): void {
    const { transfers } = this.office;
    const { contentId, invoices: named, iban = "", holder = "", ...arrived } = command.toObject();
    const { transferId, assetId, amount } = arrived;
    const knownId = transfers.find({ transferId, contentId });
    if (knownId !== undefined) return this.reply(knownId, { wasKnown: true }, context);
    if (amount === 0) return context.reject(RejectionCode.AmountOutOfRange, amount);
    if (transferId === 0 && context.version >= ORDER_LEDGER) {
      return context.reject(RejectionCode.UnknownTransfer, 0);
    }
    const assignments = this.assignmentsIn(context);
    const invoices = [...new Set(named.map(({ paymentId }) => paymentId))].map((id) => this.invoiceOf(id));
    const parts = matchAmount(
      amount,
      invoices.map((invoice) => {
        if (invoice?.assetId !== assetId) return { due: 0, expected: 0 };
        return {
          due: isOpen(invoice) ? assignments.dueOn(invoice) : 0,
          expected: transfers.expected.get(invoice.paymentId) ?? 0,
        };
      }),
    );
    const { openTransfersMax } = this.office.limits;
    if (parts === undefined && transfers.open.size >= openTransfersMax) {
      return context.reject(RejectionCode.LimitReached, openTransfersMax);
    }
    const number = transfers.remember({ transferId, contentId });
    transfers.open.set(transferId, { ...arrived, iban, holder, number, usedAmount: 0, parts: [] });
    const areLate = (parts ?? []).map(({ expected, due }, at) => {
      if (expected > 0) this.recognise(transfers.open.get(transferId)!, invoices[at]!, expected, context);
      return due > 0 && assignments.assign(transfers.open.get(transferId)!, invoices[at]!, due, context);
    });
    this.reply(transferId, { wasKnown: false, isLate: areLate.includes(true) }, context);
  }

  assignTransfer(command: Decoder<"AssignTransfer">, context: Context): void {
    const { transferId, paymentId, amount, assignedAs } = command.toObject();
    const { transfers, ledger } = this.office;
    const [transfer, invoice] = [transfers.open.get(transferId), this.invoiceOf(paymentId)];
    if (transfer === undefined) return context.reject(RejectionCode.UnknownTransfer, transferId);
    if (invoice === undefined || (assignedAs === undefined ? !isOpen(invoice) : invoice.orderId === 0)) {
      return context.reject(RejectionCode.InvoiceNotOpen, paymentId);
    }
    const assignments = this.assignmentsIn(context);
    const [parts, due, isRecorded] = [
      assignments.parts(),
      assignments.dueOn(invoice),
      assignedAs === AssignedAs.Recorded,
    ];
    const former =
      parts.find((part) => part.transferId === transferId && part.paymentId === paymentId)?.amount ?? 0;
    const room = isRecorded
      ? Math.min(openOf(transfer, parts), transfers.expected.get(paymentId) ?? 0)
      : Math.min(openOf(transfer, parts), assignedAs === AssignedAs.Overpayment ? paymentMax : due) + former;
    const amountMax = invoice.assetId === transfer.assetId ? room : 0;
    if (amount > amountMax) return context.reject(RejectionCode.TooMuchAssigned, amountMax);
    if (!isRecorded && amount > 0 && amount !== due && former === 0) {
      if (parts.length >= listedMax) return context.reject(RejectionCode.LimitReached, listedMax);
      if (!ledger.hasRoom(invoice.orderId)) return context.reject(RejectionCode.LimitReached, depositsMax);
    }
    if (isRecorded && amount > 0) this.recognise(transfer, invoice, amount, context);
    const isLate = !isRecorded && assignments.assign(transfer, invoice, amount, context);
    this.reply(transferId, { wasKnown: true, isLate }, context);
  }

  dismissTransfer({ transferId }: Decoder<"DismissTransfer">, context: Context): void {
    const transfer = this.office.transfers.open.get(transferId);
    if (transfer === undefined) return context.reject(RejectionCode.UnknownTransfer, transferId);
    this.use(transferId, openOf(transfer, this.assignmentsIn(context).parts()), context);
    this.reply(transferId, { wasKnown: true }, context);
  }

  transfer(query: Decoder<"Transfer">, context: Context): void {
    const knownId = this.office.transfers.find(query.toObject());
    this.reply(knownId ?? query.transferId, { wasKnown: knownId !== undefined }, context);
  }

  openTransfers(query: Decoder<"OpenTransfers">, context: Context): void {
    const { open, expected } = this.office.transfers;
    const { transferId } = query.toObject();
    const parts = this.assignmentsIn(context).parts();
    const asked = [...open.values()].filter((each) => (transferId ?? each.transferId) === each.transferId);
    const newest = [...expected].sort(([one], [other]) => other - one).slice(0, listedMax);
    new encoders.TransferList().reply(context).set({
      transferCount: open.size,
      transfers: asked.slice(0, listedMax).map((each) => ({ ...each, openAmount: openOf(each, parts) })),
      parts: parts.slice(0, listedMax),
      expected: newest.map(([paymentId, amount]) => ({ ...this.invoiceOf(paymentId)!, amount })),
    });
  }

  /** Counts money as used, and erases the details of a transfer that has no other. @param transferId 0 for none */
  use(transferId: number, amount: number, context: Context): void {
    const { transfers, refundAccounts, promisedParts } = this.office;
    const transfer = transfers.open.get(transferId);
    if (transfer === undefined) return;
    const usedAmount = transfer.usedAmount + amount;
    if (usedAmount < transfer.amount) {
      transfers.open.set(transferId, { ...transfer, usedAmount, parts: promisedParts.liveOf(transfer) });
      return;
    }
    transfers.open.delete(transferId);
    context.erase?.({ transferId });
    refundAccounts.release(transfer, context);
  }

  /** Ticks off money that a clerk has recorded by hand, and that is therefore in the books already. */
  private recognise(transfer: Transfer, invoice: Payment, amount: number, context: Context): void {
    this.office.transfers.expect(invoice.paymentId, -amount);
    this.office.assignments.notePayer(transfer, invoice, context);
    this.use(transfer.transferId, amount, context);
  }

  private assignmentsIn({ version }: Context): Assignments {
    return version < ORDER_LEDGER ? this.office.promisedParts : this.office.assignments;
  }

  private invoiceOf(paymentId: number): Payment | undefined {
    const payment = this.office.payments.get(paymentId);
    return payment?.invoiceNumber === 0 ? undefined : payment;
  }

  private reply(transferId: number, facts: { wasKnown: boolean; isLate?: boolean }, context: Context): void {
    const transfer = this.office.transfers.open.get(transferId);
    const openAmount = transfer === undefined ? 0 : openOf(transfer, this.assignmentsIn(context).parts());
    new encoders.TransferState().reply(context).set({ transferId, openAmount, isLate: false, ...facts });
  }
}

/** Returns the money of a transfer that is neither used nor assigned. */
function openOf({ transferId, amount, usedAmount }: Transfer, parts: readonly Part[]): number {
  return parts.reduce(
    (left, part) => left - (part.transferId === transferId ? part.amount : 0),
    amount - usedAmount,
  );
}
