import { accessContract } from "@lockstep/domain/access/access-contract";
import { accessCodecs, accessService } from "@lockstep/domain/access/access-messages";
import { Access } from "@lockstep/domain/access/access-service";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { Role } from "@lockstep/domain/contract/context";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { createExchange } from "@lockstep/domain/exchange/exchange-service";
import type { LightMyRequestResponse } from "fastify";
import { pino } from "pino";
import { afterEach, beforeEach, expect, test } from "vitest";
import { accessKeySource } from "../access/access-keys.ts";
import type { KeyRight, LimitedCaller } from "../access/key-limits.ts";
import { SecretBox } from "../access/secret-box.ts";
import type { RequestEntry } from "../catalog.ts";
import { createGateway, type Gateway } from "../gateway.ts";
import { MemoryCluster } from "./memory-cluster.ts";
import { DEVELOPMENT_KEY, NOW_MS, OPERATOR, signed } from "./test-gateway.ts";

const ROLES = ["trader", "marketMaker", "operator", "viewer", "clerk", "usher", "organiser"] as const;
const RIGHTS = ["read", "trade", "moveMoney", "operate"] as const;

let cluster: MemoryCluster;
let gateway: Gateway;
let timestampMs = NOW_MS;

beforeEach(async () => {
  const ledger = new Ledger();
  cluster = new MemoryCluster(createAccounts(ledger), createExchange(ledger), accessService(new Access()));
  cluster.version = 3;
  gateway = await createGateway({
    protocols: [
      protocol(accountsContract, accountsCodecs),
      protocol(exchangeContract, exchangeCodecs),
      protocol(accessContract, accessCodecs),
    ],
    port: cluster,
    keySource: accessKeySource,
    secretBox: new SecretBox(new Uint8Array(32).fill(9)),
    developmentKeys: [{ key: DEVELOPMENT_KEY, principalId: 1, roles: OPERATOR }],
    documentation: false,
    trustProxy: ["127.0.0.1"],
    logger: pino({ level: "silent" }),
    now: () => NOW_MS,
  });
});
afterEach(() => gateway.close());

interface Key {
  readonly keyId: string;
  readonly secret: string;
}

async function operate(url: string, payload: object): Promise<LightMyRequestResponse> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  return gateway.app.inject({ method: "POST", url, payload, headers });
}

async function makeKey(principalId: number, roles: readonly string[], limits: object): Promise<Key> {
  await operate("/v1/access/create-principal", { principalId, roles, name: `Principal ${principalId}` });
  const made = await operate("/v1/keys", { principalId, ...limits });
  expect(made.json()).toMatchObject({ keyId: expect.any(String) });
  return made.json();
}

function send(key: Key, url: string, body?: object, address = "127.0.0.1"): Promise<LightMyRequestResponse> {
  const method = body === undefined ? "GET" : "POST";
  const payload = body === undefined ? "" : JSON.stringify(body);
  timestampMs++;
  const headers = signed(method, url, payload, { ...key, timestampMs });
  const from = { ...headers, "x-forwarded-for": address };
  return gateway.app.inject({ method, url, headers: from, ...(body === undefined ? {} : { payload }) });
}

interface Row {
  /** `all` for a key without limits. */
  readonly right: KeyRight | "all";
  /** Roles that may send the requests; "all" for every one. */
  readonly roles: readonly string[] | "all";
  /** Requests of each service. */
  readonly requests: Readonly<Record<string, string>>;
}

const TRADERS = ["trader", "marketMaker", "operator"];

/** Table of rights and roles, written by hand, with a place for each request. */
const TABLE: readonly Row[] = [
  {
    right: "trade",
    roles: TRADERS,
    requests: {
      exchange: `place-order amend-order replace-order place-bracket place-quote place-twap place-ladder
        cancel-order cancel-all-orders cancel-worked-order cancel-all-after cancel-on-disconnect connection-lost`,
    },
  },
  {
    right: "trade",
    roles: [...TRADERS, "viewer"],
    requests: { access: "open-fix-session record-fix-reports" },
  },
  { right: "moveMoney", roles: TRADERS, requests: { accounts: "transfer" } },
  { right: "moveMoney", roles: ["operator"], requests: { accounts: "deposit" } },
  { right: "moveMoney", roles: ["operator", "clerk"], requests: { accounts: "withdraw" } },
  {
    right: "operate",
    roles: ["operator"],
    requests: {
      accounts: "create-asset open-account suspend-account set-withdrawal-limit approve-withdrawal",
      exchange: `create-market change-market delist-market schedule-trading-hours cancel-trading-hours
        clear-trading-hours halt-market resume-market set-market-phase cancel-market-orders bust-trade
        set-account-terms halt-account`,
      access: "create-principal revoke-api-key revoke-all-api-keys end-browser-sessions",
    },
  },
  {
    right: "all",
    roles: ["operator"],
    requests: { access: "change-principal create-api-key limit-api-key link-identity" },
  },
  {
    right: "read",
    roles: "all",
    requests: {
      accounts: "balances assets account my-accounts withdrawal-limits",
      exchange: `order open-orders worked-orders book top-of-book book-orders markets market trading-hours auction
        account-terms`,
      access: "fix-reports",
    },
  },
  { right: "read", roles: TRADERS, requests: { exchange: "check-order" } },
  { right: "read", roles: ["operator", "viewer"], requests: { accounts: "conservation" } },
  {
    right: "read",
    roles: ["operator"], // Others read what is about themselves.
    requests: { access: "principal api-keys identities principal-by-subject principals identity" },
  },
  { right: "read", roles: [], requests: { access: "api-key browser-session" } }, // For gateways alone.
];
/** Commands that no key can send with any right: only gateways may, or people for themselves. */
const OF_PEOPLE = ["unlink-identity", "begin-browser-session", "end-browser-session"].map(
  (name) => `access.${name}`,
);

