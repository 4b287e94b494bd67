import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { snippetsOf } from "./page-snippets.ts";

const [tutorial] = readFileSync("docs/building/services-in-classes.md", "utf8").split("\n## Next steps\n");
const snippets = snippetsOf(tutorial!);

test("the tutorial names every file that is written by hand, and runs what it talks of", () => {
  const files = snippets.flatMap(({ file }) => file ?? []);
  const named = ["-contract", "-model", "-service", "-history-contract", "-history"].map(
    (part) => `apps/saleroom/saleroom${part}.ts`,
  );
  expect(files).toEqual([...named, "apps/saleroom/application.ts", "apps/saleroom/test/saleroom.test.ts"]);
  const commands = snippets
    .filter(({ language }) => language === "sh")
    .flatMap(({ text }) => text.trim().split("\n"));
  expect(commands.length).toBeGreaterThan(12);
});
