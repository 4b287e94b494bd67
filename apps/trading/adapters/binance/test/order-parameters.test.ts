// Parameter names are from "Trading endpoints" in rest-api.md of github.com/binance/binance-spot-api-docs (a5e0bc3).
import { Role } from "@lockstep/domain/contract/context";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { ALICE, type ExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { spotEndpoints } from "../endpoints.ts";
import { ORDER_TYPE_NAMES } from "../orders/order-entry.ts";
import { BinanceClient, type Json } from "./binance-client.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

type Values = Readonly<Record<string, string>>;

let exchange: ExchangeInMemory;
let client: BinanceClient;
beforeAll(async () => {
  exchange = await startBinanceInMemory();
  client = new BinanceClient(exchange.gateway, () => Math.floor(exchange.run.nowUs / 1_000));
});
afterEach(() => send("DELETE openOrders", {}));
afterAll(() => exchange.gateway.close());

async function send(request: string, values: Values): Promise<Json> {
  exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + 1_000 }); // A signature is accepted once.
  return (await client.signed(ALICE, request, { symbol: "BTCUSD", ...values })).body;
}

const prefixed = (prefix: string, name: string): string =>
  prefix === "" ? name : prefix + name[0]!.toUpperCase() + name.slice(1);
const leg = (prefix: string, values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [prefixed(prefix, name), value]));

const BUY = { side: "BUY", quantity: "1.00" };
const MAKER = { type: "LIMIT_MAKER", price: "100.00" };
const STOP = { type: "STOP_LOSS", stopPrice: "200.00" };
const ORDER = { ...BUY, ...MAKER };
const OCO = { ...BUY, ...leg("above", STOP), ...leg("below", MAKER) };
const UNSUPPORTED = [
  "strategyId",
  "strategyType",
  "pegPriceType",
  "pegOffsetType",
  "pegOffsetValue",
  "unknown",
];

/** A well-formed request for each write, and the prefixes of its orders' parameters. */
const WRITES: Readonly<Record<string, readonly [Values, ...prefixes: string[]]>> = {
  "POST order": [ORDER],
  "POST order/test": [ORDER],
  "DELETE order": [{ orderId: "2" }],
  "POST order/cancelReplace": [{ ...ORDER, cancelReplaceMode: "ALLOW_FAILURE", cancelOrderId: "2" }],
  "PUT order/amend/keepPriority": [{ orderId: "2", newQty: "0.5" }],
  "DELETE openOrders": [{}],
  "POST order/oco": [{ ...BUY, price: "100", stopPrice: "200" }, "limit", "stop"],
  "POST orderList/oco": [OCO, "above", "below"],
  "POST orderList/oto": [{ ...leg("working", ORDER), ...leg("pending", ORDER) }, "working", "pending"],
  "POST orderList/otoco": [
    { ...leg("working", ORDER), ...leg("pending", OCO) },
    "working",
    "pendingAbove",
    "pendingBelow",
  ],
  "DELETE orderList": [{ orderListId: "1" }],
};

test.each(
  spotEndpoints.filter(({ access }) => access === "write").map(({ method, path }) => `${method} ${path}`),
)("%s rejects each unsupported parameter by name, and places nothing", async (request) => {
  const [values, ...prefixes] = WRITES[request]!;
  for (const name of ["", ...prefixes].flatMap((prefix) =>
    UNSUPPORTED.map((each) => prefixed(prefix, each)),
  )) {
    expect(await send(request, { ...values, [name]: "1" })).toEqual({
      code: -1104,
      msg: expect.stringContaining(`Not read: ${name}.`),
    });
  }
  expect(await send("GET openOrders", {})).toEqual([]);
});

const OPTIONAL: Values = {
  timeInForce: "FOK",
  price: "101.00",
  stopPrice: "201.00",
  icebergQty: "0.50",
  trailingDelta: "100",
  quoteOrderQty: "50.00",
  selfTradePreventionMode: "EXPIRE_BOTH",
};

test.each(ORDER_TYPE_NAMES)(
  "a %s order has each further parameter in its result, or is rejected",
  async (type) => {
    const order = {
      ...BUY,
      type,
      newOrderRespType: "RESULT",
      ...(type.includes("LIMIT") && { price: "100" }),
      ...(type.endsWith("LIMIT") && { timeInForce: "GTC" }),
      ...(/STOP|TAKE/.test(type) && { stopPrice: "200" }),
    };
    for (const [name, value] of Object.entries(OPTIONAL)) {
      const answer = await send("POST order", { ...order, [name]: value });
      expect(answer, name).toMatchObject(answer.code === undefined ? { [name]: value } : { code: -1106 });
    }
  },
);

test("a list is cancelled by two ids only if both are its own", async () => {
  const { orderListId } = await send("POST orderList/oco", { ...OCO, listClientOrderId: "mine" });
  const cancel = (listClientOrderId: string): Promise<Json> =>
    send("DELETE orderList", { orderListId, listClientOrderId });
  expect(await cancel("other")).toMatchObject({ code: -2039 });
  expect(await cancel("mine")).toMatchObject({ listOrderStatus: "ALL_DONE" });
});

test("a point is the decimal point, also before three digits", async () => {
  const order = await send("POST order", {
    ...ORDER,
    quantity: "1.500",
    price: "150.000",
    newOrderRespType: "RESULT",
  });
  expect([Number(order.origQty), Number(order.price)]).toEqual([1.5, 150]);
});

test("a rejected order is found by its newClientOrderId, and an order of a list by its own", async () => {
  await send("POST order", { ...ORDER, quantity: "900.00", price: "60000.00", newClientOrderId: "too-dear" });
  const ids = { belowClientOrderId: "below", aboveClientOrderId: "above" };
  await send("POST orderList/oco", { ...OCO, ...ids, belowPrice: "1.00" });
  const caller = { principalId: ALICE.principalId, roles: Role.Trader };
  for (const [clientId, code] of [
    ["too-dear", "INSUFFICIENT_FUNDS"],
    ["below", "BAD_NOTIONAL"],
  ]) {
    const { body } = await exchange.gateway.app.cluster.query(caller, "history.rejections", { clientId });
    expect(body["rejections"]).toMatchObject([{ clientId, code }]);
  }
});
