import { Option } from "commander";
import { type AgainstOptions, againstLoads, againstText, measureAgainst } from "./against/against.ts";
import { backupCostText, measureBackupCost } from "./backup-cost.ts";
import { integer, integers, minutes, seconds } from "../bench/arguments.ts";
import { checkBaselines } from "../bench/baseline-check.ts";
import { binaryText } from "./binary/binary-report.ts";
import { measureBinary } from "./binary/binary.ts";
import { measureSustained, sustainedText } from "./binary/sustained.ts";
import { clientText, measureClient } from "./gateway/client.ts";
import { firstRunText, measureFirstRun } from "./gateway/first-run.ts";
import { httpText } from "./gateway/http-report.ts";
import { measureHttp } from "./gateway/http.ts";
import { measureSigned, SIGNED_APIS, signedText } from "./gateway/signed.ts";
import { wsText } from "./gateway/ws-report.ts";
import { measureWs } from "./gateway/ws.ts";
import { latencyText } from "./latency/latency-report.ts";
import { measureLatency } from "./latency/latency.ts";
import { marketDataText } from "./market-data/market-data-report.ts";
import { measureMarketData } from "./market-data/market-data.ts";
import { matchingText, measureMatching } from "./matching/matching.ts";
import { bytesOfCustomer } from "./matching/customer-size.ts";
import { bytesOfOrder } from "./matching/order-size.ts";
import { countTouchedLines, touchedLinesText } from "./matching/touched-lines.ts";
import { mixOption } from "./orders/order-mix.ts";
import { FORMS } from "./orders/place-order.ts";
import { pageLoadText } from "./page/page-load-report.ts";
import { measurePageLoad } from "./page/page-load.ts";
import { peersText } from "./peers/peers-report.ts";
import { measurePeers } from "./peers/peers.ts";
import { measurePublish, publishText } from "./publish.ts";
import { measureRecovery, recoveryText } from "./recovery.ts";
import { measureRequests, requestsText } from "./requests/requests.ts";
import { measureRows, rowsText } from "./rows/rows.ts";
import type { Peers } from "../bench/peers.ts";
import type { Sizes } from "../bench/sizes.ts";
import { load, type Output, print, program, tell, timed, withNodes } from "../bench/program.ts";

export const sizes: Sizes = { "open order": bytesOfOrder, customer: bytesOfCustomer };

export const peers: Peers = {
  async logs(options, bench) {
    const figures = await measurePeers(options, bench);
    return { figures, text: peersText(figures, options) };
  },
};

function formOption(orders: string): Option {
  return new Option("--form <name>", `${orders} have a symbol and decimal strings, or an id, ticks and lots`)
    .choices(FORMS)
    .default("decimals");
}

timed(
  load("binary", measureBinary, binaryText, ({ ratioToEcho }) =>
    checkBaselines({ "echo service": ratioToEcho }),
  ),
)
  .description("the native client, with batched commands, against a cluster")
  .option(
    "--rate <commands>",
    "open loop: commands offered per second; default: a closed loop",
    integer(1, 10_000_000),
  )
  .option("--nodes <n>", "number of nodes", integer(1, 7), 1)
  .option("--markets <n>", "markets", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 1_000)
  .addOption(mixOption())
  .option("--live-orders <n>", "resting orders in each market", integer(1, 10_000), 100)
  .option("--window <commands>", "closed loop: maximum commands in flight", integer(1, 64_512), 64_512)
  .option("--run-commands <n>", "maximum commands in a run", integer(1, 1_024), 512)
  .option("--no-echo", "skip the echo service")
  .option("--log <url>", "measure it with its log on NATS servers, too: nats://host:4222, with --nodes 3")
  .option("--no-catch-up", "do not wait for the history after the load")
  .option("--daily-limit", "measure the exchange with an extension, the daily limit, too");

timed(
  load("latency", measureLatency, latencyText, ({ ratios }) =>
    checkBaselines({ "plain processes": 1 / ratios.p50! }),
  ),
)
  .description("three nodes at a low rate, beside three plain processes that append, sync and acknowledge")
  .option("--rate <commands>", "commands offered a second", integer(1, 20_000), 1_000)
  .option("--markets <n>", "markets", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 1_000)
  .option("--no-history", "run the nodes without their history");

