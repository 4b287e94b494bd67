import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { RELEASE } from "@lockstep/host/node/release";
import { repositoryFiles } from "../fork/repository-files.ts";

// Workspaces that are never packed stay at 0.1.0: the services of forks depend on exactly that version.
test.each([
  [
    "the lock file and the client",
    /^(package-lock|apps\/client\/package)\.json$/,
    /"name": "[^"]+",\n {2}"version": "(.+)"/g,
  ],
  ["the Helm chart", /\/Chart\.yaml$/, /^(?:version|appVersion): "?([\d.]+)/gm],
  ["the manual's name of the package", /\.md$/, /\w-(\d+\.\d+\.\d+)\.tgz/g],
])("the version of package.json is also in %s", (_, files, version) => {
  const versions = repositoryFiles(repositoryRoot)
    .filter((path) => files.test(path))
    .flatMap((path) => [...readFileSync(join(repositoryRoot, path), "utf8").matchAll(version)])
    .map(([, found]) => found);
  expect(new Set(versions)).toEqual(new Set([RELEASE]));
});
