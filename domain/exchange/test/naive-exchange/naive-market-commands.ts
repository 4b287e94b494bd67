import { CancelReason, MarketPhase, Side } from "../../exchange-messages.ts";
import type { MarketRules } from "../../markets/market-rules.ts";
import { type NaiveHours, type NaiveMarket, hoursAhead, newMarket } from "./naive-market.ts";
import { type NaiveOrder, placeOfWaiting, risesFor } from "./naive-order.ts";
import type { Fields, NaiveReply } from "./naive-reply.ts";
import { checkRules } from "./naive-rules.ts";
import { NaivePhases } from "./naive-phases.ts";
import type { NaiveTerms } from "./naive-state.ts";
import { Refusal } from "./refusal.ts";

const noLaterRules = { interruptionUs: 0, maximumPositionLots: 0, showsOrders: false, unfilledOrdersMax: 0 };

/** Operators' commands for markets and accounts. */
export class NaiveMarketCommands extends NaivePhases {
  protected createMarket(fields: Fields): NaiveReply {
    const rules = { ...noLaterRules, ...fields } as unknown as MarketRules;
    checkRules(rules);
    for (const asset of [rules.baseAssetId, rules.quoteAssetId]) {
      if (asset < 1 || asset > 2) throw new Refusal("UnknownAsset", asset);
    }
    this.accountOf(rules.feeAccountId);
    const taken = this.markets.find((market) => !market.isGone && market.rules.symbol === rules.symbol);
    if (taken !== undefined) throw new Refusal("SymbolTaken", taken.id);
    const { length } = this.markets.filter(({ isGone }) => !isGone || this.version < 5);
    if (length === this.limits.marketsMax) {
      throw new Refusal("TooManyMarkets", length);
    }
    this.markets.push(newMarket(this.markets.length + 1, rules));
    return { marketId: this.markets.length };
  }

  protected changeMarket(fields: Fields): NaiveReply {
    const market = this.marketOf(fields["marketId"] as number);
    const { marketId: _marketId, ...changes } = fields;
    const rules = { ...market.rules, ...changes } as MarketRules;
    checkRules(rules);
    const recounted = rules.tickSize !== market.rules.tickSize || rules.lotSize !== market.rules.lotSize;
    if (recounted && this.version >= 4) throw new Refusal("UnitsAreFixed", market.id);
    this.accountOf(rules.feeAccountId);
    const open = this.orders.filter((one) => one.open && one.marketId === market.id).length;
    const dearer =
      Math.max(rules.makerFeePpm, rules.takerFeePpm) >
      Math.max(market.rules.makerFeePpm, market.rules.takerFeePpm);
    if (open > 0 && (dearer || recounted)) throw new Refusal("MarketHasOrders", open);
    // Without a band, its middle does not follow the trades.
    const before =
      market.rules.priceBandPpm === 0 ? market.lastPrice || market.middle : market.middle || market.lastPrice;
    const former = market.rules;
    market.rules = rules;
    market.movesAt = 0;
    market.middle = (changes["referencePriceTicks"] as number | undefined) ?? before;
    const isPaidOtherwise = (["feeAccountId", "lotSize", "tickSize"] as const).some(
      (name) => rules[name] !== former[name],
    );
    if (isPaidOtherwise) {
      this.forgetTrades(market);
      market.olderPrice = market.lastPrice;
    }
    const absent = Object.keys(noLaterRules).filter((name) => !rules[name as keyof MarketRules]);
    const told = Object.entries(rules).filter(([name]) => !absent.includes(name));
    return { marketId: market.id, ...Object.fromEntries(told) };
  }

