import { effect, signal } from "@preact/signals";
import { client } from "@lockstep/web/page/session/session.ts";
import { type exchangeHistory, type LockstepClient, LockstepError } from "../../../client/index.ts";
import { markets, SHOWN_MARKETS_MAX } from "../../markets.ts";
import { selectedMarketId } from "./market-feed.ts";
import { phases, tickers } from "./market-list.tsx";

const LOOK_MS = 2_000;

const ticker = signal<exchangeHistory.TickerList["tickers"][number]>();

/** Loads the phase and the ticker of the selected market, if it is beyond those that the list loads. */
export function followFurtherMarket(): void {
  // Each load of the list replaces all tickers.
  effect(() => {
    const own = ticker.value;
    if (own !== undefined && !tickers.value.has(own.marketId)) {
      tickers.value = new Map(tickers.value).set(own.marketId, own);
    }
  });
  effect(() => {
    const [from, marketId] = [client.value, selectedMarketId.value];
    const firstFurtherId = markets.value[SHOWN_MARKETS_MAX]?.marketId ?? Infinity;
    if (from === undefined || marketId < firstFurtherId) return undefined;
    void load(from, marketId);
    const timer = setInterval(() => !document.hidden && void load(from, marketId), LOOK_MS);
    return () => clearInterval(timer);
  });
}

async function load(from: LockstepClient, marketId: number): Promise<void> {
  try {
    const { phase } = await from.query("exchange.market", { marketId });
    phases.value = new Map(phases.peek()).set(marketId, phase);
    ticker.value = (await from.query("exchange.tickers", { marketId })).tickers[0];
  } catch (error) {
    // A lost connection has its own notice, and a delisted market leaves the list.
    if (!(error instanceof LockstepError)) throw error;
  }
}
