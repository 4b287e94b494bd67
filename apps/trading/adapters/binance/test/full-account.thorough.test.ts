import { OPEN_ORDERS_MAX } from "@lockstep/domain/exchange/markets/market-rules";
import { expect, onTestFinished, test, vi } from "vitest";
import { ALICE, OPERATOR, startExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { fillAccount, longestIdOf, withNotes } from "../../../test/full-account.ts";
import { binance } from "../feature.ts";
import { BinanceClient } from "./binance-client.ts";

test("a bot lists and cancels all orders that it may have, without a query for each partly filled one", async () => {
  const { gateway, run, cluster } = await startExchangeInMemory(8, await binance.plugins!(), withNotes);
  onTestFinished(() => gateway.close());
  await fillAccount((path, body) => gateway.app.cluster.send(OPERATOR, path, body));
  const client = new BinanceClient(gateway, () => Math.floor(run.nowUs / 1_000));
  const queries = vi.spyOn(cluster, "query");

  const { body: open } = await client.signed(ALICE, "GET openOrders");
  expect(open.length).toBe(OPEN_ORDERS_MAX);
  expect(open[0]).toMatchObject({ clientOrderId: longestIdOf(0), status: "PARTIALLY_FILLED" });
  expect(queries.mock.calls.length).toBeLessThan(50);

  const { body: cancelled } = await client.signed(ALICE, "DELETE openOrders", { symbol: "BIGUSD" });
  expect(cancelled.length).toBe(OPEN_ORDERS_MAX);
});
