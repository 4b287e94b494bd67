import { join } from "node:path";
import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { NodeStatus } from "@lockstep/cluster/client/admin-messages";
import type { SnapshotFacts } from "@lockstep/cluster/snapshots/snapshot-tasks";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause } from "@lockstep/test-kit/until";
import { snapshotNode, startCluster } from "../bench/cluster-processes.ts";
import { setUpVenue } from "./orders/venue-setup.ts";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { machineLine } from "../bench/machine.ts";
import { drawLap } from "./orders/market-orders.ts";
import { OrderFlow, type TradingVenue } from "./orders/order-flow.ts";
import { readProcessUsage, residentBytesOf } from "../bench/process-usage.ts";
import { thousands } from "../bench/report.ts";
import { RunGenerator } from "./orders/run-generator.ts";
import { table } from "../bench/table.ts";
import { PROJECT } from "../workplace.ts";

export interface RecoveryOptions {
  /** Numbers of live orders; one node after the other is measured with each. */
  readonly liveOrders: readonly number[];
  /** Commands in the log behind the snapshot from which the node restarts. */
  readonly commands: number;
  readonly markets: number;
  readonly accounts: number;
  readonly nodeFlags: readonly string[];
}

export interface RecoveryReport extends Report<RecoveryOptions> {
  readonly recoveries: readonly Recovery[];
}

export interface Recovery {
  readonly liveOrders: number;
  /** Snapshot taken because it was due, while commands were applied. */
  readonly due: SnapshotFacts;
  /** Snapshot taken on demand, without preparation. */
  readonly onDemand: SnapshotFacts;
  /** Speed of the commands behind the snapshots, with full books. */
  readonly commandsPerSecond: number;
  /** CPU time of the node's threads for each of these commands. */
  readonly commandCpuNs: number;
  /** Most memory of the node before the kill, with the threads for snapshots and history. */
  readonly residentBytesMax: number;
  readonly restart: Restart;
}

interface Restart {
  /** Time from the start of the process until it answers. */
  readonly seconds: number;
  /** CPU time of the node until then. */
  readonly cpuSeconds: number;
  /** Part of `seconds` from reading the snapshot's file until the state's hash is compared. */
  readonly loadSeconds: number;
  readonly replaySeconds: number;
  readonly replayedCommands: number;
  /** Memory of the node when it answers. */
  readonly residentBytes: number;
}

/** Most balances of base assets: with more accounts, the markets share fewer assets. */
const BALANCES_MAX = 1_000_000;
const SECONDS_MAX = 600;

/** Takes the commands of a flow in turn, a given number at a time; all markets begin with empty books. */
class CountedFlow extends OrderFlow {
  left = 0;

  protected override startOf(): number {
    return 0;
  }

  override nextOfOpening(): boolean {
    if (this.left === 0) return false;
    this.left--;
    this.next();
    return true;
  }
}

export async function measureRecovery(
  options: RecoveryOptions,
  bench: Bench,
): Promise<FiguresOf<RecoveryReport>> {
  const recoveries: Recovery[] = [];
  for (const liveOrders of options.liveOrders) recoveries.push(await measureOne(liveOrders, options, bench));
  return { recoveries };
}

/**
 * Measures one node with its gateway, log and snapshots in a process. It fills the books; a snapshot falls due while
 * commands are applied; then come further commands, a kill -9, and a start.
 *
 * @param build directory of the node's build
 */
