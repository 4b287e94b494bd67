import { BinanceError } from "../requests/binance-error.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { wantedSymbols } from "./wanted-symbols.ts";

/** `GET executionRules`: none, because a price band bounds orders and not their executions. */
export async function executionRules(request: BinanceRequest): Promise<object> {
  await wantedSymbols(request);
  return { symbolRules: [] };
}

/** `GET referencePrice`: refused as for Binance's markets without one. */
export async function referencePrice({ exchange, parameters }: BinanceRequest): Promise<never> {
  await exchange.marketOf(parameters.required("symbol"));
  throw new BinanceError(-2043, "This symbol doesn't have a reference price.");
}
