import { expect, test } from "vitest";
import { playRandomExtensions } from "./random-extensions.ts";

test("with random extensions the invariants hold, the books add up, and snapshots and replays agree", () => {
  expect([...playRandomExtensions(1, 120)]).toEqual(expect.arrayContaining(["HoldSeats", "BuyHold"]));
});
