import { expect, test } from "vitest";
import { playRandomExtensions } from "./random-extensions.ts";

test("with random extensions the invariants hold, the books add up, and snapshots and replays agree", () => {
  const seen = new Set<string>();
  const wanted = ["HoldSeats", "BuyHold"];
  // Not every seed comes to a purchase, and each new command of the contract changes the draws.
  for (let seed = 1; seed <= 10 && !wanted.every((name) => seen.has(name)); seed++) {
    for (const name of playRandomExtensions(seed, 120)) seen.add(name);
  }
  expect([...seen]).toEqual(expect.arrayContaining(wanted));
});