  protected schedule(fields: Fields, now: number): NaiveReply {
    const market = this.marketOf(fields["marketId"] as number);
    const { marketId: _marketId, ...hours } = fields as unknown as NaiveHours & { marketId: number };
    const { opensAtUs, closesAtUs, preOpenUs = 0, openingAuctionUs = 0, closingAuctionUs = 0 } = hours;
    const isLonger = preOpenUs + openingAuctionUs + closingAuctionUs > closesAtUs - opensAtUs;
    if (closesAtUs <= opensAtUs || closesAtUs <= now || isLonger) throw new Refusal("BadTradingHours", now);
    const ahead = hoursAhead(market, now);
    const isNew = ahead.every(
      (one) =>
        one.opensAtUs !== opensAtUs ||
        one.closesAtUs !== closesAtUs ||
        one.preOpenUs !== hours.preOpenUs ||
        one.openingAuctionUs !== hours.openingAuctionUs ||
        one.closingAuctionUs !== hours.closingAuctionUs,
    );
    if (isNew) {
      // The first of those that overlap with these.
      const met = ahead.find((one) => one.closesAtUs > opensAtUs && one.opensAtUs < closesAtUs);
      if (met !== undefined) throw new Refusal("TradingHoursOverlap", met.opensAtUs);
      if (ahead.length === this.limits.hoursMax) throw new Refusal("TooManyTradingHours", ahead.length);
      market.hours = [...(market.hours ?? []), hours];
      this.turn(market);
    }
    return { marketId: market.id, ...hours, isNew };
  }

  protected cancelHours(fields: Fields, now: number): NaiveReply {
    const market = this.marketOf(fields["marketId"] as number);
    const opensAtUs = fields["opensAtUs"] as number;
    const found = hoursAhead(market, now).find((one) => one.opensAtUs === opensAtUs);
    if (found === undefined) throw new Refusal("UnknownTradingHours", opensAtUs);
    market.hours = market.hours!.filter((one) => one !== found);
    this.turn(market);
    return { marketId: market.id, ...found };
  }

  protected clearHours(fields: Fields): NaiveReply {
    const market = this.marketOf(fields["marketId"] as number);
    market.hours = undefined;
    this.turn(market);
    return { marketId: market.id, phase: market.phase };
  }

  protected halt(fields: Fields): NaiveReply {
    const { marketId } = this.orderPhase({ ...fields, phase: MarketPhase.Halted });
    return { marketId };
  }

  protected resume(fields: Fields): NaiveReply {
    return this.orderPhase({ ...fields, phase: undefined });
  }

  protected setPhase(fields: Fields): NaiveReply {
    this.marketOf(fields["marketId"] as number);
    const phase = fields["phase"] as MarketPhase;
    const { Closed, ClosingAuction, Open, OpeningAuction } = MarketPhase;
    const ofHours: MarketPhase[] = [Closed, ClosingAuction, Open, OpeningAuction];
    if (ofHours.includes(phase)) throw new Refusal("BadPhase", phase);
    return this.orderPhase(fields);
  }

  private orderPhase(fields: Fields): NaiveReply {
    const market = this.marketOf(fields["marketId"] as number);
    const durationUs = (fields["durationUs"] as number | undefined) ?? 0;
    market.ordered = fields["phase"] as MarketPhase | undefined;
    market.orderedUntil = durationUs === 0 ? 0 : this.now + durationUs;
    this.turn(market);
    return { marketId: market.id, phase: market.phase };
  }

  protected cancelMarket(fields: Fields): NaiveReply {
    const market = this.marketOf(fields["marketId"] as number);
    const offers = this.resting(market.id, Side.Sell);
    const waiting = this.waitingIn(market).sort(
      (a, b) =>
        placeOfWaiting(a) - placeOfWaiting(b) ||
        (placeOfWaiting(a) < 4 ? 0 : (a.triggerPrice - b.triggerPrice) * (risesFor(a) ? 1 : -1)) ||
        a.priority - b.priority,
    );
    const orders = [...offers, ...this.resting(market.id, Side.Buy), ...waiting];
    for (const order of orders) {
      this.reasons.push(CancelReason.Operator);
      this.close(order);
    }
    this.letTriggeredIn(market);
    return { marketId: market.id, orderCount: orders.length, openOrderCount: 0 };
  }

  /** Cancels all orders, and then removes the market. */
  protected delist(fields: Fields): NaiveReply {
    this.halt(fields);
    const reply = this.cancelMarket(fields);
    const market = this.marketOf(fields["marketId"] as number);
    market.isGone = true;
    market.turnsAt = market.goesOnAt = 0;
    this.forgetTrades(market);
    return reply;
  }

  private forgetTrades({ id }: NaiveMarket): void {
    for (const trade of this.recentTrades) trade.isForgotten ||= trade.marketId === id;
  }

