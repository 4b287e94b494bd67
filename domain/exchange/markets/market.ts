import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import type { ExchangeLimits } from "../exchange-limits.ts";
import { MarketPhase, type Side } from "../exchange-messages.ts";
import type { LevelPages } from "./level-pages.ts";
import type { MarketRules } from "./market-rules.ts";
import { MarketBook } from "./market-book.ts";
import { BUY, SELL } from "./order-book.ts";
import type { Order } from "../orders/order.ts";
import { debugMembers, nameOf } from "../orders/order-description.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { TradingHours } from "./trading-hours.ts";
import type { StandingTrade, Triggers } from "./triggers.ts";
import { NO_BID, NO_OFFER, PRICE_TICKS_MAX } from "./price-ladder.ts";
import { RESTING_BANDS } from "../exchange-versions.ts";

const MILLION = 1_000_000;

const { Open } = MarketPhase;

/** A market: its rules, its book and its counters. */
export class Market {
  readonly id: number;
  /** Changed only by `changeRules`. */
  rules: MarketRules;
  readonly book: MarketBook;
  readonly hours: TradingHours = new TradingHours();
  /** True if the market trades continuously, without volatility auctions, limits for accounts or a level 3 book. */
  isPlain = true;
  /** Phase of the trading hours, as of their last timer, which fires before the first command after it. */
  plannedPhase: MarketPhase = Open;
  /**
   * Phase that an operator, or a leap of the price, has set in place of the planned one; undefined for none.
   */
  orderedPhase: MarketPhase | undefined;
  /**
   * Time at which the planned phase returns, in microseconds since 1970; 0 if an operator has to resume the
   * market.
   */
  orderedUntilUs = 0;
  /** Price at which the orders of an auction are trading, in ticks; 0 at other times. */
  auctionPrice = 0;
  private currentPhase: MarketPhase = Open;
  /** Orders that wait for a price; undefined until there is one. */
  triggers: Triggers | undefined;
  /** Cluster time at which triggered orders last entered, and their work at that time: see `triggeredWorkMax`. */
  triggeredAtUs = 0;
  triggeredWork = 0;
  /** Number of open orders that hide a part of their quantity. */
  icebergsCount = 0;
  /** Price of the last trade in ticks; 0 before the first. */
  lastPrice = 0;
  /** Number of the last book change. */
  sequence = 0;
  /** Id of the last trade; the ids begin at 1. */
  tradeId = 0;
  /** Middle of the price band in ticks; 0 without a band. */
  bandMiddle = 0;
  /** Time at which the band follows the last trade, in microseconds; 0 if it need not move. */
  bandMovesAt = 0;
  /** Lowest and highest price of an order, derived from the middle of the band. */
  lowestPrice = 1;
  highestPrice: number = PRICE_TICKS_MAX;
  /**
   * Lowest and highest price of a trade. They equal the bounds for orders, unless the band opens an auction
   * instead of rejecting orders.
   */
  lowestTrade = 1;
  highestTrade: number = PRICE_TICKS_MAX;
  private readonly bandRestsUs: number;
  /** Lots at the best bid and the best offer as of the last `topMoved`; 0 if there is none. */
  topBidQuantity = 0;
  topOfferQuantity = 0;
  private topBid: number = NO_BID;
  private topOffer: number = NO_OFFER;
  /** True if best bid or best offer may have changed since the last `topMoved`. */
  private isTopTouched = true;

  /** @param pages those that all books share */
  constructor(id: number, rules: MarketRules, pool: OrderPool, limits: ExchangeLimits, pages: LevelPages) {
    this.id = id;
    this.rules = rules;
    this.bandRestsUs = limits.bandRestsUs;
    this.book = new MarketBook(pool, limits.pagesMax, pages);
    this.centreBand(rules.referencePriceTicks);
    this.noteRules();
  }

  /** Changed only by `MarketPhases`. */
  get phase(): MarketPhase {
    return this.currentPhase;
  }
  set phase(phase: MarketPhase) {
    this.currentPhase = phase;
    this.noteRules();
  }

  /** Number of open orders, in the book and waiting. */
  get openOrdersCount(): number {
    return this.book.ordersCount + (this.triggers?.count ?? 0);
  }

  /**
   * Notes that a level has changed. Most levels are behind the best one, and then `topMoved` need not read
   * the book.
   */
  levelMoved(side: number, price: number): void {
    if (side === BUY ? price >= this.topBid : price <= this.topOffer) this.isTopTouched = true;
  }

  /** True if best bid or best offer, in price or quantity, have changed since the last call. */
  topMoved(): boolean {
    if (!this.isTopTouched) return false;
    this.isTopTouched = false;
    const book = this.book.shown;
    const bid = book.bestBid;
    const offer = book.bestOffer;
    const bidQuantity = bid === NO_BID ? 0 : book.quantityAt(BUY, bid);
    const offerQuantity = offer === NO_OFFER ? 0 : book.quantityAt(SELL, offer);
    if (
      bid === this.topBid &&
      offer === this.topOffer &&
      bidQuantity === this.topBidQuantity &&
      offerQuantity === this.topOfferQuantity
    ) {
      return false;
    }
    this.topBid = bid;
    this.topOffer = offer;
    this.topBidQuantity = bidQuantity;
    this.topOfferQuantity = offerQuantity;
    return true;
  }

  /**
   * Returns price times quantity in minor units of the quote asset. A result above AMOUNT_MAX is out of range
   * and may be inexact. Rounding never takes a product below a bound that the exact one exceeds.
   */
  notionalOf(price: number, quantity: number): number {
    const ticks = price * quantity;
    return ticks > AMOUNT_MAX ? ticks : ticks * this.rules.tickSize;
  }