withNodes(load("sustained", measureSustained, sustainedText))
  .description("the highest steady rate with the history keeping up, beside the peak rate")
  .addOption(mixOption())
  .option("--nodes <n>", "number of nodes", integer(1, 5), 3)
  .option("--seconds <n>", "how long the rate must hold", seconds, 6)
  .option(
    "--from <rate>",
    "starting rate of the search, in commands per second",
    integer(100, 10_000_000),
    60_000,
  )
  .option("--markets <n>", "markets", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 1_000);

timed(
  load("http", measureHttp, httpText, (report) =>
    checkBaselines({ "plain route": report.ratioToPlainRoute, "bare route": report.ratioToBareRoute }),
  ),
)
  .description("autocannon against the route that places orders, and against plain Fastify")
  .addOption(formOption("orders"))
  .option("--nodes <n>", "number of nodes; requests go to the leader", integer(1, 5), 1)
  .option("--gateways <n>", "also measure a cluster with this many gateway processes", integer(1, 64))
  .option("--connections <n>", "connections, each with one request in flight", integer(1, 1_000), 64)
  .option("--rounds <n>", "number of alternating rounds", integer(1, 100), 2);

withNodes(load("first-run", measureFirstRun, firstRunText))
  .description("the README's autocannon command against new nodes, beside its second run")
  .option("--nodes <n>", "number of nodes", integer(1, 5), 3)
  .option("--wait-seconds <n>", "how long to wait after the nodes are ready", integer(0, 600), 0)
  .option("--seconds <n>", "duration of each run", integer(1, 600), 10);

timed(
  load("ws", measureWs, wsText, ({ formats }) => {
    for (const { format, ratioToEcho } of formats) checkBaselines({ [`${format} echo`]: ratioToEcho });
  }),
)
  .description("WebSockets with the binary subprotocol and with JSON, and against an echo server")
  .addOption(mixOption())
  .addOption(formOption("JSON orders"))
  .option("--connections <n>", "WebSockets, each with its own markets", integer(1, 100), 4)
  .option("--commands-per-frame <n>", "commands in a binary message", integer(1, 1_024), 100)
  .option("--window <commands>", "maximum commands in flight per connection", integer(1, 4_096), 2_000)
  .option("--markets <n>", "markets, at least one for each connection", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 1_000);

timed(load("publish", measurePublish, publishText), 15, 10)
  .description("the JSON load of ws, without and with a copy in PostgreSQL")
  .option("--rounds <n>", "number of alternating rounds", integer(1, 100), 3)
  .option("--window <commands>", "maximum commands in flight per connection", integer(1, 4_096), 2_000)
  .option("--outage", "stop the database for the measured time");

withNodes(load("requests", measureRequests, requestsText))
  .description("a node's CPU time for each way to trade, beside the cheapest form of the same request")
  .option("--rows <patterns...>", "regular expressions that select rows, such as place/ws; default: all")
  .option("--commit <commit>", "measure the nodes and client library of that commit")
  .option("--seconds <n>", "how long to measure each row, in all rounds together", seconds, 0.6)
  .option("--warmup-seconds <n>", "how long to warm up each row first", seconds, 0.4)
  .option("--rounds <n>", "number of rounds; the median is printed", integer(1, 100), 5);

timed(
  load("client", measureClient, clientText, (report) =>
    checkBaselines({ "binary WebSocket": report.ratioToBinarySocket }),
  ),
)
  .description("orders through the client library, and through WebSockets with the binary subprotocol")
  .option(
    "--orders <n>",
    "run the library until this many commands are answered, and show memory over time",
    integer(1_000, 1e10),
  )
  .option("--connections <n>", "clients, each with its own markets", integer(1, 100), 4)
  .option("--window <commands>", "maximum commands in flight per client", integer(1, 4_096), 2_000)
  .option("--markets <n>", "markets, at least one for each client", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 1_000);

withNodes(load("signed", measureSigned, signedText))
  .description("signed orders by HTTP and by the Binance API at full rate for minutes: refusals and memory")
  .addOption(
    new Option("--api <name...>", "APIs to measure, one run each").choices(SIGNED_APIS).default(SIGNED_APIS),
  )
  .option("--minutes <n>", "how long each is measured", minutes, 0.5)
  .option("--connections <n>", "connections, each with one request in flight", integer(1, 1_000), 64);

timed(load("market-data", measureMarketData, marketDataText))
  .description(
    "many order book subscribers over WebSockets, each checked for gaps, and their cost to the core",
  )
  .option("--subscribers <n...>", "subscriber counts, one run each", integers(1, 10_000), [1_000])
  .option("--rate <commands>", "order commands a second, open loop", integer(1, 1_000_000), 10_000)
  .addOption(formOption("the subscribers' messages"))
  .option("--interval-ms <n>", "interval between updates to each subscriber", integer(0, 60_000), 100)
  .option("--markets <n>", "markets; each subscriber listens to one of them", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(2, 10_000), 1_000);

