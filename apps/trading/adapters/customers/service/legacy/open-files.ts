// Version 1 kept a payment file only while it had open withdrawals, and without its payer.
import type { Changing, Row } from "../handlers.ts";
import { fixFile, unpaid, withdrawalsOfFile } from "../payment-files.ts";

export function forgetEndedBatch(context: Changing, { assetId, batchId }: Row<"withdrawals">): void {
  if (batchId !== 0 && unpaid(context, assetId, batchId, 1).length === 0) {
    context.state.batches.delete(batchId);
  }
}

export function keepFile(context: Changing, batchId: number): void {
  if (context.state.batches.get(batchId)!.count > 0) return;
  const rows = withdrawalsOfFile(context, batchId);
  fixFile(context, batchId, rows[0]![1].assetId, rows.length);
}
