import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";

const ledger = pathToFileURL(join(repositoryRoot, "domain/dist/accounts/ledger.js")).href;

/** Makes a build in which a valid command ends the process. @param how in JavaScript */
function fatalBuild(how: string): ReadonlyMap<number, readonly string[]> {
  const module = `
    import { Ledger } from "${ledger}";
    const { createAsset } = Ledger.prototype;
    Ledger.prototype.createAsset = function (asset) {
      if (asset.code === "GREED") { ${how} }
      return createAsset.call(this, asset);
    };`;
  const flags = [
    "--max-old-space-size=200",
    "--import",
    `data:text/javascript,${encodeURIComponent(module)}`,
  ];
  return new Map([1, 2, 3].map((nodeId) => [nodeId, flags]));
}

const takesAllMemory = fatalBuild(
  "for (const all = []; ; ) all.push(new Array(1e6).fill(all.length + 0.5));",
);
const isKilled = fatalBuild('process.kill(process.pid, "SIGKILL"); for (;;);');

afterEach(stopProcesses);

/** Starts a cluster and ends two leaders, one after the other, with one command. @returns the command's position */
async function endedCluster(
  nodeFlags: ReadonlyMap<number, readonly string[]>,
): Promise<{ cluster: ClusterProcesses; leaderId: number; position: number }> {
  const cluster = await ClusterProcesses.start(3, { nodeFlags, args: ["--no-history"] });
  const leaderId = await cluster.leader();
  const { position } = await cluster.command(leaderId, "accounts/create-asset", { code: "EUR", decimals: 2 });
  await cluster.rawCommand(leaderId, "accounts/create-asset", { code: "GREED", decimals: 2 }).catch(() => {});
  await until(() => cluster.runningIds.length === 1, "two nodes have ended", 120);
  await cluster.kill(...cluster.runningIds);
  return { cluster, leaderId, position: position + 1 };
}

async function isServed(cluster: ClusterProcesses): Promise<void> {
  await cluster.command(await cluster.leader(), "accounts/create-asset", { code: "USD", decimals: 2 });
}

test("a command that ends every node is skipped while they are stopped", async () => {
  const { cluster, leaderId, position } = await endedCluster(takesAllMemory);
  const wrong = await lockstep("skip", `${position - 1}`, "--data", cluster.directoryOf(leaderId));
  expect(wrong.stderr).toContain(`ended while it applied position ${position}, accounts.CreateAsset`);
  const { stdout, stderr } = await lockstep("skip", `${position}`, "--data", cluster.data);
  expect(stderr).toBe("");
  expect(stdout.match(/accounts\.CreateAsset .*GREED/g)).toHaveLength(3);
  await cluster.startNodes(1, 2, 3);
  await isServed(cluster);
  expect(cluster.runningIds).toHaveLength(3);
  await cluster.equalDigests();
});

test("nodes that are started again and again halt in front of it, and name it", async () => {
  const { cluster, position } = await endedCluster(isKilled);
  const isHalted = async (): Promise<boolean> => {
    const ended = [1, 2, 3].filter((nodeId) => !cluster.runningIds.includes(nodeId));
    await cluster.startNodes(...ended).catch(() => {}); // Restarts them as a supervisor would.
    const all = await Promise.all([1, 2, 3].map((nodeId) => cluster.status(nodeId)));
    return all.every((status) => status?.halted?.includes(`lockstep skip ${position}`) === true);
  };
  await until(isHalted, "all nodes stand in front of the command", 300);
  const named = new RegExp(
    `2 processes .* ended while applying position ${position}: accounts\\.CreateAsset .*GREED`,
  );
  for (const nodeId of [1, 2, 3]) expect(cluster.outputOf(nodeId)).toMatch(named);
  expect(await lockstep("skip", `${position}`, "--data", cluster.data)).toMatchObject({ code: 0 });
  await isServed(cluster);
  await cluster.equalDigests();
});
