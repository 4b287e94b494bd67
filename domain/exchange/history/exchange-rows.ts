import { KnownIds } from "../../contract/json/known-ids.ts";
import type { EventTime, History, Table } from "../../contract/projection.ts";
import { SECOND_US } from "../../contract/values/wall-clock.ts";
import { Candles } from "./candles.ts";
import { type Decoder, Side } from "../exchange-messages.ts";
import type { NewFill } from "./fill.ts";
import { MarketHistory } from "./market-history.ts";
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
  readonly knownMarkets: KnownIds;
  readonly standing: StandingTrades;
  readonly history: MarketHistory;

  constructor(history: History) {
    this.candles = new Candles(history);
    this.markets = history.table("markets");
    this.knownMarkets = new KnownIds(history, "known-markets");
    this.standing = new StandingTrades(history);
    this.history = new MarketHistory(history);
  }

  /** Counts a trade by the fill of its taker: unlike the event of the trade, the fill has the paid amount. */
  filled(fill: NewFill, { timeUs }: EventTime): void {
    if (!fill.isTaker) return;
    const { marketId, priceTicks } = fill;
    this.history.filled(fill);
    this.candles.add(marketId, timeUs, fill);
    this.changeMarket(marketId).lastTicks = priceTicks;
  }

  /** Removes a busted trade. Both of its sides have an event; only the buyer's counts. */
  busted(fill: Decoder<"FillBusted">, { timeUs }: EventTime): void {
    if (fill.side !== Side.Buy) return;
    const { marketId, tradeId, priceTicks, quantityLots, quoteAmount } = fill;
    const { standing } = this;
    const trade = standing.takeBack(marketId, tradeId, timeUs);
    if (trade === undefined) return;
    const secondUs = trade.timeUs - (trade.timeUs % SECOND_US);
    const others = standing.pricesBetween(marketId, secondUs, secondUs + SECOND_US);
    const execution = { side: trade.takerSide, priceTicks, quantityLots, quoteAmount };
    this.candles.takeBack(marketId, trade.timeUs, execution, others);
    this.changeMarket(marketId).lastTicks = standing.lastPrice(marketId);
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
