import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { snippetsOf } from "./page-snippets.ts";

const snippets = snippetsOf(readFileSync("docs/getting-started/first-service.md", "utf8"));

test("the page shows the counter and its test as they are", () => {
  const files = snippets.filter(({ language }) => language === "ts");
  expect(files.map(({ file }) => file)).toEqual(["counter.ts", "test/counter.test.ts"]);
  for (const { file, text } of files) {
    expect(text).toBe(readFileSync(`apps/examples/counter/${file}`, "utf8"));
  }
});

test("the page on services shows the appointment service as it is", () => {
  const [{ file, text }] = snippetsOf(readFileSync("docs/building/services.md", "utf8"));
  expect(text).toBe(readFileSync(file!, "utf8"));
  expect(text.split("\n").length).toBeLessThanOrEqual(120);
});

test("the first examples in one file stay short", () => {
  const linesOf = (name: string): number =>
    readFileSync(`apps/examples/${name}/${name}.ts`, "utf8").trimEnd().split("\n").length;
  expect(linesOf("counter")).toBeLessThanOrEqual(30);
  expect(linesOf("auction-house")).toBeLessThanOrEqual(82);
});
