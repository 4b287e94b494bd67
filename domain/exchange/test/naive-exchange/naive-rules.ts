import { Side, TimeInForce } from "../../exchange-messages.ts";
import type { MarketRules } from "../../markets/market-rules.ts";
import { type NaiveOrder, isResting } from "./naive-order.ts";
import type { Fields } from "./naive-reply.ts";
import { Refusal } from "./refusal.ts";

export const PRICE_MAX: number = 2 ** 31 - 2;

export function checkRules(rules: MarketRules): void {
  const wrong: [boolean, number][] = [
    [rules.symbol === "", 0],
    [rules.baseAssetId === rules.quoteAssetId, 2],
    [rules.lotSize < 1, 4],
    [rules.tickSize < 1, 5],
    [rules.referencePriceTicks > PRICE_MAX, 6],
    [rules.priceBandPpm > 1e6, 7],
    [rules.minimumQuantityLots < 1, 8],
    [rules.maximumQuantityLots < rules.minimumQuantityLots || rules.maximumQuantityLots > 2 ** 31 - 1, 9],
    [rules.maximumNotional < rules.minimumNotional, 11],
    [rules.openOrdersMax > 10_000, 12],
    [rules.makerFeePpm > 1e5, 13],
    [rules.takerFeePpm > 1e5, 14],
    [rules.interruptionUs > 86_400e6, 15],
  ];
  for (const [is, value] of wrong) if (is) throw new Refusal("BadMarket", value);
}

export function checkQuantity(rules: MarketRules, quantity: number): void {
  if (quantity < rules.minimumQuantityLots) throw new Refusal("BadQuantity", rules.minimumQuantityLots);
  if (quantity > rules.maximumQuantityLots) throw new Refusal("BadQuantity", rules.maximumQuantityLots);
}

/** @param most amount that is compared with the maximum */
export function checkNotional(rules: MarketRules, notional: bigint, most: bigint = notional): void {
  if (notional < rules.minimumNotional) throw new Refusal("BadNotional", rules.minimumNotional);
  if (most > rules.maximumNotional) throw new Refusal("BadNotional", rules.maximumNotional);
}

export function checkTime(order: NaiveOrder, fields: Fields, now: number): void {
  const dated = order.timeInForce === TimeInForce.GoodTillDate;
  if (order.postOnly && !isResting(order)) throw new Refusal("BadTimeInForce", order.timeInForce);
  if ((fields["expiresAtUs"] !== undefined) !== dated || (dated && order.expiresAt <= now)) {
    throw new Refusal("BadExpiry", now);
  }
}

export function assetOf(rules: MarketRules, side: Side): number {
  return side === Side.Buy ? rules.quoteAssetId : rules.baseAssetId;
}

export function notionalOf(rules: MarketRules, price: number, quantity: number): bigint {
  return BigInt(price) * BigInt(quantity) * BigInt(rules.tickSize);
}

export function needOf(rules: MarketRules, side: Side, notional: bigint, quantity: number): bigint {
  if (side === Side.Sell) return BigInt(quantity) * BigInt(rules.lotSize);
  const rate = BigInt(Math.max(rules.makerFeePpm, rules.takerFeePpm));
  return rate === 0n ? notional : notional + (notional * rate) / 1_000_000n + 1n;
}

/** Returns the largest amount that leaves enough for its fee. */
export function withoutFee(rules: MarketRules, amount: number): bigint {
  let [low, high] = [0n, BigInt(amount)];
  while (low < high) {
    const middle = (low + high + 1n) / 2n;
    if (needOf(rules, Side.Buy, middle, 0) <= BigInt(amount)) low = middle;
    else high = middle - 1n;
  }
  return low;
}
