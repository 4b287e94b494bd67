import type { Part } from "../../bank/books.ts";
import { Target } from "../../bank/journal-fields.ts";
import { type Entry, type Named, sumOf } from "../../bank/journal-state.ts";
import type { LedgerPayment } from "../ledger/ledger-payment.ts";
import type { Payout } from "../ledger/payouts.ts";
import type { Office } from "../office/office.ts";
import type { Payment } from "../payments/payment-book.ts";
import { LedgerState, PaymentWay, RefundState } from "../ticketing-messages.ts";
import { ORDER_TARGET } from "./order-target.ts";
import { matchAmount } from "./transfer-match.ts";

/** Something that a clerk can assign an entry to. */
export interface Candidate extends Part {
  readonly orderId: number;
  /** Holder of the account that paid or is paid, if it is known. */
  readonly holder?: string;
}

export const isReceivedTransfer = ({ method, state }: LedgerPayment): boolean =>
  method === PaymentWay.Transfer && state === LedgerState.Confirmed;

/** What the ticket office expects from the bank. All of it is derived from the ledger. Cold path. */
export class Expectations {
  constructor(
    private readonly office: Pick<
      Office,
      "bank" | "payments" | "ledgerBook" | "refundFiles" | "ledger" | "incoming" | "payouts"
    >,
  ) {}

  /** Lists the readings of an entry's references. */
  of(entry: Entry): Part[][] {
    const idsOf = (kind: Target): number[] => [
      ...new Set(entry.named.filter(({ target }) => target === kind).map(({ targetId }) => targetId)),
    ];
    const payouts = idsOf(Target.Payout).flatMap((id) => this.office.payouts.get(id) ?? []);
    if (payouts.length > 0) {
      return [payouts.filter((each) => this.awaits(each, entry)).map((each) => partFor(each, entry))];
    }
    if (entry.amount > 0) return entry.isReturn ? [] : [this.paymentOf(idsOf(Target.Payment), entry)];
    // Anybody can quote a reference in a direct debit, so only the bank's mark makes a recall.
    return entry.isReturn ? this.recallsOf(idsOf(Target.Payment), entry) : [];
  }

  /** Lists the transfers that no entry has confirmed, by file. @param fileId 0 for all that are not discarded */
  files(assetId: number, fileId: number): Map<number, Part[]> {
    const { refundFiles, payouts } = this.office;
    const debit = { assetId, amount: -1 };
    const fileIds = fileId === 0 ? [...refundFiles.keys()].sort((one, other) => one - other) : [fileId];
    const partsOf = (id: number): Part[] =>
      payouts
        .ofFile(id)
        .filter((each) => this.awaits(each, debit) && (fileId !== 0 || each.state !== RefundState.Discarded))
        .map((each) => partFor(each, debit));
    return new Map(fileIds.map((id) => [id, partsOf(id)] as const).filter(([, parts]) => parts.length > 0));
  }

  /** True if a refund still lacks an entry in this direction. Only one that has gone to the bank can come back. */
  awaits({ assetId, payoutId, entryId, state }: Payout, entry: Pick<Entry, "assetId" | "amount">): boolean {
    if (assetId !== entry.assetId) return false;
    if (entry.amount < 0) return entryId === 0;
    return (
      state !== RefundState.Owed && state !== RefundState.Discarded && !this.office.bank.hasReturnOf(payoutId)
    );
  }

  /** Lists all that a waiting entry can be, beside a payment of an unpaid order, the closest amounts first. */
  candidatesFor(entry: Entry): Candidate[] {
    const { ledgerBook, incoming, payouts } = this.office;
    const { assetId, openAmount } = entry;
    const awaited = payouts
      .all()
      .filter((each) => this.awaits(each, entry) && each.state !== RefundState.Discarded);
    const refunds = awaited.map((each) => ({
      ...partFor(each, entry),
      orderId: each.orderId,
      holder: each.holder,
    }));
    const fileSums = new Map<number, number>();
    for (const { fileId, amount } of awaited) {
      if (fileId !== 0) fileSums.set(fileId, (fileSums.get(fileId) ?? 0) + amount);
    }
    const received = byTransfer(
      ledgerBook.all().filter((each) => each.assetId === assetId && isReceivedTransfer(each)),
    ).map((payments) => ({
      ...partOf(payments, Math.sign(openAmount)),
      orderId: payments[0]!.orderId,
      holder: payments[0]!.holder,
    }));
    const claims = incoming
      .unconfirmed()
      .filter((each) => each.assetId === assetId)
      .map(({ ledgerId, amount, orderId }) => ({
        target: Target.Claim,
        targetId: ledgerId,
        amount,
        orderId,
      }));
    const files = Array.from(this.files(assetId, 0), ([targetId, parts]) => ({
      target: Target.File,
      targetId,
      amount: sumOf(parts),
      orderId: 0,
    }));
    // A return may lack the bank's fee, and a debit may include it. A whole file may come back as one credit.
    const all: Candidate[] =
      openAmount > 0
        ? [
            ...received.filter(({ amount }) => amount === openAmount),
            ...refunds.filter(
              ({ amount }, at) => amount >= openAmount || fileSums.get(awaited[at]!.fileId) === openAmount,
            ),
            ...claims,
          ]
        : [...received, ...refunds, ...files].filter(({ amount }) => amount >= openAmount);
    const isNamed = (each: Candidate): number =>
      Number(
        entry.named.some(({ target, targetId }) => target === each.target && targetId === each.targetId),
      );
    const distance = ({ amount }: Candidate): number => Math.abs(amount - openAmount);
    return all
      .reverse()
      .sort((one, other) => isNamed(other) - isNamed(one) || distance(one) - distance(other));
  }

