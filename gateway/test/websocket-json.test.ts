import { connect as connectSocket, type Socket } from "node:net";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { Outcome } from "../cluster-port.ts";
import type { FieldForms } from "../http/field-forms.ts";
import {
  DEVELOPMENT_KEY,
  signed,
  NOW_MS,
  startTestGateway,
  STOCK,
  type TestGateway,
  TRADER,
} from "./test-gateway.ts";
import { connect, sell, stock, type TestClient } from "./websocket-client.ts";

let test_: TestGateway;
let client: TestClient;

beforeEach(async () => {
  test_ = await startTestGateway({
    documentation: false,
    limits: { heartbeatIntervalMs: 20, recentEventsMax: 8 },
  });
  await test_.gateway.listen({ host: "127.0.0.1", port: 0 });
  client = await connect(test_);
});
afterEach(async () => {
  client.webSocket.terminate();
  await test_.gateway.close();
});

describe("requests", () => {
  test("a command and a query are answered with their id and position", async () => {
    expect(await client.ask(stock(1))).toEqual({
      type: "reply",
      id: 1,
      position: 1,
      name: "stocked",
      reply: { receiptId: "1", quantity: 10 },
    });
    expect(await client.ask({ id: "q", query: "kiosk.shelf", body: { shelfId: 1 } })).toEqual({
      type: "reply",
      id: "q",
      position: 1,
      name: "shelf-state",
      reply: { shelfId: 1, sequence: 1, quantity: 10 },
    });
  });

  test("requests are sent in the order in which they came, though one is in another form", async () => {
    const forms: FieldForms = {
      areIn: (_entry, fields) => "dozens" in fields,
      translate: async (_entry, { dozens, ...fields }) => {
        await new Promise((resolve) => setImmediate(resolve)); // It has to ask the cluster.
        return { fields: { ...fields, quantity: 12 * Number(dozens) }, answer: (reply) => reply };
      },
      describe: () => [],
    };
    const test = await startTestGateway({ documentation: false, forms: () => forms });
    try {
      await test.gateway.listen({ host: "127.0.0.1", port: 0 });
      const other = await connect(test);
      const stockDozens = (id: number, dozens: unknown): object => ({
        id,
        command: "kiosk.stock",
        body: { shelfId: 1, dozens, size: "small" },
      });
      for (const message of [
        stockDozens(1, 1),
        sell(2),
        stockDozens(3, "many"),
        stockDozens(4, 2),
        sell(5),
      ]) {
        other.send(message);
      }
      const answers = [];
      while (answers.length < 5) answers.push(await other.next());
      expect(answers).toMatchObject([
        { id: 1, reply: { quantity: 12 } },
        { id: 2, reply: { quantity: 11 } },
        { id: 3, error: { code: "OUT_OF_RANGE" } },
        { id: 4, reply: { quantity: 35 } },
        { id: 5, reply: { quantity: 34 } },
      ]);
      other.webSocket.terminate();
    } finally {
      await test.gateway.close();
    }
  });

  test("a rejection has its code and value", async () => {
    expect(await client.ask(sell(1, 77))).toMatchObject({
      type: "rejection",
      id: 1,
      position: 1,
      rejection: { code: "UNKNOWN_SHELF", value: 77, status: 404 },
    });
  });

  test("the same idempotency key again gets the first answer", async () => {
    const message = { ...stock(1), idempotencyKey: "a" };
    const first = await client.ask(message);
    expect(await client.ask(message)).toEqual(first);
  });

  test("an unknown outcome is reported as unknown", async () => {
    test_.cluster.nextOutcomes.push({ outcome: Outcome.Unknown });
    expect(await client.ask(stock(1))).toMatchObject({
      type: "error",
      id: 1,
      error: { code: "OUTCOME_UNKNOWN", retrySafe: false },
    });
  });

  test("a read says how fresh it must be", async () => {
    await client.ask({
      id: 1,
      query: "kiosk.shelf",
      body: { shelfId: 1 },
      consistency: "local",
      minPosition: 4,
    });
    expect(test_.cluster.queries[0].options).toMatchObject({ consistency: "local", minPosition: 4 });
  });

  test("on a follower a write is redirected to the leader's WebSocket and the connection closed", async () => {
    test_.cluster.statusChanges = { role: "follower", leaderGatewayUrl: "http://leader:8080" };
    expect(await client.ask(stock(3))).toEqual({ type: "redirect", id: 3, url: "ws://leader:8080/v1/ws" });
    expect(await client.whenClosed()).toEqual({ code: 4001, reason: "NOT_LEADER" });
    expect(test_.cluster.submits).toEqual([]);
  });
});

