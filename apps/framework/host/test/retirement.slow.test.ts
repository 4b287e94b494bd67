import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { LoopbackPorts } from "@lockstep/test-kit/processes/node-network";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { parseLogAddress } from "../features/jetstream/log-address.ts";
import { openLog } from "../features/jetstream/node-log.ts";
import { build, cliOf } from "./referral-project.ts";

afterEach(stopProcesses);

/** A cluster that has run version 1 and then version 2, and the build without the branch of version 1. */
async function changedCluster(nodes: number, ...args: string[]) {
  let folder = build("", "20");
  const program = nodeProgram(() => join(folder, "main.js"), ...args);
  const cluster = await ClusterProcesses.start(nodes, { program, inProcess: "all" });
  const post = async (path: string, body: object = {}): Promise<unknown> =>
    cluster.command(await cluster.leader(), path, body);
  const cli = (...words: string[]): Promise<string> => cliOf(folder, cluster.data, ...words);
  const use = (next: string): void => void (folder = next);
  const restart = async (nodeId: number): Promise<void> => {
    await cluster.terminate(nodeId);
    await cluster.startNodes(nodeId);
    await cluster.caughtUp(nodeId);
  };
  // The first leader adds the extension when it has met all voters.
  await expect.poll(async () => (await cluster.rawQuery(1, "referral/owed")).status).toBe(200);
  await post("referral/charge");
  await post("accounts/create-asset", { code: "EUR", decimals: 2 });
  await post("accounts/open-account", { ownerPrincipalId: 1 });
  await post("accounts/deposit", { accountId: 1, assetId: 1, amount: 500 });
  const changed = build("version: 2,", "version >= 2 ? 10 : 20", folder);
  use(changed);
  await cluster.stop();
  await cluster.startNodes(...cluster.nodeIds);
  await cluster.leader();
  expect(await cli("upgrade", "retire", "referral", "1")).toContain("version 1 of referral is active");
  await expect
    .poll(() => cli("upgrade", "activate", "referral", "2"))
    .toContain("version 2 of referral is active");
  await post("referral/charge");
  return {
    cluster,
    program,
    post,
    cli,
    use,
    restart,
    changed,
    retired: build("version: 2, oldestVersion: 2,", "10", changed),
  };
}

async function expectWholePast(cluster: ClusterProcesses, nodeId: number, owed: number): Promise<void> {
  const bodyOf = async (path: string): Promise<object> => (await cluster.query(nodeId, path)).body;
  expect(await bodyOf("referral/owed")).toEqual({ owed });
  expect(await bodyOf("accounts/statement?accountId=1&assetId=1")).toMatchObject({
    changes: [{ change: 500 }],
  });
}

test("a build without the old branch runs after the retirement, through a restart, a lost disk and a restore", async () => {
  const [backup, restored, key] = [
    makeDirectory(),
    join(makeDirectory(), "data"),
    join(makeDirectory(), "key"),
  ];
  writeFileSync(key, "ab".repeat(32));
  const { cluster, program, post, cli, use, restart, changed, retired } = await changedCluster(
    3,
    `--backup=${backup}`,
    `--backup-key-file=${key}`,
  );
  // Nothing is published on this channel, so nothing is posted, and the webhook's place does not move by itself.
  await post("webhooks", { url: `${cluster.urlOf(1)}/unused`, channel: "accounts.balances", key: 99 });

  await cluster.terminate(3);
  expect(await cli("upgrade", "retire", "referral", "1")).toContain("node 3: it does not answer");
  use(retired);
  await cluster.startAndFail(3);
  expect(cluster.outputOf(3)).toContain("first run lockstep upgrade retire referral 1");
  use(changed);
  await cluster.startNodes(3);

  const report = await cli("upgrade", "retire", "referral", "1");
  expect(report).toContain("oldestVersion: 2,");
  expect(report).toMatch(/restoring the continuous backup to a point before position \d+/);
  use(retired);
  for (const nodeId of cluster.nodeIds) await restart(nodeId);
  await post("referral/charge");
  // `replay` reads node 1, which must keep its old log whoever leads.
  await cluster.makeLeader(1);
  await cluster.terminate(2);
  rmSync(cluster.directoryOf(2), { recursive: true });
  await cluster.startNodes(2);
  for (const nodeId of cluster.nodeIds) await expectWholePast(cluster, nodeId, 40);
  expect(await cli("replay")).toContain("the log before it needs a retired version");
  expect(await cli("replay", "--to", "10")).toContain("this build has retired it");
  await cluster.stop();

  const restore = ["restore", backup, "--backup-key-file", key, "--into"];
  expect(await cli(...restore, `${restored}-early`, "--to", "10")).toContain("this build has retired it");
  const printed = await cli(...restore, restored);
  expect(printed).toMatch(/holds cluster \d+/);
  expect(readdirSync(join(restored, "node-1/archive"))).not.toEqual([]);
  const args = ["--no-demo", "--cluster", /holds cluster (\d+)/.exec(printed)![1]!];
  const copy = new ClusterProcesses(await LoopbackPorts.take(1), [1], {
    data: restored,
    program: { ...program, args },
    inProcess: "all",
  });
  await copy.startNodes(1);
  await expectWholePast(copy, 1, 40);
});

