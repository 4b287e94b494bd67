import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import { afterEach, expect, test } from "vitest";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { SHORT_LOG, trimLog } from "./short-log.ts";

let cluster: ClusterProcesses | undefined;
afterEach(async () => {
  cluster?.stopClients();
  await stopProcesses();
});

function hasTrimmed(three: ClusterProcesses, nodeId: number): boolean {
  const archive = join(three.directoryOf(nodeId), "archive");
  return existsSync(archive) && readdirSync(archive).some((name) => name.endsWith(".lmdb"));
}

async function equalHashes(three: ClusterProcesses): Promise<void> {
  const digests = await three.digests();
  expect(new Set(digests.map(({ stateHash }) => stateHash)).size).toBe(1);
  expect(new Set(digests.map(({ outputDigest }) => outputDigest)).size).toBe(1);
}

test("nodes that were away, or lost their disk, while the log was trimmed get a snapshot from the others", async () => {
  cluster = await ClusterProcesses.start(3, { args: [...SHORT_LOG, "--no-history"], inProcess: [1, 3] });
  const deposits = await DepositLedger.open(cluster.client());
  const [leader, away, other] = [await cluster.makeLeader(1), 2, 3];
  await cluster.kill(away);
  await trimLog(cluster, deposits, () => [leader, other].every((nodeId) => hasTrimmed(cluster!, nodeId)));
  await cluster.startInProcess(away);
  await equalHashes(cluster);

  await cluster.terminate(other);
  rmSync(cluster.directoryOf(other), { recursive: true });
  await cluster.startNodes(other);
  const client = cluster.client();
  const isVoter = async (): Promise<boolean> => {
    const answer = await client.ask({ ask: "members" }, "leader").catch(() => undefined); // No node leads now.
    if (answer === undefined || !("members" in answer)) return false;
    const member = answer.members.find(({ nodeId }) => nodeId === other);
    return member?.standing === "voter" && member.incarnation === 2;
  };
  await until(isVoter, "the wiped node votes again");
  await equalHashes(cluster);
  expect(deposits.failures).toEqual([]);

  for (const nodeId of [away, other]) {
    await cluster.terminate(nodeId);
    const log = await LogReader.open(cluster.directoryOf(nodeId), { archive: false });
    expect(log.firstIndex).toBeGreaterThan(1); // The log begins behind a snapshot.
    await log.close();
    const { stdout } = await lockstep("replay", "--data", cluster.directoryOf(nodeId));
    expect(stdout).toMatch(/^from .*\.snapshot, position \d+\n/);
  }
});

/** Flips a bit in each snapshot of a node, behind its head. */
function rotSnapshots(three: ClusterProcesses, nodeId: number): void {
  const directory = join(three.directoryOf(nodeId), "snapshots");
  const names = readdirSync(directory);
  expect(names.length).toBeGreaterThan(0);
  for (const name of names) {
    const bytes = readFileSync(join(directory, name));
    bytes[bytes.length - 100]! ^= 1;
    writeFileSync(join(directory, name), bytes);
  }
}

test("a node behind whose trimmed log no snapshot loads gets one from the others, whether anybody leads or not", async () => {
  cluster = await ClusterProcesses.start(3, { args: [...SHORT_LOG, "--no-history"] });
  const deposits = await DepositLedger.open(cluster.client());
  await trimLog(cluster, deposits, () => cluster!.nodeIds.every((nodeId) => hasTrimmed(cluster!, nodeId)));
  const [leader, away, other] = [await cluster.makeLeader(1), 2, 3];

  // The other nodes trim the batches that this node needs, so its log has to begin again.
  await cluster.kill(away);
  const archived = (): number => readdirSync(join(cluster!.directoryOf(leader), "archive")).length;
  const [segments, position] = [archived(), await cluster.commitPosition()];
  await trimLog(cluster, deposits, () => archived() > segments);
  deposits.startSending();
  rotSnapshots(cluster, away);
  await cluster.startNodes(away);
  expect(cluster.outputOf(away)).toContain("a snapshot is fetched from the other members");
  await until(async () => ((await cluster!.status(away))?.appliedPosition ?? 0) > position, "it applies");
  await deposits.stopSending();
  await equalHashes(cluster);

  // On a busy machine a node skips a snapshot that is older than the start of the other's log.
  const native = ["--client", cluster.addressOf(leader), "--data", cluster.data];
  await until(async () => (await lockstep("snapshot", ...native)).code === 0, "all have the same snapshot");

  // No node leads, and two of three have to take part in an election.
  await cluster.kill(...cluster.nodeIds);
  rotSnapshots(cluster, other);
  await cluster.startInProcess(other, away);
  expect(cluster.outputOf(other)).toContain("a snapshot is fetched from the other members");
  expect([other, away]).toContain(await cluster.leader());
  await cluster.startInProcess(leader);
  await equalHashes(cluster);
  expect(deposits.failures).toEqual([]);
  const reader = cluster.client({ endpoints: [cluster.addressOf(leader)] });
  const digest = await reader.ask({ ask: "stateHash" }, "near");
  expect("position" in digest && digest.position).toBeGreaterThan(deposits.sent);
});
