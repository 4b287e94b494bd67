import type { Consistency, Fields } from "@lockstep/gateway/http/field-forms";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { andThen, type Awaitable } from "@lockstep/gateway/requests/awaitable";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import { assetListOf, assetUnit } from "@lockstep/host/node/notation/asset-unit";
import { GrowingList } from "@lockstep/host/node/notation/symbols/growing-list";
import { CachedList } from "@lockstep/host/node/notation/symbols/cached-list";
import { CurrentQuery } from "@lockstep/host/node/notation/symbols/current-query";
import { SymbolResolver } from "@lockstep/host/node/notation/symbols/symbol-resolver";
import type { UnitSource } from "@lockstep/host/node/notation/unit";
import { type Asset, type exchangeHistory, Market, Markets, type MarketTerms } from "../client/index.ts";
import { formerMarketsOf } from "../client/market-lists.ts";

const LOCAL: ReadOptions = { consistency: "local" };
/** Number of delisted markets in a list, as in a page of the history. */
const GONE_MAX = 1_000;

interface KnownMarkets extends Markets {
  /** Highest id of a listed market. */
  readonly lastId: number;
}

/**
 * Markets and assets by name, as the gateway's node knows them.
 *
 * Invariant: finding a listed market never waits for the history. Only that knows all delisted ones.
 */
export class ReferenceData {
  readonly #cluster: GatewayCluster;
  /** Listed markets, and the delisted ones that are cached. */
  readonly #listed: CachedList<KnownMarkets>;
  /** The same, after the history has told its last delisted ones. */
  readonly #all: CachedList<KnownMarkets>;
  readonly #symbols: SymbolResolver<KnownMarkets, Market>;
  readonly #terms: CurrentQuery;
  /** Each market of a list with the terms that were read last. */
  readonly #current = new WeakMap<Market, Market>();
  readonly #assetNames: UnitSource<Asset>;
  readonly #assets: GrowingList<Asset>;
  readonly #markets: GrowingList<MarketTerms>;
  /** Last result and what it was made of. Callers index each new one, which takes long with many markets. */
  #last: { readonly sources: readonly unknown[]; readonly markets: KnownMarkets } | undefined;
  /** Ids of delisted markets. */
  #goneIds: ReadonlySet<number> = new Set();
  /** Last answer of the history. */
  #formerList: Partial<exchangeHistory.FormerMarketList> = {};