describe("bad input gets a named error and changes nothing", () => {
  test.each([
    ["text that is not JSON", "{", "MALFORMED_JSON", null],
    ["JSON that is no object", "[1]", "MALFORMED_FRAME", null],
    ["a message without an id", { command: "kiosk.stock" }, "MALFORMED_FRAME", null],
    ["an id that is an object", { id: {}, command: "kiosk.stock" }, "MALFORMED_FRAME", null],
    ["a message that wants nothing", { id: 1 }, "UNKNOWN_TYPE", 1],
    [
      "a message that wants two things",
      { id: 1, command: "kiosk.stock", query: "kiosk.shelf" },
      "UNKNOWN_TYPE",
      1,
    ],
    ["an unknown command", { id: 1, command: "kiosk.burn" }, "UNKNOWN_TYPE", 1],
    ["a query as a command", { id: 1, command: "kiosk.shelf" }, "UNKNOWN_TYPE", 1],
    [
      "an unknown field",
      { id: 1, command: "kiosk.stock", body: { ...STOCK, colour: 1 } },
      "UNKNOWN_FIELD",
      1,
    ],
    [
      "a negative number",
      { id: 1, command: "kiosk.stock", body: { ...STOCK, quantity: -1 } },
      "OUT_OF_RANGE",
      1,
    ],
    [
      "an idempotency key that is none",
      { id: 1, command: "kiosk.stock", body: STOCK, idempotencyKey: "" },
      "INVALID_IDEMPOTENCY_KEY",
      1,
    ],
    [
      "a misspelt idempotency key",
      { id: 1, command: "kiosk.stock", body: STOCK, idempotencykey: "a" },
      "UNKNOWN_FIELD",
      1,
    ],
    [
      "a command that says how to read",
      { id: 1, command: "kiosk.stock", body: STOCK, consistency: "local" },
      "UNKNOWN_FIELD",
      1,
    ],
    [
      "text for whether to forward",
      { id: 1, command: "kiosk.stock", body: STOCK, forward: "true" },
      "INVALID_PARAMETER",
      1,
    ],
    [
      "a field twice",
      `{"id":1,"command":"kiosk.stock","body":{"shelfId":1,"quantity":1,"quantity":2}}`,
      "MALFORMED_JSON",
      null,
    ],
    [
      "a misspelt interval",
      { id: 1, subscribe: { channel: "kiosk.shelf", key: "1", interval: 5 } },
      "UNKNOWN_FIELD",
      1,
    ],
    ["a misspelt login", { id: 1, login: { key: "dev", timeStamp: "1" } }, "UNKNOWN_FIELD", 1],
    ["an unknown channel", { id: 1, subscribe: { channel: "kiosk.prices" } }, "UNKNOWN_CHANNEL", 1],
    ["a channel without its key", { id: 1, subscribe: { channel: "kiosk.shelf" } }, "INVALID_PARAMETER", 1],
    [
      "a key for a channel without one",
      { id: 1, subscribe: { channel: "kiosk.till-bell", key: "1" } },
      "INVALID_PARAMETER",
      1,
    ],
    [
      "a place that is none",
      { id: 1, subscribe: { channel: "kiosk.shelf", key: "1", from: "x" } },
      "INVALID_PARAMETER",
      1,
    ],
    [
      "an interval that is none",
      { id: 1, subscribe: { channel: "kiosk.shelf", key: "1", intervalMs: -1 } },
      "INVALID_PARAMETER",
      1,
    ],
    [
      "unsubscribing from nothing",
      { id: 1, unsubscribe: { channel: "kiosk.shelf", key: "1" } },
      "NOT_SUBSCRIBED",
      1,
    ],
  ])("%s", async (_name, message, code, id) => {
    client.send(message);
    expect(await client.next()).toMatchObject({ type: "error", id, error: { code } });
    expect(test_.cluster.submits).toEqual([]);
    expect(await client.ask({ id: 2, ping: true })).toEqual({ type: "pong", id: 2 });
  });

  test("a binary frame on a connection that speaks JSON", async () => {
    client.webSocket.send(Buffer.alloc(32));
    expect(await client.next()).toMatchObject({ type: "error", id: null, error: { code: "UNKNOWN_TYPE" } });
  });

  test("a frame that is too large, and one that is much too large", async () => {
    client.send(JSON.stringify({ id: 1, ping: "x".repeat(1024 * 1024) }));
    expect(await client.next()).toMatchObject({ type: "error", error: { code: "BODY_TOO_LARGE" } });
    client.send(JSON.stringify({ id: 1, ping: "x".repeat(3 * 1024 * 1024) }));
    expect((await client.whenClosed()).code).toBe(1009);
  });

  test("half a frame, and bytes that are no frame", async () => {
    const half = await rawUpgrade(test_);
    half.socket.write(Buffer.from([0x81, 0xfe, 0x01])); // A masked text frame that ends in its header.
    half.socket.end();
    await half.ended;
    const nonsense = await rawUpgrade(test_);
    nonsense.socket.write(Buffer.from([0xff, 0xff, 0xff, 0xff]));
    const bytes = await nonsense.ended;
    expect(bytes.includes(Buffer.from([0x88, 0x02, 0x03, 0xea]))).toBe(true); // Close, 1002: protocol error.
    expect(test_.cluster.submits).toEqual([]);
    expect(await client.ask({ id: 2, ping: true })).toEqual({ type: "pong", id: 2 });
  });

  test("more unanswered requests than a connection may have", async () => {
    client.webSocket.terminate();
    await test_.gateway.close();
    test_ = await startTestGateway({ limits: { clientRequestsInFlightMax: 2 } });
    await test_.gateway.listen({ host: "127.0.0.1", port: 0 });
    client = await connect(test_);
    test_.cluster.isHeld = true;
    for (const id of [1, 2, 3]) client.send(stock(id));
    expect(await client.next()).toMatchObject({
      type: "error",
      id: 3,
      error: { code: "TOO_MANY_REQUESTS_IN_FLIGHT" },
    });
    test_.cluster.release();
    expect(await client.next()).toMatchObject({ type: "reply", id: 1 });
  });

  test("more images asked for than a connection may have unanswered requests", async () => {
    client.webSocket.terminate();
    await test_.gateway.close();
    test_ = await startTestGateway({ limits: { clientRequestsInFlightMax: 2 } });
    await test_.gateway.listen({ host: "127.0.0.1", port: 0 });
    client = await connect(test_);
    await client.ask(stock(1));
    test_.cluster.isHeld = true;
    const subscribe = (id: number): object => ({ id, subscribe: { channel: "kiosk.shelf", key: "1" } });
    for (const id of [2, 3]) {
      expect(await client.ask(subscribe(id))).toMatchObject({ type: "subscribed", id });
    }
    expect(await client.ask(subscribe(4))).toMatchObject({
      type: "error",
      id: 4,
      error: { code: "TOO_MANY_REQUESTS_IN_FLIGHT" },
    });
    test_.cluster.release();
    expect(await client.next()).toMatchObject({ type: "image", sequence: 1 });
    expect(await client.ask(subscribe(5))).toMatchObject({ type: "subscribed", id: 5 });
  });
});

