// The journal's requests in JSON. domain/bank/journal-fields.ts describes their fields.
import type { Named, TargetName } from "./rows.ts";

export type StateName = "open" | "held" | "decided" | "settled" | "duplicate";

interface Identity {
  readonly entryId: string;
  readonly day: string;
  readonly amount: number;
  readonly twinId: string;
  readonly sumId: string;
  readonly contentId: number;
  readonly bankId: number;
  readonly traits: string;
}

export interface EntryStatus {
  readonly entryId: string;
  readonly state: StateName;
  readonly openAmount: number;
  readonly target?: TargetName | undefined;
}

export interface KnownEntry extends Identity, Omit<EntryStatus, "target"> {
  readonly isPosted: boolean;
  readonly payoutId: string;
  readonly isDescribed: boolean;
}

export interface Period {
  readonly fromDay: string;
  readonly toDay: string;
}

export interface KnownEntries {
  readonly revision: number;
  readonly forgottenDay: string;
  readonly closed: readonly Period[];
  readonly entries: readonly KnownEntry[];
}

export interface Turn {
  readonly uploadId: number;
  readonly revision: number;
  readonly assetId: number;
}

export interface RecordedEntry extends Turn, Identity {
  readonly isHeld: boolean;
  readonly isReturn: boolean;
  readonly partCount: number;
  readonly named: readonly Named[];
  readonly payer?: string;
  readonly purpose?: string;
  readonly iban?: string;
  readonly holder?: string;
}

export interface RecordedBalance {
  readonly day: string;
  readonly balance: number;
  readonly closesFrom: string;
  readonly isInterim: boolean;
}

/** A product's journal. Its commands are safe to repeat. */
export interface JournalPort<Status extends EntryStatus = EntryStatus> {
  /** Code of the rejection that says to read the journal again. */
  readonly overtakenCode: string;
  known(
    page: Period & { readonly assetId: number; readonly afterNumber: number },
  ): Promise<KnownEntries & { readonly nextDay: string; readonly nextNumber: number }>;
  recordEntry(entry: RecordedEntry): Promise<Status>;
  recordBalance(balance: Turn & RecordedBalance): Promise<unknown>;
}
