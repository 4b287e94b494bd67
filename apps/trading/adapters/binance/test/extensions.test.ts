import { expect, onTestFinished, test } from "vitest";
import { ALICE, BOB, OPERATOR, startExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { application as withExamples } from "../../../extensions/application.ts";
import { binance } from "../feature.ts";
import { BinanceClient } from "./binance-client.ts";

test("an extension's rejection arrives with its name and text", async () => {
  const { gateway, run } = await startExchangeInMemory(4, await binance.plugins!(), withExamples);
  await gateway.app.cluster.send(OPERATOR, "daily-limit.set-daily-limit", { limit: 1 });
  const client = new BinanceClient(gateway, () => Math.floor(run.nowUs / 1_000));
  const order = {
    symbol: "BTCUSD",
    side: "BUY",
    quantity: "1",
    type: "LIMIT",
    timeInForce: "GTC",
    price: "100",
  };
  const { body } = await client.signed(ALICE, "POST order", order);
  await gateway.close();
  expect(body).toEqual({ code: -2010, msg: expect.stringMatching(/^DAILY_LIMIT_EXCEEDED: .*daily limit/) });
});

test("custom fields go in as JSON, and come back wherever an order or its trade is shown", async () => {
  const { gateway, run } = await startExchangeInMemory(4, await binance.plugins!(), withExamples);
  onTestFinished(() => gateway.close());
  const client = new BinanceClient(gateway, () => Math.floor(run.nowUs / 1_000));
  const ask = async (route: string, fields: Record<string, string> = {}, who = ALICE): Promise<unknown> =>
    (await client.signed(who, route, { symbol: "BTCUSD", ...fields })).body;
  const order = { side: "BUY", quantity: "2", type: "LIMIT", timeInForce: "GTC", price: "100" };
  const [given, shown] = [{ customFields: '{"strategyId":7}' }, { customFields: { strategyId: 7 } }];
  expect(await ask("POST order", { ...order, ...given, newClientOrderId: "a" })).toMatchObject(shown);
  expect(await ask("POST order", { ...order, side: "SELL", quantity: "1" }, BOB)).not.toHaveProperty(
    "customFields",
  );
  for (const route of ["GET openOrders", "GET myTrades"]) expect(await ask(route)).toMatchObject([shown]);
  for (const route of ["GET order", "DELETE order", "GET order"]) {
    expect(await ask(route, { origClientOrderId: "a" })).toMatchObject(shown);
  }
  expect(await ask("GET allOrders")).toMatchObject([shown]);
  const legs = { aboveType: "LIMIT_MAKER", abovePrice: "120", belowType: "STOP_LOSS", belowStopPrice: "90" };
  await ask("POST orderList/oco", { side: "SELL", quantity: "1", ...legs, ...given });
  expect(await ask("GET openOrders")).toMatchObject([shown, shown]);
  for (const customFields of ["7", '{"strategyId":"x"}', '{"other":1}']) {
    const refusal = { msg: expect.stringMatching(/custom ?field/i) };
    expect(await ask("POST order", { ...order, customFields })).toMatchObject(refusal);
  }
});
