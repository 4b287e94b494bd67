import { createHmac } from "node:crypto";
import { once } from "node:events";
import { Connection, type OpenLink, type ServerMessage } from "@lockstep/gateway/client/requests/connection";
import { Signer } from "@lockstep/gateway/client/requests/credentials";
import { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import type { ApiKey } from "../../framework/host/test/public-node.ts";
import { everyHolder, has, type Holder, needs, type Rule } from "./credential-holders.ts";
import { type Credential, EveryRoute } from "./every-route.ts";

let node: EveryRoute;
let holders: Holder[];
beforeAll(async () => {
  node = await EveryRoute.start();
  holders = await everyHolder(node);
});
afterAll(() => node.stop());

const readers: Rule = (holder) => has(holder, "read");
const OFFICE = ["operator", "clerk"];

/** Rules of the channels, independent of their declarations. Each key is 1, which belongs to none of the holders. */
const TABLE: readonly (readonly [Rule, channels: string])[] = [
  [
    readers,
    `exchange.markets exchange.market-rules exchange.auctions exchange.corrections exchange.book-checks exchange.trades
      exchange.book exchange.top-of-book ticketing.shows access.fix-sessions accounts.assets`,
  ],
  // Whether there is such a thing is for the data to decide.
  [(holder) => readers(holder) && undefined, "exchange.book-orders ticketing.seats ticketing.queue"],
  [
    needs(["operator"], "read"),
    `accounts.balances accounts.withdrawals accounts.debts exchange.orders exchange.balances exchange.order-names
      exchange.worked-orders ticketing.payments customers.deposits customers.records`,
  ],
  [needs(OFFICE, "read"), "ticketing.books ticketing.customer"],
  [(holder) => needs(OFFICE, "read")(holder) && undefined, "ticketing.orders"],
  [needs([...OFFICE, "usher"], "read"), "ticketing.door"],
  // Another principal's events need an operator who may both read and operate.
  [
    (holder) => needs(["operator"], "read")(holder) && has(holder, "operate"),
    "access.access accounts.pay-outs",
  ],
];
const RULES = new Map(TABLE.flatMap(([rule, paths]) => paths.split(/\s+/).map((path) => [path, rule])));

/** Each value of `from`: none, the log's beginning, beyond its end, and of another log. */
const CURSORS = [{}, { from: "1.0" }, { from: "99999999.0" }, { from: "1.0", logId: "12345" }];
const OPTIONS = CURSORS.flatMap((cursor) => [cursor, { ...cursor, allEvents: true, intervalMs: 10 }]);

const WAYS: Readonly<Record<string, () => OpenLink>> = {
  "a WebSocket": () => Connection.open,
  "a local link": () => node.app.openLocalLink,
  "a gateway of two partitions": () => {
    const { cluster } = node.app;
    const logsOf = cluster.logsOf.bind(cluster);
    const spy = vi
      .spyOn(cluster, "logsOf")
      .mockImplementation((...of) => [...logsOf(...of), ...logsOf(...of)]);
    onTestFinished(() => spy.mockRestore());
    return Connection.open;
  },
};

/** Connection that keeps all that it receives. */
class Subscriber {
  readonly received: ServerMessage[] = [];
  closeReason: string | undefined;
  #send!: (message: object) => void;
  #wake = (): void => {};
  #lastId = 0;
  close!: () => void;

  /** @returns undefined if the login is refused */
  static async open(openLink: OpenLink, key: Partial<ApiKey>): Promise<Subscriber | undefined> {
    const subscriber = new Subscriber();
    const listener = {
      onMessage: (message: ServerMessage) => (subscriber.received.push(message), subscriber.#wake()),
      onBehind: () => {},
      onClose: (reason: string) => ((subscriber.closeReason = reason), subscriber.#wake()),
    };
    const signer = new Signer({ key: key.key ?? "", secret: key.secret });
    try {
      const link = await openLink(`http://${node.addresses[0]}`, signer, listener, "127.0.0.1");
      subscriber.#send = (message) => link.send(message);
      subscriber.close = () => link.close("done");
      return subscriber;
    } catch (error) {
      if (error instanceof LockstepError && [401, 403].includes(error.status ?? 0)) return undefined;
      throw error;
    }
  }

  /** Subscribes to the channels. @returns those that were not refused, or of which anything else arrived */
  async subscribe(channels: readonly string[], options: object, key = "1"): Promise<string[]> {
    this.received.length = 0;
    const ids = channels.map((channel) => {
      const hasKey = node.app.cluster.catalog.channel(channel)!.key !== undefined;
      this.#send({ id: ++this.#lastId, subscribe: { channel, ...(hasKey && { key }), ...options } });
      return this.#lastId;
    });
    await this.drain();
    await this.drain(); // The gateway repeats the query of a rejected snapshot.
    return channels.filter((channel, at) => {
      const isRefused = this.received.some(({ type, id }) => type === "error" && id === ids[at]);
      return !isRefused || this.dataOf(channel).length > 0;
    });
  }

  dataOf(channel: string): ServerMessage[] {
    return this.received.filter((each) => each["channel"] === channel && /^(image|events?)$/.test(each.type));
  }

  /** Waits for the answers to all earlier requests, or for the end. Queries are answered in order. */
  async drain(): Promise<void> {
    const id = ++this.#lastId;
    this.#send({ id, query: "accounts.assets" });
    while (this.closeReason === undefined && !this.received.some((each) => each["id"] === id)) {
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }
}

/** Returns the key with which a holder logs in: a browser gets that of its session from the gateway. */
async function keyOf(credential: Credential): Promise<Partial<ApiKey>> {
  const { key, headers = {} } = credential;
  if (headers["cookie"] === undefined) return key ?? { key: headers["x-lockstep-key"] ?? "" };
  const sent = { method: "GET", path: "/v1/session", headers: { "x-forwarded-proto": "https" } };
  return (await node.send(credential, sent)).json<{ session?: ApiKey }>().session ?? {};
}

/** Sends the plain request for a channel's snapshot. @returns undefined if it has none */
async function isSnapshotAllowed({ credential }: Holder, channel: string): Promise<boolean | undefined> {
  const { image, key } = node.app.cluster.catalog.channel(channel)!;
  if (image === undefined) return undefined;
  const query = key === undefined ? "" : `${key}=1`;
  const headers = { "x-forwarded-proto": "https" };
  return (await node.send(credential, { method: "GET", path: image.url, query, headers })).statusCode === 200;
}

test("every channel has a rule here", () => {
  expect([...RULES.keys()].toSorted()).toEqual(node.app.cluster.catalog.channelPaths.toSorted());
});

test.each(Object.keys(WAYS))(
  "through %s, every channel admits the credentials of its rule and of its snapshot, whatever the options",
  async (way) => {
    const openLink = WAYS[way]!();
    const channels = [...RULES.keys()];
    const wrong: string[] = [];
    for (const holder of holders) {
      const allowed = await Promise.all(channels.map((channel) => isSnapshotAllowed(holder, channel)));
      const subscriber = await Subscriber.open(openLink, await keyOf(holder.credential));
      for (const options of OPTIONS) {
        const admitted = (await subscriber?.subscribe(channels, options)) ?? [];
        for (const [at, channel] of channels.entries()) {
          const isAdmitted = admitted.includes(channel);
          if (![RULES.get(channel)!(holder), allowed[at]].includes(!isAdmitted)) continue;
          wrong.push(`${channel} ${JSON.stringify(options)} with ${holder.name}: admitted is ${isAdmitted}`);
        }
      }
      subscriber?.close();
    }
    expect(wrong.slice(0, 30)).toEqual([]);
  },
);

test("a binary WebSocket has no subscriptions", async () => {
  const socket = new WebSocket(`ws://${node.addresses[0]}/v1/ws`, "lockstep.sbe.v1");
  onTestFinished(() => socket.close());
  await once(socket, "open");
  socket.send(JSON.stringify({ id: 1, subscribe: { channel: "ticketing.books", from: "1.0" } }));
  const [data] = (await once(socket, "message")) as [Buffer];
  expect(data.toString()).toContain("UNKNOWN_TYPE");
});

/** Opens Binance's user stream. @returns the status of the answer, and all later events */
async function userStream({ key, secret }: ApiKey): Promise<{ status: number; events: string[] }> {
  const socket = new WebSocket(`ws://${node.addresses[0]}/ws-api/v3`);
  onTestFinished(() => socket.close());
  await once(socket, "open");
  const timestamp = Date.now();
  const signature = createHmac("sha256", secret).update(`apiKey=${key}&timestamp=${timestamp}`).digest("hex");
  const params = { apiKey: key, timestamp, signature };
  socket.send(JSON.stringify({ id: 1, method: "userDataStream.subscribe.signature", params }));
  const [data] = (await once(socket, "message")) as [Buffer];
  const events: string[] = [];
  socket.onmessage = (message) => events.push((JSON.parse(message.data as string) as BinanceEvent).event.e);
  return { status: (JSON.parse(data.toString()) as { status: number }).status, events };
}

interface BinanceEvent {
  readonly event: { readonly e: string };
}

test("Binance's user stream opens for the keys that may query the account, and for no other", async () => {
  for (const ownerPrincipalId of new Set(holders.flatMap(({ principalId }) => principalId ?? []))) {
    await node.operate("accounts.open-account", { ownerPrincipalId });
  }
  const outcomes = new Set<boolean>();
  for (const { name, credential } of holders.filter((holder) => holder.credential.key !== undefined)) {
    const { statusCode } = await node.send(credential, { method: "GET", path: "/api/v3/account" });
    const { status } = await userStream(credential.key!);
    expect(status === 200, name).toBe(statusCode === 200);
    outcomes.add(status === 200);
  }
  expect(outcomes.size).toBe(2);
});

const LOSSES: Readonly<Record<string, (keyId: string, principalId: number) => [string, object]>> = {
  "is revoked": (keyId) => ["access.revoke-api-key", { keyId }],
  "loses the right to read": (keyId) => ["access.limit-api-key", { keyId, rights: ["trade"] }],
  "is limited to another account": (keyId) => [
    "access.limit-api-key",
    { keyId, rights: ["read"], accounts: "999999" },
  ],
  "is limited to another address": (keyId) => [
    "access.limit-api-key",
    { keyId, rights: ["read"], addresses: "192.0.2.7" },
  ],
  "loses its role": (_keyId, principalId) => [
    "access.change-principal",
    { principalId, name: "former operator", roles: ["viewer"], isEnabled: true },
  ],
  "belongs to a disabled principal": (_keyId, principalId) => [
    "access.change-principal",
    { principalId, name: "former operator", roles: ["operator"], isEnabled: false },
  ],
};

// A key that may only read has the operator's role in its queries alone.
describe.each([{}, { rights: ["read"] }])("a subscribed operator's key with the limits %o", (limits) => {
  const cells = Object.keys(WAYS).flatMap((way) => Object.keys(LOSSES).map((loss) => [loss, way] as const));
  const deposit = (accountId: unknown): Promise<unknown> =>
    node.operate("accounts.deposit", { accountId, assetId: 1, amount: 1 });

  test.each(cells)("that %s gets no further event through %s", async (loss, way) => {
    const principalId = await node.principal("operator");
    const key = await node.key(principalId, limits);
    const subscriber = (await Subscriber.open(WAYS[way]!(), key))!;
    expect(await subscriber.subscribe(["accounts.balances"], {})).toEqual(["accounts.balances"]);
    subscriber.received.length = 0;
    await node.operate(...LOSSES[loss]!(key.key, principalId));
    await deposit(1);
    await subscriber.drain();
    expect(subscriber.dataOf("accounts.balances")).toEqual([]);
    expect(subscriber.closeReason).toContain("KEY_CHANGED");
  });

  test.each(Object.keys(LOSSES))("that %s gets no further event of Binance's user stream", async (loss) => {
    const principalId = await node.principal("operator");
    const { accountId } = await node.operate("accounts.open-account", { ownerPrincipalId: principalId });
    const key = await node.key(principalId, limits);
    const { events } = await userStream(key);
    await node.operate(...LOSSES[loss]!(key.key, principalId));
    await deposit(accountId);
    await vi.waitFor(() => expect(events).toEqual(["eventStreamTerminated"]));
  });
});
