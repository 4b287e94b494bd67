import { type Asset, Assets, type LockstepApi, type Requester } from "@lockstep/gateway/client";
import { findNamed } from "@lockstep/gateway/client/units/names";
import type { Market, MarketTerms } from "./market.ts";
import { allMarkets, marketsOf } from "./market-lists.ts";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";

/** All markets and assets of an exchange, by symbol, code or id. */
export class Markets {
  private constructor(
    readonly all: readonly Market[],
    readonly assets: readonly Asset[],
  ) {}

  static async load(client: Pick<Requester<LockstepApi>, "query">): Promise<Markets> {
    return Markets.of(...(await Promise.all([allMarkets(client), allAssets(client)])));
  }

  static of(markets: readonly MarketTerms[], assets: readonly Asset[]): Markets {
    return new Markets(marketsOf(markets, assets), assets);
  }

  /**
   * @param name symbol, as `BTC-USD`, `btc-usd` or `BTC/USD`, or id
   * @throws LockstepError UNKNOWN_MARKET with the known symbols
   */
  market(name: string | number): Market {
    return findNamed("market", name, this.all, ({ marketId, symbol }) => [marketId, symbol]);
  }

  /** @throws LockstepError UNKNOWN_ASSET with the known codes */
  asset(name: string | number): Asset {
    return new Assets(this.assets).asset(name);
  }
}
