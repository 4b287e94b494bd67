import { accessSync, constants, mkdtempSync, rmSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { SHORT_RUN_OPTIONS, WORKER_OPTIONS } from "./apps/testing/v8-options.ts";
import { compiledModules } from "./apps/testing/test/compiled-modules.ts";
import { CostReporter } from "./apps/testing/test/cost-reporter.ts";
import { LongestFirst } from "./apps/testing/test/longest-first.ts";
import { quickStartEnvironment } from "./apps/testing/test/quick-starts.ts";
import { SkipReporter } from "./apps/testing/test/skip-reporter.ts";

/** Tests that start many processes have files of their own, so that the others are done in a few minutes. */
const isSlowRun = process.env["SLOW_TESTS"] === "1";

/** Logs are synced some ten thousand times: on a memory disk that takes no time. Machines without one use their own. */
const MEMORY_DISK = "/dev/shm";
const MEMORY_DISK_BYTES_MIN = 4 * 2 ** 30;

export default defineConfig({
  plugins: [compiledModules(import.meta.dirname)],
  ssr: { resolve: { conditions: ["source"] } },
  resolve: { conditions: ["source"] },
  test: {
    include: isSlowRun ? ["**/test/**/*.slow.test.ts"] : ["**/test/**/*.test.ts"],
    exclude: ["**/dist/**", "**/node_modules/**", "data/**", ...(isSlowRun ? [] : ["**/*.slow.test.ts"])],
    // Tests start many nodes and services, whose memory is taken at start. The system gives it empty; the C library would sooner or
    // later give it from its own heap, and clear it first, which takes five times as long.
    env: {
      TMPDIR: temporaryDirectory(),
      MALLOC_MMAP_THRESHOLD_: `${2 ** 17}`,
      TEST_NODE_FLAGS: SHORT_RUN_OPTIONS.join(" "),
      ...(isSlowRun && quickStartEnvironment()),
    },
    reporters: [
      "default",
      ...(process.env["FAIL_ON_SKIP"] === "1" ? [new SkipReporter()] : []),
      ...(isSlowRun || process.env["TEST_COSTS"] === "1" ? [new CostReporter()] : []),
    ],
    setupFiles: [
      "apps/testing/test/property-seed.ts",
      "apps/testing/test/worker-pid.ts",
      ...(isSlowRun ? ["apps/testing/test/failure-output.ts"] : []),
    ],
    ...(isSlowRun && {
      globalSetup: "apps/testing/test/bundled-programs.ts",
      sequence: { sequencer: LongestFirst },
    }),
    pool: "forks",
    execArgv: [...WORKER_OPTIONS],
    // Compiled sources are kept in node_modules from one run to the next, by their content.
    experimental: { fsModuleCache: true },
    // Files share a worker's modules: none keeps state in them, and loading them anew cost a fifth of the time.
    isolate: false,
    // One more than two cores: tests of processes wait a good deal.
    maxWorkers: 3,
    // Speed is not tested: on a busy machine nothing but a hang fails.
    testTimeout: isSlowRun ? 900_000 : 120_000,
    hookTimeout: isSlowRun ? 900_000 : 120_000,
    expect: { poll: { timeout: 50_000, interval: 5 } },
  },
});

/** For all that tests write, and what they share; gone at the end of the run. */
function temporaryDirectory(): string {
  const directory = mkdtempSync(join(hasMemoryDisk() ? MEMORY_DISK : tmpdir(), "lockstep-tests-"));
  process.once("exit", () => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

function hasMemoryDisk(): boolean {
  try {
    accessSync(MEMORY_DISK, constants.W_OK);
    const { bavail, bsize } = statfsSync(MEMORY_DISK);
    return bavail * bsize >= MEMORY_DISK_BYTES_MIN;
  } catch {
    return false; // There is none, or it may not be used.
  }
}
