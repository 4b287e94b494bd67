import { afterEach, describe, expect, test } from "vitest";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { MARKET_RULES } from "../../testing/busy-market.ts";
import { type ExchangeInMemory, startExchangeInMemory } from "../exchange-in-memory.ts";
import { type Ask, askOver, TRANSPORTS } from "./orders-over-json.ts";

const own = { accountId: 2 };
const BID = { ...own, market: "BTC-USD", side: "buy", price: "60000", quantity: "0.01" };
const OFFER = { ...BID, accountId: 3, side: "sell" };
const CHANGE = { price: "61000", quantity: "0.01" };

let exchange: ExchangeInMemory;
let ask: Ask;
afterEach(() => exchange.gateway.close());

async function start(transport: (typeof TRANSPORTS)[number], version = 7): Promise<void> {
  exchange = await startExchangeInMemory(version);
  exchange.cluster.statusChanges = {
    hasClientSessions: true,
    activeVersions: { [exchangeContract.schemaId]: version },
  };
  ask = await askOver(transport, exchange);
}

describe.each(TRANSPORTS)("over %s", (transport) => {
  test.each([{}, { market: "BTC-USD" }])(
    "a filled order is closed for an amendment with %j",
    async (more) => {
      await start(transport);
      const { orderId } = await ask("place-order", BID);
      await ask("place-order", OFFER);
      const amended = await ask("amend-order", { ...own, orderId, ...CHANGE, ...more });
      expect(amended).toMatchObject({ code: "ORDER_CLOSED" });
    },
  );

  test("the retry of an amendment that has filled its order is the same command, with the same reply", async () => {
    await start(transport);
    await ask("place-order", { ...OFFER, price: CHANGE.price });
    const { orderId } = await ask("place-order", BID);
    const first = await ask("amend-order", { ...own, orderId, ...CHANGE }, "once");
    expect(first).toMatchObject({ status: "filled", price: "61000.00" });
    expect(await ask("amend-order", { ...own, orderId, ...CHANGE }, "once")).toEqual(first);
    const [sent, again] = exchange.cluster.submits.slice(-2);
    expect(again).toEqual(sent);
  });

  test.each([
    [7, "ORDER_IN_OTHER_MARKET"],
    [5, "OUT_OF_RANGE"],
  ])("at version %i, a market other than the order's is refused as %s", async (version, code) => {
    await start(transport, version);
    const terms = { baseAssetId: 2, quoteAssetId: 1, feeAccountId: 1, lotSize: 1_000_000, tickSize: 10 };
    await ask("create-market", { ...MARKET_RULES, ...terms, symbol: "OTHER" });
    const order = { ...own, orderId: (await ask("place-order", BID)).orderId };
    expect(await ask("amend-order", { ...order, ...CHANGE, market: "OTHER" })).toMatchObject({ code });
    expect(await ask("cancel-order", { ...order, market: "OTHER" })).toMatchObject({ code });
    const amended = await ask("amend-order", { ...order, ...CHANGE, market: "BTC-USD" });
    expect(amended).toMatchObject({ priceTicks: 61_000 });
    expect(await ask("cancel-order", { ...order, market: "BTC-USD" })).toMatchObject({ cancelled: "0.01" });
  });

  test("a retry by symbol gets the first reply after the market was delisted", async () => {
    await start(transport);
    const first = await ask("delist-market", { market: "BTC-USD" }, "once");
    expect(first).not.toHaveProperty("code");
    expect(await ask("delist-market", { market: "BTC-USD" }, "once")).toEqual(first);
  });
});

test("a gateway that never saw the order gives the retry of its amendment the same content", async () => {
  await start("HTTP");
  await ask("place-order", { ...OFFER, price: CHANGE.price });
  const { orderId } = await ask("place-order", BID);
  await ask("amend-order", { ...own, orderId, ...CHANGE }, "once");
  const gateway = await exchange.startGateway();
  const askOther = await askOver("HTTP", { ...exchange, gateway });
  await askOther("amend-order", { ...CHANGE, ...own, orderId }, "once");
  await askOther("amend-order", { ...own, orderId, ...CHANGE, price: "62000" }, "once");
  await gateway.close();
  const [sent, again, other] = exchange.cluster.submits.slice(-3).map(({ options }) => options.idempotency);
  expect(again).toEqual(sent);
  expect(other).not.toEqual(sent);
});
