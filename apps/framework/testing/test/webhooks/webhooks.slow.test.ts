import { ClusterProcesses } from "../../processes/cluster-processes.ts";
import { nodeProgram } from "../../processes/node-program.ts";
import { stopProcesses } from "../../processes/program.ts";
import { TestWebhookReceiver } from "../../providers/webhook-receiver.ts";
import { until } from "../../until.ts";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { application } from "../../ticker/application.ts";

interface Message {
  readonly type: string;
  readonly key: string;
  readonly isTooLarge?: true;
  readonly data: { readonly number: number; readonly text: string };
}

afterEach(stopProcesses);

const startCluster = (size: number): Promise<ClusterProcesses> =>
  ClusterProcesses.start(size, {
    application,
    program: nodeProgram("apps/framework/testing/dist/ticker/main.js"),
    inProcess: [1, 2],
  });

async function send(cluster: ClusterProcesses, path: string, body: object): Promise<Record<string, unknown>> {
  return (await cluster.command(await cluster.leader(), path, body)).body;
}

/** Adds a webhook with a receiver of its own. */
async function receive(cluster: ClusterProcesses, key?: string) {
  const receiver = await TestWebhookReceiver.start<Message>();
  onTestFinished(() => receiver.close());
  const added = await send(cluster, "webhooks", { url: receiver.url, channel: "ticker.notes", key });
  receiver.secret = added["secret"] as string;
  const messages = async (count: number): Promise<Message[]> => {
    await until(() => receiver.messages.size >= count, `${count} messages`);
    return [...receiver.messages.values()];
  };
  return { receiver, messages, webhookId: added["webhookId"] };
}

const numbersOf = (messages: readonly Message[]): number[] => messages.map(({ data }) => data.number);
const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, at) => first + at);

test("a webhook gets its key's events from then on, signed, and none after its removal", async () => {
  const cluster = await startCluster(1);
  const note = (desk: number, text = "café ☕\n"): Promise<unknown> =>
    send(cluster, "ticker/note", { desk, times: 1, text });
  await note(7);
  const [seven, all] = [await receive(cluster, "7"), await receive(cluster)];
  for (const desk of [7, 8, 7]) await note(desk);
  expect(await seven.messages(2)).toMatchObject([
    { type: "ticker.notes.noted", key: "7", data: { number: 2, text: "café ☕\n" } },
    { data: { number: 4 } },
  ]);

  await send(cluster, "webhooks/remove-webhook", { webhookId: seven.webhookId });
  await note(7, "\u0001".repeat(20_000));
  expect((await all.messages(4)).map(({ isTooLarge, data }) => isTooLarge ?? data.number)).toEqual([
    2,
    3,
    4,
    true,
  ]);
  expect(seven.receiver.messages.size).toBe(2);
});

test("a receiver that was down gets every event in order, after a killed leader and a restart from snapshots", async () => {
  const cluster = await startCluster(3);
  const killed = await cluster.makeLeader(3);
  const [down, up] = [await receive(cluster), await receive(cluster)];
  down.receiver.status = 307;
  for (let round = 0; round < 3; round++) {
    await send(cluster, "ticker/note", { desk: 1, times: 400, text: "" });
  }
  await up.messages(100);
  await cluster.kill(killed);
  await send(cluster, "ticker/note", { desk: 1, times: 100, text: "" });
  expect(numbersOf(await up.messages(1_300))).toEqual(range(1, 1_300));
  expect(up.receiver.calls.length).toBeLessThanOrEqual(1_300 + 100); // The new leader repeats a pipeline at most.
  expect(down.receiver.calls.length).toBeGreaterThan(0);

  // Only 1,000 events are queued: the others must come from the log.
  await cluster.ask(await cluster.leader(), { ask: "snapshot" });
  await cluster.stop();
  down.receiver.status = 200;
  await cluster.startInProcess(...cluster.nodeIds);
  await cluster.ask(await cluster.leader(), { ask: "retryEffects", filter: { kind: "PostWebhook" } });
  expect(numbersOf(await down.messages(1_300))).toEqual(range(1, 1_300));
  expect(up.receiver.messages.size).toBe(1_300);
  await cluster.equalDigests();
});

test("a backlog stops at the event that the receiver refuses, and goes on from there", async () => {
  const cluster = await startCluster(1);
  const { receiver, messages } = await receive(cluster);
  Object.defineProperty(receiver, "status", {
    configurable: true,
    get: () => (receiver.messages.size < 150 ? 200 : 410),
  });
  await send(cluster, "ticker/note", { desk: 1, times: 300, text: "" });
  const leader = await cluster.leader();
  const listed = async (path: string): Promise<string> =>
    JSON.stringify((await cluster.query(leader, path)).body);
  await until(
    async () => (await listed("cluster/effects?unknown=true")).includes("status 410"),
    "the webhook is disabled",
  );
  expect(await listed("webhooks/list-webhooks")).toContain('"waiting":150,"delivered":150');
  expect(receiver.calls).toHaveLength(151);

  Object.defineProperty(receiver, "status", { value: 200 });
  await cluster.ask(leader, { ask: "retryEffects", filter: { kind: "PostWebhook" } });
  expect(numbersOf(await messages(300))).toEqual(range(1, 300));
  expect(receiver.calls).toHaveLength(301);
});
