import type { Consistency, Fields } from "@lockstep/gateway/http/field-forms";
import { RejectedError } from "@lockstep/gateway/problem";
import { andThen, type Awaitable } from "@lockstep/gateway/requests/awaitable";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import { assetListOf, assetUnit } from "@lockstep/host/node/forms/asset-unit";
import { GrowingList } from "@lockstep/host/node/forms/growing-list";
import { CachedList } from "@lockstep/host/node/forms/cached-list";
import { CurrentQuery } from "@lockstep/host/node/forms/current-query";
import { NameResolver } from "@lockstep/host/node/forms/name-resolver";
import type { UnitSource } from "@lockstep/host/node/forms/units";
import { type Asset, type exchangeHistory, Market, Markets, type MarketTerms } from "../client/index.ts";
import { formerMarketsOf } from "../client/market-lists.ts";

const LOCAL: ReadOptions = { consistency: "local" };

interface KnownMarkets extends Markets {
  /** Highest id of a listed market. */
  readonly lastId: number;
}

/** Markets and assets by name, as the gateway's node knows them. */
export class ReferenceData {
  readonly #cluster: GatewayCluster;
  readonly #cache: CachedList<KnownMarkets>;
  readonly #names: NameResolver<KnownMarkets, Market>;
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

  constructor(cluster: GatewayCluster) {
    this.#cluster = cluster;
    this.#cache = new CachedList(cluster, () => this.#load(), "exchange.markets");
    this.#assets = assetListOf(cluster);
    this.#markets = new GrowingList<MarketTerms>(
      async (page) =>
        (await cluster.query(ANONYMOUS, "exchange.markets", page, LOCAL)).body["markets"] as never,
      ({ marketId, symbol }) => [marketId, symbol],
    );
    this.#assetNames = assetUnit.open(cluster);
    this.#terms = new CurrentQuery(cluster, "exchange.market", (marketId) => ({ marketId }));
    const pages = new CurrentQuery(cluster, "exchange.markets", (afterId) => ({ afterId, pageSize: 1 }));
    this.#names = new NameResolver(this.#cache, {
      field: "market",
      search: (markets, name) => markets.market(name),
      nameOf: ({ symbol }) => symbol,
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
  markets(has: (markets: Markets) => boolean = () => true): Promise<Markets> {
    return this.#cache.passing(has);
  }

  /** Like `markets`, without a promise while the list is at hand. */
  cachedMarkets(): Awaitable<Markets> {
    return this.#cache.from("cache");
  }

  async #load(): Promise<KnownMarkets> {
    const [markets, assets, former] = await Promise.all([
      this.#markets.load(),
      this.#assets.load(),
      this.#former(),
    ]);
    // An asset never changes, and its id is higher than all before it.
    const sources = [markets, assets.length, assets.at(-1)?.assetId, JSON.stringify(former)];
    if (this.#last?.sources.every((source, at) => source === sources[at]) !== true) {
      this.#last = { sources, markets: this.#withFormer(Markets.of(markets, assets), former) };
    }
    return this.#last.markets;
  }

  #withFormer(live: Markets, former: Partial<exchangeHistory.FormerMarketList>): KnownMarkets {
    const gone = formerMarketsOf(former, live.assets);
    this.#goneIds = new Set(gone.map(({ marketId }) => marketId));
    return {
      lastId: live.all.reduce((last, { marketId }) => Math.max(last, marketId), 0),
      all: [...live.all, ...gone],
      assets: live.assets,
      asset: (name) => live.asset(name),
      market(name) {
        const isMeant = ({ marketId, symbol }: Market): boolean =>
          symbol === String(name).toUpperCase() || String(marketId) === String(name);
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
      .catch(() => ({ body: {} }));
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
    const market = this.#names.find(name, consistency);
    return market instanceof Promise ? market.catch((error: unknown) => this.#longGone(name, error)) : market;
  }

  /** The list has only the last delisted markets. Earlier ones are found by their ids. */
  async #longGone(name: string | number, error: unknown): Promise<Market> {
    const id = Number(name);
    if (!(error instanceof RejectedError && Number.isInteger(id))) throw error;
    const [former, { assets }] = await Promise.all([this.#former({ beforeId: id + 1 }), this.markets()]);
    const market = formerMarketsOf(former, assets).at(-1);
    if (market?.marketId !== id) throw error;
    return market;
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
