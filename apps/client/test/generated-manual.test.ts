import { readFileSync } from "node:fs";
import { test } from "vitest";
import { expectGenerated, codeBlock } from "../../../docs/test/generated-blocks.ts";
import { asInManual } from "../../../docs/test/page-snippets.ts";

test("the manual shows the first steps as they are", () => {
  expectGenerated(
    "building/client-library",
    "first-steps",
    codeBlock("ts", asInManual(readFileSync("apps/client/examples/first-steps.ts", "utf8"))),
  );
});
