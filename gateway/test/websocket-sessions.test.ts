import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import {
  AnswerKind,
  FLAG_FORWARD,
  FLAG_SEQUENCE,
  RequestKind,
  SUBPROTOCOL,
} from "../websocket/binary-frame.ts";
import {
  DEVELOPMENT_KEY,
  NOW_MS,
  signed,
  startTestGateway,
  STOCK,
  type TestGateway,
} from "./test-gateway.ts";
import { connect, type Message, stock, type TestClient } from "./websocket-client.ts";

const NAME = "0123456789abcdef";
let node: TestGateway;

beforeEach(async () => {
  node = await startTestGateway({ documentation: false, limits: { heartbeatIntervalMs: 60_000 } });
  node.cluster.statusChanges = { hasClientSessions: true };
  await node.gateway.listen({ host: "127.0.0.1", port: 0 });
});
afterEach(() => node.gateway.close());

async function open(protocols: string[] = []): Promise<TestClient> {
  const client = await connect(node, { "x-lockstep-key": DEVELOPMENT_KEY }, protocols);
  onTestFinished(() => client.webSocket.terminate());
  return client;
}

/** Collects so many answers, which may come in arrays. */
async function answersOf(client: TestClient, count: number): Promise<Message[]> {
  const answers: Message[] = [];
  while (answers.length < count) answers.push(...[await client.next()].flat());
  return answers;
}

const session = (acknowledged = 0, name = NAME): object => ({ id: 0, session: { name, acknowledged } });
const numbered = (sequence: unknown): object => ({ ...stock(1), sequence });

function item(kind: number, flags: number, id: number, payload: Uint8Array): Buffer {
  const bytes = Buffer.alloc((16 + payload.length + 7) & ~7);
  bytes.writeUInt32LE(16 + payload.length, 0);
  bytes.writeUInt16LE(kind + flags * 256, 4);
  bytes.writeBigUInt64LE(BigInt(id), 8);
  bytes.set(payload, 16);
  return bytes;
}

const sessionItem = item(RequestKind.Session, 0, 0, Buffer.concat([Buffer.alloc(8), Buffer.from(NAME)]));
const stockItem = (id: number, flags = FLAG_SEQUENCE): Buffer =>
  item(
    RequestKind.Command,
    flags,
    id,
    node.gateway.app.cluster.catalog.request("command", "kiosk.stock").encode(STOCK),
  );

test("a session goes on at another connection, in either protocol", async () => {
  const [json, binary] = [await open(), await open([SUBPROTOCOL])];
  expect(await json.ask(session())).toEqual({ type: "session", id: 0 });
  expect(await json.ask(numbered(7))).toMatchObject({ type: "reply", position: 1 });
  binary.webSocket.send(Buffer.concat([sessionItem, stockItem(7)]));
  const frame: Buffer = await binary.next();
  expect([frame[4], frame[24 + 4], frame.readUInt32LE(24 + 16)]).toEqual([
    AnswerKind.Session,
    AnswerKind.Reply,
    1,
  ]);
  const [first, second] = node.cluster.submits.map(({ options }) => options);
  expect(first).toMatchObject({ sequence: { number: 7, acknowledged: 0 } });
  expect(second).toEqual(first);
});

test.each([
  ["without a session", [], numbered(1), "NO_SESSION"],
  ["after a session with a short name", [session(), session(0, "a")], numbered(1), "NO_SESSION"],
  [
    "after a session with a misspelt member",
    [session(), { id: 0, session: { name: NAME, ack: 1 } }],
    numbered(1),
    "NO_SESSION",
  ],
  ["after a message without an id", [session(), { session: { name: NAME } }], numbered(1), "NO_SESSION"],
  ["that is acknowledged", [session(5)], numbered(5), "INVALID_PARAMETER"],
  ["that is text", [session()], numbered("1"), "INVALID_PARAMETER"],
  ["beside a key", [session()], { ...numbered(1), idempotencyKey: "k" }, "INVALID_PARAMETER"],
])("a sequence number %s is refused", async (_, before, command, code) => {
  const client = await open();
  for (const message of before) await client.ask(message);
  expect(await client.ask(command)).toMatchObject({ type: "error", id: 1, error: { code } });
  expect(node.cluster.submits).toEqual([]);
});

test("before the activation, sessions are not offered, and their commands are refused", async () => {
  const client = await open();
  const login = { id: 1, login: { key: DEVELOPMENT_KEY } };
  expect(await client.ask(login)).toHaveProperty("hasSessions", true);
  node.cluster.statusChanges = {};
  expect(await client.ask(login)).not.toHaveProperty("hasSessions");
  for (const message of [session(), numbered(1)]) {
    expect(await client.ask(message)).toMatchObject({ error: { code: "SESSIONS_UNAVAILABLE" } });
  }
});

