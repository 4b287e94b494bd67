import { EventEmitter, once } from "node:events";
import type { AddressInfo, Socket } from "node:net";
import { connect } from "node:net";
import { PassThrough } from "node:stream";
import type { LightMyRequestResponse } from "fastify";
import { afterEach, describe, expect, test } from "vitest";
import { WebSocket } from "ws";
import type { GatewayOptions } from "../gateway.ts";
import type { GatewayPlugin } from "../gateway-plugin.ts";
import { defaultLimits } from "../limits.ts";
import { DEVELOPMENT_KEY, NOW_MS, signed, startTestGateway, type TestGateway } from "./test-gateway.ts";

let test_: TestGateway;
let port: number;
const closers: (() => void)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0)) close();
  await test_.gateway.close();
});

async function start(options: Partial<GatewayOptions> = {}): Promise<void> {
  test_ = await startTestGateway({ documentation: false, ...options });
  await test_.gateway.listen({ host: "127.0.0.1", port: 0 });
  ({ port } = test_.gateway.app.server.address() as AddressInfo);
}

async function webSocket(headers: Record<string, string> = {}): Promise<WebSocket> {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/v1/ws`, { headers });
  closers.push(() => socket.terminate());
  await once(socket, "open");
  return socket;
}

function answerTo(socket: WebSocket, id: number | null): Promise<{ readonly type: string }> {
  return new Promise((resolve, reject) => {
    socket.on("close", (code) => reject(new Error(`closed with ${code}`)));
    socket.on("message", (data: Buffer) => {
      const message = JSON.parse(data.toString()) as { id?: unknown; type: string };
      if (message.id === id) resolve(message);
    });
  });
}

function ask(socket: WebSocket, message: object): Promise<{ readonly type: string }> {
  socket.send(JSON.stringify({ id: 1, ...message }));
  return answerTo(socket, 1);
}

function loginOfAlice(timestampMs: number): object {
  const { "x-lockstep-signature": signature } = signed("GET", "/v1/ws", "", { timestampMs });
  return { login: { key: "alice", timestamp: `${timestampMs}`, signature } };
}

/** Resolves when the gateway has accepted the connection. */
async function plain(text: string): Promise<Socket> {
  const accepted = once(test_.gateway.app.server, "connection");
  const socket = connect(port, "127.0.0.1").on("error", () => {}); // An eviction may reset it.
  closers.push(() => socket.destroy());
  socket.resume().write(text);
  await accepted;
  return socket;
}

describe("a client without a key that opens connections without end", () => {
  const MAX = 16;
  const HALF_A_BODY =
    "POST /v1/kiosk/stock HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\ncontent-length: 9\r\n\r\n{";

  test.each<[string, () => Promise<unknown>]>([
    ["WebSockets", () => webSocket()],
    ["silent connections", () => plain("")],
    ["half a header", () => plain("GET /livez HTTP/1.1\r\n")],
    ["half a body", () => plain(HALF_A_BODY)],
    ["idle connections", () => plain("GET /livez HTTP/1.1\r\nhost: a\r\n\r\n")],
  ])("with %s locks out neither /livez nor users at its own address", async (_name, leak) => {
    await start({ limits: { connectionsMax: MAX, loginTimeoutMs: 60_000 } });
    const [byHeader, byLogin] = [await webSocket({ "x-lockstep-key": DEVELOPMENT_KEY }), await webSocket()];
    await ask(byLogin, loginOfAlice(NOW_MS));
    for (let nth = 0; nth < 3 * MAX; nth++) await leak();

    expect((await fetch(`http://127.0.0.1:${port}/livez`)).status).toBe(200);
    expect(await ask(await webSocket(), loginOfAlice(NOW_MS + 1))).toMatchObject({ type: "loggedIn" });
    for (const user of [byHeader, byLogin]) {
      expect(await ask(user, { ping: true })).toMatchObject({ type: "pong" });
    }
    const { server } = test_.gateway.app;
    const count = (): Promise<number> =>
      new Promise((resolve) => server.getConnections((_, n) => resolve(n)));
    await expect.poll(count).toBeLessThanOrEqual(MAX);
  });

  test("behind a load balancer costs other visitors nothing, though all come from the balancer's address", async () => {
    await start({ trustProxy: ["127.0.0.1"], limits: { connectionsMax: MAX, loginTimeoutMs: 60_000 } });
    const visitors: WebSocket[] = [];
    for (let nth = 1; nth <= 10; nth++) {
      visitors.push(await webSocket({ "x-forwarded-for": `192.0.2.${nth}` }));
    }
    for (let nth = 0; nth < 3 * MAX; nth++) await webSocket({ "x-forwarded-for": "198.51.100.1" });
    for (const visitor of visitors) {
      expect(await ask(visitor, { ping: true })).toMatchObject({ type: "pong" });
    }
  });

  test("with a key does not take them all either", async () => {
    await start({ limits: { connectionsMax: MAX } });
    const leak = async (): Promise<void> => {
      for (;;) await webSocket({ "x-lockstep-key": DEVELOPMENT_KEY });
    };
    await expect(leak()).rejects.toThrow("503");
    expect((await fetch(`http://127.0.0.1:${port}/livez`)).status).toBe(200);
    expect(await ask(await webSocket(), loginOfAlice(NOW_MS))).toMatchObject({ type: "loggedIn" });
  });
});

