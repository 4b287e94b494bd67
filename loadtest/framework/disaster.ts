import { rmSync } from "node:fs";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { lockstepProcess, makeDirectory } from "@lockstep/test-kit/processes/program";
import { pause } from "@lockstep/test-kit/until";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { startCluster } from "../bench/cluster-processes.ts";
import { machineLine } from "../bench/machine.ts";
import { thousands } from "../bench/report.ts";
import { table } from "../bench/table.ts";
import { startProxy, startStore, type StoreProxy } from "./backup-store.ts";

const RATE = 1_000;
const OUTAGES = ["resets", "hangs", "answers 503", "loses answers"] as const;
/** Small, so that nodes would trim their logs during an outage. */
const SHORT_LOG = ["--snapshot-commands", "3000", "--segment-mib", "1", "--archive", "none"];

export interface DisasterOptions {
  readonly nodes: number;
  readonly rounds: number;
  /** Time for which requests are counted, idle and under load. */
  readonly countSeconds: number;
}

interface Loss {
  readonly outage: string;
  readonly acknowledged: number;
  readonly missing: number;
  /** From the acknowledgement of the first missing deposit to that of the last. */
  readonly spanMs: number;
  readonly restoreMs: number;
}

export interface DisasterReport extends Report<DisasterOptions> {
  readonly losses: readonly Loss[];
  /** By load and by method. */
  readonly requestsPerHour: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

/** Destroys clusters under load, after a failover and an outage of the store, and counts what their restores lack. */
export async function measureDisaster(
  options: DisasterOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<DisasterReport>> {
  const store = await startStore();
  const proxy = await startProxy(store);
  const start = (prefix: string, args: readonly string[]): Promise<ClusterProcesses> =>
    startCluster(workplace, options.nodes, [], {
      ...nodeProgram("apps/framework/testing/dist/main.js", "--backup", proxy.urlOf(prefix), ...args),
      readySeconds: 300,
    });
  const losses: Loss[] = [];
  for (let round = 0; round < options.rounds; round++) {
    const [prefix, outage] = [`round-${round}`, OUTAGES[round % OUTAGES.length]];
    const acknowledgedMs = await destroy(await start(prefix, SHORT_LOG), proxy, outage);
    const { deposits, restoreMs } = await restore(store.urlOf(prefix));
    const lost = acknowledgedMs.slice(deposits);
    losses.push({
      outage,
      acknowledged: acknowledgedMs.length,
      missing: lost.length,
      spanMs: lost.length === 0 ? 0 : lost.at(-1)! - lost[0],
      restoreMs,
    });
    tell(
      `round ${round + 1}: ${lost.length} of ${acknowledgedMs.length} deposits are missing, over ${Math.round(losses[round].spanMs)} ms`,
    );
  }
  const requestsPerHour =
    options.countSeconds === 0
      ? {}
      : await countRequests(await start("count", []), proxy, options.countSeconds);
  await store.program.kill();
  return { losses, requestsPerHour };
}

export function disasterText({ machine, options, losses, requestsPerHour }: DisasterReport): string {
  const rows = losses.map(({ outage, acknowledged, missing, spanMs, restoreMs }) => [
    outage,
    ...[acknowledged, missing, spanMs, restoreMs].map(thousands),
  ]);
  return [
    `machine    ${machineLine(machine)}`,
    `method     nodes: ${options.nodes}; ${RATE} deposits a second; the leader is killed before and during an outage, and all nodes 6 to 8 s after it`,
    table(["the store", "acknowledged", "missing", "their span ms", "restore ms"], rows),
    ...Object.entries(requestsPerHour).map(
      ([load, counts]) =>
        `requests per hour, ${load}: ${Object.entries(counts)
          .map(([kind, count]) => `${thousands(count)} ${kind}`)
          .join(", ")}`,
    ),
  ].join("\n");
}

/** @returns the times at which deposits were acknowledged */
async function destroy(
  cluster: ClusterProcesses,
  proxy: StoreProxy,
  outage: StoreProxy["condition"],
): Promise<number[]> {
  const failOver = async (): Promise<void> => {
    await pause(2 + Math.random());
    const leader = await cluster.leader();
    await cluster.kill(leader);
    await cluster.startNodes(leader);
  };
  const load = await startLoad(cluster);
  await failOver();
  proxy.condition = outage;
  await failOver();
  await pause(4);
  proxy.condition = "good";
  await pause(6 + 2 * Math.random());
  await cluster.kill(...cluster.nodeIds);
  load.stop();
  rmSync(cluster.data, { recursive: true });
  return load.acknowledgedMs;
}

async function startLoad(cluster: ClusterProcesses): Promise<{ acknowledgedMs: number[]; stop(): void }> {
  const acknowledgedMs: number[] = [];
  // A failed deposit leaves a hole in the restored balance, which `restore` finds.
  const tally = { acknowledge: () => void acknowledgedMs.push(performance.now()), fail: () => {} };
  const ledger = await DepositLedger.open(cluster.client(), { tally, timeoutMs: 60_000 });
  const beganMs = performance.now();
  const timer = setInterval(() => {
    while (ledger.sent < ((performance.now() - beganMs) * RATE) / 1_000) ledger.send();
  }, 2).unref();
  const stop = (): void => {
    clearInterval(timer);
    cluster.stopClients();
  };
  return { acknowledgedMs, stop };
}

/** Restores and starts a node. The nth deposit has n cents, so the balance tells how many there are, and that none is left out. */
async function restore(url: string): Promise<{ deposits: number; restoreMs: number }> {
  const [data, beganMs] = [makeDirectory(), performance.now()];
  const { code, stdout, stderr } = await lockstepProcess("restore", url, "--into", data);
  const restoreMs = performance.now() - beganMs;
  if (code !== 0 || /WARNING|no history/.test(stdout)) {
    throw new Error(`the restore has failed: ${stdout}${stderr}`);
  }
  const node = await NodeProcess.start({
    data,
    args: ["--no-demo", "--cluster", /--cluster (\d+)/.exec(stdout)![1]],
  });
  const [{ free }] = (await node.query("accounts/balances?accountId=1")).body["balances"] as {
    free: number;
  }[];
  await node.kill();
  const deposits = (Math.sqrt(8 * free + 1) - 1) / 2;
  if (!Number.isInteger(deposits)) {
    throw new Error(`the restored balance, ${free}, is no sum of the first deposits`);
  }
  return { deposits, restoreMs };
}

async function countRequests(
  cluster: ClusterProcesses,
  proxy: StoreProxy,
  seconds: number,
): Promise<DisasterReport["requestsPerHour"]> {
  const count = async (): Promise<Record<string, number>> => {
    await pause(15);
    proxy.counts = {};
    await pause(seconds);
    return Object.fromEntries(
      Object.entries(proxy.counts).map(([kind, requests]) => [kind, (requests * 3_600) / seconds]),
    );
  };
  const idle = await count();
  const load = await startLoad(cluster);
  const loaded = await count();
  load.stop();
  await cluster.stop();
  return { idle, loaded };
}
