import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as MatchingService from "../matching/matching-service.ts";
import { encodeMix } from "../matching/matching-service.ts";
import { type MarketOrders, OrderKind } from "../orders/market-orders.ts";
import { drawOrdersOf, type Mix } from "../orders/order-mix.ts";
import { type Builds, byTurns, type Contestant, type Round } from "./turns.ts";

const LIVE_ORDERS = 10_000;
const TURN_COMMANDS = 5_120;
const TURNS = 100;
const WARMUP_TURNS = 30;

/** Compares the engines alone, as `matching` runs them, in this process and on the same orders. */
export async function engineRound({ own, released }: Builds, { mix }: { readonly mix: Mix }): Promise<Round> {
  const orders = drawOrdersOf(mix, LIVE_ORDERS, (WARMUP_TURNS + TURNS) * TURN_COMMANDS);
  return byTurns(await engineOf(own, orders), await engineOf(released, orders), TURNS, WARMUP_TURNS);
}

async function engineOf(build: string, orders: MarketOrders): Promise<Contestant> {
  const { encodeFlow, ServiceUnderLoad } = await matchingServiceOf(build);
  // A plain cancel names the id that the build has given its order.
  const flow = orders.isRealistic
    ? encodeMix(orders)
    : encodeFlow(countsAdds(build) ? withAddsCounted(orders) : orders, true);
  const engine = new ServiceUnderLoad();
  let done = orders.liveOrders;
  engine.run(flow, 0, done);
  return {
    takeTurn() {
      const before = process.cpuUsage();
      engine.run(flow, done, (done += TURN_COMMANDS));
      const { user, system } = process.cpuUsage(before);
      return { commands: TURN_COMMANDS, costNs: 1_000 * (user + system) };
    },
  };
}

/** True for early releases, in whose flows a cancel names its order by the number of adds before it. */
function countsAdds(build: string): boolean {
  return existsSync(join(build, "loadtest/matching-flow.ts"));
}

function withAddsCounted(orders: MarketOrders): MarketOrders {
  let adds = 0;
  const numbers = Array.from(orders.kinds, (kind) => (kind === OrderKind.Add ? adds++ : 0));
  return { ...orders, targets: orders.targets.map((target) => numbers[target]!) };
}

/** Loads a build's module, whose folder differs between releases. */
async function matchingServiceOf(build: string): Promise<typeof MatchingService> {
  const folder = join(build, "loadtest/dist");
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const path = paths.findLast((each) => basename(each) === "matching-service.js");
  if (path === undefined) throw new Error(`${folder} has no load test of the engine`);
  return (await import(pathToFileURL(join(folder, path)).href)) as typeof MatchingService;
}
