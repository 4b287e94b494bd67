import { afterAll, beforeAll, expect, expectTypeOf, test } from "vitest";
import { DEVELOPMENT_KEY } from "../../../../gateway/test/test-gateway.ts";
import { type ExtendedApi, HttpClient, type LockstepApi, LockstepClient } from "../../client/index.ts";
import type { dailyLimit } from "../../extensions/daily-limit.ts";
import type { makerRebates } from "../../extensions/maker-rebates.ts";
import type { strategyId } from "../../extensions/strategy-id.ts";
import { type ExchangeInMemory, startExchangeInMemory } from "../exchange-in-memory.ts";
import { application as withExamples } from "../../extensions/application.ts";

type Api = ExtendedApi<LockstepApi, [typeof strategyId, typeof dailyLimit]>;

let exchange: ExchangeInMemory;
let url: string;
let clients: { http: HttpClient<Api>; webSocket: LockstepClient<Api> };
beforeAll(async () => {
  exchange = await startExchangeInMemory(4, [], withExamples);
  url = await exchange.gateway.listen({ host: "127.0.0.1", port: 0 });
  const options = { urls: [url], key: DEVELOPMENT_KEY };
  clients = { http: new HttpClient<Api>(options), webSocket: new LockstepClient<Api>(options) };
});
afterAll(async () => {
  clients.webSocket.close();
  await exchange.gateway.close();
});

const order = { accountId: 2, marketId: 1, side: "buy", priceTicks: 1_000, quantityLots: 1 } as const;
const get = (path: string): Promise<Response> =>
  fetch(url + path, { headers: { "x-lockstep-key": DEVELOPMENT_KEY } });

test.each(["http", "webSocket"] as const)("a rejection has its name, text and value over %s", async (way) => {
  const client = clients[way] as HttpClient<Api>;
  await client.command("daily-limit.set-daily-limit", { limit: 999 });
  const rejection = {
    code: "DAILY_LIMIT_EXCEEDED",
    status: 422,
    message: expect.stringContaining("The order exceeds the account's daily limit"),
    problem: { value: 999 },
  };
  const tagged = { ...order, customFields: { strategyId: 1 } };
  await expect(client.command("exchange.place-order", order)).rejects.toMatchObject(rejection);
  await expect(client.query("exchange.check-order", tagged)).rejects.toMatchObject(rejection);
  await client.command("daily-limit.set-daily-limit", { limit: 1_000_000 });
});

test("a custom field is typed, and comes back in events, the history and its CSV", async () => {
  const { http, webSocket } = clients;
  const seen: unknown[] = [];
  await new Promise((onImage) => {
    webSocket.subscribe(
      { channel: "exchange.orders", key: 2 },
      {
        onImage,
        onEvent: ({ event, body }) => event === "order-filled" && seen.push(body.customFields?.strategyId),
      },
    );
  });
  await webSocket.command("exchange.place-order", { ...order, customFields: { strategyId: 7 } });
  await http.command("exchange.place-order", { ...order, accountId: 3, side: "sell" });
  const { fills } = await http.query("exchange.fills", { accountId: 2 });
  expectTypeOf(fills[0]!.customFields?.strategyId).toEqualTypeOf<number | undefined>();
  expect(fills[0]!.customFields).toEqual({ strategyId: 7 });
  expect((await http.query("exchange.fills", { accountId: 3 })).fills[0]).not.toHaveProperty("customFields");
  await expect.poll(() => seen).toEqual([7]);
  const table = await (await get("/v1/exchange/fills?accountId=2&format=csv")).text();
  expect(table).toMatch(/,customFields\.strategyId,clientOrderName\r\n.*,7,\r\n$/);
});

test("the channel of an extension is typed", () => {
  type Channels = ExtendedApi<LockstepApi, [typeof makerRebates]>["channels"];
  expectTypeOf<keyof Channels["maker-rebates.events"]["events"]>().toEqualTypeOf<"tier-reached">();
});

test("a misspelt or wrong custom field is named", async () => {
  const { http } = clients;
  await expect(
    // @ts-expect-error The client knows the fields.
    http.command("exchange.place-order", { ...order, customFields: { strategy: 7 } }),
  ).rejects.toThrow(/customFields.strategy.*the custom fields are strategyId(?!,)/);
  await expect(
    // @ts-expect-error It knows their types, too.
    http.command("exchange.place-order", { ...order, customFields: { strategyId: "7" } }),
  ).rejects.toThrow("The custom field strategyId must be an integer from 0 to 4294967295");
});

test("forms and OpenAPI know the field and the rejections", async () => {
  const { fields } = await clients.http.query("exchange.order-fields", {});
  expect(fields).toMatchObject([
    { name: "strategyId", label: "Strategy", type: "integer", isRequired: false },
  ]);
  const { paths, tags } = (await (await get("/docs/openapi.json")).json()) as {
    paths: Record<string, object>;
    tags: object[];
  };
  const route = JSON.stringify(paths["/v1/exchange/place-order"]);
  expect(route).toContain('"strategyId":{"type":"integer"');
  expect(JSON.stringify(tags)).toContain("DAILY_LIMIT_EXCEEDED");
});
