import { RejectedError } from "@lockstep/gateway/problem";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import { assetListOf } from "@lockstep/host/node/forms/asset-unit";
import { GrowingList } from "@lockstep/host/node/forms/growing-list";
import { CachedList } from "@lockstep/host/node/forms/cached-list";
import { type Asset, type exchangeHistory, Market, Markets, type MarketTerms } from "../client/index.ts";
import { formerMarketsOf } from "../client/market-lists.ts";

const LOCAL: ReadOptions = { consistency: "local" };

/** Markets and assets by name, as the gateway's node knows them. */
export class ReferenceData {
  readonly #cluster: GatewayCluster;
  readonly #cache: CachedList<Markets>;
  readonly #assets: GrowingList<Asset>;
  readonly #markets: GrowingList<MarketTerms>;
  /** Last result and what it was made of. Callers index each new one, which takes long with many markets. */
  #last: { readonly sources: readonly unknown[]; readonly markets: Markets } | undefined;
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

  async #load(): Promise<Markets> {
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

  #withFormer(live: Markets, former: Partial<exchangeHistory.FormerMarketList>): Markets {
    const gone = formerMarketsOf(former, live.assets);
    this.#goneIds = new Set(gone.map(({ marketId }) => marketId));
    return {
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
    try {
      return await this.#listed(name);
    } catch (error) {
      // The list has only the last delisted markets. Earlier ones are found by their ids.
      const id = Number(name);
      if (!(error instanceof RejectedError && Number.isInteger(id))) throw error;
      const [former, { assets }] = await Promise.all([this.#former({ beforeId: id + 1 }), this.markets()]);
      const market = formerMarketsOf(former, assets).at(-1);
      if (market?.marketId !== id) throw error;
      return market;
    }
  }

  async #listed(name: string | number): Promise<Market> {
    const search = (markets: Markets): Market => markets.market(name);
    const listed = await this.#cache.find("market", name, search);
    const isGone = this.#goneIds.has(listed.marketId);
    if (isGone && String(listed.marketId) === String(name)) return listed;
    try {
      if (!isGone) return await this.#present(listed);
    } catch (error) {
      if (!(error instanceof RejectedError && error.code === "UNKNOWN_MARKET")) throw error;
    }
    const market = await this.#cache.findAnew("market", name, search);
    return this.#goneIds.has(market.marketId) ? market : this.#present(market);
  }

  async #present({ marketId, base, quote }: Market): Promise<Market> {
    const { body } = await this.#cluster.query(ANONYMOUS, "exchange.market", { marketId }, LOCAL);
    return new Market(body as unknown as MarketTerms, base, quote);
  }

  /** @throws RejectedError UNKNOWN_ASSET */
  asset(name: string | number): Promise<Asset> {
    return this.#cache.find("asset", name, (markets) => markets.asset(name));
  }
}
