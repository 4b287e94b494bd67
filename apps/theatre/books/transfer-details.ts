import { printedIban } from "@lockstep/domain/contract/values/iban";
import { epcCode } from "@lockstep/host/features/bank/sepa";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import type { Language } from "../site/language.ts";
import type { Asset } from "../site/programme.ts";
import type { Venue } from "../site/venue.ts";

/** What a guest needs to pay an invoice. */
export interface TransferDetails {
  /** Account, reference and amount, a line each. */
  readonly text: string;
  /** Text of the EPC QR code; undefined without an IBAN, or for another currency than euros. */
  readonly code: string | undefined;
}

/** @returns undefined if the venue has no IBAN */
export function transferDetails(
  { bankAccount }: Pick<Venue, "bankAccount">,
  language: Language,
  {
    paymentId,
    amount,
    asset,
  }: {
    readonly paymentId: string;
    readonly amount: number;
    readonly asset: Pick<Asset, "code" | "decimals">;
  },
): TransferDetails | undefined {
  if (bankAccount === undefined) return undefined;
  const reference = referenceOf(paymentId);
  const lines = [
    `${language.say("accountHolder")}: ${bankAccount.holder}`,
    `IBAN: ${printedIban(bankAccount.iban)}`,
    `${language.say("transferReference")}: ${reference}`,
    `${language.say("billAmount")}: ${language.money(amount, asset)}`,
  ];
  const code =
    isEuro(asset) && amount > 0 ? epcCode({ to: bankAccount, cents: amount }, reference) : undefined;
  return { text: lines.join("\n"), code };
}

/** True if minor units of the asset are the cents that SEPA transfers take. */
export const isEuro = ({ code, decimals }: Pick<Asset, "code" | "decimals">): boolean =>
  code === "EUR" && decimals === 2;
