import { rmSync } from "node:fs";
import { join } from "node:path";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";
import { build } from "./referral-project.ts";

afterEach(stopProcesses);

/** The build with which a node starts next. */
let running: string;

/** Starts three nodes that charge 20, and lets node 1, which has led, lose its disk. It starts next with a build that charges 10. */
async function afterLossOfLeader(): Promise<ClusterProcesses> {
  running = build("", "20");
  const cluster = await ClusterProcesses.start(3, {
    program: nodeProgram(() => join(running, "main.js")),
    inProcess: [2, 3],
  });
  await until(
    async () => (await cluster.rawQuery(1, "referral/owed")).status === 200,
    "the extension is added",
  );
  await cluster.makeLeader(1);
  await cluster.kill(1);
  rmSync(cluster.directoryOf(1), { recursive: true });
  running = build("", "10", running);
  return cluster;
}

async function charge(cluster: ClusterProcesses): Promise<void> {
  await cluster.command(await cluster.leader(), "referral/charge", {});
}

async function expectOnlyFirstInQuarantine(cluster: ClusterProcesses): Promise<void> {
  const quarantined = async (): Promise<number[]> => {
    const statuses = await Promise.all(cluster.nodeIds.map((nodeId) => cluster.status(nodeId)));
    return cluster.nodeIds.filter((_, at) => statuses[at]?.quarantine !== undefined);
  };
  await until(async () => (await quarantined()).length > 0, "a quarantine");
  for (const nodeId of [2, 3]) {
    expect((await cluster.query(nodeId, "referral/owed")).body).toEqual({ owed: 20 });
  }
  expect(await quarantined()).toEqual([1]);
}

test("a changed build on a new disk does not outvote the others on what it has missed", async () => {
  const cluster = await afterLossOfLeader();
  await charge(cluster);
  await cluster.rawStartNodes(1);
  await expectOnlyFirstInQuarantine(cluster);
});

test("nor on a later command, although it has agreed on the whole log and has restarted", async () => {
  const cluster = await afterLossOfLeader();
  await cluster.startNodes(1);
  await until(async () => (await cluster.status(1))?.role === "follower", "node 1 votes again");
  await cluster.query(1, "referral/owed");
  await cluster.kill(1);
  await cluster.startNodes(1);
  await cluster.query(1, "referral/owed");
  await charge(cluster);
  await expectOnlyFirstInQuarantine(cluster);
});

test("the right build on the disk of a quarantined node advises a rebuild, and not to accept its answers", async () => {
  const cluster = await afterLossOfLeader();
  await charge(cluster);
  await cluster.rawStartNodes(1);
  await expectOnlyFirstInQuarantine(cluster);
  await cluster.terminate(1);
  running = build("", "20", running);
  const { stderr } = await cluster.startAndFail(1);
  expect(stderr).toMatch(/ANSWERS_DIFFER[^]*in quarantine[^]*node rebuild 1/);
  expect(stderr).not.toContain("accept-answers");
});
