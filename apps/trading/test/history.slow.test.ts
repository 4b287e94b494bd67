import { rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { afterEach, expect, test } from "vitest";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { buy, history } from "./history-rows.ts";
import { TestClient } from "../../../gateway/test/websocket-client.ts";
import { WebSocket } from "ws";
import { application } from "../application.ts";

afterEach(stopProcesses);

test("the history is the same after a kill, behind a snapshot, and made anew", async () => {
  let node = await NodeProcess.start({ application });
  await buy(node, [3, 1, 2]);
  const before = await history(node);
  expect(before.trades).toHaveLength(3);

  await node.kill();
  node = await node.startAgainInProcess();
  expect(await history(node)).toEqual(before);

  // The node drops its events behind a snapshot, and the history is rebuilt from nothing.
  await buy(node, [1]);
  const whole = await history(node);
  expect(whole.trades).toHaveLength(4);
  await takeSnapshot(node);
  await node.terminate();
  rmSync(join(node.directory, "history"), { recursive: true });
  node = await node.startAgainInProcess();
  await until(async () => isDeepStrictEqual(await history(node), whole), "all rows are made as they were");
});

test("a subscriber that comes back when the node has forgotten the events gets them from the history", async () => {
  let node = await NodeProcess.startInProcess({ application });
  await buy(node, [1]);
  const first = await subscribe(node, {});
  await buy(node, [2]);
  const seen = await fills(first, 1);
  first.webSocket.close();

  await buy(node, [3, 4]);
  await takeSnapshot(node);
  await node.terminate();
  node = await node.startAgainInProcess();
  const missed = await fills(await subscribe(node, { from: seen[0].place }), 2);
  expect(missed.map(({ body }) => body.quantityLots)).toEqual([3, 4]);
  await buy(node, [5]);
});

async function takeSnapshot(node: NodeProcess): Promise<void> {
  const isTaken = async (): Promise<boolean> => (await lockstep("snapshot", ...node.native)).code === 0;
  await until(isTaken, "a snapshot"); // Another snapshot may be in progress.
}

async function subscribe(node: NodeProcess, options: object): Promise<TestClient> {
  const webSocket = new WebSocket(`${node.url.replace("http", "ws")}/v1/ws`, {
    headers: { "x-lockstep-key": "dev" },
  });
  const client = new TestClient(webSocket);
  await new Promise((resolve) => webSocket.once("open", resolve));
  await client.ask({ id: 1, subscribe: { channel: "exchange.orders", key: "1", ...options } });
  return client;
}

/** Reads the next fills; fails if the client has to resync. */
async function fills(
  client: TestClient,
  count: number,
): Promise<{ place: string; body: { quantityLots: number } }[]> {
  const found: { place: string; body: { quantityLots: number } }[] = [];
  while (found.length < count) {
    const message = await client.next();
    expect(message.type).not.toBe("resync");
    const events = message.type === "events" ? message.events : [message];
    found.push(...events.filter(({ event }: { event?: string }) => event === "order-filled"));
  }
  return found;
}
