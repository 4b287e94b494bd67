import type { Market } from "./market.ts";
import { BUY, SELL } from "./order-book.ts";
import type { Side } from "../exchange-messages.ts";

/** Result of an auction. */
export interface AuctionPrice {
  /** Price of the auction; 0 if no order would trade. */
  readonly priceTicks: number;
  readonly quantityLots: number;
  /** Surplus at this price: positive to buy, negative to sell. */
  readonly surplusLots: number;
}

/**
 * Finds the price at which the most lots trade; of several, the one with the smallest surplus; of those, the
 * one nearest to the last price. Cold: it reads all levels whose orders match.
 */
export function findAuctionPrice(market: Market): AuctionPrice {
  const { book } = market;
  const { bestBid: highest, bestOffer: lowest } = book;
  if (lowest > highest) return { priceTicks: 0, quantityLots: 0, surplusLots: 0 };
  const bids = book.ladderOf(BUY);
  let demand = lotsUpTo(BUY, lowest, market);
  let best = { lots: 0, surplus: 0, from: 0, to: 0 };
  let supply = 0;
  let offer = lowest;
  let bid = bids.above(lowest - 1);
  for (let price = lowest; price <= highest;) {
    if (price === offer) {
      supply += market.openLotsAt(SELL, price);
      offer = book.behind(SELL, price);
    }
    const next = Math.min(offer, bid + 1); // All prices below `next` have the same result.
    const lots = Math.min(demand, supply);
    const surplus = Math.abs(demand - supply);
    if (lots === best.lots && surplus === best.surplus) best.to = next - 1;
    else if (lots > best.lots || (lots === best.lots && surplus < best.surplus)) {
      best = { lots, surplus, from: price, to: next - 1 };
    }
    if (next === bid + 1) {
      demand -= market.openLotsAt(BUY, bid);
      bid = bids.above(bid);
    }
    price = next;
  }
  const reference = market.lastPrice || market.bandMiddle || firstPriceOf(best.from, best.to, market);
  const priceTicks = Math.max(best.from, Math.min(best.to, reference));
  const surplusLots = lotsUpTo(BUY, priceTicks, market) - lotsUpTo(SELL, priceTicks, market);
  return { priceTicks, quantityLots: best.lots, surplusLots };
}

/**
 * Chooses a price without a reference: the middle of the range, unless one side has only market orders, which
 * accept any price.
 */
function firstPriceOf(from: number, to: number, { highestTrade, lowestTrade }: Market): number {
  if (from === lowestTrade) return to;
  return to === highestTrade ? from : Math.floor((from + to) / 2);
}

/** Sums the lots of a side from its best price to this one. */
function lotsUpTo(side: Side, price: number, market: Market): number {
  const { book } = market;
  let lots = 0;
  let at = side === BUY ? book.bestBid : book.bestOffer;
  while (side === BUY ? at >= price : at <= price) {
    lots += market.openLotsAt(side, at);
    at = book.behind(side, at);
  }
  return lots;
}
