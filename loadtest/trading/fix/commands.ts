import { integer, integers } from "../../bench/arguments.ts";
import { load, timed } from "../../bench/program.ts";
import { fixText, measureFix } from "./fix.ts";

timed(load("fix", measureFix, fixText), 5)
  .description("orders through FIX sessions, and through as many JSON WebSockets")
  .option("--sessions <n...>", "session counts, one run each", integers(1, 100), [1, 50])
  .option("--rate <requests>", "requests a second at which latency is measured", integer(1, 100_000), 1_000)
  .option(
    "--sustain-minutes <n>",
    "total time of FIX at full rate, shared by the session counts",
    integer(1, 1_440),
  )
  .option("--window <requests>", "maximum requests in flight across all sessions", integer(1, 10_000), 500)
  .option("--markets <n>", "markets, at least one for each session", integer(1, 200), 100);
