import { OPEN_ORDERS_MAX } from "@lockstep/domain/exchange/markets/market-rules";
import { afterAll, beforeAll, expect, test } from "vitest";
import { DEVELOPMENT_KEY, type TestGateway } from "../../../../gateway/test/test-gateway.ts";
import { connect } from "../../../../gateway/test/websocket-client.ts";
import { HttpClient, LockstepClient } from "../../client/index.ts";
import { type ExchangeInMemory, OPERATOR, startExchangeInMemory } from "../exchange-in-memory.ts";
import { fillAccount, LONGEST_NOTE, longestIdOf, withNotes } from "../full-account.ts";

let exchange: ExchangeInMemory;
let options: { urls: string[]; key: string };
beforeAll(async () => {
  exchange = await startExchangeInMemory(8, [], withNotes);
  options = { urls: [await exchange.gateway.listen({ host: "127.0.0.1", port: 0 })], key: DEVELOPMENT_KEY };
  await fillAccount((path, body) => exchange.gateway.app.cluster.send(OPERATOR, path, body));
});
afterAll(() => exchange.gateway.close());

function expectAll(orders: readonly object[]): void {
  expect(orders.length).toBe(OPEN_ORDERS_MAX);
  expect(orders.at(-1)).toMatchObject({
    clientOrderId: longestIdOf(OPEN_ORDERS_MAX - 1),
    customFields: { note: LONGEST_NOTE },
  });
}

test("a client lists all orders that an account may have, with the longest ids and custom fields", async () => {
  const webSocket = new LockstepClient(options);
  expectAll((await new HttpClient(options).query("exchange.open-orders", { accountId: 2 })).orders);
  expectAll((await webSocket.query("exchange.open-orders", { accountId: 2 })).orders);
  webSocket.close();
});

test("a subscriber gets them as one snapshot, and is not taken for a slow reader", async () => {
  const client = await connect(exchange as unknown as TestGateway);
  await client.ask({ id: 1, subscribe: { channel: "orders", accountId: 2 } });
  expectAll((await client.next()).orders);
  expect(await client.ask({ id: 2, query: "exchange.market", body: { marketId: 2 } })).toMatchObject({
    id: 2,
  });
  client.webSocket.close();
});
