import type { CustomValues } from "../../contract/contract.ts";
import { OrderStatus, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { RecentTrade } from "../output/recent-trades.ts";
import type { ClosedOrder, Fill, IncomingOrder, OrderCause, SideName, Trade } from "./exchange-hooks.ts";
import type { Admission } from "../commands/order-admission.ts";
import type { Order } from "../orders/order.ts";

// Plain values that hooks receive. Each is one object literal, because a hook runs for every order.

export const sideName = (side: number): SideName => (side === Side.Buy ? "buy" : "sell");

/** Terms of an order as the exchange has them. */
export interface IncomingTerms {
  readonly orderId?: number;
  readonly accountId: number;
  readonly side: number;
  /** 0 for a market order. */
  readonly priceTicks: number;
  readonly quantityLots: number;
  /** Default: all of `quantityLots`. */
  readonly addedLots?: number;
  readonly notional: number;
  readonly isWaiting?: boolean;
  readonly isBracketLeg?: boolean;
}

/** Terms of a new order. A market order that waits counts at its trigger price, or else at the last price. */
export function admittedTerms({
  cost,
  market,
  quantity,
  request,
  triggerPrice,
  waits,
}: Admission): IncomingTerms {
  const { accountId, side, priceTicks = 0 } = request;
  const notional = waits
    ? market.notionalOf(priceTicks || triggerPrice || market.lastPrice, quantity)
    : cost.notional;
  return { accountId, side, priceTicks, quantityLots: quantity, notional, isWaiting: waits };
}

export function limitTerms(
  accountId: number,
  side: number,
  priceTicks: number,
  quantityLots: number,
  market: Market,
): IncomingTerms {
  return { accountId, side, priceTicks, quantityLots, notional: market.notionalOf(priceTicks, quantityLots) };
}

export function incomingOrder(
  cause: OrderCause,
  terms: IncomingTerms,
  { id, rules }: Market,
  customFields: CustomValues,
): IncomingOrder {
  return {
    cause,
    orderId: terms.orderId,
    accountId: terms.accountId,
    marketId: id,
    symbol: rules.symbol,
    quoteAssetId: rules.quoteAssetId,
    side: sideName(terms.side),
    priceTicks: terms.priceTicks === 0 ? undefined : terms.priceTicks,
    quantityLots: terms.quantityLots,
    addedLots: terms.addedLots ?? terms.quantityLots,
    notional: terms.notional,
    isWaiting: terms.isWaiting === true,
    isBracketLeg: terms.isBracketLeg === true,
    customFields,
  };
}

export function fillOf(
  side: Pick<Fill, "accountId" | "orderId" | "side" | "liquidity" | "feeAmount" | "customFields">,
  { priceTicks, quantityLots, notional }: Pick<Fill, "priceTicks" | "quantityLots" | "notional">,
  { id, rules }: Market,
): Fill {
  return {
    accountId: side.accountId,
    orderId: side.orderId,
    marketId: id,
    symbol: rules.symbol,
    quoteAssetId: rules.quoteAssetId,
    side: side.side,
    liquidity: side.liquidity,
    priceTicks,
    quantityLots,
    notional,
    feeAmount: side.feeAmount,
    customFields: side.customFields,
  };
}

export function tradeOf<Party>(
  { tradeId, priceTicks, quantityLots }: Pick<RecentTrade, "tradeId" | "priceTicks" | "quantityLots">,
  market: Market,
  maker: Party,
  taker: Party,
): Trade<Party> {
  const { symbol, quoteAssetId } = market.rules;
  const notional = market.notionalOf(priceTicks, quantityLots);
  return {
    tradeId,
    marketId: market.id,
    symbol,
    quoteAssetId,
    priceTicks,
    quantityLots,
    notional,
    maker,
    taker,
  };
}

export function closedOrder(
  order: Order,
  status: OrderStatus,
  { id, rules }: Market,
  customFields: CustomValues,
): ClosedOrder {
  return {
    orderId: order.id,
    accountId: order.accountId,
    marketId: id,
    symbol: rules.symbol,
    quoteAssetId: rules.quoteAssetId,
    side: sideName(order.side),
    status:
      status === OrderStatus.Filled ? "filled" : status === OrderStatus.Expired ? "expired" : "cancelled",
    priceTicks: order.limitPrice || undefined,
    quantityLots: order.quantity,
    executedLots: order.executed,
    executedNotional: order.notional,
    customFields,
  };
}
