import { type exchange, type exchangeHistory, Market, type MarketTerms } from "@lockstep/trading/client";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { firstOf, rowsOf } from "../account/history-rows.ts";
import type { Exchange } from "../exchange.ts";
import { BinanceError } from "../requests/binance-error.ts";
import { ChannelFeed, readPast } from "../streams/channel-feed.ts";
import { plainSymbol } from "./symbols.ts";

type Candle = exchangeHistory.CandleList["candles"][number];

/** Delisted markets. The history still has their trades, and the events that opened them have their terms. */
export class FormerMarkets {
  readonly #exchange: Exchange;
  /** Markets by symbol; for a reused symbol, the last one. */
  readonly #added = new Map<string, exchange.MarketAdded>();
  readonly #found = new Map<number, Promise<Market>>();
  #past: Promise<void> | undefined;

  constructor(exchange: Exchange) {
    this.#exchange = exchange;
  }

  /** @throws BinanceError if there was no such market, or no trade in it */
  async market(symbol: string): Promise<Market> {
    await (this.#past ??= this.#begin());
    const added = this.#added.get(plainSymbol(symbol));
    if (added === undefined || added.lotSize === 0) throw new BinanceError(-1121, "Invalid symbol.");
    let market = this.#found.get(added.marketId);
    if (market === undefined) {
      market = this.#read(added);
      this.#found.set(added.marketId, market);
      // The caller gets the error, and the next one reads again.
      market.catch(() => this.#found.delete(added.marketId));
    }
    return market;
  }

  #begin(): Promise<void> {
    const { cluster } = this.#exchange;
    const add = ({ event, body }: { readonly event: string; readonly body: object }): void => {
      const added = body as exchange.MarketAdded;
      if (event === "market-added") this.#added.set(plainSymbol(added.symbol), added);
    };
    // The feed stays open, because more markets may be delisted.
    void new ChannelFeed(cluster, "exchange.markets", "", add);
    return readPast(cluster, "exchange.markets", "", 0, add);
  }

  async #read(added: exchange.MarketAdded): Promise<Market> {
    const { assets } = await this.#exchange.markets();
    const page = { beforeId: added.marketId + 1 };
    const assetOf = async (id: number): Promise<Market["base"]> => {
      const isMeant = ({ assetId }: Market["base"]): boolean => assetId === id;
      const asset =
        assets.find(isMeant) ??
        (await this.#exchange.query(ANONYMOUS, "exchange.former-markets", page)).retiredAssets?.find(isMeant);
      if (asset === undefined) throw new BinanceError(-1121, "Invalid symbol.");
      return asset;
    };
    const terms = { ...added, tickSize: await this.#tickSizeOf(added.marketId) };
    return new Market(
      terms as MarketTerms,
      await assetOf(added.baseAssetId),
      await assetOf(added.quoteAssetId),
    );
  }

  /** Derives the tick size from the amounts of some trades, because an amount is price times quantity. */
  async #tickSizeOf(marketId: number): Promise<number> {
    const candle = await this.#lastCandle(marketId);
    if (candle === undefined) throw new BinanceError(-1121, "Invalid symbol.");
    const query = { marketId, pageSize: 1_000, fromUs: candle.beginsUs };
    const trades = rowsOf(this.#exchange, ANONYMOUS, "exchange.trades", query);
    const amountInTicks = (await firstOf(trades, Infinity))
      .filter(({ bustedAtUs }) => bustedAtUs === undefined)
      .reduce((sum, { priceTicks, quantityLots }) => sum + priceTicks * quantityLots, 0);
    return Math.round(candle.quoteAmount / amountInTicks);
  }

  /**
   * Finds the last candle of the shortest interval that the history still has: candles of seconds are removed after a
   * while.
   */
  async #lastCandle(marketId: number): Promise<Candle | undefined> {
    for (const interval of ["second", "minute", "hour", "day"] as const) {
      const query = { marketId, interval, pageSize: 1 };
      const { candles } = await this.#exchange.query(ANONYMOUS, "exchange.candles", query);
      if (candles[0] !== undefined) return candles[0];
    }
    return undefined;
  }
}

const MARKETS_MAX = 10_000;

interface FollowedMarket {
  readonly feed: ChannelFeed<"exchange.corrections">;
  /** Resolves when the past corrections are known. */
  readonly past: Promise<void>;
}

/** Remembers the markets with busted trades. They are rare, and only their executions are checked one by one. */
export class BustedMarkets {
  readonly #cluster: GatewayCluster;
  readonly #followed = new Map<number, FollowedMarket>();
  readonly #busted = new Set<number>();

  constructor(cluster: GatewayCluster) {
    this.#cluster = cluster;
  }

  async has(marketId: number): Promise<boolean> {
    let market = this.#followed.get(marketId);
    if (market === undefined) {
      if (this.#followed.size >= MARKETS_MAX) this.#dropAll();
      const add = (): unknown => this.#busted.add(marketId);
      market = {
        feed: new ChannelFeed(this.#cluster, "exchange.corrections", marketId, add),
        past: readPast(this.#cluster, "exchange.corrections", marketId, 0, add),
      };
      this.#followed.set(marketId, market);
    }
    await market.past;
    return this.#busted.has(marketId);
  }

  #dropAll(): void {
    for (const { feed } of this.#followed.values()) feed.close();
    this.#followed.clear();
  }
}
