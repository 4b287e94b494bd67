import type { Context } from "../../contract/context.ts";
import type { Payment } from "../payments/payment-book.ts";
import { type Decoder, encoders, PaymentStatus, RejectionCode } from "../ticketing-messages.ts";
import { layoutsMax, listedMax } from "./bank-part.ts";
import type { Transfer } from "./transfer-book.ts";
import type { Office } from "../office/office.ts";

/**
 * Reconciles bank transfers with invoices. The money of a transfer is always in one of three places: used, promised to
 * an unpaid invoice, or open. Cold path.
 */
export class TransferHandlers {
  constructor(
    private readonly office: Pick<Office, "limits" | "payments" | "transfers" | "paymentHandlers">,
  ) {}

  onRecordTransfer(command: Decoder<"RecordTransfer">, context: Context): void {
    const { transferId } = command;
    this.record(command, context);
    // The log has the payer of a known or rejected transfer, too.
    if (!this.office.transfers.open.has(transferId)) context.erase?.({ transferId });
  }

  private record(command: Decoder<"RecordTransfer">, context: Context): void {
    const { transfers } = this.office;
    const { contentId, invoices: named, ...arrived } = command.toObject();
    const { transferId, assetId, amount } = arrived;
    const knownId = transfers.find({ transferId, contentId });
    if (knownId !== undefined) return this.reply(knownId, { wasKnown: true }, context);
    if (amount === 0) return context.reject(RejectionCode.AmountOutOfRange, amount);
    const invoices = [...new Set(named.map(({ paymentId }) => paymentId))].map((id) => this.unpaid(id));
    const dues = invoices.map((invoice) => (invoice?.assetId === assetId ? this.dueOf(invoice) : Infinity));
    const isExact = dues.reduce((sum, due) => sum + due, 0) === amount;
    const { openTransfersMax } = this.office.limits;
    if (!isExact && transfers.open.size >= openTransfersMax) {
      return context.reject(RejectionCode.LimitReached, openTransfersMax);
    }
    const number = transfers.remember({ transferId, contentId });
    transfers.open.set(transferId, { ...arrived, number, usedAmount: 0, parts: [] });
    const paid = isExact ? invoices.map((each, at) => this.assign(transferId, each!, dues[at], context)) : [];
    this.reply(transferId, { wasKnown: false, isLate: paid.includes(PaymentStatus.Refunded) }, context);
  }

  onAssignTransfer({ transferId, paymentId, amount }: Decoder<"AssignTransfer">, context: Context): void {
    const { transfers } = this.office;
    const [transfer, invoice] = [transfers.open.get(transferId), this.unpaid(paymentId)];
    if (transfer === undefined) return context.reject(RejectionCode.UnknownTransfer, transferId);
    if (invoice === undefined) return context.reject(RejectionCode.InvoiceNotOpen, paymentId);
    const room = Math.min(this.openOf(transfer), this.dueOf(invoice)) + partOf(transfer, paymentId);
    const amountMax = invoice.assetId === transfer.assetId ? room : 0;
    if (amount > amountMax) return context.reject(RejectionCode.TooMuchAssigned, amountMax);
    const isNewPart = amount > 0 && amount < this.dueOf(invoice) && partOf(transfer, paymentId) === 0;
    if (isNewPart && this.promised().length >= listedMax) {
      return context.reject(RejectionCode.LimitReached, listedMax);
    }
    const isLate = this.assign(transferId, invoice, amount, context) === PaymentStatus.Refunded;
    this.reply(transferId, { wasKnown: true, isLate }, context);
  }

  onDismissTransfer({ transferId }: Decoder<"DismissTransfer">, context: Context): void {
    const transfer = this.office.transfers.open.get(transferId);
    if (transfer === undefined) return context.reject(RejectionCode.UnknownTransfer, transferId);
    this.use(transfer, this.openOf(transfer), context);
    this.reply(transferId, { wasKnown: true }, context);
  }

  onTransfer(query: Decoder<"Transfer">, context: Context): void {
    const knownId = this.office.transfers.find(query.toObject());
    this.reply(knownId ?? query.transferId, { wasKnown: knownId !== undefined }, context);
  }

