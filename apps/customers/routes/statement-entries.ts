// Turns an uploaded statement into commands, in a worker thread. A row that is in doubt stops the whole file.
import { createHash } from "node:crypto";
import { ibanIn, printedIban } from "@lockstep/domain/contract/values/iban";
import { cutToBytes } from "@lockstep/domain/contract/values/text";
import { BankFileError, SKIP_REASONS, type StatementLine } from "@lockstep/host/features/bank/bank-entry";
import { readStatement, type Statement } from "@lockstep/host/features/bank/bank-file";
import { decimalOf, minorUnitsOf } from "@lockstep/host/features/bank/written-amount";
import type { Sent, StatementUpload, UploadedStatement } from "../api.ts";
import { dayOf, isBookable } from "../service/days.ts";
import { KEPT_DAYS } from "../service/model.ts";
import { accountIn, withdrawalIn } from "../service/references.ts";
import { dayReader } from "./written-days.ts";

export interface StatementTask {
  readonly upload: StatementUpload;
  readonly account: {
    readonly assetId: number;
    readonly code: string;
    readonly decimals: number;
    readonly iban: string;
  };
  readonly nowUs: number;
}

type Entry = Sent<"customers.book-statement-entry">;

const ENTRIES_MAX = 5_000;
/** Headings that certainly do not mean the other party's account. */
const OWN_ACCOUNT_COLUMN = /^((IBAN )?Auftragskonto|IBAN\/BBAN|Rekening|Own (account|IBAN))$/i;

export function readEntries(task: StatementTask): UploadedStatement {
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
    return { table, ...commandsOf(statement, task) };
  } catch (error) {
    if (!(error instanceof BankFileError)) throw error;
    return { table, problem: error.message, entries: [], balances: [], skipped: {} };
  }
}

function commandsOf(
  { lines, skipped: rows, accounts = [], table }: Statement,
  task: StatementTask,
): UploadedStatement {
  const { assetId, code, iban } = task.account;
  if (iban === "") throw new BankFileError(`A provider holds ${code}, so it has no bank statements.`);
  const ownAt = table?.names.findIndex((name) => OWN_ACCOUNT_COLUMN.test(name)) ?? -1;
  const named = [...accounts.map(({ name }) => name), ...(table?.rows.map((row) => row[ownAt] ?? "") ?? [])];
  const other = named.find((name) => !mayBe(name, iban));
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
  for (const { reason } of rows) skip(SKIP_REASONS[reason]);
  const readDay = dayReader(
    lines.map(({ bookedOn }) => bookedOn),
    task.upload.dateOrder,
  );
  const counts = new Map<string, number>();
  /** Counts within each file of an archive, because their periods may overlap. */
  const count = ({ place = "" }: StatementLine, ...content: readonly unknown[]): number => {
    const key = JSON.stringify([place.slice(0, place.lastIndexOf(",") + 1), content]);
    return counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
  };

  const entries = lines.flatMap((line): Entry[] => {
    const { kind, place = "", payer, text, purpose = text, bankReference = "" } = line;
    const isPending = kind === "pending";
    const isCredit = kind === "incoming" || line.isCredit === true;
    if (kind === "collective" || (isPending && !isCredit)) return skip(SKIP_REASONS[kind]);
    const day = isPending ? dayOf(task.nowUs) : checkedDay(readDay(line.bookedOn), place, task);
    const amount = (isCredit ? 1 : -1) * amountOf(line, place, task);
    const [accountId, withdrawalId] = [accountIn(`${text} | ${payer}`), withdrawalIn(text)];
    // Banks shorten names and add their own words to a purpose, so a reference stands for both.
    const subject =
      accountId === undefined && withdrawalId === undefined
        ? (purpose || text).toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "")
        : [accountId, withdrawalId];
    const contentId = fingerprint(assetId, day, amount, subject, isPending);
    return [
      {
        assetId,
        day,
        amount,
        text: cutToBytes([payer, purpose || text].filter(Boolean).join(": "), 300),
        ...(accountId !== undefined && { accountId }),
        ...(withdrawalId !== undefined && { withdrawalId: String(withdrawalId) }),
        isPending,
        contentId,
        occurrence: count(line, contentId),
        bankId: bankReference === "" ? 0 : fingerprint(bankReference, count(line, contentId, bankReference)),
      },
    ];
  });

  const place = "The closing balance";
  const balances = accounts.flatMap(({ closing }) =>
    closing === undefined
      ? []
      : [{ assetId, day: checkedDay(closing.day, place, task), balance: amountOf(closing, place, task) }],
  );
  // Within a day, deposits come before the debits that reverse them, and payouts before their returns.
  const rank = ({ day, amount, withdrawalId }: Entry): string =>
    `${day} ${amount < 0 ? 1 : withdrawalId === undefined ? 0 : 2}`;
  return { entries: entries.toSorted((one, next) => rank(one).localeCompare(rank(next))), balances, skipped };
}

/** An IBAN contains the national account number, which statements write as `37040044/532013000EUR`. */
function mayBe(written: string, iban: string): boolean {
  const numbers = written.replaceAll(/[\s.]/g, "").match(/[1-9]\d{4,}/g) ?? [];
  return (ibanIn(written) ?? iban) === iban && iban.includes(numbers.at(-1) ?? "");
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
  const amount = minorUnitsOf(decimalOf(decimal.replace("-", ""), ".")!, decimals);
  if (amount === undefined) {
    throw new BankFileError(`${place}: ${decimal} is too large, or has more decimals than ${code}.`);
  }
  return decimal.startsWith("-") ? 0 - amount : amount;
}

/** Makes a number of 52 bits that is not 0. */
const fingerprint = (...parts: readonly unknown[]): number =>
  Number.parseInt(createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, 13), 16) + 1;