test("one build after the other rebuilds a lost history that none can replay alone", async () => {
  const { cluster, post, cli, use, restart, changed } = await changedCluster(1);
  const deposit = (amount: number): Promise<unknown> =>
    post("accounts/deposit", { accountId: 1, assetId: 1, amount });
  const changes = async (): Promise<number[]> => {
    const { body } = await cluster.query(1, "accounts/statement?accountId=1&assetId=1");
    return (body["changes"] as { change: number }[]).map(({ change }) => change);
  };
  await cli("numbers");
  await cli("upgrade", "retire", "referral", "1");
  const newest = build("version: 3, oldestVersion: 2,", "version >= 3 ? 5 : 10", changed);
  use(newest);
  await restart(1);
  await deposit(2);
  expect(await cli("upgrade", "activate", "referral", "3")).toContain("version 3 of referral is active");
  // After these, the node has no snapshot left that both builds can load.
  for (const amount of [3, 4, 5]) {
    await deposit(amount);
    await cli("snapshot");
  }

  const byCli = async (): Promise<void> =>
    expect(await cli("history", "rebuild")).toContain("rebuilt the rows up to");
  const atStart = async (): Promise<void> => {};
  for (const finish of [atStart, byCli]) {
    await cluster.terminate(1);
    rmSync(join(cluster.directoryOf(1), "history"), { recursive: true });
    use(changed);
    expect(await cli("history", "rebuild")).toMatch(/up to position \d+ are rebuilt/);
    use(newest);
    await finish();
    await cluster.startNodes(1);
    await expect.poll(changes).toEqual([5, 4, 3, 2, 500]);
    await expect.poll(() => existsSync(join(cluster.directoryOf(1), "history-partial"))).toBe(false);
  }
});

test.skipIf(natsMissing !== undefined)(
  "the retirement trims the log on NATS servers, and waits for the publisher",
  async () => {
    const { address } = await NatsServers.start(1);
    const { cluster, cli, use, retired } = await changedCluster(
      2,
      `--log=${address}`,
      `--publish=${address}/events`,
    );
    expect(await cli("upgrade", "retire", "referral", "1")).toContain("oldestVersion: 2,");
    const { log } = await openLog(parseLogAddress(address, "venue"));
    expect((await log.bounds()).firstIndex).toBeGreaterThan(1);
    await log.close();
    use(retired);
    await cluster.terminate(1);
    rmSync(cluster.directoryOf(1), { recursive: true });
    await cluster.startNodes(1);
    expect((await cluster.query(1, "referral/owed")).body).toEqual({ owed: 30 });
  },
);

test.for(["its own history, without a projection's rows", "a history that must be rebuilt"])(
  "after a retirement, a backup with an older snapshot is restored with %s",
  async (history) => {
    const [store, key] = [makeDirectory(), join(makeDirectory(), "key")];
    writeFileSync(key, "ab".repeat(32));
    const isRebuilt = history.endsWith("rebuilt");
    const [before, after] = isRebuilt ? ["", "layout: 99"] : ["hasRows: false", "hasRows: false"];
    let folder = build("", "20", undefined, before);
    const program = nodeProgram(
      () => join(folder, "main.js"),
      `--backup=${store}`,
      `--backup-key-file=${key}`,
    );
    const cluster = await ClusterProcesses.start(1, { program, inProcess: "all" });
    const cli = (...words: string[]): Promise<string> => cliOf(folder, cluster.data, ...words);
    await expect.poll(async () => (await cluster.rawQuery(1, "referral/owed")).status).toBe(200);
    await cluster.command(1, "referral/charge", {});
    await cli("snapshot");
    await expect.poll(() => readdirSync(join(store, "bases")).join()).toContain("history");
    await cluster.stop();
    folder = build("version: 2,", "version >= 2 ? 10 : 20", folder, before);
    await cluster.startNodes(1);
    await cli("upgrade", "activate", "referral", "2");
    expect(await cli("upgrade", "retire", "referral", "1")).toContain("oldestVersion: 2,");
    await cluster.command(1, "referral/charge", {});
    await cluster.stop();

    folder = build("version: 2, oldestVersion: 2,", "10", folder, after);
    const printed = await cli(
      "restore",
      store,
      "--backup-key-file",
      key,
      "--into",
      join(makeDirectory(), "data"),
    );
    expect(printed).toMatch(/holds cluster \d+/);
    expect(printed.includes("the history is rebuilt from the snapshot")).toBe(isRebuilt);
  },
);