  /** Returns all parts of a trade, or changes nothing. */
  protected bust(fields: Fields): NaiveReply {
    const market = this.marketOf(fields["marketId"] as number);
    const { id: marketId, rules } = market;
    const tradeId = fields["tradeId"] as number;
    const trade = this.recentTrades.find(
      (one) => !one.isForgotten && one.marketId === marketId && one.tradeId === tradeId,
    );
    if (trade === undefined) throw new Refusal("UnknownTrade", tradeId);
    const { buyerId, makerFee, price, quantity, sellerId, takerFee, takerSide } = trade;
    const quoteAmount = price * quantity * rules.tickSize;
    const sellerFee = takerSide === Side.Sell ? takerFee : makerFee;
    const holdAgain = this.letGo(trade, market);
    const free = this.accounts.map((account) => [...account.free]);
    const pay = (from: number, to: number, assetId: number, amount: number): void => {
      if (free[from]![assetId]! < amount) {
        holdAgain();
        throw new Refusal("CannotBust", from);
      }
      free[from]![assetId]! -= amount;
      free[to]![assetId]! += amount;
    };
    pay(buyerId, sellerId, rules.baseAssetId, quantity * rules.lotSize);
    pay(sellerId, buyerId, rules.quoteAssetId, quoteAmount - sellerFee);
    pay(rules.feeAccountId, buyerId, rules.quoteAssetId, makerFee + takerFee);
    for (const [accountId, account] of this.accounts.entries()) account.free = free[accountId]!;
    holdAgain();
    trade.isForgotten = true;
    for (const serial of [trade.maker, trade.taker]) {
      const bracket = this.brackets.find(
        ({ covers, entry }) => entry.serial === serial || covers.some((one) => one.serial === serial),
      );
      if (bracket !== undefined) this.countIn(bracket, serial, -quantity);
    }
    if (this.version >= 3) this.takePriceBack(market, price);
    return { marketId, tradeId, priceTicks: price, quantityLots: quantity, quoteAmount };
  }

  /** Restores everything that followed a price to its state without that price. */
  private takePriceBack(market: NaiveMarket, price: number): void {
    const standing = this.recentTrades.filter((one) => !one.isForgotten && one.marketId === market.id);
    market.lastPrice = standing.at(-1)?.price ?? market.olderPrice;
    for (const order of this.waitingIn(market)) {
      if (order.trigger === undefined || order.parent !== undefined) continue;
      const before = standing.findLast(({ tradeId }) => tradeId <= order.waitsFrom);
      const since = standing.filter(({ tradeId }) => tradeId > order.waitsFrom);
      const seen = [before?.price ?? market.olderPrice, ...since.map((one) => one.price)].filter(Boolean);
      const rises = risesFor(order);
      const triggers = (each: number): boolean =>
        rises ? each >= order.triggerPrice : each <= order.triggerPrice;
      const distance = rises ? order.trailing : -order.trailing;
      if (order.due) order.due = !triggers(price) || seen.some(triggers);
      else if (order.trailing > 0 && order.triggerPrice === price + distance && seen.length > 0) {
        order.triggerPrice = Math.max(1, (rises ? Math.min(...seen) : Math.max(...seen)) + distance);
      }
    }
    if (market.rules.priceBandPpm > 0) {
      if (market.middle === price) market.middle = market.lastPrice || market.rules.referencePriceTicks;
      if (market.middle === market.lastPrice) market.movesAt = 0;
    }
    this.letTriggeredIn(market);
  }

  protected setTerms(fields: Fields): NaiveReply {
    const { accountId, ...terms } = fields as unknown as NaiveTerms & { accountId: number };
    this.accountOf(accountId);
    const { makerFeePpm = 0, takerFeePpm = 0 } = terms;
    if (Math.max(makerFeePpm, takerFeePpm) > 1e5) throw new Refusal("BadFee", 1e5);
    const highest = ({ marketId }: NaiveOrder): number => {
      const rules = this.rulesFor({ accountId }, this.markets[marketId - 1]!.rules);
      return Math.max(rules.makerFeePpm, rules.takerFeePpm);
    };
    const open = this.orders
      .filter((one) => one.open && one.accountId === accountId)
      .sort((a, b) => a.priority - b.priority);
    const before = this.terms.get(accountId) ?? {};
    const fees = open.map(highest);
    this.terms.set(accountId, terms);
    const dearer = open.find((order, at) => highest(order) > fees[at]!);
    if (dearer === undefined) return { accountId, ...terms };
    this.terms.set(accountId, before);
    throw new Refusal("FeesWouldRise", dearer.serial);
  }
}