  onOpenTransfers(query: Decoder<"OpenTransfers">, context: Context): void {
    const { open } = this.office.transfers;
    const { transferId } = query.toObject();
    const asked = [...open.values()].filter((each) => (transferId ?? each.transferId) === each.transferId);
    new encoders.TransferList().reply(context).set({
      transferCount: open.size,
      transfers: asked.slice(0, listedMax).map((each) => ({ ...each, openAmount: this.openOf(each) })),
      parts: this.promised(),
    });
  }

  onStoreBankLayout(command: Decoder<"StoreBankLayout">, context: Context): void {
    const { layouts } = this.office.transfers;
    const { layoutId, mapping } = command.toObject();
    layouts.delete(layoutId);
    layouts.set(layoutId, mapping);
    if (layouts.size > layoutsMax) layouts.delete(layouts.keys().next().value!);
    this.listLayouts(context);
  }

  onBankLayouts(_query: Decoder<"BankLayouts">, context: Context): void {
    this.listLayouts(context);
  }

  private listLayouts(context: Context): void {
    const layouts = Array.from(this.office.transfers.layouts, ([layoutId, mapping]) => ({
      layoutId,
      mapping,
    }));
    new encoders.BankLayoutList().reply(context).set({ layouts });
  }

  /** Sets the money of a transfer for an invoice, and captures the invoice if it is complete. @returns its status */
  private assign(transferId: number, invoice: Payment, amount: number, context: Context): PaymentStatus {
    const { paymentHandlers, transfers } = this.office;
    const { paymentId } = invoice;
    const transfer = transfers.open.get(transferId)!;
    const others = this.livePartsOf(transfer).filter((part) => part.paymentId !== paymentId);
    const parts = amount === 0 ? others : [...others, { paymentId, amount }];
    transfers.open.set(transferId, { ...transfer, parts });
    if (this.dueOf(invoice) > 0) return invoice.status;
    const payers = [...transfers.open.values()].filter((each) => partOf(each, paymentId) > 0);
    const { status } = paymentHandlers.captureWhole(invoice, `transfer ${transferId}`, context);
    for (const payer of payers) this.use(payer, partOf(payer, paymentId), context);
    return status;
  }

  /** Counts money as used, and erases the details of a transfer that has no other. */
  private use(transfer: Transfer, amount: number, context: Context): void {
    const { open } = this.office.transfers;
    const usedAmount = transfer.usedAmount + amount;
    const { transferId } = transfer;
    if (usedAmount < transfer.amount) {
      open.set(transferId, { ...transfer, usedAmount, parts: this.livePartsOf(transfer) });
      return;
    }
    open.delete(transferId);
    context.erase?.({ transferId });
  }

  private unpaid(paymentId: number): Payment | undefined {
    const payment = this.office.payments.open.get(paymentId);
    return payment?.invoiceNumber === 0 ? undefined : payment;
  }

  private dueOf({ paymentId, amount }: Payment): number {
    let due = amount;
    for (const transfer of this.office.transfers.open.values()) due -= partOf(transfer, paymentId);
    return due;
  }

  private openOf(transfer: Transfer): number {
    return this.livePartsOf(transfer).reduce(
      (left, part) => left - part.amount,
      transfer.amount - transfer.usedAmount,
    );
  }

  private livePartsOf({ parts }: Transfer): Transfer["parts"] {
    return parts.filter(({ paymentId }) => this.unpaid(paymentId) !== undefined);
  }

  private promised(): { transferId: number; paymentId: number; amount: number }[] {
    return [...this.office.transfers.open.values()].flatMap((transfer) =>
      this.livePartsOf(transfer).map((part) => ({ ...part, transferId: transfer.transferId })),
    );
  }

  private reply(transferId: number, facts: { wasKnown: boolean; isLate?: boolean }, context: Context): void {
    const transfer = this.office.transfers.open.get(transferId);
    const openAmount = transfer === undefined ? 0 : this.openOf(transfer);
    new encoders.TransferState().reply(context).set({ transferId, openAmount, isLate: false, ...facts });
  }
}

function partOf({ parts }: Transfer, paymentId: number): number {
  return parts.find((part) => part.paymentId === paymentId)?.amount ?? 0;
}
