import { MarketPhase, SelfTradePrevention, Side } from "../../exchange-messages.ts";
import { type NaiveMarket, isAuction, nextTurn, plannedPhase, tradeBandOf } from "./naive-market.ts";
import type { NaiveOrder } from "./naive-order.ts";
import { NaiveWaiting } from "./naive-waiting.ts";

export interface NaiveTimer {
  readonly at: number;
  readonly kind: number;
  readonly key: number;
  readonly fire: () => void;
}

export interface NaiveAuctionPrice {
  priceTicks: number;
  quantityLots: number;
  surplusLots: number;
}

/** Effects of time: orders expire, markets change their phases, and auctions end. */
export class NaivePhases extends NaiveWaiting {
  /**
   * Fires the due timers in the order of deadline, kind and key; the key of an order is the id that the real
   * exchange gave it. (This order determines which closed order is forgotten first.)
   */
  expire(now: number, idOf: readonly number[]): void {
    this.now = now;
    this.reasons = [];
    this.trades = [];
    for (;;) {
      const timers = [
        ...this.orders
          .filter((one) => one.open && one.expiresAt !== 0)
          .map((one) => ({
            at: Math.max(one.expiresAt, one.endsAt),
            kind: 80,
            key: idOf[one.serial]!,
            fire: () => this.end(one),
          })),
        ...this.markets
          .filter((one) => one.turnsAt !== 0)
          .map((one) => ({ at: one.turnsAt, kind: 81, key: one.id, fire: () => this.turn(one) })),
        ...this.markets
          .filter((one) => one.goesOnAt !== 0)
          .map((one) => ({ at: one.goesOnAt, kind: 82, key: one.id, fire: () => this.goOn(one) })),
        ...this.furtherTimers(),
      ].filter(({ at }) => at <= now);
      timers.sort((a, b) => a.at - b.at || a.kind - b.kind || a.key - b.key);
      if (timers.length === 0) return;
      timers[0]!.fire();
    }
  }

  protected furtherTimers(): NaiveTimer[] {
    return [];
  }

  private end(order: NaiveOrder): void {
    const market = this.markets[order.marketId - 1]!;
    if (market.auctionPrice !== 0) {
      order.endsAt = this.now + 1; // The order takes part in the whole auction.
      return;
    }
    this.close(order);
    this.letTriggeredIn(market);
  }

  private goOn(market: NaiveMarket): void {
    market.goesOnAt = 0;
    this.letTriggeredIn(market, this.version >= 9 ? Infinity : this.limits.triggeredMax);
  }

  /** Puts a market into its current phase. */
  protected turn(market: NaiveMarket): void {
    if (market.orderedUntil !== 0 && market.orderedUntil <= this.now) {
      market.ordered = undefined;
      market.orderedUntil = 0;
    }
    const planned = plannedPhase(market, this.now);
    let phase = market.ordered ?? planned;
    if (planned === MarketPhase.Closed) phase = planned;
    if (phase === MarketPhase.Auction && isAuction(planned)) phase = planned;
    const isMatching = ([MarketPhase.Open, MarketPhase.LimitOnly, MarketPhase.PostOnly] as number[]).includes(
      phase,
    );
    const ends = isMatching || (phase === MarketPhase.Closed && isAuction(market.phase));
    if (market.called && ends && !this.holdAuction(market)) market.turnsAt = this.now;
    else {
      if (ends) market.called = false;
      if (phase === MarketPhase.PreOpen || isAuction(phase)) market.called = true;
      market.auctionPrice = 0;
      market.phase = phase;
      market.turnsAt = nextTurn(market, this.now);
    }
    this.letTriggeredIn(market);
  }

  /**
   * Tries every price: the best one trades the most lots, then leaves the fewest, then is nearest to the last
   * price.
   */
  auctionPrice(market: NaiveMarket): NaiveAuctionPrice {
    const none = { priceTicks: 0, quantityLots: 0, surplusLots: 0 };
    const bids = this.resting(market.id, Side.Buy);
    const offers = this.resting(market.id, Side.Sell);
    if (!market.called || bids.length === 0 || offers.length === 0) return none;
    const lotsOf = (orders: NaiveOrder[]): number =>
      orders.reduce((sum, { remaining }) => sum + remaining, 0);
    const all: NaiveAuctionPrice[] = [];
    for (let price = offers[0]!.price; price <= bids[0]!.price; price++) {
      const bought = lotsOf(bids.filter((one) => one.price >= price));
      const sold = lotsOf(offers.filter((one) => one.price <= price));
      all.push({ priceTicks: price, quantityLots: Math.min(bought, sold), surplusLots: bought - sold });
    }
    if (all.length === 0) return none;
    const most = Math.max(...all.map(({ quantityLots }) => quantityLots));
    const full = all.filter(({ quantityLots }) => quantityLots === most);
    const least = Math.min(...full.map(({ surplusLots }) => Math.abs(surplusLots)));
    const best = full.filter(({ surplusLots }) => Math.abs(surplusLots) === least);
    const [from, to] = [best[0]!.priceTicks, best.at(-1)!.priceTicks];
    const [low, high] = tradeBandOf(market);
    const first = from === low ? to : to === high ? from : Math.floor((from + to) / 2);
    const reference = market.lastPrice || market.middle || first;
    return best.reduce((a, b) =>
      Math.abs(b.priceTicks - reference) < Math.abs(a.priceTicks - reference) ? b : a,
    );
  }

  /** @returns false if one command may not do all of the work */
  private holdAuction(market: NaiveMarket): boolean {
    for (;;) {
      if (market.auctionPrice === 0) {
        const { priceTicks } = this.auctionPrice(market);
        if (priceTicks === 0) return true;
        market.auctionPrice = priceTicks;
        if (market.rules.priceBandPpm > 0) {
          market.middle = priceTicks;
          market.movesAt = 0;
        }
      }
      for (;;) {
        const [bid] = this.resting(market.id, Side.Buy);
        const [offer] = this.resting(market.id, Side.Sell);
        if (bid === undefined || offer === undefined) break;
        if (bid.price < market.auctionPrice || offer.price > market.auctionPrice) break;
        if (this.met >= this.limits.matchesMax) return false;
        this.met++;
        this.cross(market, bid, offer);
      }
      market.auctionPrice = 0;
      if (this.met >= this.limits.matchesMax) return false;
    }
  }

  /** Trades two orders; the younger one is the taker. */
  private cross(market: NaiveMarket, bid: NaiveOrder, offer: NaiveOrder): void {
    const [maker, taker] = bid.priority < offer.priority ? [bid, offer] : [offer, bid];
    const quantity = Math.min(bid.shown, offer.shown);
    const { prevention } = taker;
    if (!this.areTogether(bid, offer) || prevention === SelfTradePrevention.None) {
      this.trade(market, maker, taker, quantity, market.auctionPrice);
      if (taker.remaining === 0) this.close(taker);
      else this.show(taker, quantity);
      for (const order of [maker, taker]) if (!order.closed) this.trim(order, market);
      return;
    }
    const lost = prevention === SelfTradePrevention.Decrement ? quantity : Infinity;
    if (prevention !== SelfTradePrevention.CancelNewest) this.decrement(maker, lost, market);
    if (prevention !== SelfTradePrevention.CancelOldest) this.decrement(taker, lost, market);
  }
}
