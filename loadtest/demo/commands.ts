import { integer } from "../bench/arguments.ts";
import { partitionsText } from "./partitions-report.ts";
import { measurePartitions } from "./partitions.ts";
import { load, timed } from "../bench/program.ts";

timed(load("partitions", measurePartitions, partitionsText))
  .description("several partitions on this machine under full load at once, and one alone")
  .option("--partitions <n>", "number of partitions", integer(2, 10), 4)
  .option("--markets <n>", "markets per partition", integer(1, 100), 25)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 500);
