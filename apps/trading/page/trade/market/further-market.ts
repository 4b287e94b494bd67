import { effect } from "@preact/signals";
import { client } from "@lockstep/web/page/session/session.ts";
import { type LockstepClient, LockstepError } from "../../../client/index.ts";
import { markets, SHOWN_MARKETS_MAX } from "../../markets.ts";
import { selectedMarketId } from "./market-feed.ts";
import { LOOK_MS, notePhase, tickers } from "./market-list.tsx";

/** Loads the phase and the ticker of the selected market, if it is beyond those that the list loads. */
export function followFurtherMarket(): void {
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
    notePhase(marketId, (await from.query("exchange.market", { marketId })).phase);
    const [ticker] = (await from.query("exchange.tickers", { marketId })).tickers;
    if (ticker !== undefined) tickers.value = new Map(tickers.peek()).set(marketId, ticker);
  } catch (error) {
    // A lost connection has its own notice, and a delisted market leaves the list.
    if (!(error instanceof LockstepError)) throw error;
  }
}
