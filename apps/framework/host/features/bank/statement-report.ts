import { exact, exactText } from "./balances.ts";
import {
  type EntryKind,
  isIncoming,
  type SkippedRow,
  type SkipReason,
  type StatementLine,
} from "./bank-entry.ts";
import { readStatement, type Statement, type Upload } from "./bank-file.ts";

/** A statement as staff see it. Its size is bounded, because the node's main thread has to copy it. */
export interface StatementReport extends Pick<Statement, "formats" | "table" | "problem"> {
  readonly incoming: readonly StatementLine[];
  /** The first rows of each reason. */
  readonly skipped: readonly SkippedRow[];
  /** Every row of the upload counts in exactly one of these. `sums` has an amount for each currency. */
  readonly totals: readonly {
    readonly kind: EntryKind | SkipReason;
    readonly count: number;
    readonly sums: readonly string[];
  }[];
}

const LISTED_OF_REASON_MAX = 1_000;

/** Reads an upload, in a worker thread. */
export const reportStatement = (upload: Upload): StatementReport => reportOf(readStatement(upload));

export function reportOf({
  lines,
  skipped: others,
  accounts: _accounts,
  ...rest
}: Statement): StatementReport {
  const totals = new Map<EntryKind | SkipReason, { count: number; readonly sums: Map<string, bigint> }>();
  const count = (kind: EntryKind | SkipReason): number => {
    if (!totals.has(kind)) totals.set(kind, { count: 0, sums: new Map() });
    return ++totals.get(kind)!.count;
  };
  const skipped: SkippedRow[] = [];
  for (const { kind, place = "", bookedOn, amount, decimal, currency = "", payer, purpose, text } of lines) {
    if (count(kind) <= LISTED_OF_REASON_MAX && kind !== "incoming") {
      skipped.push({
        place,
        reason: kind,
        text: [bookedOn, payer, amount, purpose || text].filter(Boolean).join(" | "),
      });
    }
    const { sums } = totals.get(kind)!;
    sums.set(currency, (sums.get(currency) ?? 0n) + exact(decimal));
  }
  for (const row of others) if (count(row.reason) <= LISTED_OF_REASON_MAX) skipped.push(row);
  return {
    ...rest,
    incoming: lines.filter(isIncoming),
    skipped,
    totals: Array.from(totals, ([kind, total]) => {
      const sums = Array.from(total.sums, ([currency, sum]) => `${exactText(sum)} ${currency}`.trim());
      return { kind, count: total.count, sums };
    }),
  };
}
