// Uploads until version 2 is active.
import type { RelayedRequests } from "@lockstep/host/features/bank/relayed-requests";
import type { CustomersApi, Sent, UploadedStatement } from "../../api.ts";

type Entry = Sent<"customers.book-statement-entry">;

const IN_FLIGHT_MAX = 100;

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
