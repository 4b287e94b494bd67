/*
 * Invariants:
 * - A withdrawal is in at most one payment file.
 * - A file keeps its id, by which the bank notices a second upload, and its content, whatever becomes of its withdrawals and of
 *   the funding method.
 */
import { utf8Length } from "@lockstep/domain/contract/values/text";
import { group, optional, u32 } from "@lockstep/host/index";
import { keptSince } from "./days.ts";
import { type Changing, command, query, type Reading, record, type Row } from "./handlers.ts";
import {
  assetId,
  batchId,
  holder,
  methodFields,
  money,
  payeeFields,
  PayoutStatus,
  postalFields,
  time,
  withdrawalFields,
  withdrawalId,
} from "./model.ts";
import { obstacleTo } from "./payout-check.ts";
import { FIXED_FILES, PAYOUT_CHECKS } from "./versions.ts";

/** A reply has 64 KiB. */
const TRANSFERS_MAX = 250;
/** Room for their payees, which only tokens can fill. */
const PAYEE_BYTES_MAX = 55_000;
const FILES_MAX = 100;
const createdAtUs = time("time of the export");

export const paymentFileCommands = {
  ExportWithdrawals: command({
    doc: "Puts up to 250 approved withdrawals into a new payment file. Those that a new request would be refused wait.",
    fields: { assetId },
    reply: { batchId },
    handle({ assetId }, context) {
      let bytes = 0;
      const rows = exportable(context, assetId, TRANSFERS_MAX).filter(
        ([, { address, holder }]) => (bytes += utf8Length(address + holder)) <= PAYEE_BYTES_MAX,
      );
      if (rows.length === 0) return context.reject("NothingToExport");
      const batchId = context.nextId();
      context.state.batches.set(batchId, { createdAtUs: context.now });
      if (context.version >= FIXED_FILES) {
        fixFile(context, batchId, assetId, rows.length);
        forgetOldFiles(context);
      }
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
        exportedCount: u32("all its withdrawals"),
      }),
    },
    handle({ assetId }, context) {
      const waiting = exportable(context, assetId);
      const files = context.state.batches.range({}, { reverse: true }).flatMap(([batchId, batch]) => {
        const rows = unpaid(context, assetId, batchId);
        return rows.length === 0
          ? []
          : [{ batchId, ...batch, exportedCount: batch.count, count: rows.length, amount: sumOf(rows) }];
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
    doc: "Returns the paying account and all withdrawals of a payment file, for 400 days.",
    fields: { assetId, batchId },
    reply: {
      assetId,
      createdAtUs,
      count: u32("number of withdrawals at the export"),
      iban: methodFields.iban,
      holder,
      ...postalFields,
      transfers: group(TRANSFERS_MAX, "withdrawals, oldest first", {
        withdrawalId,
        amount: money("amount to pay"),
        status: optional(withdrawalFields.status),
        ...payeeFields,
      }),
    },
    handle({ assetId, batchId }, context) {
      const batch = context.state.batches.get(batchId);
      const rows =
        context.version < FIXED_FILES
          ? unpaid(context, assetId, batchId)
          : batch && withdrawalsOfFile(context, batchId);
      if (batch === undefined || rows?.at(0)?.[1].assetId !== assetId) {
        return context.reject("UnknownPaymentFile");
      }
      return { ...batch, assetId, transfers: rows.map(([withdrawalId, row]) => ({ withdrawalId, ...row })) };
    },
  }),
};

/** Lists them in every status, the oldest first. */
export const withdrawalsOfFile = ({ state }: Pick<Reading, "state">, batchId: number): Rows =>
  state.withdrawals.find("byBatch", { batchId });

/** Stores the paying account as it is now. */
export function fixFile({ state }: Changing, batchId: number, assetId: number, count: number): void {
  const { iban, holder, street, postcode, town, country } = state.methods.get(assetId)!;
  Object.assign(state.batches.get(batchId)!, {
    assetId,
    count,
    iban,
    holder,
    street,
    postcode,
    town,
    country,
  });
}

type Rows = [number, Readonly<Row<"withdrawals">>][];

export const unpaid = (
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

function exportable(context: Reading, assetId: number, limit: number = Infinity): Rows {
  const rows: Rows = [];
  for (const [withdrawalId, row] of unpaid(context, assetId, 0)) {
    const mayPay =
      context.version < PAYOUT_CHECKS
        ? !context.ask("accounts.account", { accountId: row.accountId }).suspended
        : obstacleTo(context, withdrawalId, row) === "";
    if (mayPay) rows.push([withdrawalId, row]);
    if (rows.length === limit) break;
  }
  return rows;
}

function forgetOldFiles(context: Changing): void {
  const { batches } = context.state;
  for (const [batchId, { assetId, createdAtUs, count }] of batches.range({}, { limit: FILES_MAX })) {
    if (createdAtUs >= keptSince(context.now)) return;
    if (count > 0 && unpaid(context, assetId, batchId, 1).length === 0) batches.delete(batchId);
  }
}

const sumOf = (rows: Rows): number => rows.reduce((sum, [, { amount }]) => sum + amount, 0);
