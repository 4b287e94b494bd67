// Version 5 has no files, only a file's id on each unpaid refund.
import type { Office } from "../site/office.ts";
import type { RefundFile } from "../staff/refund-file.ts";
import { payeeOf, type Refund } from "../staff/refund-payees.ts";

export async function fileOneByOne(office: Office, refunds: readonly Refund[]): Promise<void> {
  for (const { refundId, amount } of refunds) {
    await office.command("ticketing.file-refund", { refundId, amount, fileId: refunds[0]!.refundId });
  }
}

export function fileOf(fileId: string, refunds: readonly Refund[]): RefundFile {
  return {
    fileId,
    createdAt: Date.now() * 1_000,
    iban: "",
    refundCount: refunds.length,
    refunds: refunds.map((refund) => ({
      ...refund,
      ...payeeOf(refund),
      payoutId: refund.refundId,
      orderId: refund.orderId ?? "0",
    })),
  };
}
