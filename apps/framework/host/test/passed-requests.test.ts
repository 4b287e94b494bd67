import { createServer, request, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { afterEach, expect, test } from "vitest";
import { passToNode, trustPassedOnly } from "../node/gateways/passed-requests.ts";

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) {
    server.close();
    server.closeAllConnections();
  }
});

async function listening(server: Server): Promise<number> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return (server.address() as AddressInfo).port;
}

/** Starts a node that tells what it got, and a gateway process that answers `/own` by itself. */
async function startBoth(
  trustProxy: readonly string[] = [],
): Promise<{ readonly node: string; readonly gateway: string }> {
  const node = createServer((message, response) => {
    void text(message).then((body) => {
      const { method, url, headers } = message;
      response.writeHead(201, {
        "x-answer": "node",
        "x-proto": headers["x-forwarded-proto"] ?? "",
        "set-cookie": ["a=1", "b=2"],
      });
      response.end(JSON.stringify({ method, url, body, for: headers["x-forwarded-for"] ?? null }));
    });
  });
  node.on("upgrade", (message, socket) => {
    socket.end(`HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: ${message.url}\r\n\r\n`);
  });
  trustPassedOnly(node, "secret");
  const nodePort = await listening(node);
  const gateway = createServer((_message, response) => response.end("own"));
  passToNode(gateway, new Set(["/own"]), { nodePort, passKey: "secret", trustProxy });
  return {
    node: `http://127.0.0.1:${nodePort}`,
    gateway: `http://127.0.0.1:${await listening(gateway)}`,
  };
}

test("a gateway process answers its own paths, and the node all others, with body and headers", async () => {
  const { gateway } = await startBoth();
  expect(await (await fetch(`${gateway}/own?a=1`)).text()).toBe("own");
  const response = await fetch(`${gateway}/own/other?a=%20`, { method: "PUT", body: "some text" });
  expect([response.status, response.headers.get("x-answer")]).toEqual([201, "node"]);
  expect(response.headers.getSetCookie()).toEqual(["a=1", "b=2"]);
  expect(await response.json()).toEqual({
    method: "PUT",
    url: "/own/other?a=%20",
    body: "some text",
    for: "127.0.0.1",
  });
});

test("only a gateway process names the client: a client that names another one is not believed", async () => {
  const { node, gateway } = await startBoth();
  const headers = { "x-forwarded-for": "203.0.113.9" };
  const seen = async (url: string): Promise<unknown> =>
    ((await (await fetch(url, { headers })).json()) as { readonly for: unknown }).for;
  expect(await seen(gateway)).toBe("127.0.0.1");
  expect(await seen(node)).toBeNull();
});

test.each([
  ["127.0.0.1", "203.0.113.9, 127.0.0.1", "https"],
  ["10.0.0.7", "127.0.0.1", ""],
])("with %s as the trusted proxy, the node is told of the clients %s", async (proxy, chain, protocol) => {
  const { gateway } = await startBoth([proxy]);
  const response = await fetch(gateway, {
    headers: { "x-forwarded-for": "203.0.113.9", "x-forwarded-proto": "https" },
  });
  expect(await response.json()).toMatchObject({ for: chain });
  expect(response.headers.get("x-proto")).toBe(protocol);
});

test("a health check in HTTP/1.0, which has no Host, reaches the node", async () => {
  const { gateway } = await startBoth();
  const socket = connect(Number(new URL(gateway).port), "127.0.0.1");
  socket.write("GET /readyz HTTP/1.0\r\n\r\n");
  expect(await text(socket)).toMatch(/^HTTP\/1.1 201 /);
});

test("an upgrade of another path reaches the node", async () => {
  const { gateway } = await startBoth();
  const asked = request(`${gateway}/stream`, { headers: { connection: "upgrade", upgrade: "test" } });
  const protocol = await new Promise((resolve, reject) => {
    asked.once("upgrade", (response, socket) => {
      socket.destroy();
      resolve(response.headers.upgrade);
    });
    asked.once("error", reject);
    asked.end();
  });
  expect(protocol).toBe("/stream");
});

test("a node that closes is named, and nothing was applied", async () => {
  const { gateway } = await startBoth();
  await new Promise((resolve) => servers[0]!.close(resolve));
  const response = await fetch(gateway, { method: "POST", body: "{}" });
  expect([response.status, ((await response.json()) as { readonly code: string }).code]).toEqual([
    503,
    "SHUTTING_DOWN",
  ]);
});
