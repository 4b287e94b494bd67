import * as fc from "fast-check";
import { expect, test } from "vitest";
import { GroupedRecords } from "../values/grouped-records.ts";

const record = fc.record({
  key: fc.constantFrom(0, 1, 2, 30, 2 ** 40),
  size: fc.oneof(fc.integer({ min: 1, max: 12 }), fc.constant(3_000)),
});

const wordsOf = ({ buffer, byteOffset, length }: Uint8Array): string =>
  new Int32Array(buffer, byteOffset, length / 4).join();

test("records leave by key and in the order of their claims, also when the memory grows and is used again", async () => {
  await fc.assert(
    fc.property(fc.array(fc.array(record), { maxLength: 3 }), (rounds) => {
      const records = new GroupedRecords();
      let word = -1_000; // Negative words are the bits of NaN, which a copy of doubles might change.
      for (const round of rounds) {
        const expected = new Map<number, number[]>();
        const cells: number[] = [];
        for (const { key, size } of round) {
          const words = Array.from({ length: 2 * size }, () => word++);
          const at = records.claim(key, size);
          records.words.set(words, 2 * at);
          if (key === 2) cells.push(at);
          if (size === 1) records.cellsOf(key); // A reader in between.
          expected.set(key, [...(expected.get(key) ?? []), ...words]);
        }
        expect(records.cellsOf(2)).toEqual(cells);
        const drained: [number, string][] = [];
        records.drain((key, bytes) => drained.push([key, wordsOf(bytes)]));
        const sorted = [...expected].sort(([one], [other]) => one - other);
        expect(drained).toEqual(sorted.map(([key, words]) => [key, words.join()]));
        expect(records.bytes).toBe(0);
      }
    }),
    { numRuns: 30 },
  );
});
