import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";

/**
 * The public API: each specifier, such as `lockstep/client`, with the modules that may stand behind it. The first one that
 * exists counts, because a fork deletes some. The table is JSON so that link-package.mjs can read it before any compilation.
 */
export const entryPointTable = JSON.parse(
  readFileSync(join(repositoryRoot, "apps/framework/tools/entry-points.json"), "utf8"),
) as Readonly<Record<string, readonly string[]>>;

/** Returns the module behind each entry point that a build has, by specifier. */
export function entryPointsOf(modules: { has(module: string): boolean }): Map<string, string> {
  return new Map(
    Object.entries(entryPointTable).flatMap(([specifier, candidates]) => {
      const module = candidates.find((each) => modules.has(each));
      return module === undefined ? [] : [[specifier, module]];
    }),
  );
}
