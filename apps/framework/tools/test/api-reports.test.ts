import { expect, test } from "vitest";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { ApiReporter } from "../packaging/api-report.ts";
import { entryPointTable } from "../packaging/entry-points.ts";
import { sourcesOf } from "../packaging/surface.ts";

const sources = sourcesOf(repositoryRoot);
const reporter = new ApiReporter(repositoryRoot);
const kept = Object.entries(entryPointTable).filter(([, [module]]) => sources.has(module));

test.each(kept)("%s exports what its report says; npm run generate writes that", async (_, [module]) => {
  await expect(reporter.report(module)).toMatchFileSnapshot(sources.get(module)!.replace(/ts$/, "api.txt"));
});
