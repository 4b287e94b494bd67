import { checkAccount, checkPayee, type Party, type PartyCheck } from "@lockstep/host/features/bank/payee";
import { CENTS_MAX } from "@lockstep/host/features/bank/sepa";
import { isEuro } from "../books/transfer-details.ts";
import type { accounts, ticketing } from "../client/index.ts";
import { newFileRefundsMax } from "@lockstep/domain/ticketing/ledger/ledger-part";

export type Refund = ticketing.OwedMoneyList["refunds"][number];

/** Checks that the venue can transfer money to an account. @param venue undefined while it has no account of its own */
export function checkRefundAccount(payee: Party, venue: Party | undefined, currency?: string): PartyCheck {
  return checkPayee(payee, venue ?? { iban: "" }, currency);
}

/** Lists the refunds that a new SEPA file can pay, each with its payee as the bank gets it. */
export function transferable(
  refunds: readonly Refund[],
  assets: accounts.AssetList["assets"],
  venue: Party | undefined,
): Refund[] {
  const euro = assets.find(isEuro);
  return refunds
    .flatMap((refund) => {
      const {
        way,
        isRefused,
        assetId,
        fileId,
        amount,
        isUnconfirmed = false,
        isAccountRefused = false,
      } = refund;
      const isMeant = fileId === undefined && (way === "transfer" || isRefused) && assetId === euro?.assetId;
      if (!isMeant || isUnconfirmed || isAccountRefused || amount > CENTS_MAX) return [];
      const payee = checkRefundAccount(payeeOf(refund), venue);
      return "problem" in payee ? [] : { ...refund, ...payee };
    })
    .slice(0, newFileRefundsMax);
}

export const payeeOf = ({ iban, holder, name }: Refund): Party => ({ iban, holder: holder || name });

/** @returns the venue's account as a file names it, or a sentence for staff */
export function payingAccount(venue: Party | undefined): Party | string {
  if (venue === undefined) {
    return "The venue has no bank account yet. An operator enters it under Theatre, Settings.";
  }
  const checked = checkAccount(venue);
  return "problem" in checked
    ? `An operator has to correct the venue's bank account under Theatre, Settings. ${checked.problem}`
    : checked;
}