export async function measureOne(
  liveOrders: number,
  options: Omit<RecoveryOptions, "liveOrders">,
  { workplace, tell }: Bench,
  build: string = PROJECT,
): Promise<Recovery> {
  const { commands, markets, accounts, nodeFlags } = options;
  // The first snapshot falls due when the books are full.
  const setUpCommands = accounts * (sharesOf(options) + 2) + 2 * markets;
  const dueAt = Math.max(commands, setUpCommands + liveOrders + Math.floor(commands / 4));
  const node = snapshotNode(dueAt);
  const program = { ...node, script: join(build, node.script as string), readySeconds: SECONDS_MAX };
  const cluster = await startCluster(workplace, 1, nodeFlags, program);
  const client = cluster.client();
  tell(`opening ${markets} markets and funding ${accounts} accounts`);
  const venue = await setUpVenue(client, { markets, accounts, shares: sharesOf(options) });
  const send = sender(client, venue, liveOrders, commands);
  tell(`filling the books: ${liveOrders} orders`);
  await send(liveOrders);
  const filledAt = (await statusOf(client)).appliedPosition;
  tell("commands continue while a snapshot falls due");
  await send(dueAt - filledAt + Math.floor(commands / 20));
  const due = await snapshotAfter(client, dueAt - 1);
  tell("a snapshot on demand");
  const answer = await client.ask({ ask: "snapshot" }, "leader", SECONDS_MAX * 1_000);
  if (!("snapshot" in answer)) throw new Error(`no snapshot: ${JSON.stringify(answer)}`);
  const onDemand = answer.snapshot;
  tell(`${commands} more commands, a kill, and a start`);
  // No further snapshot may fall due: the node restarts from the one on demand.
  const room = 2 * dueAt - onDemand.position - 1;
  const count = Math.min(commands, room);
  const beganMs = performance.now();
  const cpuSeconds = cpuSecondsOf(cluster);
  await send(count);
  const commandsPerSecond = (1_000 * count) / (performance.now() - beganMs);
  const commandCpuNs = (1e9 * (cpuSecondsOf(cluster) - cpuSeconds)) / count;
  const before = await statusOf(client);
  client.stop();
  const residentBytesMax = residentBytesOf(cluster.programOf(1).pid, "VmHWM");
  await cluster.kill(1);
  const restart = await measureStart(cluster, before);
  await cluster.stop(); // The next node has the machine to itself.
  return { liveOrders, due, onDemand, commandsPerSecond, commandCpuNs, residentBytesMax, restart };
}

function cpuSecondsOf(cluster: ClusterProcesses): number {
  return readProcessUsage(cluster.programOf(1).pid)?.cpuSeconds ?? NaN;
}

function sharesOf({ markets, accounts }: Pick<RecoveryOptions, "markets" | "accounts">): number {
  return Math.min(markets, Math.floor(BALANCES_MAX / accounts));
}

async function measureStart(cluster: ClusterProcesses, before: NodeStatus): Promise<Restart> {
  const beganMs = performance.now();
  await cluster.startNodes(1);
  const seconds = (performance.now() - beganMs) / 1_000;
  const cpuSeconds = cpuSecondsOf(cluster);
  const residentBytes = residentBytesOf(cluster.programOf(1).pid);
  const greeting = cluster.outputOf(1);
  const line = greeting.split("\n").find((each) => each.includes("the state is recovered"));
  if (line === undefined) throw new Error(`the node does not say how it was recovered:\n${greeting}`);
  const { snapshotPosition, loadSeconds, position, replaySeconds } = JSON.parse(line) as Record<
    string,
    number
  >;
  await cluster.caughtUp(1);
  const after = await cluster.status(1);
  if ((after?.appliedPosition ?? 0) < before.appliedPosition) throw new Error("the node lost commands");
  return {
    seconds,
    cpuSeconds,
    loadSeconds: loadSeconds!,
    replaySeconds: replaySeconds!,
    replayedCommands: position! - snapshotPosition!,
    residentBytes,
  };
}

/** @returns a function that sends this number of commands of one endless flow and waits for their answers */
function sender(
  client: ClusterClient,
  venue: TradingVenue,
  liveOrders: number,
  commands: number,
): (count: number) => Promise<void> {
  const markets = venue.marketIds.length;
  const lap = drawLap(Math.ceil(liveOrders / markets), Math.ceil((3 * commands) / markets));
  const flow = new CountedFlow(lap, venue);
  const generator = new RunGenerator({ client, flow, runCommands: 512, window: 32_768, rate: undefined });
  return async (count) => {
    flow.left = count;
    await generator.open();
    const refused = [...generator.refused].map(([what, times]) => `${times} times ${what}`);
    if (refused.length > 0) throw new Error(`the node refused commands: ${refused.join(", ")}`);
  };
}

