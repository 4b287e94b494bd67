import { type LockstepApi, type Market, Markets, type Requester } from "@lockstep/client";
import type { GatewayClient } from "./gateway-client.ts";

/** All markets and assets, with the units in which people write prices, quantities and amounts. */
export function loadMarkets(client: GatewayClient): Promise<Markets> {
  return marketsFrom(async (path) => (await client.query<object>(path.replace(".", "/"))).body);
}

/** @param ask answers `exchange.markets` and `accounts.assets` */
export function marketsFrom(ask: (path: string) => Promise<object>): Promise<Markets> {
  return Markets.load({ query: ask } as Pick<Requester<LockstepApi>, "query">);
}

/** @param text its symbol, as `BTC-USD` or `btc/usd`, or its id. @throws LockstepError */
export function marketNamed(markets: Markets, text: string): Market {
  return markets.market(text);
}
