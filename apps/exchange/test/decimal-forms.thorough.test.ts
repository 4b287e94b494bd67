import { Ajv2020 } from "ajv/dist/2020.js";
import { addCommands as addMarketCommands } from "@lockstep/trading/cli/market-commands";
import { addCommands as addTradingListCommands } from "@lockstep/trading/cli/trading-list-commands";
import { NamedCluster } from "@lockstep/cli/connection/named-cluster";
import { application } from "../application.ts";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { Command } from "commander";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import type { TestClient } from "../../../gateway/test/websocket-client.ts";
import {
  DEVELOPMENT_KEY,
  openWebSocket,
  startNodeInProcess,
} from "../../framework/host/test/node-in-process.ts";

let node: ApplicationNode;
let webSocket: TestClient;
beforeAll(async () => {
  node = await startNodeInProcess(application);
  webSocket = await openWebSocket(node);
});
afterAll(async () => {
  webSocket.webSocket.terminate();
  await node.stop();
});

/** @param body of a command; a query has none */
async function ask(
  path: string,
  body?: object | string,
): Promise<{ status: number; body: Record<string, unknown> }> {
  const response = await fetch(`${node.url}/v1/${path}`, {
    headers: { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" },
    ...(body === undefined ? {} : { method: "POST", body: JSON.stringify(body) }),
  });
  return { status: response.status, body: (await response.json()) as Record<string, unknown> };
}

const order = {
  accountId: 1,
  side: "buy",
  type: "limit",
  timeInForce: "goodTillCancelled",
  selfTradePrevention: "cancelNewest",
  postOnly: false,
};
const byNames = { ...order, market: "BTC-USD", price: "64500.00", quantity: "0.25" };

test("a field of the contract keeps its meaning where it has the name of an option", async () => {
  const created = await ask("accounts/create-asset", { code: "JPY", decimals: 0 });
  expect(created).toMatchObject({ status: 200, body: { assetId: expect.any(Number) } });
});

test("a market and an asset are known by name right after they were created", async () => {
  await ask("exchange/book?market=BTC-USD"); // The gateway keeps its list of markets for a second.
  const { assetId } = (await ask("accounts/create-asset", { code: "OIL", decimals: 0 })).body;
  expect(await ask("accounts/deposit", { accountId: 1, asset: "OIL", amount: 5 })).toMatchObject({
    status: 200,
  });
  const limits = {
    minimumQuantityLots: 1,
    maximumQuantityLots: 1_000,
    minimumNotional: 1,
    maximumNotional: 1_000_000,
  };
  const bands = {
    referencePriceTicks: 0,
    priceBandPpm: 0,
    openOrdersMax: 100,
    makerFeePpm: 0,
    takerFeePpm: 0,
  };
  const units = { baseAssetId: assetId, quoteAssetId: 1, feeAccountId: 1, lotSize: 1, tickSize: 1 };
  const market = { symbol: "OIL-USD", ...units, ...limits, ...bands };
  expect(await ask("exchange/create-market", market)).toMatchObject({ status: 200 });
  expect(await ask("exchange/book?market=oil-usd")).toMatchObject({
    status: 200,
    body: { market: "OIL-USD" },
  });

  // No request has named this asset, so only the new market can make the gateway look for it.
  const { assetId: baseAssetId } = (await ask("accounts/create-asset", { code: "GAS", decimals: 0 })).body;
  await ask("exchange/create-market", { ...market, symbol: "GAS-USD", baseAssetId });
  expect((await ask("exchange/market?market=GAS-USD")).body).toMatchObject({ baseAsset: "GAS" });
});

test("an order is placed, found, changed and cancelled by what people write", async () => {
  const placed = await ask("exchange/place-order", byNames);
  expect(placed).toMatchObject({
    status: 200,
    body: { status: "open", remainingLots: 25, remaining: "0.25", quoteAmountDecimal: "0.00" },
  });
  const { orderId } = placed.body;
  const found = await ask(`exchange/order?accountId=1&orderId=${String(orderId)}&decimals=true`);
  const both = { marketId: 2, market: "BTC-USD", priceTicks: 64_500, price: "64500.00" };
  expect(found.body).toMatchObject({ ...both, quantityLots: 25, quantity: "0.25" });

  const change = { accountId: 1, orderId, price: 64_400, quantity: "0.2" }; // The order determines the market.
  expect((await ask("exchange/amend-order", change)).body).toMatchObject({
    priceTicks: 64_400,
    quantityLots: 20,
  });
  expect((await ask("exchange/cancel-order", { accountId: 1, orderId })).body).toEqual({
    orderId,
    cancelledLots: 20,
    executedLots: 0,
  });
});

test("a query by a symbol is answered with decimals in its lists too", async () => {
  const { body } = await ask("exchange/book?market=btc/usd");
  expect((body["offers"] as object[])[0]).toEqual({
    priceTicks: 65_010,
    price: "65010.00",
    quantityLots: 10,
    quantity: "0.10",
    orderCount: 1,
  });
  const { balances } = (await ask("accounts/balances?accountId=1&decimals=true")).body;
  const dollars = { assetId: 1, asset: "USD", free: 100_000_000, freeDecimal: "1000000.00" };
  expect((balances as object[])[0]).toMatchObject(dollars);
});

test("a market is also found by its number as text, as URLs have it", async () => {
  expect((await ask("exchange/book?market=2")).body).toMatchObject({ marketId: 2, market: "BTC-USD" });
});

test.each([
  ["exchange/trades?marketId=BTC-USD", "an integer from 0 to 4294967295, or give market instead"],
  [
    "exchange/trades?market=BTC-USD&fromUs=yesterday",
    "a date, 2026-01-31, or a time with its zone, 2026-01-31T09:30:00Z, or microseconds since 1970, or give from instead",
  ],
  ["exchange/trades", "a value, or give market instead"],
  ["exchange/book?symbol=BTC-USD", "no such field; the fields are marketId, market, decimals"],
])("GET %s is refused with the form that people mean", async (path, expected) => {
  expect(await ask(path)).toMatchObject({ status: 400, body: { expected } });
});

test("an order to spend an amount needs no quantity", async () => {
  const order = "accountId=1&market=BTC-USD&side=buy&type=market&quoteAmountDecimal=1000";
  expect((await ask(`exchange/check-order?${order}`)).body).toMatchObject({
    executed: "0.01",
    quoteAmountDecimal: "650.10",
  });
});

test("a date is said and told as people write it", async () => {
  const until = { timeInForce: "goodTillDate", expiresAt: "2099-03-01T09:30+01:00" };
  const { orderId } = (await ask("exchange/place-order", { ...byNames, ...until })).body;
  const { body } = await ask(`exchange/order?accountId=1&orderId=${String(orderId)}&decimals=true`);
  const expiresAt = "2099-03-01T08:30:00.000000Z";
  expect(body).toMatchObject({ expiresAtUs: Date.parse(expiresAt) * 1_000, expiresAt });
  const refused = await ask("exchange/place-order", { ...byNames, ...until, expiresAt: "tomorrow" });
  expect(refused).toMatchObject({ status: 400, body: { code: "OUT_OF_RANGE", field: "expiresAt" } });
  expect((await ask("exchange/cancel-order", { accountId: 1, orderId: Number(orderId) })).status).toBe(200);
});

test("a table has a column for each form, with dates as spreadsheets know them", async () => {
  const { orderId } = (await ask("exchange/place-order", byNames)).body;
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  const url = `${node.url}/v1/exchange/open-orders?accountId=1&format=csv`;
  const [head, row] = (await (await fetch(`${url}&decimals=true`, { headers })).text()).split("\r\n");
  const cells = row!.split(",");
  const cell = (column: string): string | undefined => cells[head!.split(",").indexOf(column)];
  const shown = ["orderId", "market", "priceTicks", "price", "quantity", "placedAt"].map(cell);
  const date = expect.stringMatching(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/);
  expect(shown).toEqual([orderId, "BTC-USD", "64500", "64500.00", "0.25", date]);
  expect((await (await fetch(url, { headers })).text()).split(",")).not.toContain("price");
  await ask("exchange/cancel-order", { accountId: 1, orderId });
});

test("the documentation has both forms, an example for each parameter, and the events", async () => {
  const document = (await (await fetch(`${node.url}/docs/openapi.json`)).json()) as OpenApi;
  const operations = Object.values(document.paths).flatMap((path) => Object.values(path));
  const names = operations.map(({ operationId }) => operationId);
  expect(new Set(names).size).toBe(names.length);
  const { parameters = [] } = document.paths["/v1/exchange/candles"]!["get"]!;
  const examples = parameters.map(({ name, schema }) => [name, schema.example]);
  expect(Object.fromEntries(examples)).toMatchObject({ marketId: 1, interval: "second" });

  const order = document.paths["/v1/exchange/place-order"]!["post"]!;
  const ajv = new Ajv2020({ strict: false });
  expect(ajv.validate(order.requestBody!.content["application/json"].schema, byNames)).toBe(true);
  const { body } = await ask("exchange/place-order", byNames);
  const reply = order.responses["200"]!.content["application/json"].schema;
  expect(ajv.validate(reply, body) || ajv.errors).toBe(true);
  await ask("exchange/cancel-order", { accountId: 1, orderId: body["orderId"] });

  expect(document.tags.find(({ name }) => name === "exchange")!.description).toContain(
    "| `exchange.trades` | marketId |",
  );
  expect(document.components.schemas["exchange.trades.trade-executed"]).toMatchObject({
    properties: { priceTicks: { type: "integer" } },
  });
});

interface Content {
  readonly content: { readonly "application/json": { readonly schema: object } };
}

interface OpenApi {
  readonly paths: Record<string, Record<string, Operation>>;
  readonly tags: readonly { readonly name: string; readonly description: string }[];
  readonly components: { readonly schemas: Record<string, object> };
}

interface Operation {
  readonly operationId: string;
  readonly parameters?: readonly { readonly name: string; readonly schema: { readonly example?: unknown } }[];
  readonly requestBody?: Content;
  readonly responses: Record<string, Content>;
}

test("the command line tool speaks of an order in decimals from its placing to its end", async () => {
  const cluster = new NamedCluster(application, () => [{ url: [node.url], key: DEVELOPMENT_KEY }]);
  const log = vi.spyOn(console, "log").mockReturnValue();
  const lockstep = async (...args: string[]): Promise<string> => {
    const program = new Command();
    addMarketCommands(program, cluster);
    addTradingListCommands(program, cluster);
    await program.parseAsync(args, { from: "user" });
    return String(log.mock.lastCall![0]);
  };
  try {
    const placed = await lockstep("order", "BUY", "btc/usd", "0.25", "--price", "64500");
    const orderId = /^order (\d+): open, 0.00 executed for 0.00 USD, 0.25 open/.exec(placed)![1]!;
    expect(await lockstep("amend", orderId, "--quantity", "0.2")).toBe(
      `order ${orderId}: open, 0.20 at 64500.00, 0.20 open; it kept its place`,
    );
    expect(await lockstep("amend", orderId, "--price", "64400")).toContain("0.20 at 64400.00");
    expect(await lockstep("orders")).toMatch(
      new RegExp(String.raw`\d\d:\d\d:\d\d +${orderId} +BTC-USD +buy +limit +64400.00 +0.20 +0.00 +open`),
    );
    expect(await lockstep("cancel", orderId)).toBe(`order ${orderId}: 0.20 cancelled, 0.00 executed before`);
    expect(await lockstep("orders")).toBe("no orders");
    const waiting = await lockstep("order", "sell", "BTC-USD", "0.1", "--stop", "100");
    expect(waiting).toMatch(/^order \d+: waiting, 0.00 executed for 0.00 USD, 0.10 open/);
    expect(await lockstep("orders")).toMatch(/BTC-USD +sell +market +100.00 +0.10 +0.00 +waiting/);
    expect(await lockstep("cancel", "--all")).toBe("1 order cancelled");
  } finally {
    log.mockRestore();
  }
});

test("amounts are decimals of the asset that is named", async () => {
  const deposit = { accountId: 1, asset: "USD", amountDecimal: "10.50" };
  expect((await ask("accounts/deposit", deposit)).body["freeDecimal"]).toBe("1000010.50");
  expect((await ask("accounts/withdraw", deposit)).body["free"]).toBe(100_000_000);
});

test("small amounts come as JSON numbers, and large ones keep all their digits", async () => {
  const deposit = async (amount: string): Promise<unknown> => {
    const text = `{"accountId":1,"asset":"BTC","amountDecimal":${amount}}`;
    const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" };
    await fetch(`${node.url}/v1/accounts/deposit`, { method: "POST", headers, body: text });
    const { balances } = (await ask("accounts/balances?accountId=1")).body as { balances: Balance[] };
    return balances.find(({ assetId }) => assetId === bitcoin)!.free;
  };
  const bitcoin = Number((await ask("exchange/market?marketId=2")).body["baseAssetId"]);
  const before = Number(await deposit("0"));
  expect(await deposit("1e-7")).toBe(before + 10);
  expect(await deposit("0.0000001")).toBe(before + 20);
  expect(await deposit("12345678.12345678")).toBe(before + 20 + 1_234_567_812_345_678);
  await ask("accounts/withdraw", { accountId: 1, asset: "BTC", amountDecimal: "12345678.12345698" });
});

test("prices of tickets are said in decimals, also in a list, and 45.00 is never 45 cents", async () => {
  const show = (price: string): string =>
    `{"showId":700,"chartId":1,"assetId":1,"payeeAccountId":3,"name":"Hamlet","prices":[${[1, 2, 3, 4].map((category) => `{"category":${category},${price}}`).join()}]}`;
  const refused = await askText("ticketing/create-show", show('"price":45.00'));
  expect(refused).toMatchObject({ code: "OUT_OF_RANGE", value: "45.00" });
  expect(refused["expected"]).toContain("4500 for 45.00, or give priceDecimal instead");
  expect(await askText("ticketing/create-show", show('"priceDecimal":45.00'))).toHaveProperty("phase");
  const priceDecimal = "50.500";
  const prices = [1, 2, 3, 4].map((category) => ({ category, priceDecimal }));
  expect((await ask("ticketing/change-prices", { showId: 700, prices })).status).toBe(200);
  const { body } = await ask("ticketing/show?showId=700&decimals=true");
  expect((body["prices"] as object[])[0]).toMatchObject({ price: 5_050, priceDecimal: "50.50" });
});

interface Balance {
  readonly assetId: number;
  readonly free: number;
}

async function askText(path: string, body: string): Promise<Record<string, unknown>> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" };
  const response = await fetch(`${node.url}/v1/${path}`, { method: "POST", headers, body });
  return (await response.json()) as Record<string, unknown>;
}