const ROWS: ReadonlyMap<string, Row> = new Map(
  TABLE.flatMap((row) =>
    Object.entries(row.requests).flatMap(([service, names]) =>
      names.split(/\s+/).map((name) => [`${service}.${name}`, row] as const),
    ),
  ),
);

test("the table of rights and roles has each request of the services", () => {
  const paths = gateway.app.cluster.catalog.requests.map(({ service, name }) => `${service}.${name}`);
  expect([...ROWS.keys(), ...OF_PEOPLE].toSorted()).toEqual(paths.toSorted());
});

test("a key may send a request if its principal has the role, and the key the right", async () => {
  const { cluster: served } = gateway.app;
  const source = accessKeySource(served);
  async function refuses(caller: LimitedCaller, { kind, service, name, example }: RequestEntry) {
    const path = `${service}.${name}`;
    const sent = kind === "query" ? served.query(caller, path, example) : served.send(caller, path, example);
    return sent.then(
      () => false,
      (error: { code?: string }) => error.code === "FORBIDDEN",
    );
  }
  const wrong: string[] = [];
  let cells = 0;
  for (const [at, role] of ROLES.entries()) {
    for (const right of [undefined, ...RIGHTS]) {
      const limits = right === undefined ? {} : { rights: [right] };
      const caller = (await source.find((await makeKey(100 + at, [role], limits)).keyId))!;
      for (const request of served.catalog.requests) {
        const path = `${request.service}.${request.name}`;
        const row = ROWS.get(path);
        if (row === undefined) continue;
        const isAllowed =
          (right === undefined || row.right === right) && (row.roles === "all" || row.roles.includes(role));
        if ((await refuses(caller, request)) === isAllowed) wrong.push(`${role}, ${right}: ${path}`);
        cells++;
      }
    }
  }
  expect(wrong).toEqual([]);
  expect(cells).toBeGreaterThan(1_500);
});

test("a refused command is in the log with its sender, and its answer has the reason", async () => {
  const key = await makeKey(7, ["trader"], { rights: ["read", "trade"] });
  const transfer = { accountId: 1, assetId: 1, amount: 5, toAccountId: 2 };
  const refused = await send(key, "/v1/accounts/transfer", transfer);
  expect(refused.json()).toMatchObject({
    status: 403,
    code: "FORBIDDEN",
    detail: expect.stringMatching(/moveMoney/),
  });
  expect(cluster.submits.at(-1)?.caller).toEqual({ principalId: 7, roles: 0 });
});

test("a key for one account uses no other, and reads public data", async () => {
  for (const code of ["USD", "BTC"]) await operate("/v1/accounts/create-asset", { code, decimals: 2 });
  for (const _ of [1, 2]) await operate("/v1/accounts/open-account", { ownerPrincipalId: 7 });
  const key = await makeKey(7, ["trader"], { accounts: "2" });
  const cancel = (accountId: number) => send(key, "/v1/exchange/cancel-all-orders", { accountId });
  expect((await cancel(2)).statusCode).toBe(200);
  expect((await cancel(1)).json()).toMatchObject({
    code: "FORBIDDEN",
    detail: expect.stringMatching(/only these accounts: 2/),
  });
  expect((await send(key, "/v1/accounts/balances?accountId=2")).statusCode).toBe(200);
  expect((await send(key, "/v1/accounts/balances?accountId=1")).statusCode).toBe(403);
  expect((await send(key, "/v1/exchange/markets")).statusCode).toBe(200);
});

test("a key is accepted only from its addresses, behind a proxy from the client's", async () => {
  const key = await makeKey(7, ["trader"], { addresses: "10.0.0.0/8, 2001:db8::/32" });
  const statusFrom = async (address: string): Promise<number> =>
    (await send(key, "/v1/exchange/markets", undefined, address)).statusCode;
  expect(await statusFrom("10.1.2.3")).toBe(200);
  expect(await statusFrom("::ffff:10.1.2.3")).toBe(200);
  expect(await statusFrom("2001:db8::7")).toBe(200);
  expect(await statusFrom("11.1.2.3")).toBe(403);
  expect(await statusFrom("2001:db9::7")).toBe(403);
});

test("a key whose limits are refused is revoked, and its secret never shown", async () => {
  await operate("/v1/access/create-principal", { principalId: 7, roles: ["trader"], name: "Ann" });
  const refused = await operate("/v1/keys", { principalId: 7, keyId: "bot", addresses: "example.org" });
  expect(refused.json()).toMatchObject({ code: "BAD_KEY_ADDRESSES" });
  const { body } = await gateway.app.cluster.query(
    { principalId: 1, roles: Role.Operator },
    "access.api-keys",
    { principalId: 7 },
  );
  expect(body["keys"]).toMatchObject([{ keyId: "bot", isRevoked: true }]);
});