async function statusOf(client: ClusterClient): Promise<NodeStatus> {
  const answer = await client.ask({ ask: "status" }, "leader");
  if (!("status" in answer)) throw new Error(`the node did not report its status: ${JSON.stringify(answer)}`);
  return answer.status;
}

async function snapshotAfter(client: ClusterClient, position: number): Promise<SnapshotFacts> {
  for (let second = 0; second < SECONDS_MAX; second++) {
    const { snapshot, snapshotsFailed } = await statusOf(client);
    if (snapshotsFailed > 0) throw new Error("a snapshot failed: its log says why");
    if (snapshot !== undefined && snapshot.position > position) return snapshot;
    await pause(1);
  }
  throw new Error(`no snapshot after position ${position} within ${SECONDS_MAX} s`);
}

/** Formats the report for display. */
export function recoveryText({ machine, options, recoveries }: RecoveryReport): string {
  return [
    `machine    ${machineLine(machine)}`,
    `method     one node (log, sync before ack, gateway, snapshots) in a process, the generator in another;`,
    `           live orders in ${thousands(options.markets)} markets of ${sharesOf(options)} shares, ${thousands(options.accounts)} accounts;`,
    `           then 60 % adds, 30 % cancels, 10 % takers; about ${thousands(options.commands)} commands after the last snapshot.`,
    `pause      the longest pause of the apply thread for the copy; another thread does the rest while commands continue`,
    `restart    from the start of the process until it serves, after kill -9: the snapshot, with its hash compared; the log after it;`,
    `           the runtime, the verification of the log, the gateway`,
    `memory     after the restart; the most before it, with the threads for snapshots and history, and mapped files`,
    "",
    recoveryTables(recoveries),
  ].join("\n");
}

export function recoveryTables(recoveries: readonly Recovery[]): string {
  return [
    table(
      ["live orders", "snapshot", "position", "pause", "until it counts", "size", "state hash"],
      recoveries.flatMap(({ liveOrders, due, onDemand }) => [
        snapshotRow(liveOrders, "due", due),
        snapshotRow(liveOrders, "on demand", onDemand),
      ]),
    ),
    "",
    table(
      [
        "live orders",
        "committed/s",
        "restart",
        "snapshot",
        "log",
        "the rest",
        "commands of log",
        "replayed/s",
        "memory",
        "peak memory",
      ],
      recoveries.map(restartRow),
    ),
  ].join("\n");
}

function snapshotRow(liveOrders: number, name: string, facts: SnapshotFacts): string[] {
  return [
    thousands(liveOrders),
    name,
    thousands(facts.position),
    `${(facts.pauseUs / 1_000).toFixed(1)} ms`,
    `${facts.seconds.toFixed(1)} s`,
    `${(facts.bytes / 2 ** 20).toFixed(1)} MiB`,
    facts.stateHash,
  ];
}

function restartRow({ liveOrders, commandsPerSecond, residentBytesMax, restart }: Recovery): string[] {
  const { seconds, loadSeconds, replaySeconds, replayedCommands } = restart;
  const parts = [seconds, loadSeconds, replaySeconds, seconds - loadSeconds - replaySeconds];
  return [
    thousands(liveOrders),
    thousands(commandsPerSecond),
    ...parts.map((part) => `${part.toFixed(2)} s`),
    thousands(replayedCommands),
    thousands(replayedCommands / replaySeconds),
    ...[restart.residentBytes, residentBytesMax].map((bytes) => `${(bytes / 2 ** 30).toFixed(1)} GiB`),
  ];
}
