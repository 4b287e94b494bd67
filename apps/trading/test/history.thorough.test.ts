import { beforeAll, expect, test } from "vitest";
import { command, query, rawQuery } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { type AskedNode, buy, history, type Row } from "./history-rows.ts";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

let node: AskedNode;
let url: string;
beforeAll(async () => {
  const running = await startNodeInProcess(application);
  await running.filled;
  ({ url } = running);
  node = {
    command: (path, body) => command(running.url, path, body),
    query: (path) => query(running.url, path),
  };
  return async () => {
    await running.stop();
    await stopProcesses();
  };
});

test("what was traded can be asked as soon as the order is answered", async () => {
  const orders = await buy(node, [3, 1, 2]);
  const { trades, fills, houseFills, candles } = await history(node);
  expect(trades.map(({ quantityLots, takerSide }) => [quantityLots, takerSide])).toEqual([
    [2, "buy"],
    [1, "buy"],
    [3, "buy"],
  ]);
  expect(fills.map(({ orderId, quoteAmount }) => ({ orderId, quoteAmount }))).toEqual(
    orders.map(({ orderId, quoteAmount }) => ({ orderId, quoteAmount })).reverse(),
  );
  expect(fills.every(({ feeAmount, liquidity }) => Number(feeAmount) > 0 && liquidity === "taker")).toBe(
    true,
  );
  expect(houseFills.map(({ quantityLots, liquidity }) => [quantityLots, liquidity])).toEqual([
    [2, "maker"],
    [1, "maker"],
    [3, "maker"],
  ]);
  expect(candles).toMatchObject([{ openTicks: 65_010, volumeLots: 6, tradeCount: 3 }]);
});

test("an order that the service has forgotten is told with all of its terms", async () => {
  const [{ orderId, quoteAmount, feeAmount }] = await buy(node, [2]);
  const { status, body } = await node.query(`exchange/order?accountId=1&orderId=${String(orderId)}`);
  const terms = {
    status: "filled",
    selfTradePrevention: "cancelNewest",
    postOnly: false,
    priceTicks: 65_010,
  };
  expect({ status, body }).toMatchObject({
    status: 200,
    body: { orderId, quoteAmount, feeAmount, ...terms },
  });
  const unknown = await rawQuery(url, "exchange/order?accountId=1&orderId=12345");
  expect(unknown.body).toMatchObject({ code: "UNKNOWN_ORDER" });
});

test("pages lead from the newest row to the oldest, and only an account's owner sees its fills", async () => {
  await buy(node, [1]);
  const tradeIds: unknown[] = [];
  let cursor: unknown = "";
  for (let page = 0; page < 3; page++) {
    const { body } = await node.query(`exchange/trades?marketId=2&pageSize=2${String(cursor)}`);
    tradeIds.push(...(body["trades"] as Row[]).map(({ tradeId }) => tradeId));
    expect("cursor" in body).toBe(page < 2);
    cursor = `&cursor=${String(body["cursor"])}`;
  }
  expect(tradeIds).toEqual(["5", "4", "3", "2", "1"]);

  const refused = async (path: string): Promise<unknown> => (await rawQuery(url, path)).body["code"];
  expect(await refused("exchange/trades?marketId=2&cursor=here")).toBe("BAD_CURSOR");
  expect(await refused("exchange/trades?marketId=2&pageSize=1001")).toBe("BAD_LIMIT");
  expect(await refused("exchange/fills?accountId=77")).toBe("UNKNOWN_ACCOUNT");
  expect(await refused("exchange/candles?marketId=2&interval=day&utcOffsetMinutes=7")).toBe("BAD_UTC_OFFSET");
});
