import { randomBytes, randomUUID } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { NodeStatus } from "@lockstep/cluster/client/admin-messages";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { assetsMax } from "@lockstep/domain/accounts/accounts-limits";
import { HOLDS_MAX } from "@lockstep/domain/accounts/custody/custody-definitions";
import {
  addCustomers,
  addMarket,
  FIRST_PRINCIPAL_ID,
  OPEN_MAX,
  VENUE_SYMBOL,
  type VenueOperator,
} from "@lockstep/exchange/testing/large-venue";
import { LockstepClient } from "@lockstep/gateway/client/client";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { Program } from "@lockstep/test-kit/processes/program";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";
import { pause } from "@lockstep/test-kit/until";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { exchangeNodeOf, startCluster, untilCaughtUp } from "../../bench/cluster-processes.ts";
import { residentBytesOf } from "../../bench/process-usage.ts";
import { buildOf } from "../../trading/against/released-build.ts";
import { PROJECT } from "../../workplace.ts";
import { sendBadBytes, sendBadInput } from "./bad-input.ts";
import { createKey, getRoutes, sendRequests, subscribe } from "./every-request.ts";
import { fillAccount, type Fullness } from "./full-account.ts";
import { nativeOperator, preferringGateway } from "./operators.ts";
import { surfaceOf } from "./surface.ts";
import { type Failure, Trial, type Turn } from "./trial.ts";

export interface LimitsOptions {
  /** Share of the large venue's sizes. An account's own limits are always reached. */
  readonly percent: number;
  /** Measures the node of that commit. */
  readonly commit?: string | undefined;
  /** Measures growth instead: see `measureGrowth`. */
  readonly growth?: boolean | undefined;
  /** Regular expression for the names of the steps whose growth is measured. */
  readonly only?: string | undefined;
  readonly nodeFlags: readonly string[];
}

export interface LimitsReport extends Report<LimitsOptions> {
  readonly customerCount: number;
  readonly heapMib: number;
  readonly fullness: readonly Fullness[];
  readonly stepCount: number;
  /** Orders that were placed and cancelled meanwhile. */
  readonly orderCount: number;
  /** Wall time of the long steps. */
  readonly seconds: Readonly<Record<string, number>>;
  /** Memory after the snapshot, without mapped files. */
  readonly residentBytes: number;
  readonly failures: readonly Failure[];
  readonly turns: readonly Turn[];
}

/** The large venue of docs/operating/scaling.md, and the heap that it advises. */
export const LARGE_VENUE: Readonly<Record<"customerCount" | "heapMib", number>> = {
  customerCount: 1_000_000,
  heapMib: 8_192,
};
const TOLD_CUSTOMERS = 100_000;
const HEAP_MIB_MIN = 512;
export const LONG_SECONDS_MAX = 1_800;
const ORDER_PAUSE_SECONDS = 0.01;

