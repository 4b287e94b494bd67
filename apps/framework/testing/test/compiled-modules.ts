import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Plugin } from "vitest/config";
import { compiledBeside } from "../../../../cluster/compiled-beside.ts";

/**
 * Lets Node load the compiled form of every module that has one. Vitest's module runner turns each use of an import into
 * the call of a getter, which makes the services' inner loops several times slower. Stack traces still name source lines.
 *
 * Applies only to `vitest run`, and only if no source has changed since `tsc -b`. Otherwise Vitest runs the sources.
 */
export function compiledModules(root: string): Plugin {
  return {
    name: "lockstep:compiled-modules",
    enforce: "pre",
    apply: () => isSingleRun() && isCompiled(root),
    config: () => ({ test: { server: { deps: { external: [/\/dist\/.*\.js$/] } } } }),
    configResolved(config) {
      // Vitest passes these conditions to Node, which cannot load sources. Vite has its own copy.
      Object.assign(config, { ssr: { ...config.ssr, resolve: { conditions: [] } } });
    },
    async resolveId(specifier, importer, options) {
      const resolved = await this.resolve(specifier, importer, options);
      if (!resolved?.id.endsWith(".ts") || !resolved.id.startsWith(root)) return resolved;
      const compiled = compiledBeside(pathToFileURL(resolved.id).href, `${basename(resolved.id, ".ts")}.js`);
      return existsSync(compiled) ? compiled : resolved;
    },
  };
}

function isSingleRun(): boolean {
  return process.argv.includes("run") && !process.argv.some((word) => word === "--watch" || word === "-w");
}

/** Asks the compiler whether all projects are up to date. The root project only checks the types of tests. */
function isCompiled(root: string): boolean {
  const tsc = join(root, "node_modules/typescript/bin/tsc");
  const { status, stdout } = spawnSync(process.execPath, [tsc, "--build", "--dry", "--locale", "en"], {
    cwd: root,
    encoding: "utf8",
  });
  const outdated = stdout.split("\n").filter((line) => line.includes("would build"));
  return status === 0 && outdated.every((line) => line.includes(`'${join(root, "tsconfig.json")}'`));
}
