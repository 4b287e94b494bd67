// The exchange's open differences. Invariant: each amount that a bank or provider has reported is in exactly one waiting entry of
// the journal, one open difference, or one day's totals. domain/bank/comparison.ts has the method.
import * as shared from "@lockstep/domain/bank/comparison";
import { Target } from "@lockstep/domain/bank/journal-fields";
import { waitingEntries } from "@lockstep/domain/bank/journal-queries";
import { isCounted, type Sides } from "@lockstep/domain/bank/journal-state";
import { withoutTokens } from "@lockstep/domain/contract/values/personal";
import { dayOf } from "./days.ts";
import { debtDifferences } from "./debt-differences.ts";
import type { Changing, Reading, Row } from "./handlers.ts";
import { Cause } from "./model.ts";

export type Difference = Row<"differences">;
type Listed = Difference & { readonly differenceId: string };
type Readable = Pick<Reading, "state" | "ask" | "version">;

export const differenceIdOf = (entryId: number): string => `entry-${entryId}`;

/** @returns undefined for a difference that is no entry of the journal */
export const entryIdIn = (differenceId: string): number | undefined =>
  /^entry-\d+$/.test(differenceId) ? Number(differenceId.slice("entry-".length)) : undefined;

/** Books one side of a payment, or both. @param differenceId the same for both sides */
export function book(
  context: Changing,
  differenceId: string,
  side: Pick<Difference, "assetId" | "cause"> & Partial<Difference>,
): void {
  const { differences } = context.state;
  const { bankAmount = 0, ledgerAmount = 0, day = dayOf(context.now) } = side;
  // A payment that the bank reports twice may have two days.
  const isRepeated = bankAmount !== 0 && (differences.get(differenceId)?.bankAmount ?? 0) !== 0;
  const key = isRepeated ? `${differenceId}-${context.position}` : differenceId;
  const open =
    differences.get(key) ??
    differences.set(key, Object.assign({}, side, { day, bankAmount: 0, ledgerAmount: 0 }));
  if (bankAmount !== 0) open.day = day;
  open.bankAmount += bankAmount;
  open.ledgerAmount += ledgerAmount;
  if (open.bankAmount === open.ledgerAmount) close(context, key);
}

export function close(context: Changing, differenceId: string): void {
  addToTotals(context, context.state.differences.get(differenceId)!);
  context.state.differences.delete(differenceId);
}

export const addToTotals = ({ state }: Changing, sides: Sides): void => shared.addToTotals(state, sides);

/** Returns the sum of all accounts' balances. */
export function ledgerTotal({ ask }: Readable, assetId: number): number {
  const { assets } = ask("accounts.conservation", { afterId: assetId - 1, pageSize: 1 });
  const { free = 0, held = 0 } = assets.find((each) => each.assetId === assetId) ?? {};
  return free + held;
}

export interface Comparison extends Omit<shared.Comparison, "ledgerAmount" | "bankGap" | "ledgerGap"> {
  readonly owedAmount: number;
  /** They sum to `differenceAmount`. */
  readonly differences: readonly Listed[];
}

/** Compares the ledger with the bank at the end of a day. */
export function compare(context: Readable, assetId: number, day: string): Comparison {
  const open = context.state.differences
    .find("byAsset", { assetId })
    .map(([differenceId, row]) => ({ differenceId, ...row }))
    .concat(debtDifferences(context, assetId))
    .map((each) => ({ ...each, text: withoutTokens(each.text) }))
    .concat(entryDifferences(context, assetId))
    .toSorted((one, other) => Number(one.day > other.day) - Number(one.day < other.day));
  const {
    ledgerAmount: owedAmount,
    bankGap,
    ledgerGap,
    ...sums
  } = shared.compare(context.state, { assetId, day }, open, ledgerTotal(context, assetId));
  const gaps = [
    { ...bankGap, differenceId: `bank-gap-${bankGap.bankAmount}`, cause: Cause.BankGap },
    { ...ledgerGap, differenceId: `ledger-gap-${ledgerGap.ledgerAmount}`, cause: Cause.LedgerGap },
  ]
    .filter((each) => each.bankAmount !== each.ledgerAmount)
    .map((each) => ({ ...each, accountId: 0, text: "" }));
  return { ...sums, owedAmount, differences: [...gaps, ...open.filter((row) => row.day <= day)] };
}

function entryDifferences({ state }: Readable, assetId: number): Listed[] {
  return waitingEntries(state)
    .filter((each) => each.assetId === assetId)
    .map(({ entryId, entry, ...sides }) => {
      const [accountId = 0] = entry.named.map(({ target, targetId }) =>
        target === Target.Payout
          ? state.withdrawals.get(targetId)?.accountId
          : target === Target.Payment
            ? targetId
            : 0,
      );
      return {
        differenceId: differenceIdOf(entryId),
        cause: isCounted(entry) ? Cause.Unassigned : Cause.PossibleDuplicate,
        accountId: state.customers.has(accountId) ? accountId : 0,
        text: entry.purpose,
        ...sides,
      };
    });
}
