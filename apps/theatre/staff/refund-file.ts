import { endToEndIdOf, messageIdOf } from "@lockstep/domain/ticketing/ledger/payout-ids";
import { Problem } from "@lockstep/gateway/problem";
import type { Party } from "@lockstep/host/features/bank/payee";
import { pain001, PaymentFileError } from "@lockstep/host/features/bank/sepa";
import type { ticketing } from "../client/index.ts";

export interface RefundFile {
  readonly fileId: string;
  readonly createdAt: number;
  /** Empty for a file from before version 6, which keeps its purposes. */
  readonly iban: string;
  readonly refundCount: number;
  readonly refunds: readonly Omit<ticketing.RefundFileDetails["refunds"][number], "state">[];
}

/**
 * Writes a file of refunds as pain.001.
 *
 * @param timeZone the venue's, if it has a site
 * @throws Problem rather than write other content under the file's id
 */
export function refundFileText(file: RefundFile, from: Party, timeZone?: string): string {
  const { fileId, createdAt, refundCount, refunds } = file;
  const remedy = "If your bank does not have the file, discard it and create a new one.";
  if (refunds.length < refundCount || refunds.some(({ iban }) => iban === "")) {
    throw new Problem("NOT_FOUND", `An account in this file has been erased. ${remedy}`);
  }
  const transfers = refunds.map(({ payoutId, orderId, amount, iban, holder }) => ({
    id: endToEndIdOf(payoutId),
    to: { iban, holder },
    cents: amount,
    // Many statements have no field for the end-to-end id.
    purpose: `${from.holder}: ${file.iban === "" ? "refund" : endToEndIdOf(payoutId)}, order ${orderId}`,
  }));
  try {
    return pain001({
      id: messageIdOf(fileId),
      from,
      createdAt: new Date(createdAt / 1_000),
      timeZone,
      transfers,
    });
  } catch (error) {
    if (error instanceof PaymentFileError) {
      throw new Problem("INVALID_PARAMETER", `${error.message} ${remedy}`);
    }
    throw error;
  }
}