test("each message of a batch is answered as if it had come alone", async () => {
  const client = await open();
  const tricky = { ...stock(2), body: { ...STOCK, note: '"],{\\' } };
  client.send(
    JSON.stringify([stock(1), tricky, { id: 3, command: "kiosk.none" }, { id: 4, ping: true }], null, 1),
  );
  const answers = await answersOf(client, 4);
  expect(answers.map(({ id, type }) => `${id} ${type}`)).toEqual(["1 reply", "2 reply", "3 error", "4 pong"]);
});

test.each([
  ["that does not end", `[${JSON.stringify(stock(1))},`],
  ["with text behind it", `[${JSON.stringify(stock(1))}] x`],
  ["of too many messages", JSON.stringify(Array.from({ length: 1_025 }, () => stock(1)))],
])("a batch %s is refused whole", async (_, text) => {
  const client = await open();
  client.send(text);
  expect(await client.next()).toMatchObject({ id: null, error: { code: "MALFORMED_FRAME" } });
  expect(node.cluster.submits).toEqual([]);
});

test("a JSON connection takes binary commands, and answers in binary once the client has the layouts", async () => {
  const client = await open();
  client.webSocket.send(
    Buffer.concat([sessionItem, stockItem(1), item(RequestKind.Command, 2, 2, Buffer.alloc(8))]),
  );
  expect(await answersOf(client, 2)).toMatchObject([
    { id: 1, type: "reply" },
    { id: 2, error: { code: "INVALID_MESSAGE" } },
  ]);
  expect(await client.ask({ id: 3, layouts: "kiosk.stock" })).toMatchObject({
    type: "layouts",
    path: "kiosk.stock",
  });
  client.webSocket.send(Buffer.concat([sessionItem, stockItem(4)]));
  expect(((await client.next()) as Buffer)[4]).toBe(AnswerKind.Reply);
});

test.each([[[]], [[SUBPROTOCOL]]])(
  "with the protocols %j, a follower passes on a command that asks for it",
  async (protocols) => {
    node.cluster.statusChanges = { hasClientSessions: true, role: "follower" };
    const client = await open(protocols);
    client.webSocket.send(Buffer.concat([sessionItem, stockItem(1, FLAG_SEQUENCE | FLAG_FORWARD)]));
    await client.next();
    expect(node.cluster.submits).toHaveLength(1);
  },
);

test.each([
  [true, 0, 14_000],
  [true, 5_000, 19_000],
  [false, 0, undefined],
])(
  "with sessions %s, the signature of a write %i ms ahead is needed for %s ms",
  async (hasClientSessions, aheadMs, neededMs) => {
    node.cluster.statusChanges = { hasClientSessions };
    const [url, payload] = ["/v1/kiosk/stock", JSON.stringify(STOCK)];
    const headers = signed("POST", url, payload, { timestampMs: NOW_MS + aheadMs });
    expect((await node.gateway.app.inject({ method: "POST", url, headers, payload })).statusCode).toBe(200);
    expect(node.cluster.submits[0].options.idempotency!.neededMs).toBe(neededMs);
  },
);

test("each numbered command follows the one before, but neither one that was refused for good, nor a later one", async () => {
  node.cluster.statusChanges = { hasClientSessions: true, keepsOrder: true };
  const client = await open();
  await client.ask(session());
  await client.ask(numbered(1));
  expect(await client.ask({ ...numbered(2), body: { unknown: 1 } })).toMatchObject({ type: "error" });
  await client.ask({ ...numbered(4), idempotencyKey: "own" });
  for (const number of [3, 5]) await client.ask(numbered(number));
  const sent = node.cluster.submits.map(({ options }) => options);
  expect(sent.map(({ sequence }) => `${sequence!.number} after ${sequence!.after}`)).toEqual([
    "1 after 0",
    "4 after 1",
    "3 after 0",
    "5 after 3",
  ]);
  expect(sent[1]!.idempotency).toBeDefined();
});

test("binary commands around a faulty one and a retry follow each other as if they had come alone", async () => {
  node.cluster.statusChanges = { hasClientSessions: true, keepsOrder: true };
  const client = await open();
  const faulty = item(RequestKind.Command, FLAG_SEQUENCE, 3, Buffer.alloc(8));
  client.webSocket.send(
    Buffer.concat([
      sessionItem,
      stockItem(1),
      stockItem(2),
      faulty,
      ...[4, 5, 2, 6].map((id) => stockItem(id)),
    ]),
  );
  expect((await answersOf(client, 7)).map(({ id }) => id)).toEqual([1, 2, 3, 4, 5, 2, 6]);
  expect(node.cluster.submits.map(({ options }) => options.sequence!.after)).toEqual([0, 1, 2, 4, 0, 2]);
});
