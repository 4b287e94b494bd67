import { once } from "node:events";
import { readFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { until } from "@lockstep/test-kit/until";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { TestClient } from "../../../gateway/test/websocket-client.ts";
import { CleanClone } from "./clean-clone.ts";

let clone: CleanClone;
beforeAll(async () => {
  clone = await CleanClone.make();
});
afterEach(() => clone.stopNodes());
afterAll(() => clone.remove());

const KEY = { "x-lockstep-key": "dev" };

test("the tutorial works as printed, in a clean clone", async () => {
  const reader = await PageRunner.in(clone);
  onTestFinished(() => reader.stop());
  await reader.follow(readFileSync("docs/building/tutorial.md", "utf8"));
  expect(reader.transcript).toContain("state hash");
});

test("npm run create -- thing: it passes its test, and runs with HTTP, WebSocket, CLI and replay", async () => {
  expect(await clone.run("npm", "run", "create", "--", "thing")).toContain("npm run thing");
  expect(await clone.run("npm", "test", "-w", "apps/thing")).toMatch(/Tests .*passed/);
  await clone.run("npx", "oxfmt", "--check", "apps/thing", "package.json", "tsconfig.json");
  await clone.run("npx", "oxlint", "--type-aware", "apps/thing");
  await clone.start("thing");
  const tool = (...args: readonly string[]): Promise<string> =>
    clone.run(process.execPath, "apps/cli/dist/main.js", "--app", "thing", ...args);

  const socket = new WebSocket(`${clone.url.replace("http", "ws")}/v1/ws`, { headers: KEY });
  const client = new TestClient(socket);
  await once(socket, "open");
  client.send({ id: 1, subscribe: { channel: "thing.total" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "image", image: { total: 0 } });

  expect(await tool("send", "add", '{"amount":5}')).toContain('{"total":5}');
  const event = { type: "event", event: "total-changed", body: { total: 5, amount: 5 } };
  expect(await client.next()).toMatchObject(event);
  socket.close();
  expect(await (await fetch(`${clone.url}/v1/thing/total`, { headers: KEY })).json()).toEqual({ total: 5 });

  const status = async () =>
    JSON.parse(await tool("status", "--json")) as { nodeId: number; role: string; stateHash?: string }[];
  const leaderId = (await status()).find(({ role }) => role === "leader")!.nodeId;
  await tool("node", "kill", `${leaderId}`);
  expect(await tool("send", "add", '{"amount":7}')).toContain('{"total":12}');
  expect(await tool("ask", "total")).toContain('{"total":12}');

  const other = leaderId === 1 ? 2 : 1;
  await until(async () => {
    const { stateHash = "none" } = (await status()).find(({ nodeId }) => nodeId === other)!;
    return (await tool("replay", "--data", `data/thing/node-${other}`)).includes(stateHash);
  }, "a replay of the log comes to the node's state");
});
