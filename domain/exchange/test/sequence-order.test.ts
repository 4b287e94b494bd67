import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { bySequence } from "../orders/sequence-order.ts";

test.each([0, 2_040, 2 ** 22 - 1_000, 2 ** 33 - 1_000, Number.MAX_SAFE_INTEGER - 3_000_000])(
  "orders whose sequences begin at %d are sorted by them",
  (first) => {
    const random = new Random(1);
    const sequences = Array.from({ length: 1_000 }, (_, slot) => first + 1_000 * random.below(3_000) + slot);
    const sequence = (slot: number): number => sequences[slot]!;
    const slots = [...sequences.keys()];
    const expected = slots.toSorted((one, other) => sequence(one) - sequence(other));
    expect([...bySequence({ sequence }, Int32Array.from(slots))]).toEqual(expected);
  },
);
