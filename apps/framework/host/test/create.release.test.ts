import { once } from "node:events";
import { readFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { until } from "@lockstep/test-kit/until";
import { PageRunner } from "../../../../docs/test/page-runner.ts";
import { TestClient } from "../../../../gateway/test/websocket-client.ts";
import { CleanClone } from "./clean-clone.ts";

const KEY = { "x-lockstep-key": "dev" };
const FOLDER = "apps/saleroom";
const [tutorial] = readFileSync("docs/building/services-in-classes.md", "utf8").split("\n## Next steps\n");
const [creating, writing] = tutorial!.split("\n## 2. ");

// The tutorial begins with `npm run create`. The first test checks that service before the second one rewrites it.
let clone: CleanClone;
let created: string;
beforeAll(async () => {
  clone = await CleanClone.make();
  const reader = await PageRunner.in(clone);
  await reader.follow(creating!);
  created = reader.transcript;
});
afterEach(async () => {
  await clone.stopNodes();
  await clone.run("rm", "-rf", "data");
});
afterAll(() => clone.remove());

test("npm run create makes a service that passes its test, and runs with HTTP, WebSocket, CLI and replay", async () => {
  expect(created).toContain("npm run saleroom");
  expect(await clone.run("npm", "test", "-w", FOLDER)).toMatch(/Tests .*passed/);
  await clone.run("node_modules/.bin/oxfmt", "--check", FOLDER, "package.json", "tsconfig.json");
  await clone.run("node_modules/.bin/oxlint", "--type-aware", FOLDER);
  await clone.startNodes("", `${FOLDER}/dist/main.js`);
  const tool = (...args: readonly string[]): Promise<string> =>
    clone.run(process.execPath, "apps/cli/dist/main.js", "--app", "saleroom", ...args);

  const socket = new WebSocket(`${clone.url.replace("http", "ws")}/v1/ws`, { headers: KEY });
  const client = new TestClient(socket);
  await once(socket, "open");
  client.send({ id: 1, subscribe: { channel: "saleroom.total" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "image", image: { total: 0 } });

  expect(await tool("send", "add", '{"amount":5}')).toContain('{"total":5}');
  const event = { type: "event", event: "total-changed", body: { total: 5, amount: 5 } };
  expect(await client.next()).toMatchObject(event);
  socket.close();
  expect(await (await fetch(`${clone.url}/v1/saleroom/total`, { headers: KEY })).json()).toEqual({
    total: 5,
  });

  const status = async () =>
    JSON.parse(await tool("status", "--json")) as { nodeId: number; role: string; stateHash?: string }[];
  const leaderId = (await status()).find(({ role }) => role === "leader")!.nodeId;
  await tool("node", "kill", `${leaderId}`);
  expect(await tool("send", "add", '{"amount":7}')).toContain('{"total":12}');
  expect(await tool("ask", "total")).toContain('{"total":12}');

  const other = leaderId === 1 ? 2 : 1;
  await until(async () => {
    const { stateHash = "none" } = (await status()).find(({ nodeId }) => nodeId === other)!;
    return (await tool("replay", "--data", `data/saleroom/node-${other}`)).includes(stateHash);
  }, "a replay of the log comes to the node's state");
});

test("the tutorial works as printed, in a clean clone", async () => {
  const reader = await PageRunner.in(clone);
  onTestFinished(() => reader.stop());
  // Each call through npm would check the build again. The tests of the forks run this command.
  const alias = "alias lockstep='npm run -s lockstep --'";
  expect(writing).toContain(alias);
  await reader.follow(writing!.replace(alias, "alias lockstep='node apps/cli/dist/main.js'"));
  expect(reader.transcript).toContain("state hash");
});
