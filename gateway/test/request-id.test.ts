import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { WebSocket } from "ws";
import { createLogger } from "../logger.ts";
import { LINES_PER_SECOND_MAX } from "../telemetry/observed-requests.ts";
import { DEVELOPMENT_KEY, startTestGateway, STOCK, type TestGateway } from "./test-gateway.ts";

const ID = "Root=1-67891233-abcdef;a_b";
const PAGE = "https://page.example";
const lines: Record<string, unknown>[] = [];
let started: TestGateway;
let url: string;
let nowMs = 0;

beforeAll(async () => {
  started = await startTestGateway({
    corsOrigins: [PAGE],
    monotonicNow: () => nowMs,
    logger: createLogger("info", { write: (line) => void lines.push(JSON.parse(line)) }),
    plugins: [
      async (app) => {
        app.get("/broken", { config: { access: "caller" } }, () => Promise.reject(new Error("a bug")));
      },
    ],
  });
  url = await started.gateway.listen({ host: "127.0.0.1", port: 0 });
});
afterAll(() => started.gateway.close());
beforeEach(() => {
  started.cluster.statusChanges = {};
  lines.length = 0;
  nowMs += 1_000;
});

async function send(method: string, path: string, more: object = {}, body?: object): Promise<Response> {
  const headers = {
    "x-lockstep-key": DEVELOPMENT_KEY,
    "x-request-id": ID,
    "content-type": "application/json",
  };
  const init = { method, headers: { ...headers, ...more }, body: JSON.stringify(body) };
  const response = await fetch(url + path, { ...init, redirect: "manual" });
  await response.arrayBuffer();
  return response;
}

async function loggedAnswer(): Promise<Record<string, unknown>> {
  await until(() => lines.some(({ msg }) => msg === "answered a request"));
  return lines.at(-1)!;
}

test("a rejected command is logged with its id, code and position", async () => {
  const { headers } = await send("POST", "/v1/kiosk/stock", {}, { ...STOCK, shelfId: 99 });
  expect(headers.get("x-request-id")).toBe(ID);
  expect(await loggedAnswer()).toMatchObject({
    requestId: ID,
    method: "POST",
    route: "/v1/kiosk/stock",
    status: 409,
    code: "SHELF_TAKEN",
    principalId: 5,
    position: Number(headers.get("x-log-position")),
  });
});

test.each([
  ["a reply", 200, "POST", "/v1/kiosk/stock", {}, STOCK],
  ["a wrong field", 400, "POST", "/v1/kiosk/stock", {}, { colour: 1 }],
  ["a wrong key", 401, "POST", "/v1/kiosk/stock", { "x-lockstep-key": "nobody" }, STOCK],
  ["an unknown path", 404, "GET", "/nothing", {}, undefined],
  ["a malformed path", 400, "GET", "/%zz", {}, undefined],
  [
    "a preflight",
    204,
    "OPTIONS",
    "/v1/kiosk/stock",
    { origin: PAGE, "access-control-request-method": "POST" },
    undefined,
  ],
])("the id is echoed and logged with %s", async (_, status, method, path, headers, body) => {
  const response = await send(method, path, headers, body);
  expect([response.status, response.headers.get("x-request-id")]).toEqual([status, ID]);
  expect(await loggedAnswer()).toMatchObject({ requestId: ID, status });
});

test("a redirect to the leader has the id", async () => {
  started.cluster.statusChanges = { role: "follower", leaderId: 2 };
  const response = await send("POST", "/v1/kiosk/stock", {}, STOCK);
  expect([response.status, response.headers.get("x-request-id")]).toEqual([307, ID]);
  expect(await loggedAnswer()).toMatchObject({ requestId: ID, code: "NOT_LEADER" });
});

test("a page of another origin may send the id and a trace, and read the id", async () => {
  const asked = {
    "access-control-request-method": "GET",
    "access-control-request-headers": "traceparent,x-request-id",
  };
  const preflight = await send("OPTIONS", "/v1/kiosk/shelf", { origin: PAGE, ...asked });
  expect(preflight.headers.get("access-control-allow-headers")).toBe("traceparent,x-request-id");
  const { headers } = await send("GET", "/nothing", { origin: PAGE });
  expect([headers.get("access-control-expose-headers"), headers.get("x-request-id")]).toEqual(["*", ID]);
});

test("the stack of an unexpected error is logged with the id", async () => {
  expect((await send("GET", "/broken")).headers.get("x-request-id")).toBe(ID);
  await loggedAnswer();
  expect(lines).toMatchObject([
    { requestId: ID, err: { message: "a bug" } },
    { requestId: ID, status: 500, code: "INTERNAL" },
  ]);
});

test("an upgrade to a WebSocket is echoed and logged when it is accepted", async () => {
  const socket = new WebSocket(`${url}/v1/ws`, { headers: { "x-request-id": ID } });
  const [[{ headers }]] = (await Promise.all([
    once(socket, "upgrade"),
    once(socket, "open"),
  ])) as IncomingMessage[][];
  expect(headers["x-request-id"]).toBe(ID);
  socket.close();
  await once(socket, "close");
  expect(lines).toMatchObject([{ requestId: ID, status: 101 }]);
});

test.each(["", "a".repeat(201), "two words", 'a"b', "<b>", "a\tb", "é"])(
  "the id %j is ignored, and its request served",
  async (id) => {
    const response = await send("POST", "/v1/kiosk/stock", { "x-request-id": id }, STOCK);
    expect([response.status, response.headers.get("x-request-id"), lines]).toEqual([200, null, []]);
  },
);

test("many requests cannot flood the log, nor crowd out a failed one", async () => {
  const ask = (path: string): Promise<unknown> =>
    started.gateway.app.inject({ url: path, headers: { "x-request-id": ID } });
  for (let count = 0; count < 2 * LINES_PER_SECOND_MAX; count++) await ask("/livez");
  await ask("/nothing");
  await until(() => lines.at(-1)?.["status"] === 404);
  expect(lines.filter(({ status }) => status === 200)).toHaveLength(LINES_PER_SECOND_MAX);
  expect(lines.at(-2)!["msg"]).toContain("level debug");
});
