import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { snippetsOf } from "./page-snippets.ts";

const [tutorial] = readFileSync("docs/building/services-in-classes.md", "utf8").split("\n## Next steps\n");
const snippets = snippetsOf(tutorial!);

/** The name that the reader gives to it, and the one under which it is compiled and tested here. */
const inExample = (text: string): string =>
  text
    .replaceAll("saleroom", "auction")
    .replaceAll("Saleroom", "Auction")
    .replace("schemaId: 100", "schemaId: 20") // The first that is free, where `create` chooses one.
    .replace("schemaId: 101", "schemaId: 21");

test.each(snippets.filter(({ language }) => language === "ts").map((each) => [each.file, each] as const))(
  "the tutorial's %s is the example's",
  (file, { text }) => {
    const example = readFileSync(inExample(file!).replace("apps/auction", "apps/examples/auction"), "utf8");
    const lines = example.split("\n").filter((line) => !line.includes("startCommand:")); // It is no `npm run` of its own.
    const source = lines.join("\n");
    // The page shows only the first scenarios of the test.
    expect(inExample(text)).toBe(
      file!.endsWith(".test.ts") ? source.slice(0, inExample(text).length) : source,
    );
    expect(text).not.toContain("auction");
  },
);

test("it names every file that is written by hand, and runs what it talks of", () => {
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
