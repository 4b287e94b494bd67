import type { Context } from "../../contract/context.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { EXTENSIONS } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import type { Order } from "../orders/order.ts";
import type { Match } from "../trading/settlement.ts";
import type { Trading } from "../trading/trading.ts";
import { fillOf } from "./hook-subjects.ts";

/**
 * Corrects the fees of a trade that is settled at the accounts' rates, to those that extensions return. Each correction is a
 * transfer between the trader and the fee account, from a free balance: no hook can create money, overdraw an account or
 * touch the holds of other orders.
 *
 * @returns the trade with the fees that were paid
 */
export function correctFees(trading: Trading, match: Match, market: Market, context: Context): Match {
  const { hooks } = trading;
  const executed = { priceTicks: match.price, quantityLots: match.quantity, notional: match.notional };
  const sides = (["maker", "taker"] as const).map((liquidity) => {
    const standard = liquidity === "maker" ? match.makerFee : match.takerFee;
    const fill = fillOf({ ...hooks.partyOf(match[liquidity], standard), liquidity }, executed, market);
    hooks.fee.tell(fill, context);
    return { liquidity, standard, wanted: boundedFee(fill.feeAmount, standard, match.notional, context) };
  });
  // Higher fees come first, so that they can pay for the other side's rebate.
  if (sides[0].wanted < match.makerFee) sides.reverse();
  const paid = { maker: 0, taker: 0 };
  for (const { liquidity, standard, wanted } of sides) {
    paid[liquidity] = correctFee(trading, match[liquidity], standard, wanted, market);
  }
  return { ...match, makerFee: paid.maker, takerFee: paid.taker };
}

/** @returns the fee that the order has paid in the end */
function correctFee(
  { accounts }: Trading,
  order: Order,
  standard: number,
  wanted: number,
  { rules }: Market,
): number {
  const { feeAccountId, quoteAssetId } = rules;
  const [from, to] = wanted > standard ? [order.accountId, feeAccountId] : [feeAccountId, order.accountId];
  const amount = Math.min(Math.abs(wanted - standard), accounts.freeOf(from, quoteAssetId));
  if (amount === 0) return standard;
  const code = accounts.transfer(from, to, quoteAssetId, amount);
  invariant(code === 0);
  const fee = wanted > standard ? standard + amount : standard - amount;
  order.fee += Math.max(0, fee) - standard;
  return fee;
}

/** Bounds a fee and a rebate by the notional. Older versions have no field for a rebate. */
export function boundedFee(wanted: number, standard: number, notional: number, { version }: Context): number {
  return Math.max(version < EXTENSIONS ? 0 : -notional, Math.min(wanted, Math.max(notional, standard)));
}
