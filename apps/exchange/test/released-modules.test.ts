import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { workspaceAliases } from "@lockstep/host/tools/packaging/alias-sources";
import { planAliases, unexportedPlaces } from "@lockstep/host/tools/packaging/aliases";
import { movedModules } from "@lockstep/host/tools/packaging/moved-modules";
import { partsOf } from "@lockstep/host/tools/packaging/parts";
import { releasedSurface } from "@lockstep/host/tools/packaging/releases";
import { readSurface, sourcesOf } from "@lockstep/host/tools/packaging/surface";

describe("this build", () => {
  const { aliases, problems } = planAliases(releasedSurface(), readSurface(repositoryRoot), movedModules);

  test("has every module and export of every release, or a row for it in packaging/moved-modules.ts", () => {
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

  const workspaces = partsOf(repositoryRoot).filter(({ folder }) => existsSync(join(folder, "package.json")));
  test.each(workspaces)(
    "lets a clone import the former modules of $name; npm run generate writes that",
    async ({ name, folder }) => {
      const path = join(folder, "package.json");
      const manifest = JSON.parse(readFileSync(path, "utf8")) as { exports?: Record<string, unknown> };
      const own = Object.entries(manifest.exports ?? {}).filter(([key]) => /^\.$|\*|^\.\/client$/.test(key));
      if (own.some(([key]) => key === "./*")) {
        manifest.exports = { ...Object.fromEntries(own), ...workspaceAliases(name, aliases) };
      }
      await expect(`${JSON.stringify(manifest, undefined, 2)}\n`).toMatchFileSnapshot(path);
    },
  );
});