  /** Returns the asset that an order of a side holds and pays with. */
  assetPaidBy(side: Side): number {
    return side === BUY ? this.rules.quoteAssetId : this.rules.baseAssetId;
  }

  /** Returns the end of the price band up to which a market order trades. */
  worstTradeFor(side: Side): number {
    return side === BUY ? this.highestTrade : this.lowestTrade;
  }

  /** Returns the lots of a level, including those that icebergs hide. */
  openLotsAt(side: Side, price: number, isSkipped?: (order: Order) => boolean, onlyShown = false): number {
    const book = onlyShown ? this.book.shown : this.book;
    if (this.icebergsCount === 0 && isSkipped === undefined) return book.quantityAt(side, price);
    let lots = 0;
    for (const order of book.ordersAt(side, price)) {
      if (!isSkipped?.(order)) lots += onlyShown ? order.remaining : order.openLots;
    }
    return lots;
  }

  /** Numbers a match, whose price becomes the last price. */
  traded(price: number, context: Context): void {
    this.tradeId++;
    this.lastPrice = price;
    const { triggers } = this;
    if (triggers !== undefined && (price >= triggers.risesTo || price <= triggers.fallsTo)) {
      triggers.onTrade(price);
    }
    if (price === this.bandMiddle || this.rules.priceBandPpm === 0) return;
    if (context.version < RESTING_BANDS || this.bandMiddle === 0) this.centreBand(price);
    else if (this.bandMovesAt === 0) this.bandMovesAt = context.now + this.bandRestsUs;
  }

  /**
   * Restores everything that follows the last price to its state without a busted trade. Cold.
   * @param standing the remembered trades that stand, the oldest first
   * @param olderPrice price of the trade before them, in ticks; 0 for none
   */
  takeBack(price: number, standing: readonly StandingTrade[], olderPrice: number): void {
    this.lastPrice = standing.at(-1)?.priceTicks ?? olderPrice;
    this.triggers?.onBust(price, standing, olderPrice);
    if (this.rules.priceBandPpm === 0) return;
    if (this.bandMiddle === price) this.centreBand(this.lastPrice || this.rules.referencePriceTicks);
    else if (this.bandMiddle === this.lastPrice) this.bandMovesAt = 0;
  }

  /**
   * Lets the band follow the last trade once trades have stayed away from its middle for a minute, so that no
   * momentary price moves the band. It follows only as far as best bid and best offer, so that a few small
   * trades cannot move it.
   */
  followTrades(nowUs: number): void {
    if (this.bandMovesAt === 0 || nowUs < this.bandMovesAt) return;
    const { bestBid, bestOffer } = this.book.shown;
    this.centreBand(Math.max(bestBid, Math.min(bestOffer, this.lastPrice)));
  }

  /** Runs a query that may call `followTrades`, and puts the band back. */
  keepingBand<Result>(query: () => Result): Result {
    const { bandMiddle, bandMovesAt } = this;
    const result = query();
    this.centreBand(bandMiddle);
    this.bandMovesAt = bandMovesAt;
    return result;
  }

  /** @param price new middle of the band, in ticks; 0 if there is none yet */
  centreBand(price: number): void {
    const { priceBandPpm } = this.rules;
    const isBand = priceBandPpm !== 0 && price !== 0;
    const band = isBand ? Math.floor((price * priceBandPpm) / MILLION) : 0;
    this.bandMiddle = price;
    this.bandMovesAt = 0;
    this.lowestTrade = isBand ? Math.max(1, price - band) : 1;
    this.highestTrade = isBand ? Math.min(PRICE_TICKS_MAX, price + band) : PRICE_TICKS_MAX;
    const isOpenEnded = this.rules.interruptionUs > 0;
    this.lowestPrice = isOpenEnded ? 1 : this.lowestTrade;
    this.highestPrice = isOpenEnded ? PRICE_TICKS_MAX : this.highestTrade;
  }

  /** Middle for a new price band. Without a band, `bandMiddle` does not follow the trades. */
  private get middleNow(): number {
    const hasBand = this.rules.priceBandPpm > 0;
    return hasBand ? this.bandMiddle || this.lastPrice : this.lastPrice || this.bandMiddle;
  }

  private noteRules(): void {
    const { interruptionUs, maximumPositionLots, showsOrders, unfilledOrdersMax } = this.rules;
    const hasLimits = interruptionUs > 0 || maximumPositionLots > 0 || unfilledOrdersMax > 0;
    this.isPlain = this.currentPhase === Open && !showsOrders && !hasLimits;
  }

  /**
   * Changes the rules. Tick size and lot size change only in logs before version 4, in an empty book.
   * @param middle new middle of the price band, in ticks; by default, it stays
   */
  changeRules(rules: MarketRules, middle: number = this.middleNow): void {
    this.rules = rules;
    this.centreBand(middle);
    this.noteRules();
  }

  toString(): string {
    return `Market ${this.id}: ${this.rules.symbol}, ${nameOf("MarketPhase", this.phase)}`;
  }

  /** Its own properties lead to the memory of all markets and orders. */
  toJSON(): Record<string, unknown> {
    const { id, rules, lastPrice, tradeId, openOrdersCount } = this;
    const phase = nameOf("MarketPhase", this.phase);
    return { id, rules, phase, lastPrice, tradeId, openOrdersCount, book: this.book.toJSON() };
  }
}

Object.defineProperties(Market.prototype, debugMembers);
