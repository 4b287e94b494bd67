import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { appParts } from "../app-parts.ts";

afterEach(stopProcesses);

function partsAmong(...files: readonly string[]): string[] {
  const root = makeDirectory();
  for (const file of files) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), "");
  }
  return appParts(root).map(({ folder }) => relative(root, folder));
}

test("parts are listed by name, however deep they lie, with the examples together", () => {
  const folders = [
    "apps/trading/adapters/binance",
    "apps/coffee-shop",
    "apps/examples/atm",
    "apps/examples/wallet",
    "apps/exchange",
    "apps/framework/host",
    "apps/trading",
  ];
  expect(partsAmong(...folders.toReversed().map((folder) => `${folder}/package.json`))).toEqual(folders);
});

test("a program without a manifest is a part; a product's own folders, and what a build has left, are not", () => {
  const others = [
    "apps/README.md",
    "apps/exchange/test/a.ts",
    "apps/fix/dist/main.js",
    "apps/host/tsconfig.json",
  ];
  expect(partsAmong("apps/exchange/partitions/main.ts", ...others)).toEqual(["apps/exchange/partitions"]);
});
