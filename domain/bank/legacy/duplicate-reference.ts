// Earlier versions gave what a duplicate knew to the entry that it most likely repeated. That was a guess, and could credit one
// payer's money to another.
import type { Entry } from "../journal-state.ts";

/** Returns the reference and the payer's account that the original lacks. */
export const passedOn = ({ named, iban, holder }: Entry, original: Entry): Partial<Entry> => ({
  ...(original.named.length === 0 && { named }),
  ...(original.iban === "" && { iban, holder }),
});
