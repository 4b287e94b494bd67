import type { StageLatency } from "@lockstep/cluster/node/watches/stage-latencies";
import { machineLine } from "../../bench/machine.ts";
import {
  diskLine,
  latencyCells,
  latencyHeads,
  milliseconds,
  refusedLines,
  sum,
  thousands,
  usageCells,
  usageHeads,
} from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { pausesText } from "../../bench/watches/pauses.ts";
import type { BinaryMeasurement, BinaryReport } from "./binary.ts";
import type { HistoryLag } from "./history-lag.ts";

/** Formats the report of a binary load for display. */
export function binaryText(report: BinaryReport): string {
  const { machine, options, shares, exchange, echo, ratioToEcho, diskSyncUs, p50ToDiskSync } = report;
  const { dailyLimit, ratioOfDailyLimit, engineNs, sharedLog } = report;
  const { nodes, rate, window, runCommands, markets, accounts, liveOrders, warmupSeconds } = options;
  const loop =
    rate === undefined
      ? `closed loop, at most ${window} commands in flight; latency from when a command's run is sent`
      : `open loop, ${thousands(rate)} commands/s offered; latency from the moment a command was due`;
  const rows = [
    binaryRow("exchange", exchange),
    ...(dailyLimit === undefined ? [] : [binaryRow("with daily limit", dailyLimit)]),
    ...(echo === undefined ? [] : [binaryRow("echo service", echo)]),
  ];
  return [
    `machine    ${machineLine(machine)}`,
    `method     ${nodes === 1 ? "one node" : `${nodes} nodes`} (log, sync before ack, gateway), a process each, the generator in another, over TCP on`,
    `           the loopback address; ${loop}.`,
    `           runs of at most ${runCommands} commands; ${warmupSeconds} s of warm-up; committed: the position in the leader's status`,
    `           after less that before, by the time between. echo service: same cluster and commands, no exchange.`,
    `commands   ${shares};`,
    `           ${markets} markets with about ${liveOrders} resting orders, ${accounts} accounts`,
    diskLine(diskSyncUs),
    `engine     alone, on one thread: ${thousands(engineNs)} ns a command, ${thousands(1e9 / engineNs)} a second`,
    "",
    table(["", "committed/s", ...latencyHeads, "refused", ...usageHeads("nodes"), "generator ns"], rows),
    ...refusedLines(exchange.refused),
    "",
    ...stagesLines(exchange.stages),
    "",
    `pauses     the longest of each kind, and when: ${pausesText(exchange.pauses, exchange.fromMs)}`,
    "",
    `committed per second   ${thousands(exchange.committedPerSecond)}`,
    `CPU time               ${thousands(allNsOf(exchange))} ns a command over all processes`,
    `p50 to disk sync       ${p50ToDiskSync.toFixed(1)}`,
    ...historyLines(exchange.historyLag),
    ...(ratioOfDailyLimit === undefined ? [] : [`with the daily limit   ${ratioOfDailyLimit.toFixed(2)}`]),
    ...(ratioToEcho === undefined ? [] : [`ratio to echo service  ${ratioToEcho.toFixed(2)}`]),
    ...(sharedLog === undefined ? [] : sharedLogLines(sharedLog, exchange)),
  ].join("\n");
}

/** Formats the figures with the log on NATS servers. */
function sharedLogLines(
  { committedPerSecond, latencyUs }: BinaryMeasurement,
  own: BinaryMeasurement,
): string[] {
  const latency = `p50 ${milliseconds(latencyUs.p50)}, p99 ${milliseconds(latencyUs.p99)}`;
  return [
    `log on NATS servers    ${thousands(committedPerSecond)} committed/s, ${latency}`,
    `ratio to nodes' own    ${(committedPerSecond / own.committedPerSecond).toFixed(2)}`,
  ];
}

function historyLines(lag: HistoryLag | undefined): string[] {
  if (lag === undefined) return [];
  const { commands, seconds } = lag;
  return [
    `history behind         ${thousands(commands)} commands when the load stopped`,
    `history caught up      ${seconds === undefined ? "not in five minutes" : `${seconds.toFixed(1)} s later`}`,
  ];
}

/** Formats the latencies of the leader's stages. */
function stagesLines(stages: readonly StageLatency[]): string[] {
  const rows = stages.map(({ stage, meanUs, p50Us, p90Us, p99Us, p999Us, maxUs }) => [
    stage,
    ...[meanUs, p50Us, p90Us, p99Us, p999Us, maxUs].map(milliseconds),
  ]);
  const title =
    "stages     of the leader while it was measured; append and replicate side by side, commit is the later of them";
  return [title, table(["", "mean", ...latencyHeads], rows)];
}

function binaryRow(name: string, measured: BinaryMeasurement): string[] {
  const { committed, committedPerSecond, latencyUs, refused, nodeUsages, generatorUsage } = measured;
  return [
    name,
    thousands(committedPerSecond),
    ...latencyCells(latencyUs),
    thousands(sum(refused)),
    ...nodeUsages
      .map((usage) => usageCells(usage, committed))
      .reduce(([ns, bytes], [otherNs, otherBytes]) => [`${ns} + ${otherNs}`, `${bytes} + ${otherBytes}`]),
    usageCells(generatorUsage, committed)[0],
  ];
}

/** Returns the processor time for a command, of the nodes and the generator, in nanoseconds. */
function allNsOf({ committed, nodeUsages, generatorUsage }: BinaryMeasurement): number {
  const seconds = [...nodeUsages, generatorUsage].map((usage) => usage?.cpuSeconds ?? NaN);
  return (seconds.reduce((total, each) => total + each, 0) / committed) * 1e9;
}
