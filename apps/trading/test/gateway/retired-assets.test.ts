import { expect, onTestFinished, test } from "vitest";
import { DEVELOPMENT_KEY } from "../../../../gateway/test/test-gateway.ts";
import { startExchangeInMemory } from "../exchange-in-memory.ts";

test("old trades keep the decimals of a retired asset, while its code names the new one at once", async () => {
  const { gateway } = await startExchangeInMemory(5);
  onTestFinished(() => gateway.close());
  const send = async (path: string, payload?: object): Promise<unknown> => {
    const request = { url: `/v1/${path}`, headers: { "x-lockstep-key": DEVELOPMENT_KEY } };
    return (await gateway.app.inject(payload ? { ...request, method: "POST", payload } : request)).json();
  };
  const order = { market: "BTC-USD", price: "100", quantity: "10" };
  await send("exchange/place-order", { ...order, accountId: 2, side: "sell" });
  await send("exchange/place-order", { ...order, accountId: 3, side: "buy" });
  await send("exchange/delist-market", { marketId: 1 });
  await send("accounts/withdraw", { accountId: 3, asset: "BTC", amountDecimal: "20" });
  await send("accounts/retire-asset", { asset: "BTC" });
  await send("accounts/create-asset", { code: "BTC", decimals: 1 });

  expect(await send("accounts/deposit", { accountId: 3, asset: "BTC", amountDecimal: "1" })).toMatchObject({
    assetId: 3,
    free: 10,
  });
  expect(await send("exchange/fills?accountId=3&decimals=true")).toMatchObject({
    fills: [{ market: "BTC-USD", price: "100.00", quantity: "10.00" }],
  });
  expect(await send("accounts/statement?accountId=3&asset=BTC")).toMatchObject({ changes: [{ change: 10 }] });
  expect(await send("accounts/statement?accountId=3&assetId=2")).toMatchObject({ changes: { length: 3 } });
  expect(await send("exchange/tickers")).toEqual({ tickers: [] });
  expect(await send("exchange/tickers?marketId=1")).toMatchObject({ tickers: [{ lastTicks: 100 }] });
});
