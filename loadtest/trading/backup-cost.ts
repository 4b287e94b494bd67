import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause, until } from "@lockstep/test-kit/until";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { historyOffNode, startCluster } from "../bench/cluster-processes.ts";
import { machineLine } from "../bench/machine.ts";
import { median } from "../bench/median.ts";
import { readProcessUsage } from "../bench/process-usage.ts";
import { milliseconds, thousands } from "../bench/report.ts";
import { RunGenerator } from "./orders/run-generator.ts";
import { table } from "../bench/table.ts";
import { drawLap } from "./orders/market-orders.ts";
import { OrderFlow } from "./orders/order-flow.ts";
import { setUpVenue } from "./orders/venue-setup.ts";
import { startStore } from "../framework/backup-store.ts";

export interface BackupCostOptions {
  readonly nodes: number;
  /** Commands a second; 0 for a closed loop. */
  readonly rates: readonly number[];
  readonly rounds: number;
  readonly seconds: number;
  readonly warmupSeconds: number;
  readonly nodeFlags: readonly string[];
}

interface Round {
  readonly committedPerSecond: number;
  readonly p99Us: number;
  readonly lagSeconds: number;
  /** CPU time per command, of all nodes together and of the store; NaN where the system does not report it. */
  readonly nodesCpuNs: number;
  readonly storeCpuNs: number;
}

export interface BackupCostReport extends Report<BackupCostOptions> {
  readonly loads: readonly {
    readonly rate: number;
    readonly off: readonly Round[];
    readonly on: readonly Round[];
  }[];
}

interface Venue {
  readonly cluster: ClusterProcesses;
  generatorAt(rate: number): RunGenerator;
}

/** Loads two clusters in turn, one with a backup. They keep no history, whose catching up would disturb the other's round. */
export async function measureBackupCost(
  options: BackupCostOptions,
  bench: Bench,
): Promise<FiguresOf<BackupCostReport>> {
  const store = await startStore();
  const venues = {
    off: await openVenue(options, bench, []),
    on: await openVenue(options, bench, ["--backup", store.urlOf("cost")]),
  };
  const loads = options.rates.map((rate) => ({ rate, off: [] as Round[], on: [] as Round[] }));
  for (const load of loads) {
    for (let round = 0; round < options.rounds; round++) {
      bench.tell(`${nameOf(load.rate)}, round ${round + 1}`);
      const sides = ["off", "on"] as const;
      for (const side of round % 2 === 0 ? sides : sides.toReversed()) {
        load[side].push(await measureRound(venues[side], store.program.pid, load.rate, options));
      }
    }
  }
  await venues.on.cluster.stop();
  await store.program.kill();
  return { loads };
}

export function backupCostText({ machine, options, loads }: BackupCostReport): string {
  const rows = loads.flatMap(({ rate, off, on }) => {
    const row = (name: string, rounds: readonly Round[]): string[] => [
      `${nameOf(rate)}, ${name}`,
      ...cells(rounds, off, "committedPerSecond", thousands),
      ...cells(rounds, off, "p99Us", milliseconds),
      Math.max(...rounds.map(({ lagSeconds }) => lagSeconds)).toFixed(1),
      ...cells(rounds, off, "nodesCpuNs", thousands),
      cells(rounds, off, "storeCpuNs", thousands)[0],
    ];
    return [row("off", off), row("on", on)];
  });
  return [
    `machine    ${machineLine(machine)}`,
    `method     nodes: ${options.nodes}, without history; SeaweedFS on the same cores; medians of ${options.rounds} alternating rounds of ${options.seconds} s`,
    "ratios     median of on / off in the same round",
    "CPU time   in ns per command, of all nodes together and of the store",
    table(
      [
        "",
        "committed/s",
        "range",
        "ratio",
        "p99",
        "range",
        "ratio",
        "lag s",
        "nodes' CPU",
        "range",
        "ratio",
        "store's CPU",
      ],
      rows,
    ),
  ].join("\n");
}

const nameOf = (rate: number): string => (rate === 0 ? "peak" : `${thousands(rate)}/s`);

function cells(
  rounds: readonly Round[],
  baseline: readonly Round[],
  figure: keyof Round,
  text: (value: number) => string,
): string[] {
  const values = rounds.map((each) => each[figure]);
  // Round by round, because the machine's speed changes more between rounds than a backup changes it.
  const ratios = values.map((value, round) => value / baseline[round][figure]);
  return [
    text(median(values)),
    `${text(Math.min(...values))} to ${text(Math.max(...values))}`,
    median(ratios).toFixed(2),
  ];
}

async function openVenue(
  { nodes, nodeFlags }: BackupCostOptions,
  { workplace }: Bench,
  args: readonly string[],
): Promise<Venue> {
  const program = { ...historyOffNode, args: [...historyOffNode.args, "--archive", "none", ...args] };
  const cluster = await startCluster(workplace, nodes, nodeFlags, program);
  const client = cluster.client();
  const lap = drawLap(100, 2_000, { adds: 60, cancels: 30, takers: 10 });
  const flow = new OrderFlow(lap, await setUpVenue(client, { markets: 100, accounts: 1_000 }));
  const generatorAt = (rate: number): RunGenerator =>
    new RunGenerator({ client, flow, runCommands: 512, window: 64_512, rate: rate || undefined });
  await generatorAt(0).open();
  return { cluster, generatorAt };
}

async function measureRound(
  venue: Venue,
  storePid: number,
  rate: number,
  { seconds, warmupSeconds }: BackupCostOptions,
): Promise<Round> {
  const { cluster } = venue;
  const leader = await cluster.leader();
  const look = async () => {
    const reply = await cluster.ask(leader, { ask: "status" }, 30_000);
    if (!("status" in reply)) throw new Error("the leader gives no status");
    const nodesCpuNs = cpuNsOf(cluster.nodeIds.map((nodeId) => cluster.programOf(nodeId).pid));
    return { ...reply.status, atMs: performance.now(), nodesCpuNs, storeCpuNs: cpuNsOf([storePid]) };
  };
  const generator = venue.generatorAt(rate);
  generator.start();
  await pause(warmupSeconds);
  const before = await look();
  generator.reset();
  await pause(seconds);
  const { p99 } = generator.latency.summary();
  const after = await look();
  await generator.stop();
  const { commitPosition } = await look();
  await until(
    async () => ((await look()).backup?.position ?? Infinity) >= commitPosition,
    "the backup catches up",
  );
  const commands = after.commitPosition - before.commitPosition;
  return {
    committedPerSecond: (1_000 * commands) / (after.atMs - before.atMs),
    p99Us: p99,
    lagSeconds: after.backup?.lagSeconds ?? 0,
    nodesCpuNs: (after.nodesCpuNs - before.nodesCpuNs) / commands,
    storeCpuNs: (after.storeCpuNs - before.storeCpuNs) / commands,
  };
}

function cpuNsOf(pids: readonly number[]): number {
  return pids.reduce((sum, pid) => sum + 1e9 * (readProcessUsage(pid)?.cpuSeconds ?? NaN), 0);
}
