import type { StageLatency } from "@lockstep/cluster/node/watches/stage-latencies";
import type { BinaryMeasurement, BinaryReport } from "../binary/binary.ts";
import type { HistoryLag } from "../binary/history-lag.ts";
import { FORM_TEXTS } from "../orders/place-order.ts";
import type { HttpMeasurement, HttpReport } from "../gateway/http.ts";
import type { LoopsMeasurement } from "./closed-loops.ts";
import type { LatencySummary } from "./latency.ts";
import { machineLine } from "./machine.ts";
import { pausesText } from "../watches/pauses.ts";
import type { ProcessUsage } from "./process-usage.ts";
import { table } from "./table.ts";
import type { WsReport } from "../gateway/ws.ts";

/** Formats the report of a binary load for display. */
export function binaryText(report: BinaryReport): string {
  const { machine, options, lap, exchange, echo, ratioToEcho, diskSyncUs, p50ToDiskSync } = report;
  const { sweep, logOff, ratioToLogOff, historyOff, ratioToHistoryOff, dailyLimit, ratioOfDailyLimit } =
    report;
  const { lmdbCommitUs, p50ToLmdbCommit, engineNs, sharedLog } = report;
  const { nodes, rate, window, runCommands, markets, accounts, liveOrders, warmupSeconds } = options;
  const all = lap.adds + lap.cancels + lap.takers;
  const share = (count: number): string => `${((100 * count) / all).toFixed(1)} %`;
  const loop =
    rate === undefined
      ? `closed loop, at most ${window} commands in flight; latency from when a command's run is sent`
      : `open loop, ${thousands(rate)} commands/s offered; latency from the moment a command was due`;
  const rows = [
    binaryRow("exchange", exchange),
    ...(logOff === undefined ? [] : [binaryRow("log switched off", logOff)]),
    ...(historyOff === undefined ? [] : [binaryRow("without history", historyOff)]),
    ...(dailyLimit === undefined ? [] : [binaryRow("with daily limit", dailyLimit)]),
    ...(echo === undefined ? [] : [binaryRow("echo service", echo)]),
    ...sweep.map(({ rate, measured }) => binaryRow(`${thousands(rate)}/s offered`, measured)),
  ];
  return [
    `machine    ${machineLine(machine)}`,
    `method     ${nodes === 1 ? "one node" : `${nodes} nodes`} (log, sync before ack, gateway), a process each, the generator in another, over TCP on`,
    `           the loopback address; ${loop}.`,
    `           runs of at most ${runCommands} commands; ${warmupSeconds} s of warm-up; committed: the position in the leader's status`,
    `           after less that before, by the time between. echo service: same cluster and commands, no exchange.`,
    `commands   ${share(lap.adds)} adds, ${share(lap.cancels)} cancels, ${share(lap.takers)} takers; ${markets} markets with about ` +
      `${liveOrders} resting orders, ${accounts} accounts`,
    diskLine(diskSyncUs),
    `lmdb       a commit while ${nodes === 1 ? "one process commits" : `${nodes} processes commit at once`}: p50 ${milliseconds(lmdbCommitUs.p50)}, p99 ${milliseconds(lmdbCommitUs.p99)}`,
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
    `p50 to LMDB commit     ${p50ToLmdbCommit.toFixed(1)}`,
    ...historyLines(exchange.historyLag),
    ...(ratioToLogOff === undefined ? [] : [`ratio to log off       ${ratioToLogOff.toFixed(2)}`]),
    ...(ratioOfDailyLimit === undefined ? [] : [`with the daily limit   ${ratioOfDailyLimit.toFixed(2)}`]),
    ...(ratioToHistoryOff === undefined ? [] : [`ratio to no history    ${ratioToHistoryOff.toFixed(2)}`]),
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

/** Formats the report of an HTTP load for display. */
export function httpText(report: HttpReport): string {
  const { machine, options, diskSyncUs, exchange, binanceRoute, bareRoute, plainRoute } = report;
  const { behindGateways } = report;
  const { nodes, connections, seconds, rounds, warmupSeconds } = options;
  const head = ["", "requests/s", "non-2xx", "errors", ...latencyHeads, ...usageHeads("server")];
  const rows: (readonly [name: string, measured: HttpMeasurement])[] = [
    ["exchange", exchange],
    ...(behindGateways === undefined
      ? []
      : [[`with --gateways ${options.gateways}`, behindGateways] as const]),
    ["Binance's route", binanceRoute],
    ["bare route", bareRoute],
    ["plain route", plainRoute],
  ];
  return [
    `machine    ${machineLine(machine)}`,
    `method     autocannon, ${connections} connections without pipelining, each server in a process of its own; ${seconds} s each`,
    `           in ${rounds} alternating rounds, after ${warmupSeconds} s of warm-up. Every request places an order; every second one trades.`,
    `           An order has ${FORM_TEXTS[options.form]}.`,
    `           plain route: Fastify without a plugin, which validates the same JSON and answers at once; bare route:`,
    `           the same with the gateway's plugins and authentication. What lies between them is what the plugins cost.`,
    ...(nodes > 1
      ? [`           ${nodes} nodes: the leader is asked, and "server" is the leader alone.`]
      : []),
    `latency    corrected for coordinated omission: a connection that waited for a late answer counts the requests`,
    `           that it would have sent meanwhile, each with its own delay`,
    diskLine(diskSyncUs),
    "",
    table(
      head,
      rows.map(([name, measured]) => httpRow(name, measured, measured.correctedLatencyUs)),
    ),
    "",
    "as the connections saw it, without correction:",
    table(
      head,
      rows.map(([name, measured]) => httpRow(name, measured, measured.latencyUs)),
    ),
    ...rows.flatMap(([name, { statuses, non2xx }]) =>
      non2xx === 0
        ? []
        : [
            `${name}: ${Object.entries(statuses)
              .map(([s, n]) => `${n} x ${s}`)
              .join(", ")}`,
          ],
    ),
    "",
    `requests per second    ${thousands(exchange.requestsPerSecond)}`,
    `ratio to plain route   ${report.ratioToPlainRoute.toFixed(2)}`,
    `ratio to bare route    ${report.ratioToBareRoute.toFixed(2)}`,
    `Binance's to its own   ${report.binanceRatio.toFixed(2)}`,
    `CPU time               ${httpCosts(report)}`,
    "",
    "CPU time of the server's main thread, which on a node also does everything else:",
    table(
      ["", "us a request", "ratio to plain route"],
      rows.map(([name, { mainThreadUs }]) => [
        name,
        mainThreadUs.toFixed(0),
        (mainThreadUs / plainRoute.mainThreadUs).toFixed(2),
      ]),
    ),
  ].join("\n");
}

/** Formats the cost of an order beyond that of the simpler routes. */
function httpCosts({ exchange, bareRoute, plainRoute }: HttpReport): string {
  const [all, bare, plain] = [exchange, bareRoute, plainRoute].map(
    ({ serverUsage, requests }) => (serverUsage.cpuSeconds / requests) * 1e6,
  );
  const parts = `${plain.toFixed(0)} Fastify, ${(bare - plain).toFixed(0)} the gateway's plugins`;
  return `${all.toFixed(0)} us an order: ${parts}, ${(all - bare).toFixed(0)} contract, cluster, log and history`;
}

function httpRow(name: string, measured: HttpMeasurement, latency: LatencySummary): string[] {
  const { requests, requestsPerSecond, non2xx, errors, serverUsage } = measured;
  return [
    name,
    thousands(requestsPerSecond),
    thousands(non2xx),
    thousands(errors),
    ...latencyCells(latency),
    ...usageCells(serverUsage, requests),
  ];
}

/** Formats the measurement of closed loops, from the commands a second to the generator's time. */
export function loopsCells(measured: LoopsMeasurement): string[] {
  return [
    thousands(measured.commandsPerSecond),
    ...latencyCells(measured.latencyUs),
    thousands(sum(measured.refused)),
    ...usageCells(measured.serverUsage, measured.commands),
    usageCells(measured.generatorUsage, measured.commands)[0],
  ];
}

/** Formats the report of a WebSocket load for display. */
export function wsText({ machine, options, formats }: WsReport): string {
  const { connections, window, commandsPerFrame, markets, accounts, warmupSeconds } = options;
  const rows = formats.flatMap(({ format, exchange, echo }) =>
    [["exchange", exchange] as const, ["echo", echo] as const].map(([name, measured]) => [
      `${format}, ${name}`,
      ...loopsCells(measured),
    ]),
  );
  return [
    `machine    ${machineLine(machine)}`,
    `method     one node with its gateway in one process, ${connections} connections in another, each a closed loop with at most`,
    `           ${window} commands in flight; binary: ${commandsPerFrame} commands in a message, JSON: one; ${warmupSeconds} s of warm-up;`,
    `           60 % adds, 30 % cancels, 10 % takers in ${markets} markets for ${accounts} accounts.`,
    `           A JSON order has ${FORM_TEXTS[options.form]}.`,
    `           echo: a WebSocket server that sends every message back.`,
    `latency    from sending a command's message to its reply`,
    "",
    table(["", "commands/s", ...latencyHeads, "refused", ...usageHeads("server"), "generator ns"], rows),
    ...formats.flatMap(({ exchange }) => refusedLines(exchange.refused)),
    "",
    ...formats.map(
      ({ format, exchange, ratioToEcho }) =>
        `${format.padEnd(6)} ${thousands(exchange.commandsPerSecond)} commands/s, ratio to echo ${ratioToEcho.toFixed(2)}`,
    ),
  ].join("\n");
}

export function diskLine({ p50, p99 }: LatencySummary): string {
  return `disk       a page written and synced by itself before the run: p50 ${milliseconds(p50)}, p99 ${milliseconds(p99)}`;
}

export const latencyHeads: readonly string[] = ["p50", "p90", "p99", "p99.9", "max"];

/** Formats latencies as cells; a dash stands where no answer arrived. */
export function latencyCells({ count, p50, p90, p99, p999, max }: LatencySummary): string[] {
  return [p50, p90, p99, p999, max].map((us) => (count === 0 ? "-" : milliseconds(us)));
}

export function usageHeads(of: string): string[] {
  return [`${of} ns`, "disk bytes"];
}

/** Formats processor time and bytes to disk, each per command. */
function usageCells(usage: ProcessUsage | undefined, commands: number): [string, string] {
  if (usage === undefined || commands === 0) return ["-", "-"];
  const { cpuSeconds, diskBytes } = usage;
  return [
    thousands((cpuSeconds / commands) * 1e9),
    diskBytes === undefined ? "-" : (diskBytes / commands).toFixed(0),
  ];
}

export function refusedLines(refused: Readonly<Record<string, number>>): string[] {
  return Object.entries(refused).map(
    ([what, count]) => `refused    ${thousands(count)} x ${what} (schema:code)`,
  );
}

export function sum(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}

/** Formats a rounded number as `12 345 678`. */
export function thousands(value: number): string {
  return Math.round(value)
    .toString()
    .replace(/\B(?=(\d{3})+$)/g, " ");
}

export function milliseconds(us: number): string {
  const digits = us < 10_000 ? 2 : us < 100_000 ? 1 : 0;
  return `${(us / 1_000).toFixed(digits)} ms`;
}