  constructor(cluster: GatewayCluster) {
    this.#cluster = cluster;
    this.#listed = new CachedList(cluster, () => this.#load(), "exchange.markets");
    this.#all = new CachedList(
      cluster,
      async () => {
        // Trading must not wait for a history. A name that this list then lacks is looked up by `#delisted`.
        this.#formerList = await this.#former().catch(() => ({}));
        return this.#load();
      },
      "exchange.markets",
    );
    this.#assets = assetListOf(cluster);
    this.#markets = new GrowingList<MarketTerms>(
      async (page) =>
        (await cluster.query(ANONYMOUS, "exchange.markets", page, LOCAL)).body["markets"] as never,
      ({ marketId, symbol }) => [marketId, symbol],
    );
    this.#assetNames = assetUnit.open(cluster);
    this.#terms = new CurrentQuery(cluster, "exchange.market", (marketId) => ({ marketId }));
    const pages = new CurrentQuery(cluster, "exchange.markets", (afterId) => ({ afterId, pageSize: 1 }));
    this.#symbols = new SymbolResolver(this.#listed, {
      field: "market",
      search: (markets, name) => markets.market(name),
      symbolOf: ({ symbol }) => symbol,
      confirm: (market, name, consistency) => this.#confirm(market, name, consistency),
      hasGrown: ({ lastId }, consistency) =>
        andThen(pages.reply(lastId, consistency), (page) =>
          ((page?.["markets"] ?? []) as readonly MarketTerms[]).some(({ marketId }) => marketId > lastId),
        ),
    });
  }

  /**
   * Returns all markets, followed by the last delisted ones, because accounts have traded there. See `CachedList` and
   * `GrowingList` for their age.
   *
   * @param has false for a list that lacks what the caller looks for: it may be newer than the list, which is loaded again
   */
  async markets(has?: (markets: Markets) => boolean): Promise<Markets> {
    if (has === undefined) return this.cachedMarkets();
    const listed = await this.listedMarkets();
    return has(listed) ? listed : this.#all.passing(has);
  }

  /** Like `markets`, without a promise while the list is cached. */
  cachedMarkets(): Awaitable<Markets> {
    // `#listed` may have been loaded later, and a market that it has shown must not be missing here.
    return andThen(this.#all.from("cache"), () => this.#last!.markets);
  }

  /** Like `cachedMarkets`, without the history: of the delisted markets it has those that this gateway has seen. */
  listedMarkets(): Awaitable<Markets> {
    return this.#listed.from("cache");
  }

  /** Brings a market that was just created into the lists. */
  catchUp(consistency: Consistency): Awaitable<unknown> {
    return this.#symbols.catchUp(consistency);
  }

  async #load(): Promise<KnownMarkets> {
    const [markets, assets] = await Promise.all([this.#markets.load(), this.#assets.load()]);
    // An asset never changes, and its id is higher than all before it.
    const sources = [markets, assets.length, assets.at(-1)?.assetId, JSON.stringify(this.#formerList)];
    if (this.#last?.sources.every((source, at) => source === sources[at]) !== true) {
      this.#last = { sources, markets: this.#withFormer(Markets.of(markets, assets)) };
    }
    return this.#last.markets;
  }

  /** A market that has left the list stays known: the retry of a command that names it must get the first reply. */
  #withFormer(live: Markets): KnownMarkets {
    const known = [...(this.#last?.markets.all ?? []), ...formerMarketsOf(this.#formerList, live.assets)];
    const byId = new Map(known.map((market) => [market.marketId, market]));
    for (const { marketId } of live.all) byId.delete(marketId);
    const gone = [...byId.values()]
      .toSorted((one, other) => one.marketId - other.marketId)
      .slice(-GONE_MAX)
      .map(withoutRules);
    this.#goneIds = new Set(gone.map(({ marketId }) => marketId));
    return {
      lastId: live.all.reduce((last, { marketId }) => Math.max(last, marketId), 0),
      all: [...live.all, ...gone],
      assets: live.assets,
      asset: (name) => live.asset(name),
      market(name) {
        const isMeant = (market: Market): boolean => hasName(market, name);
        const former = gone.findLast(isMeant);
        return former === undefined || live.all.some(isMeant) ? live.market(name) : former;
      },
    };
  }

  /** Returns the last delisted markets; none if the node has no history. */
  async #former(
    page: exchangeHistory.FormerMarkets = {},
  ): Promise<Partial<exchangeHistory.FormerMarketList>> {
    const { body } = await this.#cluster
      .query(ANONYMOUS, "exchange.former-markets", page, LOCAL)
      .catch((error: unknown) => {
        // A history that cannot be asked may well know the market.
        if (error instanceof Problem && error.statusCode >= 500) throw error;
        return { body: {} };
      });
    return body;
  }

  /**
   * Returns a market with its present rules. A symbol that was delisted and listed again names the new market.
   * @throws RejectedError UNKNOWN_MARKET
   */
  async market(name: string | number): Promise<Market> {
    return this.currentMarket(name);
  }

  /** Like `market`, without a promise on the leader. */
  currentMarket(name: string | number, consistency: Consistency = "linearizable"): Awaitable<Market> {
    const orLater = (found: Market): Awaitable<Market> =>
      this.#goneIds.has(found.marketId) && String(found.marketId) !== String(name)
        ? this.#delisted(name).then(
            (last) => (last !== undefined && last.marketId > found.marketId ? last : found),
            () => found, // Without the history, this is the last market of the symbol that the node knows.
          )
        : found;
    const market = this.listedMarket(name, consistency);
    if (!(market instanceof Promise)) return orLater(market);
    return market.then(orLater, async (error: unknown) => {
      const delisted = error instanceof RejectedError ? await this.#delisted(name) : undefined;
      if (delisted === undefined) throw error;
      return delisted;
    });
  }

  /** Like `currentMarket`, among `listedMarkets`. */
  listedMarket(name: string | number, consistency: Consistency = "linearizable"): Awaitable<Market> {
    return this.#symbols.find(name, consistency);
  }

  /** Asks the history. A symbol finds one of the last delisted markets, and an id any. */
  async #delisted(name: string | number): Promise<Market | undefined> {
    const id = Number(name);
    const page = Number.isInteger(id) ? { beforeId: id + 1 } : {};
    const [former, { assets }] = await Promise.all([this.#former(page), this.listedMarkets()]);
    return formerMarketsOf(former, assets).findLast((market) => hasName(market, name));
  }

  #confirm(listed: Market, name: string | number, consistency: Consistency): Awaitable<Market | undefined> {
    const { marketId } = listed;
    if (this.#goneIds.has(marketId)) return String(marketId) === String(name) ? listed : undefined;
    return andThen(
      this.#terms.reply(marketId, consistency),
      (terms) => terms && this.#withTerms(listed, terms),
    );
  }

  #withTerms(listed: Market, reply: Fields): Market {
    const terms = reply as unknown as MarketTerms;
    let market = this.#current.get(listed);
    if (market?.terms !== terms) {
      market = new Market(terms, listed.base, listed.quote);
      this.#current.set(listed, market);
    }
    return market;
  }

  /** @throws RejectedError UNKNOWN_ASSET */
  async asset(name: string | number): Promise<Asset> {
    return this.#assetNames.named(name);
  }
}

const hasName = ({ marketId, symbol }: Market, name: string | number): boolean =>
  symbol === String(name).toUpperCase() || String(marketId) === String(name);

/** Gives a delisted market the terms that the history has of it. Callers tell it from a listed one by these. */
function withoutRules(market: Market): Market {
  if (!("openOrdersMax" in (market.terms as object))) return market;
  const { marketId, symbol, baseAssetId, quoteAssetId, lotSize, tickSize } = market.terms;
  const terms = { marketId, symbol, baseAssetId, quoteAssetId, lotSize, tickSize };
  return new Market(terms as MarketTerms, market.base, market.quote);
}
