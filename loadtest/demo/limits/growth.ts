import { mkdirSync } from "node:fs";
import { join } from "node:path";
import {
  addCustomers,
  addMarket,
  FIRST_PRINCIPAL_ID,
  OPEN_MAX,
  VENUE_SYMBOL,
} from "@lockstep/exchange/testing/large-venue";
import { LockstepClient } from "@lockstep/gateway/client/client";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { exchangeNodeOf, startCluster, untilCaughtUp } from "../../bench/cluster-processes.ts";
import { buildOf } from "../../trading/against/released-build.ts";
import { PROJECT } from "../../workplace.ts";
import { addBusyAccount } from "./busy-account.ts";
import { compare, type Comparison, type Cost, CostMeter } from "./cost-meter.ts";
import { runCliCommands } from "./every-cli-command.ts";
import { createKey, exportLists, getRoutes, sendRequests, type Subject, subscribe } from "./every-request.ts";
import { LARGE_VENUE, type LimitsOptions, LONG_SECONDS_MAX } from "./limits.ts";
import { nativeOperator, preferringGateway } from "./operators.ts";
import { type Surface, surfaceOf } from "./surface.ts";
import { type Failure, Trial } from "./trial.ts";

export interface GrowthReport extends Report<LimitsOptions> {
  readonly customerCounts: readonly [small: number, large: number];
  /** The worst first. */
  readonly lines: readonly Growth[];
  readonly failures: readonly Failure[];
}

/** One step at both sizes. */
export interface Growth extends Comparison {
  readonly step: string;
  readonly smallMs: number;
  readonly largeMs: number;
  readonly refusal: string | undefined;
}

/** Excess up to which a step counts as growing with its answer. Larger tables also miss the CPU's caches more often. */
export const EXCESS_MAX = 2;
const SIZE_RATIO = 10;

/** Does everything with a node at two sizes, and compares the growth of each step's CPU time with that of its answer. */
export async function measureGrowth(options: LimitsOptions, bench: Bench): Promise<FiguresOf<GrowthReport>> {
  const { workplace, tell } = bench;
  const build = options.commit === undefined ? PROJECT : await buildOf(options.commit, tell);
  const site = join(workplace.directory, "site");
  mkdirSync(site);
  const features = ["--sign-up", `--site=${site}`, "--gateways=0"];
  const surface = await surfaceOf(features, join(workplace.directory, "surface"));
  const trial = new Trial(join(workplace.directory, "turns.jsonl"), tell);
  const largeCount = (LARGE_VENUE.customerCount * options.percent) / 100;
  const customerCounts = [largeCount / SIZE_RATIO, largeCount] as const;
  const setup = { ...bench, build, features, surface, trial, options };
  const small = await measureAt(customerCounts[0], setup);
  const large = await measureAt(customerCounts[1], setup, small);
  return { customerCounts, lines: growthOf(small, large), failures: trial.failures };
}

/** Compares the costs. A step has one line, of the subject for which it is worst. */
export function growthOf(small: ReadonlyMap<string, Cost>, large: ReadonlyMap<string, Cost>): Growth[] {
  const all = [...large].flatMap(([step, after]): Growth[] => {
    const before = small.get(step);
    if (before === undefined) return []; // It has failed.
    return [
      {
        step,
        smallMs: before.cpuMs,
        largeMs: after.cpuMs,
        refusal: after.refusal,
        ...compare(before, after),
      },
    ];
  });
  const worstFirst = all.sort((one, other) => other.excess - one.excess);
  const byStep = Map.groupBy(worstFirst, ({ step }) => step.replace(/ \(\w+\)$/, ""));
  return Array.from(byStep.values(), (lines) => {
    // A refusal may be as slow as an answer, but it says less.
    const [worst] = lines as [Growth];
    return worst.excess > EXCESS_MAX ? worst : (lines.find(({ refusal }) => refusal === undefined) ?? worst);
  }).sort((one, other) => other.excess - one.excess);
}

interface Setup extends Bench {
  readonly build: string;
  /** Arguments of the node. */
  readonly features: readonly string[];
  readonly options: LimitsOptions;
  readonly surface: Surface;
  readonly trial: Trial;
}

async function measureAt(
  customerCount: number,
  setup: Setup,
  smaller?: ReadonlyMap<string, Cost>,
): Promise<ReadonlyMap<string, Cost>> {
  const { build, features, options, surface, tell, trial, workplace } = setup;
  const node = exchangeNodeOf(build);
  const flags = [`--max-old-space-size=${LARGE_VENUE.heapMib}`, ...options.nodeFlags];
  const cluster = await startCluster(workplace, 1, flags, { ...node, args: [...node.args, ...features] });
  const url = cluster.urlOf(1);
  const native = nativeOperator(cluster, LONG_SECONDS_MAX * 1_000);
  const client = new LockstepClient<AnyApi>({ urls: [url], key: "dev", timeoutMs: LONG_SECONDS_MAX * 1_000 });
  const operator = preferringGateway(client, native);
  try {
    tell(`${customerCount} customers`);
    await native.command("accounts.open-account", { ownerPrincipalId: 1 }); // Account 1 takes the fees.
    await addMarket(native, "FIRST-ONE", 1); // What sample requests name.
    const openCount = Math.round((customerCount * OPEN_MAX) / LARGE_VENUE.customerCount);
    const ids = await addCustomers(native, customerCount, openCount);
    const key = await createKey(url, FIRST_PRINCIPAL_ID);
    const { busy, quiet } = await addBusyAccount(native, url, customerCount);
    const subjects: Readonly<Record<string, Subject>> = {
      busy,
      quiet: { ...quiet, onlyWith: ["marketId", "assetId"] },
      customer: { ids, symbol: VENUE_SYMBOL, key, onlyWith: Object.keys(ids) },
    };
    await untilCaughtUp(cluster, "history");

    const meter = new CostMeter(trial, cluster.programOf(1).pid, new RegExp(options.only ?? "."), smaller);
    tell("every query, export, page and channel");
    for (const [name, subject] of Object.entries(subjects)) {
      const steps = meter.about(name);
      await sendRequests(steps, operator, "queries", subject);
      await exportLists(steps, url, subject);
      await getRoutes(steps, url, surface, subject);
      await subscribe(steps, url, surface, subject);
    }
    tell("every CLI command");
    const scratch = join(workplace.directory, `cli-${customerCount}`);
    const place = { build, cluster, scratch, dataSize: customerCount };
    await runCliCommands(meter.about("busy"), place, busy);
    tell("every command");
    for (const name of ["busy", "customer"]) {
      await sendRequests(meter.about(name), operator, "commands", subjects[name]!);
    }
    return meter.costs;
  } finally {
    client.close();
    await cluster.kill(1);
  }
}
