import { expect, test } from "vitest";
import { defaultGateways } from "../node/options/gateways.ts";
import { parseMembers } from "../node/options/members.ts";

test.each([
  [2, 0],
  [4, 0],
  [5, 2],
  [8, 3],
  [64, 8],
])("a node alone on a machine with %i processors has %i gateway processes", (processors, count) => {
  expect(defaultGateways(undefined, 1, processors)).toBe(count);
});

test("nodes on one machine share its processors, and nodes on others do not count", () => {
  const here = parseMembers(
    "1=127.0.0.1:8080:9001:9101,2=127.0.0.1:8081:9002:9102,3=127.0.0.1:8082:9003:9103",
  );
  const apart = parseMembers("1=10.0.0.1,2=10.0.0.2,3=10.0.0.3");
  expect([8, 16].map((processors) => defaultGateways(here, 2, processors))).toEqual([1, 2]);
  expect(defaultGateways(apart, 2, 8)).toBe(3);
});
