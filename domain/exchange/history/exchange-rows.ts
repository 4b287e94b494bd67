import type { Asset } from "../../accounts/ledger.ts";
import { KnownIds } from "../../contract/wire/json/known-ids.ts";
import type { EventTime, History, Table } from "../../contract/projection.ts";
import { SECOND_US } from "../../contract/values/wall-clock.ts";
import { Candles, type Execution } from "./candles.ts";
import { type Decoder, Side } from "../exchange-messages.ts";
import type { NewFill } from "./fill.ts";
import { MarketHistory } from "./market-history.ts";
import { candleUnitsOf, lotsIn, recount, ticksIn, type UnitHistory, unitsAt } from "./market-units.ts";
import { StandingTrades } from "./standing-trades.ts";

/** Current prices and quantities of a market. */
export interface MarketRow {
  lastTicks: number;
  bidPriceTicks: number;
  offerPriceTicks: number;
  bidQuantityLots: number;
  offerQuantityLots: number;
}

/** Rows that the history makes from the exchange's events. */
export class ExchangeRows {
  readonly candles: Candles;
  readonly markets: Table<MarketRow>;
  /** Last rows of delisted markets, apart from the others so that a list of tickers need not read them. */
  readonly formerMarkets: Table<MarketRow>;
  readonly retiredAssets: Table<Asset>;
  readonly knownMarkets: KnownIds;
  readonly standing: StandingTrades;
  readonly history: MarketHistory;

  constructor(history: History) {
    this.candles = new Candles(history);
    this.markets = history.table("markets");
    this.formerMarkets = history.table("former-markets");
    this.retiredAssets = history.table("retired-assets");
    this.knownMarkets = new KnownIds(history, "known-markets");
    this.standing = new StandingTrades(history);
    this.history = new MarketHistory(history);
  }

  /** Counts a trade by the fill of its taker: unlike the event of the trade, the fill has the paid amount. */
  filled(fill: NewFill, { timeUs }: EventTime): void {
    if (!fill.isTaker) return;
    const { marketId, priceTicks } = fill;
    this.candles.add(marketId, timeUs, forCandles(fill, this.history.filled(fill)));
    this.changeMarket(marketId).lastTicks = priceTicks;
  }

  rulesChanged(rules: Decoder<"MarketRulesChanged">, { position }: EventTime): void {
    const { marketId } = rules;
    const before = this.history.get(marketId);
    this.history.changed(rules, position);
    const after = this.history.get(marketId);
    if (before === undefined || after?.formerUnits === before.formerUnits) return;
    const row = this.markets.get([marketId]);
    if (row !== undefined) this.markets.set([marketId], recount(row, before, after!));
  }

  delisted(market: Decoder<"MarketDelisted">): void {
    this.history.delisted(market);
    if (!market.hasSymbol) return; // Before version 5, its ticker stays in the list.
    const key = [market.marketId];
    const row = this.markets.get(key);
    if (row === undefined) return;
    this.formerMarkets.set(key, row);
    this.markets.delete(key);
  }

  /** Removes a busted trade. Both of its sides have an event; only the buyer's counts. */
  busted(fill: Decoder<"FillBusted">, { timeUs }: EventTime): void {
    if (fill.side !== Side.Buy) return;
    const { marketId, tradeId, priceTicks, quantityLots, quoteAmount } = fill;
    const { standing } = this;
    const trade = standing.takeBack(marketId, tradeId, timeUs);
    if (trade === undefined) return;
    const secondUs = trade.timeUs - (trade.timeUs % SECOND_US);
    const market = this.history.get(marketId);
    const others = standing
      .between(marketId, secondUs, secondUs + SECOND_US)
      .map(({ priceTicks, position }) =>
        market === undefined
          ? priceTicks
          : ticksIn(priceTicks, unitsAt(market, position), candleUnitsOf(market)),
      );
    // Only trades in the present units can be busted.
    const execution = forCandles({ side: trade.takerSide, priceTicks, quantityLots, quoteAmount }, market);
    this.candles.takeBack(marketId, trade.timeUs, execution, others);
    const last = standing.last(marketId);
    const inPresent = last && market ? recount(last, unitsAt(market, last.position), market) : last;
    this.changeMarket(marketId).lastTicks = inPresent?.priceTicks ?? 0;
  }

  topOfBookChanged(book: Decoder<"TopOfBookChanged">): void {
    const row = this.changeMarket(book.marketId);
    row.bidPriceTicks = book.bidPriceTicks;
    row.offerPriceTicks = book.offerPriceTicks;
    row.bidQuantityLots = book.bidQuantityLots;
    row.offerQuantityLots = book.offerQuantityLots;
  }

  private changeMarket(marketId: number): MarketRow {
    const key = [marketId];
    const row = this.markets.get(key) ?? {
      lastTicks: 0,
      bidPriceTicks: 0,
      offerPriceTicks: 0,
      bidQuantityLots: 0,
      offerQuantityLots: 0,
    };
    this.markets.set(key, row);
    return row;
  }
}

/** Counts a trade in the units of its market's candles. */
function forCandles(execution: Execution, market: UnitHistory | undefined): Execution {
  if (market?.formerUnits === undefined) return execution;
  const units = candleUnitsOf(market);
  return {
    ...execution,
    priceTicks: ticksIn(execution.priceTicks, market, units),
    quantityLots: lotsIn(execution.quantityLots, market, units),
  };
}
