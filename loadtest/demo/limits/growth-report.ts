import { machineLine } from "../../bench/machine.ts";
import { thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { EXCESS_MAX, type GrowthReport } from "./growth.ts";
import { failureLines } from "./limits-report.ts";

export function growthText({ machine, options, customerCounts, lines, failures }: GrowthReport): string {
  const [small, large] = customerCounts.map((count) => thousands(count));
  const times = (ratio: number): string => `${ratio.toFixed(1)}×`;
  const fasterCount = lines.filter(({ excess }) => excess > EXCESS_MAX).length;
  const refused = lines.filter(({ refusal }) => refusal !== undefined);
  return [
    machineLine(machine),
    `${options.commit ?? "This build"}: ${small} and ${large} customers, and as many trades of one account`,
    `${fasterCount} of ${thousands(lines.length)} steps grow over ${EXCESS_MAX} times as fast as their answers; ` +
      `${thousands(refused.length)} were refused; ${failures.length} failures`,
    ...failureLines(failures),
    "",
    table(
      ["step", `CPU ms at ${small}`, `at ${large}`, "growth", "of the answer"],
      lines.map(({ step, smallMs, largeMs, cpuGrowth, answerGrowth, refusal }) => [
        step,
        smallMs.toFixed(1),
        largeMs.toFixed(1),
        times(cpuGrowth),
        refusal ?? times(answerGrowth),
      ]),
    ),
  ].join("\n");
}
