import type { Part } from "../../bank/books.ts";
import { Target } from "../../bank/journal-fields.ts";
import { knownEntries, listEntries, statusOf } from "../../bank/journal-queries.ts";
import { BLANK_ENTRY, isWaiting } from "../../bank/journal-state.ts";
import type { Context } from "../../contract/context.ts";
import { reject, type Rejection } from "../../contract/rejection.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { TRANSFERS_FOR_ORDERS } from "../ticketing-versions.ts";
import { layoutsMax } from "./bank-part.ts";
import { candidatesMax } from "./journal-part.ts";
import { type BankOffice, OfficeBooks } from "./office-books.ts";
import { ORDER_TARGET } from "./order-target.ts";
import { buyerOf } from "./reconciliation.ts";

/** The requests of the bank journal. Cold path. */
export class JournalHandlers {
  constructor(private readonly office: BankOffice & Pick<Office, "orders" | "payments">) {}

  onRecordBankEntry(command: Decoder<"RecordBankEntry">, context: Context): void {
    const entry = command.toObject();
    this.change(entry.entryId, context, (journal) => journal.record(entry));
    this.office.refundAccounts.release(entry, context); // The journal may have had another account for it.
  }

  onRecordBankBalance(command: Decoder<"RecordBankBalance">, context: Context): void {
    const rejection = new OfficeBooks(this.office, context).journal.recordBalance(command.toObject());
    if (rejection) return reject(rejection, context);
    new encoders.BankBalanceNoted().reply(context).assetId = command.assetId;
  }

  onAssignBankEntry(command: Decoder<"AssignBankEntry">, context: Context): void {
    const { entryId, ...part } = command.toObject();
    if (part.target === ORDER_TARGET && context.version < TRANSFERS_FOR_ORDERS) {
      return context.reject(RejectionCode.Unsupported);
    }
    const { openAmount = 0 } = this.office.bank.journal.get(entryId) ?? {};
    const lacksFee = part.target === Target.Payout && openAmount > 0 && part.amount > openAmount;
    const fee: Part[] = lacksFee
      ? [{ target: Target.Own, targetId: 0, amount: openAmount - part.amount }]
      : [];
    this.change(entryId, context, (journal) => journal.assign(entryId, [part, ...fee]));
  }

  onUndoBankEntry({ entryId }: Decoder<"UndoBankEntry">, context: Context): void {
    this.change(entryId, context, (journal) => journal.undo(entryId));
  }

  onDecideBankDuplicate({ entryId, isDuplicate }: Decoder<"DecideBankDuplicate">, context: Context): void {
    this.change(entryId, context, (journal) => journal.decide(entryId, isDuplicate));
  }

  onBankTextsExpire({ key: entryId }: Decoder<"BankTextsExpire">, context: Context): void {
    new OfficeBooks(this.office, context).journal.dropTexts(entryId);
  }

  /** Erases what the journal still has about the payers of these orders. */
  forget(orderIds: readonly number[], context: Context): void {
    new OfficeBooks(this.office, context).journal.forget(({ bookingId }) => orderIds.includes(bookingId));
  }

  onKnownBankEntries(query: Decoder<"KnownBankEntries">, context: Context): void {
    new encoders.KnownBankEntryList().reply(context).set(knownEntries(this.office.bank, query.toObject()));
  }

  onBankEntries(query: Decoder<"BankEntries">, context: Context): void {
    new encoders.BankEntryList().reply(context).set(listEntries(this.office.bank, query.toObject()));
  }

  onBankMatch(query: Decoder<"BankMatch">, context: Context): void {
    const entry = { ...BLANK_ENTRY, ...query.toObject(), openAmount: query.amount };
    const target = new OfficeBooks(this.office, context).journal.expectedParts(entry)?.at(-1)?.target;
    new encoders.BankMatchDetails().reply(context).set({ target });
  }

  onBankCandidates({ entryId }: Decoder<"BankCandidates">, context: Context): void {
    const { bank, expectations } = this.office;
    const entry = bank.journal.get(entryId);
    if (entry === undefined) return context.reject(RejectionCode.UnknownTransfer, entryId);
    const candidates = (isWaiting(entry) ? expectations.candidatesFor(entry) : [])
      .slice(0, candidatesMax)
      .map((each) => ({ ...each, name: each.holder || buyerOf(this.office, each.orderId) }));
    new encoders.BankCandidateList().reply(context).set({ candidates });
  }

  onStoreBankLayout(command: Decoder<"StoreBankLayout">, context: Context): void {
    const { layouts } = this.office.bank;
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
    const layouts = Array.from(this.office.bank.layouts, ([layoutId, mapping]) => ({ layoutId, mapping }));
    new encoders.BankLayoutList().reply(context).set({ layouts });
  }

  private change(
    entryId: number,
    context: Context,
    step: (journal: OfficeBooks["journal"]) => Rejection | undefined,
  ): void {
    const books = new OfficeBooks(this.office, context);
    const rejection = step(books.journal);
    if (rejection) return reject(rejection, context);
    new encoders.BankEntryStatus()
      .reply(context)
      .set({ isLate: books.isLate, ...statusOf(this.office.bank, entryId) });
  }
}
