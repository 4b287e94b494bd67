import type { Market } from "../markets/market.ts";
import type { RecentTrades } from "./recent-trades.ts";

/** Maximum number of trades that a reply lists. */
export const FILLS_MAX = 1_000;
/** Bytes of one trade in a reply. */
export const FILL_BYTES = 32;

interface Fill {
  tradeId: number;
  priceTicks: number;
  quantityLots: number;
  quoteAmount: number;
  feeAmount: number;
}

/** Lists the first trades of the last incoming order, at most `FILLS_MAX`. */
export function fillsOf(trades: RecentTrades, market: Market): Fill[] {
  const { ofOrder } = trades;
  return Array.from({ length: Math.min(FILLS_MAX, ofOrder) }, (_, nth) => {
    const { priceTicks, quantityLots, takerFee, tradeId } = trades.at(ofOrder - nth);
    const quoteAmount = market.notionalOf(priceTicks, quantityLots);
    return { tradeId, priceTicks, quantityLots, quoteAmount, feeAmount: Math.max(0, takerFee) };
  });
}

/** Lists the trades of an order in its reply. */
export function tellFills(
  reply: { furtherFillCount: number; readonly fills: { add(): Fill } },
  trades: RecentTrades,
  market: Market,
): void {
  reply.furtherFillCount = Math.min(65_535, Math.max(0, trades.ofOrder - FILLS_MAX));
  for (const fill of fillsOf(trades, market)) Object.assign(reply.fills.add(), fill);
}
