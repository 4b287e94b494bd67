// Uploads until version 2 is active, and the fingerprints that version 1 has stored.
import type { StatementLine } from "@lockstep/host/features/bank/bank-entry";
import { fileOf } from "@lockstep/host/features/bank/journal/rows";
import { fingerprint } from "@lockstep/host/features/bank/journal/details";
import { asReleased } from "@lockstep/host/features/bank/legacy/released-line";
import type { RelayedRequests } from "@lockstep/host/features/bank/relayed-requests";
import type { CustomersApi, Sent, UploadedStatement } from "../../api.ts";
import { accountIn, withdrawalIn } from "../../service/references.ts";

type Entry = Sent<"customers.book-statement-entry">;
type Fingerprints = Record<"contentId" | "occurrence" | "bankId", number>;

const IN_FLIGHT_MAX = 100;

/** Makes the function that gives each line of one upload its fingerprints, in the order of the lines. */
export function fingerprinter(
  assetId: number,
): (line: StatementLine, day: string, amount: number) => Fingerprints {
  const counts = new Map<string, number>();
  /** Counts within each file of an archive, because their periods may overlap. */
  const count = (line: StatementLine, content: string): number => {
    const key = `${content} ${fileOf(line)}`;
    return counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
  };
  return (line, day, amount) => {
    const { kind, payer, text, purpose = text, bankReference = "" } = asReleased(line);
    const [accountId, withdrawalId] = [accountIn(`${text} | ${payer}`), withdrawalIn(text)];
    const subject =
      accountId === undefined && withdrawalId === undefined
        ? (purpose || text).toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "")
        : [accountId, withdrawalId];
    const contentId = fingerprint(assetId, day, amount, subject, kind === "pending");
    return {
      contentId,
      occurrence: count(line, `${contentId}`),
      bankId:
        bankReference === "" ? 0 : fingerprint(bankReference, count(line, `${contentId}/${bankReference}`)),
    };
  };
}

export async function uploadBeforeJournal(
  { command }: RelayedRequests<CustomersApi>,
  statement: UploadedStatement,
): Promise<UploadedStatement> {
  const entries = [];
  for (const batch of independentBatches(statement.entries)) {
    const booked = batch.map(async (entry) => ({
      ...entry,
      ...(await command("customers.book-statement-entry", entry)),
    }));
    entries.push(...(await Promise.all(booked)));
  }
  for (const balance of statement.balances) await command("customers.report-balance", balance);
  return { ...statement, entries };
}

/** Groups entries that may be booked in any order. A reversal must follow its deposit, and equal entries are counted in order. */
function independentBatches(entries: readonly Entry[]): Entry[][] {
  const batches: Map<string, Entry>[] = [];
  for (const entry of entries) {
    const subject = `${entry.withdrawalId ?? entry.accountId ?? entry.contentId} ${Math.abs(entry.amount)}`;
    const last = batches.at(-1);
    if (last === undefined || last.has(subject) || last.size === IN_FLIGHT_MAX) batches.push(new Map());
    batches.at(-1)!.set(subject, entry);
  }
  return batches.map((batch) => [...batch.values()]);
}
