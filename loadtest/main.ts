import { existsSync } from "node:fs";
import { join } from "node:path";
import { Option } from "commander";
import { integer, seconds } from "./bench/arguments.ts";
import type { Bench, Report } from "./bench/bench.ts";
import { machineLine } from "./bench/machine.ts";
import type { Peers, PeersOptions } from "./bench/peers.ts";
import { load, type Output, print, program, withNodes } from "./bench/program.ts";
import { type Sizes, sizesText } from "./bench/sizes.ts";
import { PROJECT } from "./workplace.ts";

// Each module adds its commands to the program. A fork has deleted those of the other products, and maybe FIX.
const measures: Sizes = {};
const comparisons: Peers = {};
for (const product of ["trading", "trading/fix", "demo", "theatre", "framework"]) {
  if (!existsSync(join(PROJECT, `loadtest/${product}/commands.ts`))) continue;
  const { peers, sizes } = (await import(`./${product}/commands.js`)) as { peers?: Peers; sizes?: Sizes };
  Object.assign(measures, sizes);
  Object.assign(comparisons, peers);
}

interface PeersReport extends Report<PeersOptions & { readonly only?: readonly string[] }> {
  readonly comparisons: Readonly<Record<string, Awaited<ReturnType<Peers[string]>>>>;
}

async function measurePeers(
  options: PeersReport["options"],
  bench: Bench,
): Promise<Pick<PeersReport, "comparisons">> {
  const results = [];
  for (const name of options.only ?? Object.keys(comparisons)) {
    results.push([name, await comparisons[name](options, bench)] as const);
  }
  return { comparisons: Object.fromEntries(results) };
}

function peersText(report: PeersReport): string {
  const texts = Object.values(report.comparisons).map(({ text }) => text);
  return [`machine    ${machineLine(report.machine)}`, ...texts].join("\n\n");
}

withNodes(load<PeersReport>("peers", measurePeers, peersText))
  .description(
    "other systems beside this one, under the same loads: PostgreSQL, etcd, NATS JetStream and Redis",
  )
  .addOption(
    new Option("--only <names...>", "comparisons to run; default: all").choices(Object.keys(comparisons)),
  )
  .option("--seconds <n>", "how long each load runs in a round", seconds, 2)
  .option("--kills <n>", "how often the leader of each log is killed", integer(0, 100), 1);

program
  .command("sizes")
  .description("how much memory an order, an account, a customer and a ticket take in a node")
  .option("--count <n>", "number of entities of each kind", integer(10_000, 1_000_000), 1_000_000)
  .option("--json", "print the results as JSON")
  .action((options: Output & { count: number }) => {
    const sizes = Object.fromEntries(
      Object.entries(measures).map(([name, bytesOf]) => [name, bytesOf(options.count)]),
    );
    print(options, sizes, sizesText(sizes));
  });

try {
  await program.parseAsync();
} catch (error) {
  console.error(error instanceof RangeError ? error.message : error); // A wrong option needs no stack.
  process.exit(1); // The load may still run.
}
