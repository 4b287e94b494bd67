import { expect, test } from "vitest";
import { againstText, compared, compareInSequence } from "../against/against.ts";
import { buildOf } from "../against/released-build.ts";
import { byTurns, type Contestant, inBothOrders } from "../against/turns.ts";
import { describeMachine } from "../../bench/machine.ts";

test("the ratio of two builds is the median of the rounds, whatever the machine did in each", () => {
  const rounds = [
    { thisNs: 110, releasedNs: 100 },
    { thisNs: 520, releasedNs: 500 }, // A busy round.
    { thisNs: 90, releasedNs: 100 },
  ];
  expect(compared("matching", rounds)).toMatchObject({ ratio: 1.04, lowestRatio: 0.9, highestRatio: 1.1 });
  expect(compared("matching", rounds.slice(1)).ratio).toBeCloseTo(0.97);
});

test("builds take turns in both orders, and the turns that warm up do not count", async () => {
  const order: string[] = [];
  const costing = (name: string, costNs: number): Contestant => ({
    takeTurn: () => ({ commands: 10, costNs: order.push(name) <= 2 ? 1e9 : costNs }),
  });
  expect(await byTurns(costing("own", 50), costing("released", 40), 2, 1)).toEqual({
    thisNs: 5,
    releasedNs: 4,
  });
  expect(order).toEqual(["released", "own", "own", "released", "released", "own"]);
});

test("a disadvantage of the build that starts first does not change the ratio", async () => {
  const costs: Readonly<Record<string, number>> = { new: 90, old: 100 };
  const { thisNs, releasedNs } = await inBothOrders({ own: "new", released: "old" }, ({ own, released }) =>
    Promise.resolve({ thisNs: 1.2 * costs[own], releasedNs: costs[released] }),
  );
  expect(thisNs / releasedNs).toBeCloseTo(0.9);
});

test("whole runs alternate in their order, and give a ratio for each of their costs", async () => {
  const order: string[] = [];
  const measure = (build: string): Promise<Record<string, number>> => {
    order.push(build);
    return Promise.resolve(build === "new" ? { pause: 10, memory: 90 } : { pause: 40, memory: 100 });
  };
  const comparisons = await compareInSequence("book", { own: "new", released: "old" }, 2, measure, () => {});
  expect(order).toEqual(["old", "new", "new", "old"]);
  expect(comparisons).toMatchObject([
    { load: "book: pause", ratio: 0.25 },
    { load: "book: memory", ratio: 0.9 },
  ]);
});

test("the report names both costs, the ratio and its spread", () => {
  const comparisons = [compared("binary", [{ thisNs: 1_200, releasedNs: 1_000 }])];
  const options = {
    rounds: 1,
    seconds: 5,
    markets: 100,
    accounts: 1_000,
    mix: "realistic",
    form: "decimals",
  } as const;
  const machine = describeMachine(".");
  const text = againstText({ load: "against", machine, options, commit: "abc", comparisons, isSlower: true });
  expect(text).toMatch(/binary +1.000 +1.200 +1\.20 +1\.20 +1\.20/);
  expect(text).toContain("more than 5 % more");
});

test("a commit that the repository lacks is refused by name", async () => {
  await expect(buildOf("no-such-commit", () => {})).rejects.toThrow("there is no commit no-such-commit here");
});