/** Fills one node to the manual's limits, and does everything with it while orders flow. */
export async function measureLimits(options: LimitsOptions, bench: Bench): Promise<FiguresOf<LimitsReport>> {
  const { workplace, tell } = bench;
  const share = (count: number): number => Math.round((count * options.percent) / 100);
  const heapMib = Math.max(HEAP_MIB_MIN, share(LARGE_VENUE.heapMib));
  const build = options.commit === undefined ? PROJECT : await buildOf(options.commit, tell);
  const inWorkplace = (name: string): string => join(workplace.directory, name);
  const [fixPort] = await freePorts(1);
  for (const name of ["site", "continuous"]) mkdirSync(inWorkplace(name));
  writeFileSync(inWorkplace("backup.key"), randomBytes(32).toString("hex"));
  const features = ["--sign-up", `--site=${inWorkplace("site")}`, `--fix-port=${fixPort}`, "--gateways=0"];
  const backup = [`--backup=${inWorkplace("continuous")}`, `--backup-key-file=${inWorkplace("backup.key")}`];
  const surface = await surfaceOf(features, inWorkplace("surface"));

  const trial = new Trial(inWorkplace("turns.jsonl"), tell);
  const node = exchangeNodeOf(build);
  const program = { ...node, args: [...node.args, ...features, ...backup], readySeconds: LONG_SECONDS_MAX };
  const flags = [trial.probeFlag, `--max-old-space-size=${heapMib}`, ...options.nodeFlags];
  const cluster = await startCluster(workplace, 1, flags, program);
  const url = cluster.urlOf(1);
  const connect = (): LockstepClient<AnyApi> =>
    new LockstepClient({ urls: [url], key: "dev", timeoutMs: LONG_SECONDS_MAX * 1_000 });
  const [client, trader] = [connect(), connect()];
  const native = nativeOperator(cluster, LONG_SECONDS_MAX * 1_000);
  const operator = preferringGateway(client, native);
  const seconds: Record<string, number> = {};
  const longStep = async (name: string, run: () => Promise<unknown>, isServing = true): Promise<void> => {
    tell(name);
    const beganMs = performance.now();
    await trial.step(name, run, isServing);
    seconds[name] = (performance.now() - beganMs) / 1_000;
  };
  // Clients would wait for a node that has crashed. One that is stopped exits with 0.
  const watchNode = (): void =>
    void cluster.programOf(1).ended.then(({ code }) => (code === 0 ? undefined : trial.interrupt()));
  const startNode = (): Promise<void> => cluster.startNodes(1).then(watchNode);
  watchNode();
  // A node that ends during the fill, or at its start, would do so again.
  let mayRestart = false;
  trial.afterStep = async (): Promise<void> => {
    const { ending, output } = cluster.programOf(1);
    if (ending === undefined) return;
    trial.fail(
      `the node has ended with ${ending}: ${/FATAL ERROR.*/.exec(output)?.[0] ?? output.slice(-500)}`,
    );
    if (!mayRestart) throw new TrialEnded();
    mayRestart = false;
    await trial.step("start after a crash", startNode, false);
    mayRestart = true;
  };

  const figures = { customerCount: 0, fullness: [] as readonly Fullness[], residentBytes: 0 };
  const orders = { count: 0, isOver: false };
  try {
    await keepOrdersFlowing(trader, trial, orders);
    // If the node refuses a customer, the trial goes on with those that there are.
    let venue: Record<string, number> = {};
    await longStep("fill the venue", () =>
      addCustomers(native, share(LARGE_VENUE.customerCount), share(OPEN_MAX), (count, ids) => {
        [figures.customerCount, venue] = [count, ids];
        if (count % TOLD_CUSTOMERS === 0) tell(`${count} customers`);
      }),
    );
    mayRestart = true;
    tell("fill one account");
    const account = await fillAccount(trial, native, url, Math.max(2 * HOLDS_MAX, share(assetsMax)));
    figures.fullness = account.fullness;
    await longStep("the history catches up", () => untilCaughtUp(cluster, "history"));
    const subjects = [
      { ids: venue, symbol: VENUE_SYMBOL, key: await createKey(url, FIRST_PRINCIPAL_ID) },
      account,
    ];
    const readEverything = async (): Promise<void> => {
      tell("every query, page and channel");
      for (const subject of subjects) {
        await sendRequests(trial, operator, "queries", { ...subject, skipsHistory: true });
        await getRoutes(trial, url, surface, subject);
        await subscribe(trial, url, surface, subject);
      }
    };
    await readEverything();
    await longStep("snapshot", () => cluster.ask(1, { ask: "snapshot" }, LONG_SECONDS_MAX * 1_000));
    figures.residentBytes = residentBytesOf(cluster.programOf(1).pid, "RssAnon");
    await longStep("the continuous backup catches up", () => untilCaughtUp(cluster, "backup"));
    await longStep("one-off backup", () => backUp(build, cluster, inWorkplace("copy")));
    await longStep("restart", () => cluster.terminate(1).then(startNode), false);
    await readEverything(); // A node builds some indexes at their first use.
    tell("oversized and deeply nested input");
    await sendBadInput(trial, url, surface);
    const ports = {
      native: cluster.addressOf(1),
      peer: cluster.peerAddressOf(1),
      FIX: `127.0.0.1:${fixPort}`,
    };
    for (const [name, address] of Object.entries(ports)) await sendBadBytes(trial, name, address);
    tell("every command");
    for (const subject of subjects.toReversed()) await sendRequests(trial, operator, "commands", subject);
    await longStep("what the commands have begun", () => pause(5));
    await trial.step("health", () => checkHealth(cluster));
  } catch (error) {
    if (!(error instanceof TrialEnded)) throw error;
  } finally {
    orders.isOver = true;
    for (const each of [client, trader]) each.close();
  }
  const { stepCount, failures } = trial;
  return {
    ...figures,
    heapMib,
    stepCount,
    orderCount: orders.count,
    seconds,
    failures,
    turns: trial.turns(),
  };
}

class TrialEnded extends Error {}

/** Begins to place and cancel orders in a market of its own, and counts them until `isOver`. */
async function keepOrdersFlowing(
  trader: VenueOperator,
  trial: Trial,
  orders: { count: number; isOver: boolean },
): Promise<void> {
  const open = (): Promise<unknown> => trader.command("accounts.open-account", { ownerPrincipalId: 1 });
  await open(); // Account 1 takes the fees, and is what sample requests name.
  const { accountId } = (await open()) as { accountId: number };
  await addMarket(trader, "FIRST-ONE", 1); // Likewise for the first market and assets.
  const { marketId, assetId } = await addMarket(trader, "FLOW-TWO", 10);
  await trader.command("accounts.deposit", { accountId, assetId, amount: 1_000 });
  const trade = async (): Promise<void> => {
    const order = { accountId, marketId, side: "buy", type: "limit", priceTicks: 1, quantityLots: 1 };
    const placed = await trader.command("exchange.place-order", { ...order, clientOrderName: randomUUID() });
    await trader.command("exchange.cancel-order", {
      accountId,
      marketId,
      orderId: (placed as { orderId: number }).orderId,
    });
    orders.count++;
  };
  const flow = async (): Promise<void> => {
    while (!orders.isOver) {
      await trade();
      await pause(ORDER_PAUSE_SECONDS);
    }
  };
  flow().catch((error: Error) => {
    if (!orders.isOver) trial.fail(`the orders have stopped: ${error.message}`);
  });
}

async function backUp(build: string, cluster: ClusterProcesses, into: string): Promise<void> {
  const args = ["backup", "--data", cluster.directoryOf(1), "--into", into];
  const { code, stderr } = await new Program(join(build, "apps/cli/dist/main.js"), args).ended;
  if (code !== 0) throw new Error(stderr);
}

async function checkHealth(cluster: ClusterProcesses): Promise<void> {
  const { status } = (await cluster.ask(1, { ask: "status" })) as { status: NodeStatus };
  const problem =
    status.halted ?? status.failingTasks?.map(({ task, problem: why }) => `${task}: ${why}`).join("; ");
  if (problem) throw new Error(problem);
}
