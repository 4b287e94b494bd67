import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { afterEach, expect, test } from "vitest";
import type {} from "../http/graceful-close.ts"; // app.isDraining, app.stopAccepting
import { DEVELOPMENT_KEY, startTestGateway, STOCK, type TestGateway } from "./test-gateway.ts";

let test_: TestGateway;
afterEach(() => test_.gateway.close());

const body = JSON.stringify(STOCK);
const head = [
  "POST /v1/kiosk/stock HTTP/1.1",
  "Host: kiosk",
  `X-Lockstep-Key: ${DEVELOPMENT_KEY}`,
  "Content-Type: application/json",
  `Content-Length: ${body.length}`,
  "\r\n",
].join("\r\n");

/** A connection, and everything that comes over it. */
async function dial(): Promise<{ socket: Socket; text: () => string; ended: Promise<unknown> }> {
  const { port } = test_.gateway.app.server.address() as { port: number };
  const socket = connect(port, "127.0.0.1").setEncoding("utf8");
  let text = "";
  socket.on("data", (chunk: string) => (text += chunk)).on("error", () => {});
  const ended = once(socket, "close");
  await once(socket, "connect");
  return { socket, text: () => text, ended };
}

async function start(limits: object): Promise<void> {
  test_ = await startTestGateway({ limits, corsOrigins: ["http://shop"] });
  await test_.gateway.listen({ host: "127.0.0.1", port: 0 });
}

test("a close waits for no connection that sends nothing, and not long for half a request", async () => {
  await start({ drainTimeoutMs: 200 });
  const silent = await dial();
  const half = await dial();
  half.socket.write(head);
  await once(test_.gateway.app.server, "request");
  await test_.gateway.close();
  await Promise.all([silent.ended, half.ended]);
  expect([silent.text(), half.text()]).toEqual(["", ""]);
});

test("requests under way are answered, and new ones are refused with a code", async () => {
  await start({});
  const busy = await dial();
  const late = await dial();
  late.socket.write("GET /v1/kiosk/she");
  test_.cluster.isHeld = true;
  busy.socket.write(head + body);
  await expect.poll(() => test_.cluster.submits.length).toBe(1);
  const closed = test_.gateway.close();
  late.socket.write("lf?shelfId=1 HTTP/1.1\r\nHost: kiosk\r\nOrigin: http://shop\r\n\r\n");
  await late.ended;
  expect(late.text()).toMatch(/^HTTP\/1.1 503 /);
  expect(late.text().toLowerCase()).toContain("\r\nretry-after: 1\r\n");
  expect(late.text()).toContain('"code":"SHUTTING_DOWN"');
  expect(late.text()).toContain("\r\naccess-control-allow-origin: http://shop\r\n"); // A page can read it.
  test_.cluster.release();
  await closed;
  await busy.ended;
  expect(busy.text()).toMatch(/^HTTP\/1.1 200 /);
});

test("a draining gateway is not ready and serves on; then it refuses connections, and serves those that it has", async () => {
  await start({});
  const { app } = test_.gateway;
  const { port } = app.server.address() as { port: number };
  const kept = await dial();
  app.isDraining = true;
  kept.socket.write("GET /readyz HTTP/1.1\r\nHost: kiosk\r\n\r\n");
  await expect.poll(kept.text).toMatch(/^HTTP\/1.1 503 .*SHUTTING_DOWN/s);
  app.stopAccepting();
  await expect(once(connect(port, "127.0.0.1"), "connect")).rejects.toThrow("ECONNREFUSED");
  kept.socket.write(head + body);
  await kept.ended;
  expect(kept.text()).toMatch(/HTTP\/1.1 200 .*connection: close/is);
});

test("a request that does not arrive in time is refused, also while nothing stops", async () => {
  await start({ requestArrivalMs: 60 });
  const half = await dial();
  half.socket.write(head);
  await half.ended;
  expect(half.text()).toMatch(/^HTTP\/1.1 408 Request Timeout\r\n/);
  expect(half.text()).toContain('"code":"REQUEST_TIMEOUT"');
  const silent = await dial();
  await silent.ended;
  expect(silent.text()).toBe("");
});

test("headers over the limit are refused by name", async () => {
  await start({});
  const { socket, text, ended } = await dial();
  socket.write(`GET /readyz HTTP/1.1\r\nHost: kiosk\r\nCookie: ${"x".repeat(17_000)}\r\n\r\n`);
  await ended;
  expect(text()).toMatch(/^HTTP\/1.1 431 Request Header Fields Too Large\r\n/);
  expect(text()).toContain('"code":"HEADERS_TOO_LARGE"');
});
