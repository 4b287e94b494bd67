import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { makeDeposits, statementAt } from "@lockstep/test-kit/processes/deposits";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { fillSegment, SHORT_LOG_WITHOUT_ARCHIVE, trimLog } from "./short-log.ts";

let cluster: ClusterProcesses | undefined;
afterEach(async () => {
  cluster?.stopClients();
  await stopProcesses();
});

/** Runs `lockstep history verify` on a stopped node. */
async function verify(directory: string): Promise<string> {
  const { code, stdout, stderr } = await lockstep("history", "verify", "--data", directory);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return stdout;
}

test("nodes that were away, or lost their disk, while the log was trimmed have the rows of the others", async () => {
  cluster = await ClusterProcesses.start(3, { args: SHORT_LOG_WITHOUT_ARCHIVE, inProcess: [1, 3] });
  const deposits = await DepositLedger.open(cluster.client());
  const [leader, away, other] = [await cluster.makeLeader(1), 2, 3];
  const firstSegment = (nodeId: number): string =>
    readdirSync(join(cluster!.directoryOf(nodeId), "log")).sort()[0]!;
  const begun = firstSegment(leader);
  await cluster.kill(away);
  await trimLog(cluster, deposits, () => [leader, other].every((nodeId) => firstSegment(nodeId) !== begun));
  await cluster.startInProcess(away);
  await cluster.digests();
  await cluster.terminate(other);
  rmSync(cluster.directoryOf(other), { recursive: true });
  await cluster.startNodes(other);
  await cluster.digests();
  const isCurrent = async (nodeId: number): Promise<boolean> => {
    const status = await cluster!.status(nodeId);
    return status?.history?.lag === 0 && status.history.completeSince === 0;
  };
  await until(
    async () => (await Promise.all(cluster!.nodeIds.map(isCurrent))).every(Boolean),
    "all rows are there",
  );
  await Promise.all(cluster.nodeIds.map((nodeId) => cluster!.terminate(nodeId)));
  const found = await Promise.all(cluster.nodeIds.map((nodeId) => verify(cluster!.directoryOf(nodeId))));
  const rows = found.map((line) => line.replace(/^position \d+ +/, ""));
  expect(rows).toEqual([rows[0], rows[0], rows[0]]);
  expect(Number(/events (\d+)/.exec(rows[0]!)![1])).toBeGreaterThan(deposits.acknowledged);
});

test("a single node that is killed under a steady load has all rows again, although it has trimmed its log", async () => {
  cluster = await ClusterProcesses.start(1, {
    args: [...SHORT_LOG_WITHOUT_ARCHIVE, "--snapshot-commands", "280"],
  });
  const deposits = await DepositLedger.open(cluster.client());
  const firstSegment = (): string => readdirSync(join(cluster!.directoryOf(1), "log")).sort()[0]!;
  const begun = firstSegment();
  await fillSegment(deposits);
  deposits.startSending();
  await until(() => firstSegment() !== begun, "the log is trimmed");
  await cluster.kill(1);
  await cluster.startInProcess(1);
  await deposits.stopSending();
  await until(async () => (await cluster!.status(1))?.history?.lag === 0, "the rows have caught up");
  expect((await cluster.status(1))?.history?.completeSince).toBe(0);
  await cluster.terminate(1);
  const found = await verify(cluster.directoryOf(1));
  expect(Number(/events (\d+)/.exec(found)![1])).toBeGreaterThanOrEqual(deposits.acknowledged);
});

test("old rows answer while a projection's new version makes them anew", async () => {
  let node = await NodeProcess.startInProcess();
  await makeDeposits(node, [3, 1]);
  const before = await statementAt(node);
  await node.terminate();
  const made = await verify(node.directory);
  const note = join(node.directory, "history", "projections");
  const current = readFileSync(note, "utf8");
  writeFileSync(note, current.replace(/^statement \d+/, "statement 0"));

  node = await node.startAgainInProcess();
  expect(await statementAt(node)).toEqual(before);
  await expect.poll(() => readFileSync(note, "utf8")).toBe(current); // It is absent while the directories are swapped.
  await makeDeposits(node, [2]);
  expect(await statementAt(node)).toHaveLength(before.length + 1);
  expect(existsSync(join(node.directory, "history-new"))).toBe(false);
  await node.terminate();
  expect(made).toContain("rows ");
});