test("the numeric form is answered as ever", async () => {
  const numbers = { ...order, marketId: 2, priceTicks: 60_000, quantityLots: 1 };
  const { body } = await ask("exchange/place-order", numbers);
  expect(body).toMatchObject({ remainingLots: 1 });
  expect(body).not.toHaveProperty("remaining");
  await ask("exchange/cancel-order", { accountId: 1, orderId: body["orderId"] });
});

describe("what means nothing is refused, and nothing is applied:", () => {
  test.each([
    [{ price: "64500.50" }, "price", "a multiple of 1.00, such as 64500.00 or 64501.00"],
    [{ quantity: "0.255" }, "quantity", "a multiple of 0.01, such as 0.25 or 0.26"],
    [
      { price: "64,500" },
      "price",
      "a decimal such as 585.33: “64,500” can be 64.500 or 64500: write it without the comma",
    ],
    [{ price: true }, "price", "text, such as 585.33 or BTC-USD"],
    [{ priceTicks: 64_500 }, "price", "priceTicks or price, not both"],
    [
      { market: undefined },
      "price",
      "the name of a market or an asset beside it; without one, say priceTicks",
    ],
  ])("%j", async (change, field, expected) => {
    const refused = await ask("exchange/place-order", { ...byNames, ...change });
    expect(refused).toMatchObject({ status: 400, body: { code: "OUT_OF_RANGE", field, expected } });
  });

  test("a decimal that is too large, without the advice to give a decimal", async () => {
    const { body } = await ask("exchange/place-order", { ...byNames, quantity: "99999999999" });
    expect(body).toMatchObject({ code: "OUT_OF_RANGE", expected: "an integer from 0 to 4294967295" });
  });

  test("a misspelt field, by its own name", async () => {
    const { status, body } = await ask("exchange/place-order", {
      ...byNames,
      market: undefined,
      markt: "BTC-USD",
    });
    expect([status, body["code"], body["field"]]).toEqual([400, "UNKNOWN_FIELD", "markt"]);
    expect(body["expected"]).toMatch(/^market, .*marketId/);
  });

  test("a market that is not there", async () => {
    const { status, body } = await ask("exchange/place-order", { ...byNames, market: "DOGE-USD" });
    expect([status, body["code"], body["field"]]).toEqual([404, "UNKNOWN_MARKET", "market"]);
    expect(body["detail"]).toContain("there are: AAPL-USD, BTC-USD, ETH-USD, SOL-USD");
  });

  test("another's order, by its price", async () => {
    const amend = { accountId: 1, orderId: "77", price: "1", quantity: "1" };
    expect((await ask("exchange/amend-order", amend)).body["code"]).toBe("UNKNOWN_ORDER");
  });
});

