// Reads an uploaded statement as the exchange's entries. A row that is in doubt stops the whole file.
import { printedIban } from "@lockstep/domain/contract/values/iban";
import { cutToBytes } from "@lockstep/domain/contract/values/text";
import { BankFileError, SKIP_REASONS, type StatementLine } from "@lockstep/host/features/bank/bank-entry";
import { readStatement, type Statement } from "@lockstep/host/features/bank/bank-file";
import {
  filesNamedBy,
  listsOf,
  mayBeOf,
  type Named,
  type Row,
  type RowList,
  signedMinorUnits,
} from "@lockstep/host/features/bank/journal/rows";
import { dayReader } from "@lockstep/host/features/bank/written-days";
import type { Sent, StatementUpload, UploadedStatement } from "../api.ts";
import { fingerprinter } from "./entry-fingerprints.ts";
import { dayOf, isBookable, lastBookingDay } from "../service/days.ts";
import { KEPT_DAYS } from "../service/model.ts";
import { accountIn, paymentFileIn, withdrawalIn } from "../service/references.ts";

export interface StatementTask {
  readonly upload: StatementUpload;
  readonly account: {
    readonly assetId: number;
    readonly code: string;
    readonly decimals: number;
    readonly iban: string;
  };
  readonly nowUs: number;
  /** False until version 2 is active. */
  // @before customers 2
  readonly hasJournal: boolean;
}

type Entry = Sent<"customers.book-statement-entry">;

export interface ReadStatement extends UploadedStatement {
  readonly lists: readonly RowList[];
  /** The row of each entry that has moved money. */
  readonly rowOf: ReadonlyMap<Entry, Row>;
}

const ENTRIES_MAX = 5_000;

export function readEntries(task: StatementTask): ReadStatement {
  const { file, mapping } = task.upload;
  const bytes = Buffer.from(file, "base64");
  let statement = readStatement({ bytes, layouts: {} });
  if (mapping !== undefined && statement.table !== undefined) {
    statement = readStatement({ bytes, layouts: { [statement.table.layoutId]: mapping } });
  }
  const { table, problem } = statement;
  try {
    if (/[^\w\s+/=-]/.test(file)) throw new BankFileError("The file must be sent in Base64.");
    if (problem !== undefined) throw new BankFileError(problem);
    return { table, ...entriesOf(statement, task) };
  } catch (error) {
    if (!(error instanceof BankFileError)) throw error;
    return {
      table,
      problem: error.message,
      entries: [],
      balances: [],
      skipped: {},
      lists: [],
      rowOf: new Map(),
    };
  }
}

function entriesOf({ lines, skipped: others, accounts = [] }: Statement, task: StatementTask): ReadStatement {
  const { assetId, code, iban } = task.account;
  if (iban === "") throw new BankFileError(`A provider holds ${code}, so it has no bank statements.`);
  const other = accounts.find((account) => !mayBeOf(iban, account))?.name;
  if (other !== undefined) {
    throw new BankFileError(`This statement is of ${other}, but ${code} is in ${printedIban(iban)}.`);
  }
  if (lines.length > ENTRIES_MAX) {
    throw new BankFileError(`The statement has more than ${ENTRIES_MAX} entries. Download a shorter period.`);
  }

  const skipped: Record<string, number> = {};
  const skip = (reason: string): never[] => {
    skipped[reason] = (skipped[reason] ?? 0) + 1;
    return [];
  };
  for (const { reason } of others) skip(SKIP_REASONS[reason]);
  const readDay = dayReader(
    lines.map(({ bookedOn }) => bookedOn),
    task.upload.dateOrder,
    lastBookingDay(task.nowUs),
  );
  const fingerprintsOf = fingerprinter(assetId);
  const rowOf = new Map<Entry, Row>();

  const found = lines.flatMap((line): Entry[] => {
    const { kind, place = "", payer, text, purpose, isCredit = false } = line;
    const isPending = kind === "pending";
    if (isPending && !isCredit) return skip(SKIP_REASONS.pending);
    // @before customers 2
    if (kind === "collective" && isCredit && !task.hasJournal) return skip(SKIP_REASONS.collective);
    const day = isPending ? dayOf(task.nowUs) : checkedDay(readDay(line.bookedOn), place, task);
    const amount = (isCredit ? 1 : -1) * amountOf(line, place, task);
    const accountId = accountIn(`${text} | ${payer}`);
    const withdrawalId = withdrawalIn(`${text} | ${line.references.endToEnd ?? ""}`);
    const entry = {
      assetId,
      day,
      amount,
      text: cutToBytes([payer, purpose || text].filter(Boolean).join(": "), 300),
      ...(accountId !== undefined && { accountId }),
      ...(withdrawalId !== undefined && { withdrawalId: String(withdrawalId) }),
      isPending,
      ...fingerprintsOf(line, day, amount),
    };
    const { contentId, bankId } = entry;
    const texts = { payer: "", purpose: entry.text };
    if (!isPending && amount !== 0) {
      rowOf.set(entry, { line, day, amount, contentId, bankId, named: namedBy(line, entry), texts });
    }
    return [entry];
  });
  // Within a day, deposits come before the debits that reverse them, and payouts before their returns.
  const rank = ({ day, amount, withdrawalId }: Entry): string =>
    `${day} ${amount < 0 ? 1 : withdrawalId === undefined ? 0 : 2}`;
  const entries = found.toSorted((one, next) => rank(one).localeCompare(rank(next)));

  const rows = entries.flatMap((entry) => rowOf.get(entry) ?? []);
  const lists = listsOf(accounts, rows, (balance) => ({
    day: readDay(balance.day),
    amount: amountOf(balance, "A balance", task),
  }));
  const balances = lists.flatMap(({ closing }) => {
    if (closing === undefined) return [];
    // @before customers 2
    if (closing.isInterim && !task.hasJournal) return [];
    return [{ assetId, day: checkedDay(closing.day, "The closing balance", task), balance: closing.amount }];
  });
  return { entries, balances, skipped, lists, rowOf };
}

/** A sum may quote one of its transfers, which does not make it that transfer. */
function namedBy(line: StatementLine, { accountId, withdrawalId }: Entry): Named[] {
  if (line.kind !== "collective") {
    if (withdrawalId !== undefined) return [{ target: "payout", targetId: `${withdrawalId}` }];
    if (accountId !== undefined) return [{ target: "payment", targetId: `${accountId}` }];
  }
  return filesNamedBy(line, paymentFileIn);
}

function checkedDay(day: string, place: string, { nowUs }: StatementTask): string {
  if (isBookable(day, nowUs)) return day;
  throw new BankFileError(`${place}: "${day}" is not a booking date within the last ${KEPT_DAYS} days.`);
}

function amountOf(
  { decimal, currency }: Pick<StatementLine, "decimal" | "currency">,
  place: string,
  { account: { code, decimals } }: StatementTask,
): number {
  if ((currency ?? code) !== code) {
    throw new BankFileError(`${place} is in ${currency}, but this account is in ${code}.`);
  }
  const amount = signedMinorUnits(decimal, decimals);
  if (amount === undefined) {
    throw new BankFileError(`${place}: ${decimal} is too large, or has more decimals than ${code}.`);
  }
  return amount;
}
