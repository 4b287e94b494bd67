import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import {
  key,
  number,
  numbers,
  StoredEntity,
  type StoredIn,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { ibanIn } from "../../contract/values/iban.ts";
import type { Office } from "../office/office.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { type Decoder, encoders, type Message, RefundState, RejectionCode } from "../ticketing-messages.ts";
import { PAYMENT_LEDGER } from "../ticketing-versions.ts";
import type { RefundEntry } from "./ledger-book.ts";
import { fileRefundsMax } from "./ledger-part.ts";
import { venueAccountOf, venueAccountFields } from "../site/venue-settings.ts";
import { isSameAccount } from "./refund-accounts.ts";
import type { PayerAccount } from "./ledger-payment.ts";

const storedFiles = new StoredEntity("refundFile", {
  fileId: key,
  createdAt: number,
  // Empty for a file that a client has put together with `FileRefund`.
  ...venueAccountFields,
  payoutIds: numbers("payout"),
});
export type RefundFile = Unchanged<StoredIn<typeof storedFiles>>;

export const emptyFile = (fileId: number, createdAt: number): RefundFile => ({
  ...venueAccountOf({}),
  fileId,
  createdAt,
  payoutIds: [],
});

/** Puts refunds into files of bank transfers. One command fixes all of a file's content, so every download is the same. */
export class RefundFileHandlers {
  constructor(
    private readonly office: Pick<Office, "refundFiles" | "payments" | "payouts" | "refundAccounts">,
  ) {}

  onCreateRefundFile(command: Decoder<"CreateRefundFile">, context: Context): void {
    const request = command.toObject();
    const fileId = this.create(request, context);
    // The log has the accounts of a rejected command, too.
    for (const account of request.refunds) this.office.refundAccounts.release(account, context);
    if (fileId instanceof Rejection) return reject(fileId, context);
    new encoders.RefundFileNoted().reply(context).fileId = fileId;
  }

  private create({ refunds, ...debtor }: Message<"CreateRefundFile">, context: Context): number | Rejection {
    const { refundFiles, payments, payouts } = this.office;
    if (ibanIn(debtor.iban) !== debtor.iban) return new Rejection(RejectionCode.BadIban);
    const entries = new Map<number, RefundEntry & { readonly account: PayerAccount }>();
    for (const { refundId, amount, ...account } of refunds) {
      const entry = this.fileable(refundId, amount);
      if (entry instanceof Rejection) return entry;
      if (account.iban === "" || !isSameAccount(account, entry.payment)) {
        return new Rejection(RejectionCode.RefundNeedsAccount, refundId);
      }
      entries.set(entry.refund.payoutId, { ...entry, account });
    }
    const assetIds = new Set(Array.from(entries.values(), ({ payment }) => payment.assetId));
    if (assetIds.size !== 1) return new Rejection(RejectionCode.RefundsUnfit);
    // Earlier files are named after a refund, so this counter repeats none of their ids, not even after a restore.
    let fileId = ++payments.lastRefundId;
    while (refundFiles.has(fileId)) fileId = ++payments.lastRefundId;
    refundFiles.set(fileId, {
      ...emptyFile(fileId, context.now),
      ...venueAccountOf(debtor),
      payoutIds: [...entries.keys()],
    });
    for (const entry of entries.values()) payouts.file(entry, fileId, entry.account, context);
    return fileId;
  }

  /** Adds a refund to a file that a client writes itself. */
  append({ refundId, fileId, amount }: Message<"FileRefund">, context: Context): void {
    const { refundFiles, payouts } = this.office;
    const entry = this.fileable(refundId, amount);
    if (entry instanceof Rejection) return reject(entry, context);
    const file = refundFiles.get(fileId) ?? emptyFile(fileId, context.now);
    const isOpen =
      file.iban === "" && payouts.ofFile(fileId).every(({ state }) => state === RefundState.Filed);
    if (!isOpen || fileId === 0 || file.payoutIds.length >= fileRefundsMax) {
      return context.reject(RejectionCode.RefundFileClosed, fileId);
    }
    new encoders.RefundNoted().reply(context).refundId = refundId;
    refundFiles.set(fileId, { ...file, payoutIds: [...file.payoutIds, entry.refund.payoutId] });
    payouts.file(entry, fileId, entry.payment, context);
  }

  onDiscardRefundFile({ fileId }: Decoder<"DiscardRefundFile">, context: Context): void {
    const { payouts } = this.office;
    const unpaid = payouts.ofFile(fileId).filter(({ state }) => state === RefundState.Filed);
    if (unpaid.length === 0) return context.reject(RejectionCode.RefundFileClosed, fileId);
    new encoders.RefundFileNoted().reply(context).fileId = fileId;
    for (const { payoutId } of unpaid) payouts.discard(payoutId, context);
  }

  onRefundFile({ fileId }: Decoder<"RefundFile">, context: Context): void {
    const [file, refunds] = [this.office.refundFiles.get(fileId), this.office.payouts.ofFile(fileId)];
    if (file === undefined) return context.reject(RejectionCode.RefundFileClosed, fileId);
    new encoders.RefundFileDetails()
      .reply(context)
      .set({ ...file, refundCount: file.payoutIds.length, refunds: refunds.slice(0, fileRefundsMax) });
  }

  private fileable(refundId: number, amount: number): RefundEntry | Rejection {
    const { payouts } = this.office;
    const entry = payouts.payable(refundId, amount);
    if (entry instanceof Rejection) return entry;
    if (entry.refund.state !== RefundState.Owed) return new Rejection(RejectionCode.UnknownPayment, refundId);
    if (payouts.restsOnClaim(entry)) return new Rejection(RejectionCode.RefundUnconfirmed, refundId);
    return entry.payment.isAccountRefused ? new Rejection(RejectionCode.RefundNeedsAccount, refundId) : entry;
  }
}

export const refundFilesPart: StatePart<TicketingState> = partOf(
  storedFiles,
  ({ office }) => office.refundFiles.values(),
  ({ office }, file) => office.refundFiles.set(file.fileId, file),
  { since: PAYMENT_LEDGER },
);