describe("login", () => {
  test("without a key, nothing but a login is taken, and not for long", async () => {
    const stranger = await connect(test_, {});
    expect(await stranger.ask(stock(1))).toMatchObject({
      type: "error",
      id: 1,
      error: { code: "UNAUTHENTICATED" },
    });
    expect(await stranger.ask({ id: 2, subscribe: { channel: "kiosk.till-bell" } })).toMatchObject({
      error: { code: "UNAUTHENTICATED" },
    });
    stranger.webSocket.terminate();
    const hasty = await startTestGateway({ documentation: false, limits: { loginTimeoutMs: 50 } });
    await hasty.gateway.listen({ host: "127.0.0.1", port: 0 });
    const silent = await connect(hasty, {});
    expect(await silent.whenClosed()).toEqual({ code: 4002, reason: "UNAUTHENTICATED" });
    await hasty.gateway.close();
  });

  test("a login signs as the upgrade's headers would", async () => {
    const person = await connect(test_, {});
    const headers = signed("GET", "/v1/ws");
    const login = {
      key: "alice",
      timestamp: headers["x-lockstep-timestamp"],
      signature: headers["x-lockstep-signature"],
    };
    expect(await person.ask({ id: 1, login: { ...login, signature: "0".repeat(64) } })).toMatchObject({
      error: { code: "SIGNATURE_MISMATCH" },
    });
    expect(await person.ask({ id: 2, login })).toEqual({
      type: "loggedIn",
      id: 2,
      principalId: "7",
      takesBatches: true,
    });
    const thief = await connect(test_, {});
    expect(await thief.ask({ id: 1, login })).toMatchObject({ error: { code: "SIGNATURE_REPLAYED" } });
    thief.webSocket.terminate();
    await expect(connect(test_, headers)).rejects.toThrow("401");
    expect(await person.ask(stock(3))).toMatchObject({ type: "reply", id: 3 });
    expect(test_.cluster.submits[0].caller).toMatchObject({ principalId: 7, roles: TRADER });
    person.webSocket.terminate();
  });

  test("a connection speaks for one key: what it listens to is that one's", async () => {
    test_.keys.add("bob", "builder", 8, TRADER);
    const person = await connect(test_, signed("GET", "/v1/ws"));
    const loginOf = (key: string, secret: string): object => {
      const headers = signed("GET", "/v1/ws", "", { keyId: key, secret, timestampMs: NOW_MS + 1 });
      return { key, timestamp: headers["x-lockstep-timestamp"], signature: headers["x-lockstep-signature"] };
    };
    expect(await person.ask({ id: 1, login: loginOf("alice", "wonder") })).toMatchObject({
      type: "loggedIn",
    });
    expect(await person.ask({ id: 2, login: loginOf("bob", "builder") })).toMatchObject({
      type: "error",
      id: 2,
      error: { code: "FORBIDDEN" },
    });
    test_.keys.remove("alice");
    expect(await person.whenClosed()).toEqual({ code: 4002, reason: "KEY_CHANGED" });
  });

  test("whose key is revoked has to go, others stay", async () => {
    const person = await connect(test_, signed("GET", "/v1/ws"));
    await person.ask({ id: 1, ping: true });
    test_.keys.remove("bob");
    await person.ask({ id: 2, ping: true });
    test_.keys.remove("alice");
    expect(await person.whenClosed()).toEqual({ code: 4002, reason: "KEY_CHANGED" });
    expect(await client.ask({ id: 3, ping: true })).toMatchObject({ type: "pong" });
  });

  test("a key that is revoked while it is looked up opens nothing", async () => {
    const { keys } = test_;
    vi.spyOn(keys, "find").mockImplementationOnce(async (keyId) => {
      const found = keys.keys.get(keyId);
      keys.remove(keyId);
      return found;
    });
    await expect(connect(test_, signed("GET", "/v1/ws"))).rejects.toThrow("401");
  });

  test("signed headers at the upgrade, and wrong ones", async () => {
    const person = await connect(test_, signed("GET", "/v1/ws"));
    expect(await person.ask(stock(1))).toMatchObject({ type: "reply" });
    person.webSocket.terminate();
    await expect(connect(test_, { "x-lockstep-key": "mallory" })).rejects.toThrow("401");
  });
});

