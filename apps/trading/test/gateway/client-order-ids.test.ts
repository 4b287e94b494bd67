import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { Message } from "../../../../gateway/test/websocket-client.ts";
import { orderNumberOf } from "../../adapters/order-numbers.ts";
import { type ExchangeInMemory, OPERATOR, startExchangeInMemory } from "../exchange-in-memory.ts";
import { type Ask, askOver, TRANSPORTS } from "./orders-over-json.ts";

const UUID = "0b0e7f0c-5d0e-4a8e-9f55-6c1f3f1d2a77";
const own = { accountId: 2 };
const IN_DECIMALS = { market: "BTC-USD", price: "60000", quantity: "0.02" };
const IN_TICKS = { marketId: 1, priceTicks: 60_000, quantityLots: 2 };
const BID = { ...own, ...IN_TICKS, side: "buy" };

describe.each(TRANSPORTS)("over %s", (transport) => {
  let exchange: ExchangeInMemory;
  let ask: Ask;
  beforeEach(async () => {
    exchange = await startExchangeInMemory(7);
    ask = await askOver(transport, exchange);
  });
  afterEach(() => exchange.gateway.close());

  test.each([
    ["decimals", IN_DECIMALS],
    ["ticks", IN_TICKS],
  ])("a UUID places, retries, finds, amends, replaces and cancels an order in %s", async (_form, terms) => {
    const named = { ...own, clientOrderId: UUID };
    const placed = await ask("place-order", { ...named, ...terms, side: "buy" });
    const { orderId } = placed;
    expect(placed).toMatchObject({ clientOrderId: UUID, status: "open" });
    expect("remaining" in placed).toBe(terms === IN_DECIMALS);
    expect(await ask("place-order", { ...named, ...terms, side: "buy" })).toEqual(placed);
    expect(await ask("order", named)).toMatchObject({ orderId, clientOrderId: UUID });
    expect(await ask("amend-order", { ...named, ...terms })).toMatchObject({ orderId });

    const replacement = { ...own, ...terms, side: "buy", ifCancelFails: "stop", clientOrderId: "second" };
    const replaced = await ask("replace-order", { ...replacement, cancelClientOrderId: UUID });
    expect(replaced).toMatchObject({ cancelledLots: 2, clientOrderId: "second" });
    const cancelled = await ask("cancel-order", { ...own, clientOrderId: "second" });
    expect(cancelled).toMatchObject({ orderId: replaced.orderId });
    expect((await ask("closed-orders", named)).orders).toMatchObject([{ orderId, clientOrderId: UUID }]);
  });

  test("lists have the text of an order that another API has placed, which its text cancels", async () => {
    const order = { ...BID, clientOrderId: orderNumberOf("x-1"), clientOrderName: "x-1" };
    await exchange.gateway.app.cluster.send(OPERATOR, "exchange.place-order", order);
    await ask("place-order", { ...BID, accountId: 3, side: "sell", quantityLots: 1 });
    const row = [{ clientOrderId: "x-1" }];
    expect((await ask("open-orders", own)).orders).toMatchObject(row);
    expect((await ask("fills", own)).fills).toMatchObject(row);
    expect(await ask("cancel-order", { ...own, clientOrderId: "x-1" })).toMatchObject({ cancelledLots: 1 });
  });

  test("the legs of a bracket take texts", async () => {
    const legs = { takeProfitPriceTicks: 61_000, stopPriceTicks: 59_000 };
    const ids = { clientOrderId: "entry", takeProfitClientOrderId: "profit", stopClientOrderId: "stop" };
    const { stopOrderId } = await ask("place-bracket", { ...BID, ...legs, ...ids });
    expect(await ask("order", { ...own, clientOrderId: "stop" })).toMatchObject({ orderId: stopOrderId });
    const { orders } = await ask("open-orders", own);
    expect(orders.map(({ clientOrderId }: Message) => clientOrderId).toSorted()).toEqual(Object.values(ids));
  });

  test.each([7, "7", "9007199254740991"])(
    "the number %j stays the id, whatever its order's name",
    async (id) => {
      const order = { ...BID, clientOrderId: id, clientOrderName: "seven" };
      expect(await ask("place-order", order)).toMatchObject({ clientOrderId: String(id) });
      expect((await ask("open-orders", own)).orders).toMatchObject([{ clientOrderId: String(id) }]);
    },
  );

  test.each([
    { clientOrderId: "" },
    { clientOrderId: "a b" },
    { clientOrderId: `${UUID}0` },
    { clientOrderId: "one", clientOrderName: "other" },
  ])("%j is refused", async (ids) => {
    const refused = await ask("place-order", { ...BID, ...ids });
    expect(refused).toMatchObject({ code: "OUT_OF_RANGE", field: "clientOrderId" });
  });
});
