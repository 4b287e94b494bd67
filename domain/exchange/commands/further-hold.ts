import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { OrderStatus, OrderType, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { statusOf, typeOf } from "../orders/order-flags.ts";
import { refuse } from "../trading/order-rules.ts";
import type { Trading } from "../trading/trading.ts";

/**
 * Holds the additional amount that an amended order needs. The caller releases a surplus later.
 * @returns false if the amendment is rejected
 */
export function holdFor(
  { accounts, orders, settlement }: Trading,
  slot: number,
  price: number,
  remaining: number,
  market: Market,
  context: Context,
): boolean {
  const { pool } = orders;
  const accountId = pool.account(slot);
  const notional = market.notionalOf(price, remaining);
  const need = settlement.needOf(accountId, market, pool.side(slot), notional, remaining);
  if (need > AMOUNT_MAX) return refuse(context, RejectionCode.AmountOutOfRange);
  const more = need - pool.held(slot);
  if (more <= 0) return true;
  const code = settlement.hold(slot, market, more);
  return code === 0 || refuse(context, code, accounts.freeOf(accountId, settlement.assetOf(slot, market)));
}

/**
 * Asks the extensions about an amendment, after `holdFor`.
 * @param held amount that the order held before, and holds again if they reject it
 */
export function passesHooks(
  { hooks, orders: { pool }, settlement }: Trading,
  slot: number,
  price: number,
  remaining: number,
  held: number,
  market: Market,
  context: Context,
): boolean {
  if (!hooks.beforeOrder.isUsed) return true;
  const flags = pool.flags(slot);
  const terms = {
    priceTicks: typeOf(flags) === OrderType.Limit ? price : 0,
    quantityLots: remaining,
    notional: market.notionalOf(price, remaining),
    isWaiting: statusOf(flags) === OrderStatus.Waiting,
  };
  if (hooks.allowOpen("amend", slot, terms, market, context)) return true;
  settlement.keep(slot, market, held);
  return false;
}
