import type { PAGE_ROWS_MAX } from "@lockstep/domain/contract/history-page";
import type { IdPage } from "@lockstep/domain/contract/values/id-pages";
import { allRows } from "@lockstep/gateway/client/units/all-rows";
import type { exchangeHistory } from "./trading-api.ts";

type Tickers = exchangeHistory.TickerList["tickers"];

/** Repeated here, so that browsers need not load the history's contract. */
const PAGE_ROWS: typeof PAGE_ROWS_MAX = 1_000;

/** Reads the tickers of all markets. @param load sends `exchange.tickers` with these fields */
export function allTickers(load: (page: IdPage) => Promise<exchangeHistory.TickerList>): Promise<Tickers> {
  return allRows(
    async (page) => (await load(page)).tickers,
    (row) => row.marketId,
    PAGE_ROWS,
  );
}
