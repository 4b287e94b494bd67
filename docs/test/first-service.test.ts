import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

test("the first examples in one file stay short", () => {
  const linesOf = (name: string): number =>
    readFileSync(`apps/examples/${name}/${name}.ts`, "utf8").trimEnd().split("\n").length;
  expect(linesOf("counter")).toBeLessThanOrEqual(30);
  expect(linesOf("appointments")).toBeLessThan(120);
  expect(linesOf("auction-house")).toBeLessThanOrEqual(82);
});
