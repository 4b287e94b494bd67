// Invariant: a withdrawal is in at most one payment file, and a file keeps its id, by which the bank notices a second upload.
import { group, u32 } from "@lockstep/host/index";
import { type Changing, command, query, type Reading, record, type Row } from "./handlers.ts";
import { address, assetId, batchId, holder, money, PayoutStatus, time, withdrawalId } from "./model.ts";

/** A reply has 64 KiB. */
const TRANSFERS_MAX = 250;
const FILES_MAX = 100;
const createdAtUs = time("time of the export");

export const paymentFileCommands = {
  ExportWithdrawals: command({
    doc: "Puts up to 250 approved withdrawals into a new payment file. Those of suspended accounts wait.",
    fields: { assetId },
    reply: { batchId },
    handle({ assetId }, context) {
      const rows = exportable(context, assetId).slice(0, TRANSFERS_MAX);
      if (rows.length === 0) return context.reject("NothingToExport");
      const batchId = context.nextId();
      context.state.batches.set(batchId, { createdAtUs: context.now });
      for (const [withdrawalId, { accountId }] of rows) {
        context.state.withdrawals.get(withdrawalId)!.batchId = batchId;
        record(context, accountId, `Exported withdrawal ${withdrawalId} in payment file ${batchId}`);
      }
      record(context, 0, `Exported payment file ${batchId}`);
      return { batchId };
    },
  }),
};

export const paymentFileQueries = {
  PaymentFiles: query({
    doc: "Counts the withdrawals that wait for a payment file, and lists the files that wait for a statement.",
    fields: { assetId },
    reply: {
      assetId,
      waitingCount: u32("withdrawals for the next files"),
      waitingAmount: money("their sum"),
      files: group(FILES_MAX, "files, newest first", {
        batchId,
        createdAtUs,
        count: u32("unconfirmed withdrawals"),
        amount: money("their sum"),
      }),
    },
    handle({ assetId }, context) {
      const waiting = exportable(context, assetId);
      const files = context.state.batches.range({}, { reverse: true }).flatMap(([batchId, batch]) => {
        const rows = unpaid(context, assetId, batchId);
        return rows.length === 0 ? [] : [{ batchId, ...batch, count: rows.length, amount: sumOf(rows) }];
      });
      return {
        assetId,
        waitingCount: waiting.length,
        waitingAmount: sumOf(waiting),
        files: files.slice(0, FILES_MAX),
      };
    },
  }),

  PaymentFileTransfers: query({
    doc: "Lists the unconfirmed withdrawals of a payment file.",
    fields: { assetId, batchId },
    reply: {
      assetId,
      createdAtUs,
      transfers: group(TRANSFERS_MAX, "withdrawals, oldest first", {
        withdrawalId,
        amount: money("amount to pay"),
        address,
        holder,
      }),
    },
    handle({ assetId, batchId }, context) {
      const [batch, rows] = [context.state.batches.get(batchId), unpaid(context, assetId, batchId)];
      if (batch === undefined || rows.length === 0) return context.reject("UnknownPaymentFile");
      return { assetId, ...batch, transfers: rows.map(([withdrawalId, row]) => ({ withdrawalId, ...row })) };
    },
  }),
};

export function forgetEndedBatch(context: Changing, { assetId, batchId }: Row<"withdrawals">): void {
  if (batchId !== 0 && unpaid(context, assetId, batchId, 1).length === 0) {
    context.state.batches.delete(batchId);
  }
}

type Rows = [number, Readonly<Row<"withdrawals">>][];

const unpaid = (
  { state }: Pick<Reading, "state">,
  assetId: number,
  batchId: number,
  limit: number = Infinity,
): Rows =>
  state.withdrawals.find(
    "byStatus",
    { status: PayoutStatus.Paying, assetId, isManual: true, batchId },
    { limit },
  );

const exportable = (context: Reading, assetId: number): Rows =>
  unpaid(context, assetId, 0).filter(
    ([, { accountId }]) => !context.ask("accounts.account", { accountId }).suspended,
  );

const sumOf = (rows: Rows): number => rows.reduce((sum, [, { amount }]) => sum + amount, 0);
