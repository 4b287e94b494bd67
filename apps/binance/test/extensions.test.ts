import { expect, test } from "vitest";
import { ALICE, OPERATOR, startExchangeInMemory } from "../../trading/test/exchange-in-memory.ts";
import { application as withExamples } from "../../trading/extensions/application.ts";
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
