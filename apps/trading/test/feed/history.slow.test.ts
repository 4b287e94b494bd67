import { once } from "node:events";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DEVELOPMENT_KEY, historyCaughtUp } from "@lockstep/test-kit/processes/node-request";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { TestClient } from "../../../../gateway/test/websocket-client.ts";
import { application } from "../../application.ts";
import { nextOf } from "./feed-in-memory.ts";

afterEach(stopProcesses);

async function subscribed(cluster: ClusterProcesses, subscribe: object): Promise<TestClient> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  const client = new TestClient(
    new WebSocket(`${cluster.urlOf(1).replace("http", "ws")}/v1/ws`, { headers }),
  );
  onTestFinished(() => client.webSocket.terminate());
  await once(client.webSocket, "open");
  expect(await client.ask({ id: 1, subscribe })).toMatchObject({ type: "subscribed" });
  return client;
}

test("a restarted node has the same order events in its history, with the state of a forgotten order in its bust", async () => {
  const cluster = await ClusterProcesses.start(1, { application, demo: true });
  const orders = { channel: "orders", accountId: 1 };
  const reader = await subscribed(cluster, orders);
  const { cursor } = await reader.next();
  const order = { accountId: 1, market: "BTC-USD", side: "buy", type: "market", quantity: "0.01" };
  const { body } = await cluster.command(1, "exchange/place-order", order);
  const [{ tradeId }] = body.fills as { tradeId: string }[];
  await cluster.command(1, "exchange/bust-trade", { market: "BTC-USD", tradeId });
  const live = await nextOf(reader, 3);
  expect(live[2]).toMatchObject({
    event: "fill-busted",
    order: { status: "filled", executedQuantity: "0.01", remainingQuantity: "0.00" },
  });

  expect((await lockstep("snapshot", "--data", cluster.data, "--client", cluster.addressOf(1))).code).toBe(0);
  await cluster.kill(1);
  await cluster.startNodes(1);
  await cluster.leader();
  await historyCaughtUp(cluster.urlOf(1));
  expect(await nextOf(await subscribed(cluster, { ...orders, from: cursor }), 3)).toEqual(live);
});
