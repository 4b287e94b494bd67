import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { repositoryFiles } from "../fork/repository-files.ts";
import { entryPointTable } from "../entry-points.ts";
import { librariesOf, dataFilesOf, partsOf } from "../parts.ts";
import { sampleSources } from "../packaging/sample-sources.ts";

const read = (path: string): string => readFileSync(join(repositoryRoot, path), "utf8");

test("the package depends on what its parts depend on, in the same versions", () => {
  expect(partsOf(repositoryRoot).map(({ name }) => name)).toEqual(
    expect.arrayContaining(["cli", "domain", "host", "test-kit"]),
  );
  const { dependencies, peerDependencies } = JSON.parse(read("package.json")) as Record<string, object>;
  expect({ dependencies, peerDependencies: peerDependencies ?? {} }).toEqual(librariesOf(repositoryRoot));
});

test("the framework needs no payment, PDF or wallet library", () => {
  const names = Object.keys(librariesOf(repositoryRoot).dependencies);
  expect(names).toContain("fastify");
  expect(names.filter((name) => /stripe|pdf|passkit|font/.test(name))).toEqual([]);
});

test("the package has the numbers files of its services, and none of a test", () => {
  const host = partsOf(repositoryRoot).find(({ name }) => name === "host")!;
  expect(dataFilesOf(host)).toEqual(["features/webhooks/webhooks.numbers.json"]);
});

test("the manual lists the entry points", () => {
  const table = read("docs/reference/package.md").split("\n## Entry points\n")[1].split("\n#")[0];
  const listed = [...table.matchAll(/^\| `(lockstep[^`]*)` \|/gm)].map(([, name]) => name);
  expect(listed).toEqual(Object.keys(entryPointTable));
});

test("the samples of lockstep create, the examples and the extensions import only entry points", () => {
  // The examples' plays and workloads, and the tests of those that are no samples, check Lockstep itself.
  const isExample = /^apps\/(examples|\w+\/extensions)\/(?!(.*\/)?test(ing)?\/).*\.tsx?$/;
  const texts = [
    ...sampleSources(repositoryRoot).flatMap(({ files }) => files.map(({ text }) => text)),
    ...repositoryFiles(repositoryRoot)
      .filter((path) => isExample.test(path))
      .map(read),
  ];
  const imported = [...texts.join("\n").matchAll(/from "(@?lockstep[^"]*)"/g)].map(([, name]) => name);
  expect(imported.length).toBeGreaterThan(50);
  // One example calls another.
  const isAllowed = (name: string): boolean =>
    name in entryPointTable || name.startsWith("@lockstep/account/");
  expect(imported.filter((name) => !isAllowed(name))).toEqual([]);
});

test.each(sampleSources(repositoryRoot))("the sample $like has every source that it names", ({ files }) => {
  const named = files
    .filter(({ path }) => /\.tsx?$/.test(path))
    .flatMap(({ path, text }) =>
      Array.from(text.matchAll(/"(\.[\w./-]{1,99}\.tsx?)"/g), ([, name]) => join(dirname(path), name)),
    );
  expect(files.map(({ path }) => path)).toEqual(expect.arrayContaining(named));
});
