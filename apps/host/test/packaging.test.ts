import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { repositoryRoot } from "../node/application-folder.ts";
import { librariesOf, numbersFilesOf, partsOf } from "../tools/packaging/parts.ts";
import { publicModules } from "../tools/packaging/public-modules.ts";
import { sampleSources } from "../tools/packaging/sample-sources.ts";
import { importedModule, sourcesOf } from "../tools/packaging/surface.ts";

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
  expect(numbersFilesOf(host)).toEqual(["features/webhooks/webhooks.numbers.json"]);
});

test("the manual lists the public modules, and each of them exists", () => {
  const table = read("docs/building/packages.md").split("\n## Modules\n")[1].split("\n#")[0];
  const listed = [...table.matchAll(/^\| (`lockstep\/.*?) \|/gm)].flatMap(([, cell]) =>
    [...cell.matchAll(/`lockstep\/([^`]+)`/g)].map(([, name]) => name),
  );
  expect(listed.toSorted()).toEqual(publicModules.toSorted());
  const sources = sourcesOf(repositoryRoot);
  const folderOf = (name: string): string => name.split("/", name.startsWith("domain/") ? 2 : 1).join("/");
  const isKept = (name: string): boolean =>
    ["", "apps"].some((parent) =>
      existsSync(join(repositoryRoot, parent, folderOf(name).replace("test-kit", "testing"))),
    );
  const missing = publicModules.filter(
    (name) => isKept(name) && !sources.has(importedModule("", `@lockstep/${name}`)),
  );
  expect(missing).toEqual([]);
});

test("the samples of lockstep create import only public modules", () => {
  const texts = sampleSources(repositoryRoot).flatMap(({ files }) => files.map(({ text }) => text));
  const imported = new Set(
    [...texts.join("\n").matchAll(/from "@lockstep\/([^"]+)"/g)].map(([, name]) => name),
  );
  expect(imported.size).toBeGreaterThan(5);
  expect([...imported].filter((name) => !publicModules.includes(name))).toEqual([]);
});
