import { expect, test } from "vitest";
import { limits } from "../cluster/limits.ts";
import { defaultLimits } from "../gateway/limits.ts";
import { documentedLimits } from "./documented-limits.ts";

test.each([
  ["Cluster", limits],
  ["Gateway", defaultLimits],
])("the limits under %s are those of the code", (heading, values) => {
  expect(values).toMatchObject(documentedLimits(heading));
});
