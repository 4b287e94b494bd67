import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { ApiReporter } from "../packaging/api-report.ts";
import { entryPointTable } from "../entry-points.ts";
import { sourcesOf } from "../packaging/surface.ts";

const sources = sourcesOf(repositoryRoot);
const reporter = new ApiReporter(repositoryRoot);
const reportOf = (module: string): string => sources.get(module)!.replace(/ts$/, "api.txt");
// `keep` deletes the report of an entry point from which it takes an adapter.
const isFork = !existsSync("apps/exchange");
const kept = Object.entries(entryPointTable).filter(
  ([, [module]]) => sources.has(module) && (!isFork || existsSync(reportOf(module))),
);

test.each(kept)("%s exports what its report says; npm run generate writes that", async (_, [module]) => {
  await expect(
    `// Written by npm run generate. Do not edit.\n\n${reporter.report(module)}`,
  ).toMatchFileSnapshot(reportOf(module));
});