timed(load("page", measurePageLoad, pageLoadText))
  .description("the web UI in Chromium, showing a busy market")
  .option("--rate <orders>", "orders per second in the displayed market", integer(1, 100_000), 10_000);

load("rows", measureRows, rowsText, (report) => checkBaselines({ "plain puts": 1 / report.ratioToBaseline }))
  .description("CPU time that the history needs per command, next to plain LMDB puts")
  .option(
    "--commands <n>",
    "commands, whose events are all in memory",
    integer(20_000, 10_000_000),
    2_000_000,
  )
  .option("--markets <n>", "markets", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 1_000)
  .option("--rounds <n>", "number of rounds; the median is printed", integer(1, 100), 3);

load(
  "matching",
  (options, { tell }) => measureMatching(options, tell),
  matchingText,
  ({ measurements }) => {
    for (const { rows } of measurements) {
      const ratioOf = (name: string): number => rows.find((row) => row.name === name)!.ratioToPlain;
      checkBaselines({ "bare book": 1 / ratioOf("bare book"), decode: 1 / ratioOf("decode") });
    }
  },
)
  .description("the matching engine alone, from bytes to bytes, and its order book alone")
  .addOption(mixOption())
  .option("--live-orders <n...>", "resting orders", integers(1, 1_000_000), [1_000, 100_000])
  .option("--commands <n>", "commands timed in a round", integer(1_000, 10_000_000), 200_000)
  .option("--rounds <n>", "number of rounds; the median is printed", integer(1, 100), 3);

program
  .command("against")
  .description(
    "this build against a released one, in alternating runs: fails if a command costs over 5% more",
  )
  .argument("[commit]", "the other build; default: the latest release")
  .option("--rounds <n>", "how often each load runs with both builds, in both orders", integer(1, 100), 2)
  .addOption(
    new Option("--loads <names...>", "loads to compare; default: matching and binary").choices(againstLoads),
  )
  .addOption(mixOption())
  .addOption(formOption("orders of http and ws"))
  .option("--seconds <n>", "how long each build's nodes are measured in each order", seconds, 2)
  .option("--markets <n>", "number of markets", integer(1, 200), 100)
  .option("--accounts <n>", "number of accounts, each funded with all assets", integer(1, 10_000), 1_000)
  .option("--live-orders <n>", "open orders of large-book; default: a million", integer(100_000, 16_000_000))
  .option("--json", "print the results as JSON")
  .action(async (commit: string | undefined, options: AgainstOptions & Output) => {
    const report = await measureAgainst(commit, options, tell);
    print(options, report, againstText(report));
    if (report.isSlower) process.exitCode = 1;
  });

program
  .command("lines")
  .description("how much memory a command touches, in cache lines: the same figures on every machine")
  .option("--live-orders <n>", "resting orders", integer(1, 100_000), 1_000)
  .option(
    "--commands <n>",
    "number of commands; the last quarter is counted",
    integer(1_000, 1_000_000),
    100_000,
  )
  .action(({ liveOrders, commands }: { readonly liveOrders: number; readonly commands: number }) => {
    console.log(touchedLinesText(countTouchedLines(liveOrders, commands)));
  });

timed(load("backup", measureBackupCost, backupCostText), 3, 1)
  .description("throughput and latency with and without a continuous backup to SeaweedFS")
  .option("--nodes <n>", "number of nodes", integer(1, 5), 3)
  .option(
    "--rates <commands...>",
    "commands offered a second; 0 for a closed loop",
    integers(0, 5_000_000),
    [1_000, 50_000, 0],
  )
  .option("--rounds <n>", "number of alternating rounds", integer(1, 100), 3);

withNodes(load("recovery", measureRecovery, recoveryText))
  .description("how long a snapshot of many live orders pauses a node, and how long a restart from it takes")
  .option("--live-orders <n...>", "resting orders", integers(10_000, 16_000_000), [10_000, 1_000_000])
  .option("--markets <n>", "markets", integer(1, 1_000), 100)
  .option("--accounts <n>", "accounts, each with at most 10,000 orders", integer(1, 100_000), 1_000)
  .option("--commands <n>", "commands in the log after the snapshot", integer(10_000, 10_000_000), 4_000_000);
