import { Journal } from "../journal.ts";
import { EntryState } from "../journal-fields.ts";

/**
 * The journal of earlier versions, which give what a duplicate knows to the entry that it most likely repeats. That is a guess,
 * and can credit one payer's money to another.
 */
export class GuessingJournal<Rejection extends object> extends Journal<Rejection> {
  protected override conclude(entryId: number, isDuplicate: boolean): void {
    const { twinId, named, iban, holder } = this.tables.journal.get(entryId)!;
    const original = this.tables.journal.get(twinId);
    if (isDuplicate && original?.state === EntryState.Open && twinId !== entryId) {
      this.change(twinId, {
        ...(original.named.length === 0 && { named }),
        ...(original.iban === "" && { iban, holder }),
      });
      this.match(twinId);
    }
    super.conclude(entryId, isDuplicate);
  }
}
