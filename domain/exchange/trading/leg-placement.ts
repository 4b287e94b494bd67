import type { Context } from "../../contract/context.ts";
import { acceptOrder } from "../commands/order-acceptance.ts";
import { type Message, OrderType, type Side, TimeInForce, Trigger } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { Bracket, LegIds } from "../orders/brackets.ts";
import type { Order } from "../orders/order.ts";
import { requestOf } from "../orders/order-request.ts";
import { BRACKET_LEG } from "../orders/order-terms.ts";
import type { Trading } from "./trading.ts";

/** A leg is priced, and holds its amount, when its turn comes. */
const NO_COST = { limit: 0, lots: 0, notional: 0 };

/**
 * Places the take profit and the stop loss of a bracket, as an OCO pair. The caller has checked all rules.
 * @param entry given if the legs are to wait for its first trade
 */
export function placeLegs(
  trading: Trading,
  bracket: Bracket,
  quantity: number,
  entry: Order | undefined,
  market: Market,
  context: Context,
  ids?: LegIds,
): void {
  const { accountId, marketId, selfTradePrevention, side, stopTriggerSide } = bracket;
  const customFields = trading.hooks.customFields.byOrderId.get(bracket.orderIds[0]) ?? "";
  const shared = { accountId, marketId, side, selfTradePrevention, postOnly: false, quantityLots: quantity };

  const place = (own: Omit<Message<"PlaceOrder">, keyof typeof shared>, partner?: Order): Order => {
    const linkIds = { afterOrderId: entry?.id, insteadOfOrderId: partner?.id };
    const request = requestOf("bracket", { ...shared, ...own, ...linkIds, customFields }, context);
    const links = { partner, parent: entry, parentLots: 0 };
    const waiting = { waits: true, triggerPrice: own.triggerPriceTicks ?? 0, validUntil: 0, cost: NO_COST };
    const leg = acceptOrder(
      trading,
      { request, market, quantity, customFields, links, ...waiting },
      0,
      context,
    );
    leg.bracketRole = BRACKET_LEG;
    bracket.orderIds.push(leg.id);
    if (entry === undefined) trading.lifecycle.release(leg, quantity, market, context);
    return leg;
  };

  const takeProfit = place({
    ...ids?.takeProfit,
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    priceTicks: bracket.takeProfitPriceTicks,
  });
  const stopLoss = {
    ...ids?.stop,
    type: OrderType.Market,
    timeInForce: TimeInForce.ImmediateOrCancel,
    trigger: Trigger.Stop,
    triggerPriceTicks: bracket.stopPriceTicks,
    triggerSide: stopTriggerSide === 0 ? undefined : ((stopTriggerSide - 1) as Side),
  };
  place(stopLoss, takeProfit);
  if (trading.orders.pool.brackets.add(bracket)) forgetFinished(trading);
}

/** Forgets brackets that can no longer change: none of their orders is open, or has a trade that can be busted. */
function forgetFinished({ orders: { pool }, trades }: Trading): void {
  const standing = trades.all().filter(({ marketId }) => marketId !== 0);
  const traded = new Set(standing.flatMap(({ makerOrderId, takerOrderId }) => [makerOrderId, takerOrderId]));
  pool.brackets.forget((orderId) => pool.byId(orderId) === undefined && !traded.has(orderId));
}
