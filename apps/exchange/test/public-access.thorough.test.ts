import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { EveryRoute, type Sent } from "./every-route.ts";
import { type ApiKey, PUBLIC_URL, signedBy } from "../../framework/host/test/public-node.ts";

const JSON_BODY = { "content-type": "application/json" };
const FORM_BODY = { "content-type": "application/x-www-form-urlencoded" };

let node: EveryRoute;
beforeAll(async () => void (node = await EveryRoute.start()));
afterAll(() => node.stop());

async function ask(key: ApiKey, path: string, fields: object = {}): Promise<Record<string, unknown>> {
  const query = new URLSearchParams(fields as Record<string, string>).toString();
  return (await node.send({ key }, { method: "GET", path: `/v1/${path}`, query })).json();
}

async function send(key: ApiKey, path: string, fields: object): Promise<Record<string, unknown>> {
  const sent = { method: "POST", path: `/v1/${path}`, headers: JSON_BODY, body: JSON.stringify(fields) };
  return (await node.send({ key }, sent)).json();
}

describe("a key for one account of a shop", () => {
  /** Ids of what an account has. */
  type Customer = Readonly<Record<"accountId" | "holdId" | "ticketId" | "paymentId" | "orderId", unknown>>;
  let own: Customer;
  let other: Customer;
  let key: ApiKey;

  beforeAll(async () => {
    const shop = await node.principal("trader");
    const all = await node.key(shop);
    const { assetId } = await ask(all, "ticketing/show", { showId: 1 });
    const { quoteAssetId } = await ask(all, "exchange/market", { marketId: 1 });
    async function customer(): Promise<Customer> {
      const { accountId } = await node.operate("accounts.open-account", { ownerPrincipalId: shop });
      for (const each of [assetId, quoteAssetId]) {
        await node.operate("accounts.deposit", { accountId, assetId: each, amount: 10_000_000 });
      }
      const seat = { showId: 1, accountId, seatCount: 1, attributesAllowed: [], together: "row" };
      const hold = async (): Promise<unknown> =>
        (await send(all, "ticketing/hold-best-available", seat))["holdId"];
      const { firstTicketId: ticketId } = await send(all, "ticketing/buy-hold", { holdId: await hold() });
      const holdId = await hold();
      const { paymentId } = await send(all, "ticketing/request-payment", { holdId });
      const bid = { accountId, marketId: 1, side: "buy", priceTicks: 10_000, quantityLots: 100 };
      const { orderId } = await send(all, "exchange/place-order", bid);
      return { accountId, holdId, ticketId, paymentId, orderId };
    }
    [own, other] = [await customer(), await customer()];
    expect(Object.values(other)).not.toContain(undefined);
    key = await node.key(shop, { accounts: `${own.accountId as number}` });
  });

  test("gets nothing of another account from any query, whichever of its ids it names", async () => {
    const shown: string[] = [];
    for (const { kind, service, name, fields, example } of node.app.cluster.catalog.requests) {
      if (kind !== "query") continue;
      for (const accountId of [own.accountId, other.accountId]) {
        const ids = Object.entries({ ...other, accountId }).filter(([field]) => field in fields);
        const text = JSON.stringify(
          await ask(key, `${service}/${name}`, { ...example, ...Object.fromEntries(ids) }),
        );
        const isShown = Object.entries(other).some(([field, id]) =>
          text.includes(`"${field}":${JSON.stringify(id)},`),
        );
        // The book shows the ids of all orders, without their accounts. An empty list only repeats the question.
        if (isShown && name !== "book-orders" && !text.includes(":[]")) {
          shown.push(`${service}.${name}: ${text}`);
        }
      }
    }
    expect(shown).toEqual([]);
  });

  test.each([
    ["ticketing/ticket", "ticketId"],
    ["ticketing/ticket-code", "ticketId"],
    ["ticketing/hold", "holdId"],
    ["ticketing/payment", "paymentId"],
    ["ticketing/payment-page", "paymentId"],
  ] as const)("reads %s of its own account only", async (path, field) => {
    expect(await ask(key, path, { [field]: own[field] })).toMatchObject({ [field]: own[field] });
    expect(await ask(key, path, { [field]: other[field] })).toMatchObject({ code: "FORBIDDEN" });
  });

  test("lists only its own account", async () => {
    expect(await ask(key, "accounts/my-accounts")).toMatchObject({
      accounts: [{ accountId: own.accountId }],
    });
  });
});

