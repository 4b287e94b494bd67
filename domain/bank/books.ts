import type { Entry, Named, Posting } from "./journal-state.ts";

/** Money of an entry for one target. It has the entry's sign. */
export interface Part extends Named {
  readonly amount: number;
}

export type JournalProblem =
  | "unknownEntry"
  | "badEntry"
  | "wrongAmount"
  | "nothingToUndo"
  | "stillPosted"
  | "overtaken"
  | "full";

/** What a product tells the journal during one command: what it expects, and what a match means. */
export interface Books<Rejection extends object> {
  readonly now: number;
  readonly principalId: number;
  readonly limits: {
    readonly entriesMax: number;
    /** Most credits that wait for staff. */
    readonly waitingMax: number;
    /** Explained entries before this day are forgotten even if there is room. */
    readonly keptFromDay: string;
  };

  /** Lists the ways in which the references of an entry could explain it, the likeliest first. */
  expected(entry: Entry): readonly (readonly Part[])[];
  /** Lists the transfers that no entry has confirmed yet, as money out, by payment file. @param fileId 0 for all files */
  unconfirmedFiles(assetId: number, fileId: number): readonly (readonly Part[])[];
  /** Books a part, with its bank side. @returns the id of the product's own record, or a rejection that has changed nothing */
  post(entryId: number, entry: Entry, part: Part): number | Rejection;
  /** Books the opposite of a posting. A rejection has changed nothing. */
  undo(entryId: number, entry: Entry, posting: Posting): Rejection | undefined;

  /** Destroys the keys of texts that the journal no longer has. */
  erase(entryId: number, texts: Pick<Entry, "payer" | "purpose" | "iban">): void;
  /** Sets a timer that calls `Journal.dropTexts`. */
  dropTextsAt(entryId: number, timeUs: number): void;
  rejectionOf(problem: JournalProblem, value?: number): Rejection;
}
