// Reads the lines of a statement as the ticket office's entries.
import { isDay } from "@lockstep/domain/bank/days";
import { NAMED_MAX, PAYER_BYTES_MAX, PURPOSE_BYTES_MAX } from "@lockstep/domain/bank/journal-fields";
import { cutToBytes } from "@lockstep/domain/contract/values/text";
import { fileIdIn, payoutIdIn } from "@lockstep/domain/ticketing/ledger/payout-ids";
import { BankFileError, isIncoming, type StatementLine } from "@lockstep/host/features/bank/bank-entry";
import { filesNamedBy, type Named, type Row } from "@lockstep/host/features/bank/journal/rows";
import { asReleased } from "@lockstep/host/features/bank/fingerprints/released-line";
import { identityOf, paymentsOf } from "@lockstep/host/features/bank/transfer-identity";
import { minorUnitsOf } from "@lockstep/host/features/bank/written-amount";

export const invoiceIdsOf = (line: StatementLine): string[] =>
  paymentsOf(line)
    .filter((id) => Number.isSafeInteger(Number(id)))
    .slice(0, NAMED_MAX);

/**
 * @returns undefined for a line that has moved no money
 * @throws BankFileError
 */
export function rowOf(
  line: StatementLine,
  day: string,
  asset: { readonly code: string; readonly decimals: number },
  ownIban: string,
): Row | undefined {
  const { place = "", decimal, iban, isCredit, purpose, text } = line;
  const size = minorUnitsOf(decimal, asset.decimals);
  if (size === undefined) {
    throw new BankFileError(`${place}: ${decimal} is too large, or has more decimals than ${asset.code}.`);
  }
  if (size === 0) return undefined;
  if (!isDay(day)) throw new BankFileError(`${place}: "${day}" is not a booking date.`);
  const [payer, named] = [cutToBytes(line.payer, PAYER_BYTES_MAX), namedBy(line)];
  // Some tables have only the venue's own IBAN. That of a debit matters only to tell whose payment it recalls.
  const hasAccount =
    iban !== undefined && iban !== ownIban && (isCredit === true || named[0]?.target === "payment");
  return {
    line,
    day,
    amount: isCredit === true ? size : -size,
    named,
    ...fingerprintsOf(asReleased(line)),
    texts: { payer, purpose: cutToBytes(purpose || text, PURPOSE_BYTES_MAX) },
    account: hasAccount ? { iban, holder: payer } : undefined,
  };
}

/** A sum may quote one of its transfers, which does not make it that transfer. */
function namedBy(line: StatementLine): Named[] {
  if (line.kind === "collective") return filesNamedBy(line, fileIdIn);
  const payoutId = payoutIdIn(line.references.endToEnd ?? "") ?? payoutIdIn(line.text);
  if (payoutId !== undefined) return [{ target: "payout", targetId: `${payoutId}` }];
  const invoices = invoiceIdsOf(line).map((targetId): Named => ({ target: "payment", targetId }));
  return invoices.length > 0 ? invoices : filesNamedBy(line, fileIdIn);
}

/** Only incoming transfers have fingerprints, as RecordTransfer takes them. */
function fingerprintsOf(line: StatementLine): Pick<Row, "contentId" | "bankId"> {
  if (!isIncoming(line)) return { contentId: 0, bankId: 0 };
  const { transferId, contentId } = identityOf(line);
  return { contentId: Number(contentId), bankId: transferId === contentId ? 0 : Number(transferId) };
}
