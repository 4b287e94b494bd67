import type { CustomValues } from "../../contract/contract.ts";
import { type Decoder, OrderStatus, OrderType, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { typeOf } from "../orders/order-flags.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import type { RecentTrade } from "../output/recent-trades.ts";
import type { ClosedOrder, Fill, IncomingOrder, OrderCause, SideName, Trade } from "./exchange-hooks.ts";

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

/** Terms of a new order that may trade at once. */
export function enteringTerms(
  message: Decoder<"PlaceOrder">,
  quantityLots: number,
  notional: number,
): IncomingTerms {
  const { accountId, side } = message;
  return {
    accountId,
    side,
    priceTicks: message.hasPriceTicks ? message.priceTicks : 0,
    quantityLots,
    notional,
  };
}

/** Terms of a new order that waits. @param triggerPrice ticks; 0 if it waits for no price */
export function waitingTerms(
  message: Decoder<"PlaceOrder">,
  triggerPrice: number,
  market: Market,
): IncomingTerms {
  const { quantityLots } = message;
  const price = (message.hasPriceTicks ? message.priceTicks : triggerPrice) || market.lastPrice;
  return { ...enteringTerms(message, quantityLots, market.notionalOf(price, quantityLots)), isWaiting: true };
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

/** Limit price of an order; 0 for a market order, also while it rests in an auction. */
export function limitPriceOf(pool: OrderPool, slot: number): number {
  return typeOf(pool.flags(slot)) === OrderType.Market ? 0 : pool.price(slot);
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
  pool: OrderPool,
  slot: number,
  status: OrderStatus,
  { id, rules }: Market,
  customFields: CustomValues,
): ClosedOrder {
  return {
    orderId: pool.idOf(slot),
    accountId: pool.account(slot),
    marketId: id,
    symbol: rules.symbol,
    quoteAssetId: rules.quoteAssetId,
    side: sideName(pool.side(slot)),
    status:
      status === OrderStatus.Filled ? "filled" : status === OrderStatus.Expired ? "expired" : "cancelled",
    priceTicks: limitPriceOf(pool, slot) || undefined,
    quantityLots: pool.quantity(slot),
    executedLots: pool.executed(slot),
    executedNotional: pool.notional(slot),
    customFields,
  };
}
