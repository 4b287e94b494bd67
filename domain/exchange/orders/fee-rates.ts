// Chooses among the rates of fee-tiers.ts. Without a context, no tier counts. Every order comes here, so the usual case of
// no tiers skips the searches.
import type { Context } from "../../contract/context.ts";
import { Liquidity } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { AccountTerms } from "./account-terms.ts";
import { type FeePayer, type FeeTier, feeTiers, type PayableFill } from "./fee-tiers.ts";

const { Maker, Taker } = Liquidity;

export function payerOf(
  terms: AccountTerms,
  accountId: number,
  liquidity: Liquidity,
  market: Market,
): FeePayer {
  const usualPpm =
    liquidity === Maker
      ? terms.makerFeePpm(accountId, market.rules)
      : terms.takerFeePpm(accountId, market.rules);
  return { accountId, market, liquidity, usualPpm };
}

/** Returns the rate of a fill, in millionths. */
export function ratePpmOf(payer: FeePayer, fill: PayableFill, context: Context | undefined): number {
  const tiers = tiersOf(payer, context);
  const tier = tiers.length === 0 ? undefined : firstApplying(tiers, fill);
  return tier === undefined ? payer.usualPpm : boundedPpm(tier);
}

/** Returns the rate for which a bid holds money: no fill of the account has a higher one. */
export function heldRatePpm(
  terms: AccountTerms,
  accountId: number,
  market: Market,
  context: Context | undefined,
): number {
  const { rules } = market;
  const makerPpm = terms.makerFeePpm(accountId, rules);
  const takerPpm = terms.takerFeePpm(accountId, rules);
  const ofMaker = tiersOf({ accountId, market, liquidity: Maker, usualPpm: makerPpm }, context);
  const ofTaker = tiersOf({ accountId, market, liquidity: Taker, usualPpm: takerPpm }, context);
  const usualPpm = Math.max(makerPpm, takerPpm);
  return ofMaker.length + ofTaker.length === 0
    ? usualPpm
    : highestPpm(ofTaker, highestPpm(ofMaker, usualPpm));
}

function tiersOf(payer: FeePayer, context: Context | undefined): readonly FeeTier[] {
  return context === undefined ? [] : feeTiers(payer, context);
}

function firstApplying(tiers: readonly FeeTier[], fill: PayableFill): FeeTier | undefined {
  return tiers.find(({ applies }) => applies?.(fill) ?? true);
}

function highestPpm(tiers: readonly FeeTier[], leastPpm: number): number {
  return tiers.reduce((highest, tier) => Math.max(highest, boundedPpm(tier)), leastPpm);
}

/** The arithmetic of fees.ts is exact only for whole rates, and a seller cannot pay more than the proceeds. */
function boundedPpm({ ratePpm }: FeeTier): number {
  return ratePpm > 0 ? Math.min(Math.floor(ratePpm), 1_000_000) : 0;
}
