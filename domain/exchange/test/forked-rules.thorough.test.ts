// Tries the rules that the README tells forks to write: one function of the exchange, and the same one of the oracle.
import { join } from "node:path";
import { compileFunction } from "node:vm";
import { build } from "rolldown";
import { expect, test } from "vitest";
import { START_US } from "../../contract/test/scenario.ts";
import type { runSample } from "./oracle-sample.ts";

/** @param functions source of the function that replaces `name`, by the end of its file's path */
async function loadForked(
  name: string,
  functions: Readonly<Record<string, string>>,
): Promise<typeof runSample> {
  const replaced: string[] = [];
  const transform = (code: string, id: string): string | undefined => {
    const file = Object.keys(functions).find((each) => id.endsWith(each));
    if (file === undefined || !code.includes(`export function ${name}(`)) return undefined;
    replaced.push(file);
    return `${code.replace(`export function ${name}(`, "function unused(")}\nexport const ${name} = ${functions[file]};`;
  };
  const { output } = await build({
    input: join(import.meta.dirname, "oracle-sample.ts"),
    platform: "node",
    tsconfig: false,
    external: [/^@lockstep\//, "vitest"],
    plugins: [{ name: "fork", transform }],
    output: { format: "cjs" },
    write: false,
  });
  expect(replaced.toSorted()).toEqual(Object.keys(functions).toSorted());
  const modules = new Map<string, unknown>();
  for (const path of output[0].imports) modules.set(path, await import(/* @vite-ignore */ path));
  const exports = {} as { runSample: typeof runSample };
  compileFunction(output[0].code, ["exports", "require"])(exports, (path: string) => modules.get(path));
  return exports.runSample;
}

const withTiers = (real: string, naive: string = real): Promise<typeof runSample> =>
  loadForked("feeTiers", { "/fee-tiers.ts": real, "/naive-fees.ts": naive });

const BY_NOTIONAL =
  "({ usualPpm }) => [{ ratePpm: usualPpm / 2, applies: ({ notional }) => notional >= 1_000_000 }]";

test.each([
  { tier: "a lower rate for large fills", rule: BY_NOTIONAL },
  {
    tier: "a higher rate for small orders, and none for large ones",
    rule: `({ usualPpm }) => [
      { ratePpm: usualPpm * 3 + 5_000, applies: ({ orderLots }) => orderLots < 12 },
      { ratePpm: 0, applies: ({ orderLots }) => orderLots > 25 },
    ]`,
  },
  {
    tier: "rates by account and liquidity, also out of range",
    rule: "({ accountId, liquidity }) => [{ ratePpm: [0, 7, 40_000.5, -1, 2_000_000, 0][accountId] * (1 + liquidity) }]",
  },
  {
    // The time stands for a version that is activated while bids rest.
    tier: "a higher rate that comes and goes",
    rule: `(_payer, { now }) =>
      (now - ${START_US}) % 400 < 200 ? [] : [{ ratePpm: 50_000, applies: ({ lots }) => lots % 4 !== 0 }]`,
  },
])("with $tier, every answer agrees", async ({ rule }) => {
  const run = await withTiers(rule);
  expect(run(1, false).of("forecast", "several fills")).toBeGreaterThan(5);
});

test("a tier that the oracle lacks is noticed", async () => {
  const run = await withTiers(BY_NOTIONAL, "() => []");
  expect(() => run(1, false)).toThrow(/differs? from the oracle's.*\nafter /s);
});

// Most icebergs stand for orders with a fork's own term. The core runs too, and must leave their markets alone.
const SHOWN = "(order) => order.visibleLots < 2";

test("orders that are not shown trade, and appear in no market data and no forecast", async () => {
  const naive = "(order) => order.visible < 2";
  const run = await loadForked("isShown", { "/shown-book.ts": SHOWN, "/naive-order.ts": naive });
  for (const seed of [1, 2]) expect(run(seed).of("order", "iceberg")).toBeGreaterThan(5);
});

test("an order that only the oracle shows is noticed", async () => {
  const run = await loadForked("isShown", { "/shown-book.ts": SHOWN, "/naive-order.ts": "() => true" });
  expect(() => run(1)).toThrow(/from the visible book/);
});
