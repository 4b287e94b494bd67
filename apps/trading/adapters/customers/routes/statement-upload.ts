// Reads and books an uploaded statement, in the statement thread.
import { BankFileError } from "@lockstep/host/features/bank/bank-entry";
import type { EntryStatus, JournalPort } from "@lockstep/host/features/bank/journal/journal-port";
import { inBatches, type Outcome, uploadToJournal } from "@lockstep/host/features/bank/journal/upload";
import { type RelayedRequests, relayedRequests } from "@lockstep/host/features/bank/relayed-requests";
import type { Ask } from "@lockstep/host/node/workers/worker-pool";
import type { CustomersApi, UploadedStatement } from "../api.ts";
import { uploadBeforeJournal } from "./legacy/upload-before-journal.ts";
import { readEntries, type StatementTask } from "./statement-entries.ts";

type Entry = UploadedStatement["entries"][number];

export async function uploadStatement(task: StatementTask, ask: Ask): Promise<UploadedStatement> {
  const requests = relayedRequests<CustomersApi>(ask);
  const { assetId, isPreview = false } = task.upload;
  const { lists, rowOf, ...statement } = readEntries(task);
  if (statement.problem !== undefined) return statement;
  // @before customers 2
  if (!task.hasJournal) return isPreview ? statement : uploadBeforeJournal(requests, statement);
  try {
    const outcomes = await uploadToJournal(portOf(requests), { assetId, lists, isPreview });
    const entries = await inBatches(statement.entries, async (entry): Promise<Entry> => {
      if (entry.isPending === true) {
        return isPreview
          ? entry
          : { ...entry, ...(await requests.command("customers.book-statement-entry", entry)) };
      }
      const booking = bookingOf(entry, outcomes.get(rowOf.get(entry)!));
      return isPreview && booking === "unassigned" ? entry : { booking, ...entry };
    });
    return { ...statement, entries };
  } catch (error) {
    if (!(error instanceof BankFileError)) throw error;
    return { ...statement, problem: error.message };
  }
}

const portOf = ({ command, query }: RelayedRequests<CustomersApi>): JournalPort => ({
  overtakenCode: "UPLOAD_OVERTAKEN",
  known: (page) => query("customers.known-journal-entries", page),
  recordEntry: ({ payer: _payer, ...entry }) => command("customers.record-journal-entry", entry),
  recordBalance: (balance) => command("customers.record-journal-balance", balance),
});

function bookingOf(
  { amount }: Entry,
  outcome: Outcome<EntryStatus> | undefined,
): NonNullable<Entry["booking"]> {
  if (outcome?.state === "held") return "held";
  if (outcome?.isNew !== true) return "known";
  if (outcome.target === "payment") return amount > 0 ? "deposit" : "reversal";
  if (outcome.target === "payout") return amount > 0 ? "return" : "payout";
  return "unassigned";
}
