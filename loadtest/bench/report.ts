import type { LoopsMeasurement } from "./closed-loops.ts";
import type { HttpMeasurement } from "./http-target.ts";
import type { LatencySummary } from "./latency.ts";
import type { ProcessUsage } from "./process-usage.ts";

export function httpRow(name: string, measured: HttpMeasurement, latency: LatencySummary): string[] {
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

export function diskLine({ p50, p99 }: LatencySummary): string {
  return `disk       a page written and synced by itself before the run: p50 ${milliseconds(p50)}, p99 ${milliseconds(p99)}`;
}

export const latencyHeads: readonly string[] = ["p50", "p90", "p99", "p99.9", "max"];
export const httpHeads: readonly string[] = [
  "",
  "requests/s",
  "non-2xx",
  "errors",
  ...latencyHeads,
  ...usageHeads("server"),
];

/** Formats latencies as cells; a dash stands where no answer arrived. */
export function latencyCells({ count, p50, p90, p99, p999, max }: LatencySummary): string[] {
  return [p50, p90, p99, p999, max].map((us) => (count === 0 ? "-" : milliseconds(us)));
}

export function usageHeads(of: string): string[] {
  return [`${of} ns`, "disk bytes"];
}

/** Formats processor time and bytes to disk, each per command. */
export function usageCells(usage: ProcessUsage | undefined, commands: number): [string, string] {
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
