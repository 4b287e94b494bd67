import { LockstepClient } from "@lockstep/gateway/client";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, onTestFinished, test } from "vitest";

afterEach(stopProcesses);

test("a client's deposits count once while leaders, its own node and the whole cluster are killed", async () => {
  const cluster = await ClusterProcesses.start(3, { args: ["--no-history"] });
  const urls = cluster.nodeIds.map((nodeId) => cluster.urlOf(nodeId));
  const client = new LockstepClient({ urls, key: DEVELOPMENT_KEY, timeoutMs: 120_000 });
  onTestFinished(() => client.close());
  // Until a new cluster has activated sessions, the client falls back to idempotency keys.
  await until(() => client.hasSessions);
  const { assetId } = await client.command("accounts.create-asset", { code: "USD", decimals: 2 });
  const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 1 });
  let [answered, isRunning] = [0, true];
  let restarted = Promise.resolve();
  const tasks = Array.from({ length: 300 }, async () => {
    // oxlint-disable-next-line no-unmodified-loop-condition -- the test ends the tasks
    for (; isRunning; answered++) {
      await restarted;
      await client.command("accounts.deposit", { accountId, assetId, amount: 1 });
    }
  });
  const progress = (from = answered): Promise<void> => until(() => answered > from + 2_000, "more deposits");
  const killAndStart = async (...nodeIds: number[]): Promise<void> => {
    await progress();
    await cluster.kill(...nodeIds);
    // The deposits in flight are the subject. Further ones would only slow the start.
    restarted = cluster.startNodes(...nodeIds);
    await restarted;
  };

  await killAndStart(await cluster.leader());
  await killAndStart(cluster.nodeIds[urls.indexOf(client.url!)] ?? 1);
  await progress();
  await cluster.ask(await cluster.leader(), { ask: "snapshot" });
  await killAndStart(...cluster.nodeIds);
  await killAndStart(await cluster.leader());
  await progress();
  isRunning = false;
  await Promise.all(tasks);

  expect((await client.query("accounts.balances", { accountId })).balances).toMatchObject([
    { free: answered },
  ]);
  await cluster.equalDigests();
  const metrics = await (await fetch(`${urls[0]}/metrics`)).text();
  expect(metrics).toMatch(/^lockstep_bound_used_ratio\{.*"idempotency keys".*\} 0$/m);
});
