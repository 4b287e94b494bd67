import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { moduleOfPart, repositoryRoot } from "@lockstep/host/node/application-folder";
import { compiledPath } from "../mirrored-code.ts";
import type { EditedModule } from "./edited-module.ts";

/**
 * Sends the same commands to the core and the classes. All projects must be compiled: otherwise Vitest runs the sources,
 * and no probe is seen.
 *
 * @param options of Vitest
 * @returns the outcomes of the modules' probes on commands that the core executed; undefined if the two differ
 */
export function compare(modules: readonly EditedModule[], ...options: string[]): Set<string> | undefined {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-probes-"));
  try {
    const codes = modules.map((each) => [pathToFileURL(compiledPath(each.source)).href, each.instrumented()]);
    writeFileSync(join(folder, "modules.json"), JSON.stringify(Object.fromEntries(codes)));
    writeFileSync(join(folder, "seen.txt"), "");
    const preload = `--import=${moduleOfPart("trading", "core/comparison/probe-preload")}`;
    const variables = {
      CORE_PROBES: folder,
      NODE_OPTIONS: `${process.env["NODE_OPTIONS"] ?? ""} ${preload}`,
    };
    if (!passesWithCore(["exchange-core", ...options], variables)) return undefined;
    return new Set(readFileSync(join(folder, "seen.txt"), "utf8").split("\n"));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs fast and thorough tests with the core, even if it is outdated. */
export function passesWithCore(args: readonly string[], variables?: NodeJS.ProcessEnv): boolean {
  // With RECORD, the tests would replace the logs that they check.
  const unset = { RECORD: undefined, SLOW_TESTS: undefined, FAIL_ON_SKIP: undefined };
  const { status, error } = spawnSync("node_modules/.bin/vitest", ["run", "--bail=1", ...args], {
    cwd: repositoryRoot,
    env: { ...process.env, ...unset, REQUIRE_CORE: "1", ...variables },
    stdio: "inherit",
  });
  if (error !== undefined) throw error;
  return status === 0;
}
