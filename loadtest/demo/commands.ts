import { Option } from "commander";
import { integer } from "../bench/arguments.ts";
import { growthText } from "./limits/growth-report.ts";
import { type GrowthReport, measureGrowth } from "./limits/growth.ts";
import { limitsText } from "./limits/limits-report.ts";
import { type LimitsReport, measureLimits } from "./limits/limits.ts";
import { partitionsText } from "./partitions-report.ts";
import { measurePartitions } from "./partitions.ts";
import { load, timed, withNodes } from "../bench/program.ts";

timed(load("partitions", measurePartitions, partitionsText))
  .description("several partitions on this machine under full load at once, and one alone")
  .option("--partitions <n>", "number of partitions", integer(2, 10), 4)
  .option("--markets <n>", "markets per partition", integer(1, 100), 25)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 500);

withNodes(
  load<LimitsReport | GrowthReport>(
    "limits",
    (options, bench) => (options.growth === true ? measureGrowth : measureLimits)(options, bench),
    (report) => ("lines" in report ? growthText(report) : limitsText(report)),
    ({ failures }) => (process.exitCode = Number(failures.length > 0)),
  ),
)
  .description(
    "one node at the manual's limits: every request, a snapshot, a backup, a restart and bad input",
  )
  .option("--percent <n>", "share of a million customers, guests and open orders", integer(1, 100), 100)
  .addOption(
    new Option(
      "--growth",
      "compare each step's CPU time at that size and at a tenth; 5 percent by default",
    ).implies({ percent: 5 }),
  )
  .option("--only <pattern>", "with --growth, the steps whose names match this regular expression")
  .option("--commit <id>", "measure the node of that commit");
