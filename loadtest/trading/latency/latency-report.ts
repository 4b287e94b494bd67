import { machineLine } from "../../bench/machine.ts";
import { milliseconds, refusedLines, thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { type Figure, figureOf, type LatencyReport } from "./latency.ts";

const ROWS: readonly (readonly [Figure, name: string, format: (value: number) => string, target: number])[] =
  [
    ["p50", "p50", milliseconds, 1.6],
    ["p99", "p99", milliseconds, 3],
    ["cpuUs", "CPU time", (us) => `${thousands(us)} us`, 2.5],
    ["deviceBytes", "bytes at the device", thousands, 1.5],
    ["deviceWrites", "writes at the device", (writes) => writes.toFixed(2), 1.5],
  ];

/** Formats the report for display. */
export function latencyText({
  machine,
  options,
  exchange,
  baseline,
  refused,
  ratios,
}: LatencyReport): string {
  const cell = (value: number | undefined, format: (value: number) => string): string =>
    value === undefined ? "-" : format(value);
  const rows = ROWS.map(([figure, name, format, target]) => [
    name,
    cell(figureOf(exchange, figure), format),
    cell(figureOf(baseline, figure), format),
    cell(ratios[figure], (ratio) => ratio.toFixed(2)),
    target.toFixed(1),
  ]);
  return [
    `machine    ${machineLine(machine)}`,
    `method     ${thousands(options.rate)} commands a second, each sent alone, for ${options.seconds} s after ${options.warmupSeconds} s of warm-up. exchange: three nodes${options.history ? "" : " without history"}.`,
    "           baseline: three plain Node processes that append, sync and acknowledge. CPU time, bytes and writes are those of",
    "           one server for one command. The device's counters include all other programs on this machine.",
    "",
    table(["", "exchange", "baseline", "ratio", "target"], rows),
    ...refusedLines(refused),
    "",
    `CPU time of each node, the leader first: ${exchange.cpuUsByServer.map(thousands).join(", ")} us`,
  ].join("\n");
}
