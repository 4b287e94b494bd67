// The texts by which a bank transfer names a customer or a withdrawal.
import { compactReferenceOf, paymentsIn, referenceOf } from "@lockstep/host/features/bank/transfer-reference";

/** Keeps these references apart from those of the ticket office's invoices, which may share the bank account. */
const FIRST_NUMBER = 9_000_000_000;
const NUMBERS = 1_000_000_000;

/** An ISO 11649 reference, whose check digits keep a typing error from crediting another customer. */
export const depositReference = (accountId: number): string => referenceOf(String(FIRST_NUMBER + accountId));

/** Names one deposit in the accounts service. */
export const creditReference = (accountId: number, depositId: number): string =>
  `${compactReferenceOf(String(FIRST_NUMBER + accountId))}/${depositId}`;

export const payoutReference = (withdrawalId: number | string): string =>
  `WD${String(withdrawalId).padStart(10, "0")}`;

/** The MsgId and PmtInfId of a payment file. No id is used twice, even after a restore. */
export const paymentFileId = (batchId: number | string): string => `withdrawals-${batchId}`;

/** @returns undefined unless the text names exactly one */
export function paymentFileIn(text: string): number | undefined {
  const ids = Array.from(text.matchAll(/withdrawals-(\d{1,16})(?!\d)/gi), ([, digits]) => Number(digits));
  return only(ids.filter(Number.isSafeInteger));
}

/** @returns undefined unless the text names exactly one */
export function accountIn(text: string): number | undefined {
  const ids = paymentsIn(text).map((number) => Number(number) - FIRST_NUMBER);
  return only(ids.filter((id) => id > 0 && id < NUMBERS));
}

/** @returns undefined unless the text names exactly one */
export function withdrawalIn(text: string): number | undefined {
  const ids = Array.from(text.matchAll(/WD(\d{10,16})(?!\d)/gi), ([, digits]) => Number(digits));
  return only(ids.filter(Number.isSafeInteger));
}

const only = (ids: readonly number[]): number | undefined => (new Set(ids).size === 1 ? ids[0] : undefined);
