import type { Context } from "../../contract/context.ts";
import { findAuctionPrice } from "../markets/auction-price.ts";
import { type Decoder, encoders, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { isAuction } from "./market-phases.ts";
import { BUY, SELL } from "../markets/order-book.ts";
import type { Trading } from "./trading.ts";

/** Holds auctions: orders gather in a book whose sides may overlap, and trade together at one price. Cold. */
export class CallAuctions {
  private readonly trading: Trading;
  private readonly auctionShows = new encoders.AuctionShows();

  constructor(trading: Trading) {
    this.trading = trading;
  }

  /**
   * Notes that the orders of a market may have changed. During an auction, its price is published several
   * times a second.
   */
  note(market: Market, context: Context): void {
    if (!isAuction(market.phase)) return;
    const { indicativeUs } = this.trading.limits;
    // The next of fixed moments, so that further orders do not postpone it.
    this.auctionShows.schedule(
      context,
      (Math.floor(context.now / indicativeUs) + 1) * indicativeUs,
      market.id,
    );
  }

  onAuctionShows({ key: marketId }: Decoder<"AuctionShows">, context: Context): void {
    const market = this.trading.markets.find(marketId)!;
    if (isAuction(market.phase)) {
      new encoders.IndicativePriceChanged().publish(context).set(this.stateOf(market));
    }
  }

  onAuction({ marketId }: Decoder<"Auction">, context: Context): void {
    const market = this.trading.markets.find(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    new encoders.AuctionState().reply(context).set({ phase: market.phase, ...this.stateOf(market) });
  }

  /**
   * Trades the matching orders of an auction: those at better prices first, then the older ones.
   * @returns false if there are more than one command may match; the caller continues in a later step
   */
  trade(market: Market, context: Context): boolean {
    const { matching, limits } = this.trading;
    for (;;) {
      if (market.auctionPrice === 0) {
        const { priceTicks, quantityLots } = findAuctionPrice(market);
        if (quantityLots === 0) return true;
        market.auctionPrice = priceTicks;
        if (market.rules.priceBandPpm > 0) market.centreBand(priceTicks);
        new encoders.AuctionTraded().publish(context).set({ marketId: market.id, priceTicks, quantityLots });
      }
      if (!this.tradeAt(market.auctionPrice, market, context)) return false;
      market.auctionPrice = 0; // Orders of one account that did not trade with each other may leave other matching orders.
      if (matching.matchesCount >= limits.matchesMax) return false;
    }
  }

  private tradeAt(price: number, market: Market, context: Context): boolean {
    const { data, limits, matching } = this.trading;
    const { book } = market;
    while (book.bestBid >= price && book.bestOffer <= price && matching.matchesCount < limits.matchesMax) {
      matching.matchesCount++;
      matching.cross(
        book.oldestAt(BUY, book.bestBid)!,
        book.oldestAt(SELL, book.bestOffer)!,
        price,
        market,
        context,
      );
      data.publishSweptLevels(market, context);
    }
    data.publishLevels(market, context);
    return book.bestBid < price || book.bestOffer > price;
  }

  private stateOf(market: Market): {
    marketId: number;
    priceTicks: number;
    quantityLots: number;
    surplusLots: number;
  } {
    const isHeld = market.book.isCalled;
    const none = { priceTicks: 0, quantityLots: 0, surplusLots: 0 };
    const price = isHeld ? findAuctionPrice(market) : none;
    return { marketId: market.id, ...price };
  }
}
