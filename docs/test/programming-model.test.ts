import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const read = (name: string): string => readFileSync(`docs/${name}.md`, "utf8");
const page = [
  read("building/services"),
  read("building/rules-for-classes").replace(/^## Effects$[^]*?(?=^## )/m, ""), // Those snippets are sketches.
  read("building/call-a-service"),
  read("building/test-and-debug"),
  read("reference/service-reference"),
  // This one begins with an example that the reader writes step by step.
  read("building/services-in-classes").split("\n## Next steps\n").at(-1),
  read("building/change-a-service-in-classes"),
].join("\n");

/** Blocks of code, each with the file that was named last before it. */
const snippets = [...page.matchAll(/^(?:`([^`\n]+\.ts)`$|```ts\n([\s\S]*?)^```$)/gm)].reduce<
  { file: string | undefined; code: string }[]
>((found, [, file, code]) => {
  if (code === undefined) return [...found, { file, code: "" }];
  return [...found, { file: found.at(-1)?.file, code }];
}, []);

test.each(snippets.filter(({ code }) => code !== ""))("a snippet is a piece of $file", ({ file, code }) => {
  expect(file).toBeDefined();
  expect(readFileSync(file!, "utf8")).toContain(code);
});

test("there are snippets", () => {
  expect(snippets.filter(({ code }) => code !== "").length).toBeGreaterThan(10);
});

test("the page has every variant and every function of the test kit", () => {
  const kit =
    readFileSync("apps/framework/testing/scenario.ts", "utf8") +
    readFileSync("apps/framework/testing/outcome.ts", "utf8");
  const words = [
    ...kit.matchAll(/^ {2}(?:readonly (\w+) = <|readonly (\w+) = \(|(expect\w*|all)[<(])/gm),
  ].map(([, generic, plain, method]) => generic ?? plain ?? method);
  const variants = readFileSync("apps/framework/testing/variants/choice.ts", "utf8").match(
    /VariantName = ([^;]+);/,
  )![1];
  const terms = [...words, ...variants.split("|").map((name) => JSON.parse(name) as string)];
  expect(terms.length).toBeGreaterThan(12);
  expect(terms.filter((name) => !new RegExp(`[\`.]${name}\\b`).test(page))).toEqual([]);
});
