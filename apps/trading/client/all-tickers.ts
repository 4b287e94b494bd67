import type { PAGE_ROWS_MAX } from "@lockstep/domain/contract/history-page";
import type { exchangeHistory } from "./trading-api.ts";

type Tickers = exchangeHistory.TickerList["tickers"];

/** Repeated here, so that browsers need not load the history's contract. */
const PAGE_ROWS: typeof PAGE_ROWS_MAX = 1_000;

/** Reads the tickers of all markets. @param load sends `exchange.tickers` with these fields */
export async function allTickers(
  load: (page: { afterId?: number }) => Promise<exchangeHistory.TickerList>,
  page: { afterId?: number } = {},
): Promise<Tickers> {
  const { tickers } = await load(page);
  if (tickers.length < PAGE_ROWS) return tickers;
  return tickers.concat(await allTickers(load, { afterId: tickers.at(-1)!.marketId }));
}
