import {
  type Asset,
  type exchangeHistory,
  type LockstepApi,
  type LockstepError,
  Market,
  Markets,
  type MarketTerms,
} from "@lockstep/trading/client";
import type { Requester } from "@lockstep/gateway/client";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { problemBody, RejectedError } from "@lockstep/gateway/problem";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import type { UnitName } from "./other-forms.ts";

type FormerMarket = exchangeHistory.FormerMarketList["markets"][number];

const LISTS = { market: "exchange.markets", asset: "accounts.assets" } as const;
const NO_NAMES = { markets: [], assets: [] } as never;
const AGE_MS_MAX = 1_000;
const LOCAL: ReadOptions = { consistency: "local" };

/** Markets and assets by name, as the gateway's node knows them; none for an application without such services. */
export class ReferenceData {
  /** The kinds that the application's services have. */
  readonly unitNames: readonly UnitName[];
  readonly #cluster: GatewayCluster;
  /** Ids of delisted markets. */
  #goneIds: ReadonlySet<number> = new Set();
  readonly #requester: Pick<Requester<LockstepApi>, "query">;
  #loaded: { readonly markets: Promise<Markets>; readonly atMs: number } | undefined;

  constructor(cluster: GatewayCluster) {
    this.#cluster = cluster;
    const paths = new Set(cluster.catalog.requests.map(({ service, name }) => `${service}.${name}`));
    this.unitNames = (["market", "asset"] as const).filter((name) => paths.has(LISTS[name]));
    this.#requester = {
      query: async (path, fields) =>
        paths.has(path) ? ((await cluster.query(ANONYMOUS, path, fields, LOCAL)).body as never) : NO_NAMES,
    };
  }

  /**
   * Returns all markets, at most a second old, followed by delisted ones, because accounts have traded there.
   *
   * @param has false for a list that lacks what the caller looks for: it may be newer than the list, which is loaded again
   */
  async markets(has: (markets: Markets) => boolean = () => true): Promise<Markets> {
    const markets = await this.#youngerThan(AGE_MS_MAX);
    return has(markets) ? markets : this.#youngerThan(0);
  }

  #youngerThan(ageMs: number): Promise<Markets> {
    const nowMs = performance.now();
    if (this.#loaded === undefined || nowMs - this.#loaded.atMs > ageMs) {
      this.#loaded = { markets: this.#load(), atMs: nowMs };
    }
    return this.#loaded.markets;
  }

  async #load(): Promise<Markets> {
    const [live, former] = await Promise.all([Markets.load(this.#requester), this.#former()]);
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
    const listed = await this.#known("market", name);
    const isGone = this.#goneIds.has(listed.marketId);
    if (isGone && String(listed.marketId) === String(name)) return listed;
    try {
      if (!isGone) return await this.#present(listed);
    } catch (error) {
      if (!(error instanceof RejectedError && error.code === "UNKNOWN_MARKET")) throw error;
    }
    const market = known("market", name, await this.#youngerThan(0));
    return this.#goneIds.has(market.marketId) ? market : this.#present(market);
  }

  async #present({ marketId, base, quote }: Market): Promise<Market> {
    const { body } = await this.#cluster.query(ANONYMOUS, "exchange.market", { marketId }, LOCAL);
    return new Market(body as unknown as MarketTerms, base, quote);
  }

  /** @throws RejectedError UNKNOWN_ASSET */
  asset(name: string | number): Promise<Asset> {
    return this.#known("asset", name);
  }

  /** Finds a name in the list, and loads the list again for a name that it lacks. */
  async #known<Kind extends "market" | "asset">(
    kind: Kind,
    name: string | number,
  ): Promise<ReturnType<Markets[Kind]>> {
    const markets = await this.#youngerThan(AGE_MS_MAX);
    try {
      return known(kind, name, markets);
    } catch {
      return known(kind, name, await this.#youngerThan(0));
    }
  }
}

/** @throws RejectedError with the known names, in the form of the service's own rejection */
function known<Kind extends "market" | "asset">(
  kind: Kind,
  name: string | number,
  markets: Markets,
): ReturnType<Markets[Kind]> {
  try {
    return markets[kind](name) as ReturnType<Markets[Kind]>;
  } catch (error) {
    const { code, message } = error as LockstepError;
    const title = "The service refused the request";
    throw new RejectedError(problemBody(code, 404, title, `${message}.`, { field: kind, value: name }));
  }
}
