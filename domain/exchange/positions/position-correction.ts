import type { ChannelEvents } from "../../contract/projection.ts";
import { type Decoder, decoders, Side } from "../exchange-messages.ts";
import type { Fill } from "../history/fill.ts";
import { type UnitHistory, unitsAt } from "../history/market-units.ts";
import { addTrade, noPosition, type Position, type PositionTrade, proportionOf } from "./position.ts";

export function tradeOf(
  { side, quantityLots, quoteAmount, feeAmount }: Fill,
  lotSize: number,
): PositionTrade {
  const quantity = (side === Side.Buy ? quantityLots : -quantityLots) * lotSize;
  return { quantity, quoteAmount, feeAmount };
}

/**
 * Returns the position as if a busted fill had never happened. The average price depends on the order of all trades
 * since the position was last flat, so these are added up with and without the busted one.
 *
 * @param orders events of accounts' orders
 */
export function withoutTrade(
  position: Position,
  busted: Decoder<"FillBusted">,
  orders: ChannelEvents,
  market: UnitHistory,
): Position {
  const trades = tradesSinceFlat(position.quantity, busted, orders, market);
  if (trades === undefined) return withOpposite(position, tradeOf(busted, market.lotSize));
  const [before, after] = [trades, trades.filter(({ isBusted }) => !isBusted)].map(sumOf);
  return {
    quantity: after.quantity,
    entryAmount: after.entryAmount,
    realisedAmount: position.realisedAmount + after.realisedAmount - before.realisedAmount,
    feeAmount: position.feeAmount - busted.feeAmount,
  };
}

/** Adds the opposite of a trade: the sums are right, and the average price is nearly so. */
function withOpposite(position: Position, { quantity, quoteAmount, feeAmount }: PositionTrade): Position {
  const changed = { ...position };
  addTrade(changed, { quantity: -quantity, quoteAmount, feeAmount: -feeAmount });
  return changed;
}

function sumOf(trades: readonly PositionTrade[]): Position {
  const position = { ...noPosition };
  for (const trade of trades) addTrade(position, trade);
  return position;
}

interface KnownTrade extends PositionTrade {
  readonly isBusted: boolean;
}

/**
 * Lists an account's trades in a market from before the busted one, beginning with a flat position.
 * @returns undefined if the history no longer has the beginning
 */
function tradesSinceFlat(
  quantityNow: number,
  busted: Decoder<"FillBusted">,
  orders: ChannelEvents,
  market: UnitHistory,
): KnownTrade[] | undefined {
  const { accountId, marketId } = busted;
  const [filled, returned] = [new decoders.OrderFilled(), new decoders.FillBusted()];
  const trades: KnownTrade[] = [];
  /** Fills that were busted earlier: the position no longer has them. */
  const gone = new Set<string>();
  let quantity = quantityNow;
  let isFound = false;
  for (const { view, offset, templateId, position } of orders.taken(accountId)) {
    if (templateId === decoders.FillBusted.templateId) {
      const fill = returned.wrap(view, offset);
      if (fill.marketId === marketId && nameOf(fill) !== nameOf(busted)) gone.add(nameOf(fill));
    }
    if (templateId !== decoders.OrderFilled.templateId) continue;
    const fill = filled.wrap(view, offset);
    if (fill.marketId !== marketId || gone.has(nameOf(fill))) continue;
    const trade = tradeOf(fill, unitsAt(market, position).lotSize);
    const isBusted = nameOf(fill) === nameOf(busted);
    const after = quantity;
    quantity -= trade.quantity;
    isFound ||= isBusted;
    if (isFound && !isBusted && quantity * after < 0) {
      // This trade closed the position and opened the next one with its rest.
      const quoteAmount =
        trade.quoteAmount - proportionOf(trade.quoteAmount, Math.abs(quantity), Math.abs(trade.quantity));
      trades.push({ quantity: after, quoteAmount, feeAmount: 0, isBusted });
      return trades.reverse();
    }
    trades.push({ ...trade, isBusted });
    if (isFound && quantity === 0) return trades.reverse();
  }
  return undefined;
}

/** Names a fill: an account that trades with itself has two with one trade id. */
function nameOf({ tradeId, side }: { readonly tradeId: number; readonly side: Side }): string {
  return `${tradeId} ${side}`;
}
