import { type ExchangeInMemory, startExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { binance } from "../feature.ts";

/** Starts the exchange in memory, with Binance's API. */
export async function startBinanceInMemory(activeVersion?: number): Promise<ExchangeInMemory> {
  return startExchangeInMemory(activeVersion, await binance.plugins!());
}