test("a client may miss a ping, and is gone when it answers none in time", async () => {
  const other = await startTestGateway({ limits: { pingIntervalMs: 200, pongTimeoutMs: 700 } });
  await other.gateway.listen({ host: "127.0.0.1", port: 0 });
  const alive = await connect(other);
  const connectedMs = performance.now();
  const silent = await rawUpgrade(other); // It reads, but never answers.
  await silent.ended;
  expect(performance.now() - connectedMs).toBeGreaterThan(700);
  expect(await alive.ask({ id: 1, ping: true })).toMatchObject({ type: "pong" });
  alive.webSocket.terminate();
  await other.gateway.close();
});

describe("closing", () => {
  test("clients get a notice and the answers under way, then the connection closes", async () => {
    test_.cluster.isHeld = true;
    client.send(stock(1));
    await client.ask({ id: 2, ping: true });
    const closing = test_.gateway.close();
    expect(await client.next()).toMatchObject({ type: "serverShutdown" });
    test_.cluster.release();
    expect(await client.next()).toMatchObject({ type: "reply", id: 1 });
    expect(await client.whenClosed()).toEqual({ code: 1001, reason: "SHUTTING_DOWN" });
    await closing;
  });

  test("a client that connects during the close is refused, and does not delay it", async () => {
    test_.cluster.isHeld = true;
    client.send(stock(1));
    await expect.poll(() => test_.cluster.submits.length).toBe(1); // For whose answer the close waits.
    const closing = test_.gateway.close();
    expect((await client.next()).type).toBe("serverShutdown");
    const late = await rawUpgrade(test_);
    await late.ended;
    test_.cluster.release();
    await closing;
  });
});

/** A WebSocket connection on which a test writes bytes. */
async function rawUpgrade({ gateway }: TestGateway): Promise<{ socket: Socket; ended: Promise<Buffer> }> {
  const address = gateway.app.server.address() as { port: number };
  const socket = connectSocket(address.port, "127.0.0.1");
  socket.write(
    `GET /v1/ws HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n` +
      `Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nX-Lockstep-Key: ${DEVELOPMENT_KEY}\r\n\r\n`,
  );
  const chunks: Buffer[] = [];
  socket.on("error", () => {}); // `close` follows.
  const ended = new Promise<Buffer>((resolve) => socket.on("close", () => resolve(Buffer.concat(chunks))));
  await Promise.race([new Promise((resolve) => socket.once("data", resolve)), ended]);
  socket.on("data", (chunk: Buffer) => chunks.push(chunk));
  socket.on("end", () => socket.end());
  return { socket, ended };
}
