import { join } from "node:path";
import { clientSecretPath } from "@lockstep/cluster/client-protocol/client-secret";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause } from "@lockstep/test-kit/until";
import { readPosition } from "../trading/binary/binary.ts";
import { exchangeNode, startCluster } from "../bench/cluster-processes.ts";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { type ProcessUsage, usageDuring } from "../bench/process-usage.ts";
import type { Workplace } from "../workplace.ts";

export interface PartitionsOptions {
  readonly partitions: number;
  readonly seconds: number;
  readonly warmupSeconds: number;
  readonly markets: number;
  readonly accounts: number;
  readonly nodeFlags: readonly string[];
}

/** Measurement of several partitions under full load at once, each with a client of its own. */
export interface PartitionsMeasurement {
  readonly partitions: number;
  readonly committedPerSecond: number;
  /** Processors that were busy on average. */
  readonly nodeProcessors: number;
  readonly clientProcessors: number;
  readonly diskBytesPerSecond: number;
}

export interface PartitionsReport extends Report<PartitionsOptions> {
  readonly one: PartitionsMeasurement;
  readonly all: PartitionsMeasurement;
}

/** Measures several partitions on this machine beside one. */
export async function measurePartitions(
  options: PartitionsOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<PartitionsReport>> {
  const one = await measure(workplace, 1, options, tell);
  const all = await measure(workplace, options.partitions, options, tell);
  return { one, all };
}

async function measure(
  workplace: Workplace,
  partitions: number,
  { seconds, warmupSeconds, markets, accounts, nodeFlags }: PartitionsOptions,
  tell: (what: string) => void,
): Promise<PartitionsMeasurement> {
  tell(`${partitions} partitions: filling the books`);
  const numbers = Array.from({ length: partitions }, (_, at) => at + 1);
  const clusters: ClusterProcesses[] = [];
  for (const partition of numbers) {
    const program = { ...exchangeNode, args: [...exchangeNode.args, `--partition=${partition}`] };
    clusters.push(await startCluster(workplace, 1, nodeFlags, program));
  }
  const clients = clusters.map((cluster) => cluster.client());
  await Promise.all(clients.map(readPosition)); // The clients connect before the nodes are busy.
  const loads = await Promise.all(
    clusters.map((cluster) => {
      const secretPath = clientSecretPath(join(cluster.directoryOf(1), ".."));
      return workplace.start({
        script: "loadtest/dist/demo/partition-load.js",
        args: [cluster.addressOf(1), secretPath, `${markets}`, `${accounts}`],
        ready: /filled/,
      });
    }),
  );
  const pids = [...clusters.map((cluster) => cluster.programOf(1).pid), ...loads.map(({ pid }) => pid)];
  tell(`${partitions} partitions: warming up for ${warmupSeconds} s, measuring for ${seconds} s`);
  await pause(warmupSeconds);
  const before = await Promise.all(clients.map(readPosition));
  const { wallSeconds, usages } = await usageDuring(pids, () => pause(seconds));
  const after = await Promise.all(clients.map(readPosition));
  await Promise.all(loads.map((load) => load.stop()));
  await Promise.all(clusters.map((cluster) => cluster.stop()));

  const used = (some: typeof usages, what: keyof ProcessUsage): number =>
    sum(some.map((usage) => usage?.[what] ?? NaN)) / wallSeconds;
  const [ofNodes, ofLoads] = [usages.slice(0, partitions), usages.slice(partitions)];
  const rates = before.map(({ position, atMs }, at) => {
    const later = after[at];
    return ((later.position - position) * 1_000) / (later.atMs - atMs);
  });
  return {
    partitions,
    committedPerSecond: sum(rates),
    nodeProcessors: used(ofNodes, "cpuSeconds"),
    clientProcessors: used(ofLoads, "cpuSeconds"),
    diskBytesPerSecond: used(ofNodes, "diskBytes"),
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
