import { RejectedError } from "@lockstep/gateway/problem";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import { CachedList } from "@lockstep/host/node/forms/cached-list";
import { type Asset, type exchangeHistory, Market, Markets, type MarketTerms } from "../client/index.ts";

type FormerMarket = exchangeHistory.FormerMarketList["markets"][number];

const LOCAL: ReadOptions = { consistency: "local" };

/** Markets and assets by name, as the gateway's node knows them. */
export class ReferenceData {
  readonly #cluster: GatewayCluster;
  readonly #cache: CachedList<Markets>;
  /** Ids of delisted markets. */
  #goneIds: ReadonlySet<number> = new Set();

  constructor(cluster: GatewayCluster) {
    this.#cluster = cluster;
    this.#cache = new CachedList(cluster, () => this.#load());
  }

  /**
   * Returns all markets, at most a second old, followed by delisted ones, because accounts have traded there.
   *
   * @param has false for a list that lacks what the caller looks for: it may be newer than the list, which is loaded again
   */
  async markets(has: (markets: Markets) => boolean = () => true): Promise<Markets> {
    const markets = await this.#cache.youngerThan();
    return has(markets) ? markets : this.#cache.youngerThan(0);
  }

  async #load(): Promise<Markets> {
    const query = async (path: string, fields: object): Promise<never> =>
      (await this.#cluster.query(ANONYMOUS, path, fields, LOCAL)).body as never;
    const [live, former] = await Promise.all([Markets.load({ query }), this.#former()]);
    const assetOf = (id: number): Market["base"] => live.assets.find(({ assetId }) => assetId === id)!;
    const gone = former.map(
      (terms) => new Market(terms as MarketTerms, assetOf(terms.baseAssetId), assetOf(terms.quoteAssetId)),
    );
    this.#goneIds = new Set(gone.map(({ marketId }) => marketId));
    return {
      all: [...live.all, ...gone],
      assets: live.assets,
      asset: (name) => live.asset(name),
      market(name) {
        const isMeant = ({ marketId, symbol }: Market): boolean =>
          symbol === String(name).toUpperCase() || String(marketId) === String(name);
        const isLive = live.all.some(isMeant);
        return (isLive ? undefined : gone.findLast(isMeant)) ?? live.market(name);
      },
    };
  }

  /** Returns the delisted markets; none if the node has no history. */
  async #former(): Promise<readonly FormerMarket[]> {
    const { body } = await this.#cluster
      .query(ANONYMOUS, "exchange.former-markets", {}, LOCAL)
      .catch(() => ({ body: { markets: [] } }));
    return body["markets"] as unknown as readonly FormerMarket[];
  }

  /**
   * Returns a market with its present rules. A symbol that was delisted and listed again names the new market.
   * @throws RejectedError UNKNOWN_MARKET
   */
  async market(name: string | number): Promise<Market> {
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
