import { machineLine } from "../bench/machine.ts";
import { table } from "../bench/table.ts";
import type { PartitionsMeasurement, PartitionsReport } from "./partitions.ts";

/** Formats the table, and the reasons why several partitions do less than as many times one. */
export function partitionsText({ machine, options, one, all }: PartitionsReport): string {
  const rows = [one, all].map((measured) => [
    `${measured.partitions}`,
    Math.round(measured.committedPerSecond).toLocaleString("en"),
    (measured.committedPerSecond / one.committedPerSecond).toFixed(2),
    measured.nodeProcessors.toFixed(2),
    measured.clientProcessors.toFixed(2),
    processorUs(measured).toFixed(2),
    (measured.diskBytesPerSecond / 1e6).toFixed(0),
  ]);
  const head = ["partitions", "committed/s", "times one", "processors: nodes", "clients", "µs a command", "disk MB/s"]; // prettier-ignore
  const bound = (machine.cores * 1e6) / processorUs(one);
  return [
    `machine    ${machineLine(machine)}`,
    "",
    table(head, rows),
    "",
    `${options.partitions} times one would be ${thousands(options.partitions * one.committedPerSecond)} a second.`,
    `${machine.cores} processors, with what a command takes of them with one partition, have room for ${thousands(bound)}.`,
  ].join("\n");
}

/** Processor time for a command, of nodes and clients together. */
function processorUs(measured: PartitionsMeasurement): number {
  return ((measured.nodeProcessors + measured.clientProcessors) * 1e6) / measured.committedPerSecond;
}

function thousands(perSecond: number): string {
  return `${Math.round(perSecond / 1_000).toLocaleString("en")},000`;
}