describe("a large message", () => {
  const LARGE = JSON.stringify({ id: 2, ping: " ".repeat(4 * defaultLimits.anonymousFrameBytesMax) });

  test("before the login closes the WebSocket without being received whole", async () => {
    await start();
    const socket = await webSocket();
    socket.send(LARGE, { fin: false });
    await expect(answerTo(socket, null)).rejects.toThrow("closed with 1009");
  });

  test("right behind a login is served, even while the key is being looked up", async () => {
    await start();
    const find = test_.keys.find.bind(test_.keys);
    const socket = await webSocket();
    socket.send(JSON.stringify({ id: 1, ...loginOfAlice(NOW_MS) }));
    const sent = new Promise((resolve) => socket.send(LARGE, resolve));
    test_.keys.find = async (keyId) => {
      await Promise.race([sent, new Promise((resolve) => setTimeout(resolve, 50))]);
      for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate);
      return find(keyId);
    };
    expect(await answerTo(socket, 2)).toMatchObject({ type: "pong" });
  });
});

describe("a plugin's route", () => {
  const reading = new EventEmitter();
  const plugin: GatewayPlugin = async (app) => {
    app.addHook("preParsing", async () => void reading.emit("begun"));
    app.post("/upload", { config: { access: "caller" }, bodyLimit: 1_000_000 }, async ({ body }) => ({
      body,
    }));
    const authenticate = app.authenticateWith(({ body }) => ({
      keyId: "own",
      ...(body as { principalId: number; roles: number }),
    }));
    app.post("/own", { config: { access: "caller", authenticate } }, async ({ principal }) => principal);
    app.post("/hook", { config: { access: { verifiedBy: "a header" } } }, async (request) =>
      request.headers["x-proof"] === undefined ? { isRead: false } : request.body,
    );
  };
  const post = (
    url: string,
    payload: string | PassThrough,
    headers: object = {},
  ): Promise<LightMyRequestResponse> =>
    test_.gateway.app.inject({
      method: "POST",
      url,
      payload,
      headers: { "content-type": "application/json", ...headers },
    });

  test("has its body parsed when its own check of a credential or proof reads it", async () => {
    await start({ plugins: [plugin] });
    expect((await post("/own", '{"principalId":3,"roles":1}')).json()).toMatchObject({ principalId: 3 });
    expect((await post("/hook", "{")).json()).toEqual({ isRead: false });
    expect((await post("/hook", "{", { "x-proof": "1" })).json()).toMatchObject({ code: "MALFORMED_JSON" });
  });

  test("takes a signed upload, and only so many at a time", async () => {
    await start({ plugins: [plugin], limits: { uploadsMax: 1 } });
    const upload = (body: string, payload: string | PassThrough = body): Promise<LightMyRequestResponse> =>
      post("/upload", payload, { ...signed("POST", "/upload", body), "content-length": `${body.length}` });
    const [first, second] = ["a", "b"].map((letter) => `"${letter.repeat(500_000)}"`);
    const slowly = new PassThrough();
    const slow = upload(first, slowly);
    await once(reading, "begun");
    expect((await upload(second)).statusCode).toBe(503);
    slowly.end(first);
    expect((await slow).statusCode).toBe(200);
    expect((await upload(second)).statusCode).toBe(200);
  });

  test("leaves half of the uploads to other addresses", async () => {
    await start({ plugins: [plugin], limits: { uploadsMax: 2 } });
    const body = `"${"a".repeat(500_000)}"`;
    const headers = { ...signed("POST", "/upload", body), "content-length": `${body.length}` };
    const stalled = new PassThrough();
    const first = post("/upload", stalled, { ...headers, "x-lockstep-signature": "00" });
    await once(reading, "begun");
    expect((await post("/upload", body, headers)).statusCode).toBe(503);
    const other = await test_.gateway.app.inject({
      method: "POST",
      url: "/upload",
      payload: body,
      headers: { "content-type": "application/json", ...headers },
      remoteAddress: "192.0.2.1",
    });
    expect(other.statusCode).toBe(200);
    stalled.end(body);
    expect((await first).statusCode).toBe(401);
  });

  test("tells a client that is still sending that its body is too large", async () => {
    await start({ plugins: [plugin] });
    const url = test_.gateway.app.listeningOrigin;
    const request = {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: " ".repeat(8e6),
    };
    const answer = await fetch(`${url}/hook`, request);
    expect(answer.status).toBe(413);
    expect(answer.headers.get("connection")).not.toBe("close");
  });
});
