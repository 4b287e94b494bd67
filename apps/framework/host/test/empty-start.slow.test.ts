import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { checkClusterId } from "@lockstep/cluster/backup/backup-claim";
import type { BackupOwner } from "@lockstep/cluster/backup/backup-records";
import { freePortsInRow } from "@lockstep/cluster/transport/free-ports";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { lockstep, makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

afterEach(stopProcesses);

/** Runs a cluster until its backup has a command, and stops it. */
async function backedUp(
  nodes: number,
  store: string = makeDirectory(),
  key: string = join(makeDirectory(), "key"),
): Promise<ClusterProcesses> {
  writeFileSync(key, "5a".repeat(32));
  const args = ["--backup", store, "--backup-key-file", key, "--log-level", "warn"];
  const cluster = await ClusterProcesses.start(nodes, { inProcess: "all", args });
  const leader = await cluster.leader();
  const { position } = await cluster.command(leader, "accounts/open-account", { ownerPrincipalId: 1 });
  await until(async () => ((await cluster.status(leader))?.backup?.position ?? -1) >= position, "the backup");
  await cluster.stop();
  return cluster;
}

test("the only node of a members list waits beside its backup when it has lost its disk", async () => {
  const cluster = await backedUp(1);
  rmSync(cluster.data, { recursive: true });
  await cluster.startNodes(1);
  expect(cluster.outputOf(1)).toContain("bring the cluster back with lockstep restore");
  expect((await cluster.rawCommand(1, "accounts/open-account", { ownerPrincipalId: 1 })).status).toBe(503);
});

test.for([1, 3])(
  "a start with --nodes %i is refused beside its backup, which is then restored in place",
  async (nodes) => {
    const [store, key, data] = [makeDirectory(), join(makeDirectory(), "key"), makeDirectory()];
    await backedUp(1, store, key);
    const port = await freePortsInRow(9);
    const ports = [`--port=${port}`, `--client-port=${port + 3}`, `--peer-port=${port + 6}`];
    const args = [`--nodes=${nodes}`, "--data", data, ...ports, "--backup", store, "--backup-key-file", key];
    const starter = new Program("apps/framework/testing/dist/main.js", args);
    await starter.ended;
    expect(starter.output).toContain("bring the cluster back with lockstep restore");
    const restore = ["--app", "testing", "restore", store, "--backup-key-file", key, "--into", data];
    const { code, stderr } = await lockstep(...restore);
    expect(code, stderr).toBe(0);
    expect((await lockstep(...restore)).stderr).toContain("node-1 already exists");
  },
);

test("an empty node beside the backup of a cluster with another id is offered that id", () => {
  expect(() => checkClusterId({ clusterId: 4_294_967_297 } as BackupOwner, 1)).toThrow(
    "--cluster 4294967297",
  );
});

test("members that have all lost their disks offer each other no bootstrap, although they have its token", async () => {
  const cluster = await backedUp(2);
  for (const nodeId of cluster.nodeIds) rmSync(cluster.directoryOf(nodeId), { recursive: true });
  await cluster.startNodes(1);
  expect(cluster.outputOf(1)).toContain(
    "the node waits for the leader of the cluster that has it as a member",
  );
  await expect(cluster.startNodes(2)).rejects.toThrow("bring the cluster back with lockstep restore");
});
