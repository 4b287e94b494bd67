import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { application } from "../application.ts";
import { order } from "./demo-order.ts";

afterEach(stopProcesses);

test("orders that were answered are there after kill -9, and a retry of one gets the first answer", async () => {
  const node = await NodeProcess.start({ application });
  const markets = (await node.query("exchange/markets")).body["markets"] as { symbol: string }[];
  expect(markets.map(({ symbol }) => symbol)).toEqual(["AAPL-USD", "BTC-USD", "ETH-USD", "SOL-USD"]);

  const key = { "idempotency-key": "one-order" };
  const first = await node.command("exchange/place-order", order({}), key);
  expect(first).toMatchObject({ status: 200, body: { status: "filled", executedLots: 3 } });
  const again = await node.command("exchange/place-order", order({}), key);
  expect(again).toEqual(first);
  const resting = await Promise.all(
    Array.from({ length: 20 }, (_, nth) =>
      node.command("exchange/place-order", order({ priceTicks: 60_000 + nth, clientOrderId: `${nth + 1}` })),
    ),
  );
  const before = await facts(node);
  expect(before.market["tradeCount"]).toBe(1);
  expect(before.orders).toHaveLength(20);

  await node.kill();
  const restarted = await node.startAgainInProcess();
  expect(await facts(restarted)).toEqual(before);
  expect(await restarted.command("exchange/place-order", order({}), key)).toEqual(first);
  for (const [nth, { body }] of resting.entries()) {
    const retried = order({ priceTicks: 60_000 + nth, clientOrderId: `${nth + 1}` });
    expect((await restarted.command("exchange/place-order", retried)).body).toEqual(body);
  }
  expect(await facts(restarted)).toEqual(before);
});

/** Collects the data about the developer's trading that a client can see. */
async function facts(node: NodeProcess) {
  const [market, orders, balances, book] = await Promise.all([
    node.query("exchange/market?marketId=2"),
    node.query("exchange/open-orders?accountId=1"),
    node.query("accounts/balances?accountId=1"),
    node.query("exchange/book?marketId=2"),
  ]);
  return {
    market: market.body,
    orders: orders.body["orders"],
    balances: balances.body,
    book: book.body,
  };
}
