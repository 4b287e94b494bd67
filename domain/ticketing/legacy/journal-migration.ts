import { addToTotals } from "../../bank/comparison.ts";
import { OPENING_DAY } from "../../bank/days.ts";
import { EntryState, Target } from "../../bank/journal-fields.ts";
import { BLANK_ENTRY, type Posting, sumOf } from "../../bank/journal-state.ts";
import { TEXTS_KEPT_US } from "../../bank/journal.ts";
import type { Context } from "../../contract/context.ts";
import { OfficeBooks } from "../bank/office-books.ts";
import { dayIn, fingerprintsOf } from "../bank/transfer-handlers.ts";
import type { Office } from "../office/office.ts";

/** Moves the transfers of version 5 into the bank journal. The ledger has been migrated before. */
export function migrateToJournal(office: Office, context: Context): void {
  const { transfers, ledgerBook, bank, reconciliation } = office;
  const books = new OfficeBooks(office, context);
  const payments = ledgerBook.all();
  const partPayments = payments.filter(({ entryId }) => entryId !== 0);
  for (const mark of transfers.marks.values()) {
    if (transfers.open.has(mark.transferId)) continue;
    books.journal.store(mark.transferId, {
      ...BLANK_ENTRY,
      ...fingerprintsOf(mark),
      state: EntryState.Settled,
    });
  }
  for (const { transferId, usedAmount, parts: _parts, ...transfer } of transfers.open.values()) {
    const postings = partPayments
      .filter(({ entryId }) => entryId === transferId)
      .map(({ paymentId, amount, orderId, recordedBy }): Posting => ({
        target: Target.Payment,
        targetId: paymentId,
        amount,
        bookingId: orderId,
        isInForce: true,
        principalId: recordedBy,
        postedAtUs: context.now,
      }));
    const openAmount = transfer.amount - usedAmount - sumOf(postings);
    books.journal.store(transferId, {
      ...BLANK_ENTRY,
      ...transfer,
      ...fingerprintsOf(transfers.marks.get(transferId) ?? { transferId, contentId: transferId }),
      day: dayIn(transfer.bookedOn),
      state: openAmount === 0 ? EntryState.Decided : EntryState.Open,
      openAmount,
      postings,
    });
    if (openAmount === 0) books.dropTextsAt(transferId, context.now + TEXTS_KEPT_US);
  }
  transfers.clear();
  // The transfers that the ledger has as confirmed count as being at the bank.
  for (const assetId of new Set(payments.map((payment) => payment.assetId))) {
    const { ledgerAmount } = reconciliation.compare(assetId).ledgerGap;
    if (ledgerAmount !== 0) {
      addToTotals(bank, { assetId, day: OPENING_DAY, bankAmount: ledgerAmount, ledgerAmount });
    }
  }
}
