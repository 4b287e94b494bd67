import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const names = ["programming-model", "service-reference", "services", "versions", "scenarios"];
const pages = names.map((name) => readFileSync(`docs/building/${name}.md`, "utf8"));
// The page on versions begins with an example that it edits step by step.
const page = pages.map((text) => text.split("\n## Services in classes\n").at(-1)).join("\n");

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

test("there are snippets, and every other page that is named exists", () => {
  expect(snippets.filter(({ code }) => code !== "").length).toBeGreaterThan(10);
  const links = [...page.matchAll(/\]\(([^)#]+\.md)\)/g)].map(([, link]) => link);
  expect(links.filter((link) => !existsSync(`docs/building/${link}`))).toEqual([]);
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
