import { disasterText, measureDisaster } from "./disaster.ts";
import { integer, integers } from "../bench/arguments.ts";
import { exchangeNode } from "../bench/cluster-processes.ts";
import { posting } from "../bench/http-target.ts";
import { effectsText, measureEffects } from "./effects/effects.ts";
import { failoverText } from "./failover/failover-report.ts";
import { measureFailover } from "./failover/failover.ts";
import { bytesOfAccount, type Sizes } from "../bench/sizes.ts";
import type { Peers } from "../bench/peers.ts";
import { besidePostgres } from "../bench/postgres/postgres-comparison.ts";
import { anyTransfers, hotTransfers } from "./transfers.ts";
import { load, routeLoad, withNodes } from "../bench/program.ts";

export const sizes: Sizes = { "account with money of two assets": bytesOfAccount };

export const peers: Peers = {
  transfers: besidePostgres(anyTransfers),
  "hot-account": besidePostgres(hotTransfers),
};

routeLoad("counter", {
  node: { ...exchangeNode, script: "apps/examples/counter/dist/main.js" },
  path: "/v1/counter/add",
  prepare: async () => posting([[JSON.stringify({ amount: 1 })]]),
}).description("autocannon against the counter example");

withNodes(load("effects", measureEffects, effectsText))
  .description("effects against a local server that fails a third of its requests, beside a plain loop")
  .option("--effects <n...>", "effect counts, one run each", integers(1, 500_000), [10_000, 100_000])
  .option("--nodes <n>", "number of nodes", integer(1, 5), 3);

withNodes(load("failover", measureFailover, failoverText))
  .description("kill the leader repeatedly under a steady load, and verify what was acknowledged")
  .option("--kills <n>", "number of kills", integer(1, 10_000), 7)
  .option("--nodes <n>", "number of nodes", integer(3, 5), 3)
  .option("--rate <commands>", "commands offered a second", integer(1, 100_000), 2_000)
  .option("--pause", "pause the leader for three seconds instead of killing it")
  .option("--log <url>", "keep the log on NATS servers: nats://host:4222");

load("disaster", measureDisaster, disasterText)
  .description("delete all disks under load, restore from SeaweedFS, and count what is missing")
  .option("--nodes <n>", "number of nodes", integer(1, 5), 3)
  .option("--rounds <n>", "number of disasters", integer(0, 100), 2)
  .option(
    "--count-seconds <n>",
    "also count requests to the store for this long, idle and under load",
    integer(0, 3_600),
    0,
  );
