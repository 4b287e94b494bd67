import { existsSync } from "node:fs";
import { join } from "node:path";
import { LmdbHistoryStore } from "@lockstep/cluster/history/lmdb-history-store";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";
import { SHORT_LOG_WITHOUT_ARCHIVE, trimLog } from "./short-log.ts";

let cluster: ClusterProcesses;
afterEach(async () => {
  cluster.stopClients();
  await stopProcesses();
});

const WARNINGS = ["--log-level", "warn"];

/** Starts a cluster and deposits, with `SHORT_LOG_WITHOUT_ARCHIVE` until no log has its beginning. */
async function start(nodes: number, args: readonly string[] = []): Promise<DepositLedger> {
  cluster = await ClusterProcesses.start(nodes, { args: [...WARNINGS, ...args], inProcess: "all" });
  const deposits = await DepositLedger.open(cluster.client());
  deposits.startSending();
  await until(() => deposits.acknowledged > 200, "enough deposits");
  await deposits.stopSending();
  if (args === SHORT_LOG_WITHOUT_ARCHIVE) {
    const directories = cluster.nodeIds.map((nodeId) => cluster.directoryOf(nodeId));
    await trimLog(cluster, deposits, async () =>
      (await Promise.all(directories.map(isTrimmed))).every(Boolean),
    );
  }
  for (const nodeId of cluster.nodeIds) await listsAll(nodeId, deposits);
  return deposits;
}

async function isTrimmed(directory: string): Promise<boolean> {
  if (existsSync(join(directory, "log", "000000000001.lmdb"))) return false;
  const log = await LogReader.open(directory, { archive: false });
  const { firstIndex } = log;
  await log.close();
  return firstIndex > 1;
}

/** Restarts a node with rows that lack the first events of each list. @param isOfEarlierBuild leaves them unchecked */
async function makeHole(nodeId: number, isOfEarlierBuild: boolean): Promise<void> {
  await cluster.terminate(nodeId);
  const store = new LmdbHistoryStore(join(cluster.directoryOf(nodeId), "history"));
  const keys = Array.from(store.events.range({ from: ["\u0001"], to: ["\uffff"] }), ({ key }) => key);
  const firsts = keys.filter(
    ([channel, list], at) => keys[at - 1]?.[0] !== channel || keys[at - 1]?.[1] !== list,
  );
  const { isContiguous: _, ...unchecked } = store.rows.get(["", "progress"]) as { isContiguous: true };
  store.transaction(() => {
    for (const key of firsts) store.events.delete(key);
    if (isOfEarlierBuild) store.rows.set(["", "progress"], unchecked);
  });
  await store.close();
  await cluster.startNodes(nodeId);
}

async function listsAll(nodeId: number, deposits: DepositLedger): Promise<void> {
  let listed = 0;
  const isWhole = async (): Promise<boolean> => {
    listed = 0;
    const path = `accounts/statement?accountId=${deposits.accountId}&assetId=1&pageSize=1000`;
    for (let next: string | undefined = ""; next !== undefined;) {
      const { body } = await cluster.query(nodeId, path + next);
      const { changes = [], cursor } = body as { changes?: object[]; cursor?: string };
      listed += changes.length;
      next = cursor === undefined ? undefined : `&cursor=${cursor}`;
    }
    return listed === deposits.acknowledged;
  };
  await until(isWhole, () => `node ${nodeId} lists ${deposits.acknowledged} deposits, not ${listed}`);
}

test("a single node finds the hole that an earlier build left in its rows, and repairs it under load", async () => {
  const deposits = await start(1);
  await makeHole(1, true);
  deposits.startSending();
  await cluster.nodeOf(1).prints(/repaired the history/);
  await deposits.stopSending();
  await listsAll(1, deposits);
  expect(cluster.outputOf(1)).toContain("the history has a gap");
});

test("a node whose history lacks events that the others have rebuilds it from its log, each time", async () => {
  const deposits = await start(3);
  for (const isOfEarlierBuild of [false, true]) {
    await makeHole(3, isOfEarlierBuild);
    await cluster.nodeOf(3).prints(/rebuilt the rows.*repaired the history/s);
    await listsAll(3, deposits);
  }
  expect(cluster.outputOf(1) + cluster.outputOf(2)).not.toContain("repair");
});

test("a node whose log is too short to repair its history copies a member's", async () => {
  const deposits = await start(3, SHORT_LOG_WITHOUT_ARCHIVE);
  await makeHole(3, true);
  await cluster.nodeOf(3).prints(/repaired the history/);
  await listsAll(3, deposits);
  expect(cluster.outputOf(3)).toContain("copied the rows");
});

test("a hole that nothing can repair shows in the node's health and metrics", async () => {
  const deposits = await start(1, SHORT_LOG_WITHOUT_ARCHIVE);
  await cluster.terminate(1);
  const store = new LmdbHistoryStore(join(cluster.directoryOf(1), "history"));
  const keys = Array.from(store.events.range({ from: ["\u0001"], to: ["\uffff"] }), ({ key }) => key);
  store.transaction(() => keys.forEach((key) => store.events.delete(key)));
  await store.close();
  await cluster.startNodes(1);
  deposits.send();
  await deposits.settled();
  await makeHole(1, true);
  await cluster.nodeOf(1).prints(/the history cannot be repaired/);
  const { stdout } = await lockstep("status", "--client", cluster.addressOf(1), "--data", cluster.data);
  expect(stdout).toContain("its history is damaged");
  expect(await (await fetch(`${cluster.urlOf(1)}/metrics`)).text()).toContain("lockstep_history_damaged 1");
});