  invoiceOf(paymentId: number): Payment | undefined {
    const payment = this.office.payments.get(paymentId);
    return payment?.invoiceNumber === 0 ? undefined : payment;
  }

  /** Lists the transfers that clerks have recorded for an invoice, and no statement has shown. */
  claimsOn({ orderId, paymentId }: Payment): LedgerPayment[] {
    return this.office.incoming.unconfirmed(orderId).filter((each) => each.paymentId === paymentId);
  }

  /** Spreads money over them: one of this amount, or else the oldest first. */
  confirming(invoice: Payment, total: number): Part[] {
    const claims = this.claimsOn(invoice);
    const equal = claims.find(({ amount }) => amount === total);
    let left = total;
    return (equal === undefined ? claims : [equal]).flatMap((claim) => {
      const amount = Math.min(left, claim.amount);
      left -= amount;
      return amount === 0 ? [] : [{ target: Target.Claim, targetId: claim.ledgerId, amount }];
    });
  }

  /** Lists the confirmed transfers for an invoice or an order. They stay in memory longer than an invoice does. */
  receivedFor(named: Named, { assetId }: Entry): LedgerPayment[] {
    const { ledgerBook } = this.office;
    const orderId = named.target === ORDER_TARGET ? named.targetId : this.invoiceOf(named.targetId)?.orderId;
    return (orderId === undefined ? ledgerBook.all() : ledgerBook.of(orderId)).filter(
      (each) => isFor(named, each) && each.assetId === assetId && isReceivedTransfer(each),
    );
  }

  private paymentOf(paymentIds: readonly number[], { assetId, amount }: Entry): Part[] {
    const invoices = paymentIds
      .flatMap((id) => this.invoiceOf(id) ?? [])
      .filter((each) => each.assetId === assetId);
    if (invoices.length < paymentIds.length) return [];
    const [only, other] = invoices;
    if (
      only !== undefined &&
      other === undefined &&
      this.claimsOn(only).some((claim) => claim.amount === amount)
    ) {
      return this.confirming(only, amount);
    }
    const awaited = invoices.map((each) => ({
      due: this.office.ledger.dueOn(each),
      expected: sumOf(this.claimsOn(each)),
    }));
    return (matchAmount(amount, awaited) ?? []).flatMap(({ expected, due }, at) => [
      ...this.confirming(invoices[at]!, expected),
      ...(due === 0 ? [] : [{ target: Target.Payment, targetId: invoices[at]!.paymentId, amount: due }]),
    ]);
  }

  /** A recall takes back one transfer, which may have paid several invoices. */
  private recallsOf(paymentIds: readonly number[], entry: Entry): Part[][] {
    const received = byTransfer(
      paymentIds.flatMap((targetId) => this.receivedFor({ target: Target.Payment, targetId }, entry)),
    );
    const entryOf = ([first]: readonly LedgerPayment[]): number => first!.entryId || -first!.ledgerId;
    return received.map((one) =>
      received.filter((each) => entryOf(each) === entryOf(one)).map((each) => partOf(each, -1)),
    );
  }
}

/** Groups payments by order, invoice and transfer. One transfer becomes several if a clerk had recorded a part of it. */
export function byTransfer(payments: readonly LedgerPayment[]): LedgerPayment[][] {
  const groups = new Map<string, LedgerPayment[]>();
  for (const payment of payments) {
    const key = `${payment.orderId} ${payment.paymentId} ${payment.entryId || -payment.ledgerId}`;
    groups.set(key, [...(groups.get(key) ?? []), payment]);
  }
  return [...groups.values()];
}

/** True if a transfer was booked on this invoice or order. */
export function isFor({ target, targetId }: Named, payment: LedgerPayment): boolean {
  const own = targetOf(payment);
  return own.target === target && own.targetId === targetId;
}

const targetOf = ({ paymentId, orderId }: LedgerPayment): Named =>
  paymentId === 0
    ? { target: ORDER_TARGET, targetId: orderId }
    : { target: Target.Payment, targetId: paymentId };

const partOf = (payments: readonly LedgerPayment[], sign: number): Part => ({
  ...targetOf(payments[0]!),
  amount: sign * sumOf(payments),
});

const partFor = ({ payoutId, amount }: Payout, entry: Pick<Entry, "amount">): Part => ({
  target: Target.Payout,
  targetId: payoutId,
  amount: Math.sign(entry.amount) * amount,
});
