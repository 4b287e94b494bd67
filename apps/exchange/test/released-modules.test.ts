import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { forwardingTable } from "@lockstep/tools/old-paths/alias-sources";
import { planAliases, unexportedPlaces } from "@lockstep/tools/old-paths/aliases";
import { movedModules } from "@lockstep/tools/old-paths/moved-modules";
import { oldPaths, releasedEntryPoints } from "@lockstep/tools/packaging/releases";
import { readSurface, sourcesOf, writeSurface } from "@lockstep/tools/packaging/surface";

describe("this build", () => {
  const [released, present] = [oldPaths(), readSurface(repositoryRoot)];
  const { aliases, problems } = planAliases(released, present, movedModules);

  test("has every module and export of every release, or a row for it in old-paths/moved-modules.ts", () => {
    expect(problems).toEqual([]);
  });

  test("still declares the functions that only aliases export", () => {
    const sources = sourcesOf(repositoryRoot);
    const missing = unexportedPlaces(aliases).filter(
      ({ module, name }) =>
        !new RegExp(`^(async function|function|class|const) ${name}\\b`, "m").test(
          readFileSync(sources.get(module)!, "utf8"),
        ),
    );
    expect(missing).toEqual([]);
  });

  test("has every export that a release's entry points had", () => {
    expect(planAliases(releasedEntryPoints(), present, {}).problems).toEqual([]);
  });

  test("has not changed the list of old paths and their names: a new name goes into an entry point", () => {
    expect(createHash("sha256").update(writeSurface(released)).digest("hex")).toBe(
      "99aad7f9c9b417aec0e8b53561dbf6e6ae70985d94d3b6e9b83148f9e1b7b311",
    );
  });

  test("has added no JavaScript to the table of moves: a new row names a place", () => {
    const definitions = Object.values(movedModules).filter((target) => typeof target === "function");
    expect(definitions.length).toBeLessThanOrEqual(92);
  });

  test("tells a clone where the old paths lead; npm run generate writes that", async () => {
    await expect(forwardingTable(aliases, released, present)).toMatchFileSnapshot(
      join(repositoryRoot, "apps/framework/tools/old-paths/generated/forwarded-paths.txt"),
    );
  });
});