describe("an operator's key with limits", () => {
  const expiresAtUs = (Date.now() + 86_400_000) * 1_000;
  const limits = { rights: ["operate", "read"], addresses: "10.0.0.0/8", expiresAtUs };
  let key: ApiKey;
  beforeAll(async () => void (key = await node.key(1, limits)));

  test("makes a key that can do less than itself", async () => {
    const made = await node.makeKey(key, {
      principalId: 1,
      ...limits,
      rights: ["read"],
      addresses: "10.1.0.0/16, 10.0.0.100",
      expiresAtUs: expiresAtUs - 1,
    });
    expect(made.json()).toMatchObject({ secret: expect.any(String) });
  });

  test.each([
    ["rights", ["read", "moveMoney"]],
    ["addresses", ""],
    ["addresses", "10.0.0.0/7"],
    ["addresses", "10.0.0.1;192.0.2.7"],
    ["addresses", "10.0.0.0/8;192.0.2.7"],
    ["addresses", "10.0.0.0/8 192.0.2.7"],
    ["expiresAtUs", 0],
    ["expiresAtUs", undefined],
    ["expiresAtUs", expiresAtUs + 1],
    ["expiresAtUs", "2099-01-01"],
  ])("makes no key whose %s are %j", async (field, value) => {
    const made = await node.makeKey(key, { principalId: 1, ...limits, [field]: value });
    expect(made.json()).toMatchObject({ code: "FORBIDDEN", field });
  });

  test("makes keys only for its own accounts", async () => {
    const maker = await node.key(1, { accounts: "1 4" });
    const statusFor = async (accounts: string): Promise<number> =>
      (await node.makeKey(maker, { principalId: 1, accounts })).statusCode;
    expect(await Promise.all(["4", "", "4 5", "4;5"].map(statusFor))).toEqual([200, 403, 403, 403]);
  });

  test("makes no key for a public key, which would work before it has its limits", async () => {
    const made = await node.makeKey(key, { principalId: 1, ...limits, publicKey: "…" });
    expect(made.json()).toMatchObject({ code: "FORBIDDEN" });
  });
});

describe("a signed form", () => {
  const path = "/staff/money/accounts/1";
  const body = "asset=1&amount=1";

  test("is refused if the signature leaves its body out", async () => {
    const headers = { ...FORM_BODY, ...signedBy(node.operator, "POST", path) };
    expect((await node.send({}, { method: "POST", path, headers, body })).statusCode).toBe(401);
  });

  test("is accepted once", async () => {
    const headers = { ...FORM_BODY, ...signedBy(node.operator, "POST", path, body) };
    const post = async (): Promise<number> =>
      (await node.send({}, { method: "POST", path, headers, body })).statusCode;
    expect([await post(), await post()]).toEqual([303, 401]);
  });
});

describe("behind a proxy", () => {
  const proxied = { "x-forwarded-for": "203.0.113.7" };
  const get = (path: string, headers: Record<string, string> = proxied): Sent => ({
    method: "GET",
    path,
    headers,
  });

  test("no answer to a visitor has an address of a node", async () => {
    const leaks: string[] = [];
    for (const { method, url } of node.routes()) {
      if (method !== "GET") continue;
      const answer = await node.send({}, get(url.replaceAll(/:\w+|\*/g, "1")));
      const text = JSON.stringify(answer.headers) + answer.body;
      if (node.addresses.some((address) => text.includes(address))) leaks.push(url);
    }
    expect(leaks).toEqual([]);
  });

  test.each(["/readyz", "/v1/cluster"])(
    "%s has the addresses for a key, and for a direct client",
    async (path) => {
      for (const answer of [
        await node.send({ key: node.operator }, get(path)),
        await node.send({}, get(path, {})),
      ]) {
        expect(answer.json()).toMatchObject({ members: [{ clientAddress: expect.any(String) }] });
      }
    },
  );

  test("a scraper that connects directly needs no key", async () => {
    expect((await node.send({}, get("/metrics", {}))).statusCode).toBe(200);
  });

  test("the public URL decides links and cookies, whatever the request names", async () => {
    const headers = { host: "10.0.0.1:8080", "x-forwarded-proto": "http" };
    const page = await node.send({}, { ...get("/shows/1", headers), query: "language=de" });
    const challenge = await node.send({}, { method: "POST", path: "/v1/session/passkey-challenge", headers });
    expect(page.body).toContain(`${PUBLIC_URL}/shows/1`);
    expect(page.body).not.toContain("10.0.0.1");
    expect([...page.cookies, ...challenge.cookies].map(({ secure }) => secure)).toEqual([true, true]);
  });
});
