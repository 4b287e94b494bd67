import { existsSync } from "node:fs";
import { join } from "node:path";
import { integer } from "./bench/arguments.ts";
import { type Output, print, program } from "./bench/program.ts";
import { type Sizes, sizesText } from "./bench/sizes.ts";
import { PROJECT } from "./workplace.ts";

// Each module adds its commands to the program. A fork has deleted those of the other products, and maybe FIX.
const measures: Sizes = {};
for (const product of ["trading", "trading/fix", "demo", "theatre", "framework"]) {
  if (!existsSync(join(PROJECT, `loadtest/${product}/commands.ts`))) continue;
  const { sizes } = (await import(`./${product}/commands.js`)) as { readonly sizes?: Sizes };
  Object.assign(measures, sizes);
}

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
