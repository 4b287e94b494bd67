import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createSecureServer } from "node:http2";
import type { AddressInfo, Server } from "node:net";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import {
  closeWebSocket,
  guardGlobalFetch,
  openWebSocket,
  outgoingFetch,
  outgoingPost,
} from "@lockstep/gateway/client/requests/outgoing";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { WebSocketServer } from "ws";
import { ForgetfulRouter } from "../processes/forgetful-router.ts";
import { makeCertificate } from "../processes/load-balancer.ts";
import { makeDirectory, stopProcesses } from "../processes/program.ts";

afterEach(stopProcesses);

/** Starts an HTTPS server that prefers HTTP/2, also for WebSockets, behind a router. It answers with the request's HTTP version. */
async function startServer(): Promise<{ router: ForgetfulRouter; url: string }> {
  const directory = makeDirectory();
  makeCertificate(directory);
  const pem = readFileSync(join(directory, "site.pem"), "utf8");
  const options = { key: pem, cert: pem, allowHTTP1: true, settings: { enableConnectProtocol: true } };
  const server: Server = createSecureServer(options, (request, response) =>
    response.end(request.httpVersion),
  );
  new WebSocketServer({ server: server as never }).on("connection", (socket) => socket.send("hello"));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const router = await ForgetfulRouter.start((server.address() as AddressInfo).port);
  const trusted = getCACertificates();
  setDefaultCACertificates([pem]);
  onTestFinished(() => {
    setDefaultCACertificates(trusted);
    router.close();
    server.close();
  });
  return { router, url: `https://127.0.0.1:${router.port}` };
}

test("no request meets a connection that has died while it was idle", async () => {
  const { router, url } = await startServer();
  const askTwice = () => Promise.all([1, 2].map(async () => (await outgoingFetch(url)).text()));
  await askTwice();
  router.forget();
  expect(await askTwice()).toEqual(["1.1", "1.1"]);
});

test("a kept connection ends with the request that has given up on it", async () => {
  const { router, url } = await startServer();
  const ask = async (signal: AbortSignal | null = null) =>
    (await outgoingFetch(url, { keepsConnection: true, signal })).text();
  await ask();
  await new Promise(setImmediate); // Then the connection is free again.
  router.forget();
  await expect(ask(AbortSignal.timeout(100))).rejects.toMatchObject({ name: "TimeoutError" });
  expect(await ask()).toBe("1.1");
});

test("a post that times out on a kept connection ends it", async () => {
  const { router, url } = await startServer();
  const post = (signal = new AbortController().signal) =>
    outgoingPost(url, { headers: {}, body: "{}", keepsConnection: true, signal });
  await post();
  await new Promise(setImmediate);
  router.forget();
  await expect(post(AbortSignal.timeout(100))).rejects.toMatchObject({ name: "TimeoutError" });
  expect(await post()).toMatchObject({ status: 200 });
});

test("a post returns the status and headers of an answer whose body never ends, and closes its connection", async () => {
  const server = createServer((request, response) => {
    response.writeEarlyHints({ link: "</a>; rel=preload" });
    response.writeHead(307, { Location: `${request.url}&${request.headers["content-length"]}` }).write("…");
    response.on("close", () => server.close());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const [url, closed] = [
    `http://127.0.0.1:${(server.address() as AddressInfo).port}/a?b`,
    once(server, "close"),
  ];
  const post = { headers: {}, body: "é", keepsConnection: true, signal: new AbortController().signal };
  expect(await outgoingPost(url, post)).toMatchObject({ status: 307, headers: { location: "/a?b&2" } });
  await closed;
  await expect(outgoingPost(url, post)).rejects.toMatchObject({ code: "ECONNREFUSED" });
});

test("an application's own fetch shares no HTTP/2 connection", async () => {
  const { url } = await startServer();
  guardGlobalFetch();
  expect(await (await fetch(url)).text()).toBe("1.1");
});

test("a WebSocket ends although its peer is silent, and the next one has a new connection", async () => {
  const { router, url } = await startServer();
  for (const count of [1, 2]) {
    const socket = openWebSocket(url.replace("http", "ws"));
    await once(socket, "message");
    expect(router.connectionCount).toBe(count);
    router.forget();
    closeWebSocket(socket);
    await new Promise((resolve) => socket.addEventListener("close", resolve));
  }
});
