import { SLOW_TURN_MS } from "@lockstep/cluster/node/watches/slow-turns";
import { machineLine } from "../../bench/machine.ts";
import { thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import type { LimitsReport } from "./limits.ts";
import type { Failure } from "./trial.ts";

const TURNS_SHOWN_MIN = 15;

export function limitsText(report: LimitsReport): string {
  const { machine, options, customerCount, heapMib, fullness, seconds, failures, turns } = report;
  const slowCount = turns.filter(({ cpuMs }) => cpuMs >= SLOW_TURN_MS).length;
  return [
    machineLine(machine),
    `${options.commit ?? "This build"}: ${thousands(customerCount)} customers, guests and open orders, in a heap of ${heapMib} MiB`,
    `${thousands(report.stepCount)} steps beside ${thousands(report.orderCount)} orders; ${thousands(report.residentBytes / 2 ** 20)} MiB of memory after the snapshot`,
    "",
    table(
      ["one account", "accepted", "then"],
      fullness.map(({ path, count, refusal }) => [path, thousands(count), refusal]),
    ),
    "",
    table(
      ["step", "seconds"],
      Object.entries(seconds).map(([step, taken]) => [step, taken.toFixed(1)]),
    ),
    "",
    table(
      ["longest turn of", "CPU ms", "garbage collection, wall ms"],
      turns
        .slice(0, Math.max(TURNS_SHOWN_MIN, slowCount))
        .map(({ step, cpuMs, collectionMs }) => [step, thousands(cpuMs), thousands(collectionMs)]),
    ),
    "",
    ...failureLines(failures),
    `${failures.length} failures; ${slowCount} steps with a turn of ${SLOW_TURN_MS} ms or more`,
  ].join("\n");
}

export function failureLines(failures: readonly Failure[]): string[] {
  return failures.map(
    ({ step, problem, count }) => `FAILED  ${step}${count > 1 ? `, ${count} times` : ""}: ${problem}`,
  );
}
