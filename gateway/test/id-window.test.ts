import * as fc from "fast-check";
import { expect, test } from "vitest";
import { IdWindow } from "../client/requests/id-window.ts";

test("a window does what a Map does, for ids with gaps and beyond 32 bits", async () => {
  const step = fc.record({ gap: fc.nat(40), deletedAge: fc.nat(60) });
  await fc.assert(
    fc.property(fc.constantFrom(0, 2 ** 32 - 100), fc.array(step, { size: "large" }), (first, steps) => {
      const [window, map] = [new IdWindow<{ id: number }>(), new Map<number, object>()];
      let id = first;
      for (const { gap, deletedAge } of steps) {
        id += gap < 35 ? 1 : gap;
        window.add({ id });
        map.set(id, { id });
        expect(window.get(id - deletedAge)).toEqual(map.get(id - deletedAge));
        const deleted = id - (deletedAge % 3 === 0 ? 0 : deletedAge);
        window.delete({ id: deleted });
        map.delete(deleted);
      }
      expect(window.values()).toEqual([...map.values()]);
    }),
    { seed: 1 },
  );
});

test("an id of another type finds nothing", () => {
  const window = new IdWindow<{ id: number }>();
  for (const id of [1, 2]) window.add({ id });
  expect(["1", 1.5, true, null, undefined].filter((id) => window.get(id))).toEqual([]);
});
