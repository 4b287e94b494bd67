import { expect, test } from "vitest";
import { allTickers } from "../../client/all-tickers.ts";
import type { exchangeHistory } from "../../client/index.ts";

test.for([0, 999, 1_000, 2_001])("the tickers of %i markets are read to the last page", async (count) => {
  const all = Array.from({ length: count }, (_, nth) => ({ marketId: 2 * nth + 1 }));
  const load = async ({ afterId = 0 }): Promise<exchangeHistory.TickerList> =>
    ({ tickers: all.filter(({ marketId }) => marketId > afterId).slice(0, 1_000) }) as never;
  expect(await allTickers(load)).toEqual(all);
});