test("JSON within JSON has no fields, and is refused by its type", async () => {
  const body = JSON.stringify(byNames);
  expect(await ask("exchange/place-order", body)).toMatchObject({
    status: 400,
    body: { code: "WRONG_TYPE" },
  });
  const refused = await webSocket.ask({ id: 9, command: "exchange.place-order", body });
  expect(refused).toMatchObject({ type: "error", id: 9, error: { code: "WRONG_TYPE", field: "PlaceOrder" } });
});

test("a WebSocket takes and gives them as HTTP does", async () => {
  const placed = await webSocket.ask({ id: 1, command: "exchange.place-order", body: byNames });
  expect(placed).toMatchObject({
    type: "reply",
    id: 1,
    reply: { remainingLots: 25, remaining: "0.25" },
  });
  const body = { accountId: 1, decimals: true };
  const { reply } = await webSocket.ask({ id: 2, query: "exchange.open-orders", body });
  expect(reply.orders).toMatchObject([{ market: "BTC-USD", price: "64500.00", quantity: "0.25" }]);
  const refused = await webSocket.ask({ id: 3, query: "exchange.book", body: { market: "DOGE-USD" } });
  expect(refused).toMatchObject({ type: "error", id: 3, error: { code: "UNKNOWN_MARKET" } });
  await ask("exchange/cancel-all-orders", { accountId: 1 });
});
