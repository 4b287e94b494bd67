import { accessSync, constants, mkdtempSync, readdirSync, rmSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { defineConfig } from "vitest/config";
import { TEST_SEED } from "./apps/framework/testing/seed.ts";
import { SHORT_RUN_OPTIONS } from "./apps/framework/testing/v8-options.ts";
import { compiledModules } from "./apps/framework/testing/test/compiled-modules.ts";
import { CostReporter } from "./apps/framework/testing/test/cost-reporter.ts";
import { FailureReporter } from "./apps/framework/testing/test/failure-reporter.ts";
import { LongestFirst } from "./apps/framework/testing/test/longest-first.ts";
import { SkipReporter } from "./apps/framework/testing/test/skip-reporter.ts";
import { layerOf, products } from "./apps/framework/tools/layers.ts";

const TIERS = ["fast", "thorough", "slow", "release"] as const;
type Tier = (typeof TIERS)[number];

/** Logs are synced some ten thousand times: on a memory disk that takes no time. Machines without one use their own. */
const MEMORY_DISK = "/dev/shm";
const MEMORY_DISK_BYTES_MIN = 4 * 2 ** 30;

const HISTORY_THREADS = pathToFileURL(
  join(import.meta.dirname, "apps/framework/testing/test/history-threads.mjs"),
);

export default defineConfig(({ mode }) => {
  const tiers = tiersOf(mode);
  const isSlowRun = tiers.includes("slow") || tiers.includes("release");
  return {
    plugins: [compiledModules(import.meta.dirname)],
    ssr: { resolve: { conditions: ["source"] } },
    resolve: { conditions: ["source"] },
    test: {
      include: mode === "product" ? productFiles() : tiers.map(filesOf),
      exclude: [
        "**/dist/**",
        "**/node_modules/**",
        "data/**",
        ...TIERS.filter((tier) => tier !== "fast" && !tiers.includes(tier)).map(filesOf),
      ],
      // Tests start many nodes and services, whose memory is taken at start. The system gives it empty; the C library would sooner or
      // later give it from its own heap, and clear it first, which takes five times as long.
      env: {
        TMPDIR: temporaryDirectory(),
        MALLOC_MMAP_THRESHOLD_: `${2 ** 17}`,
        TEST_NODE_FLAGS: SHORT_RUN_OPTIONS.join(" "),
        ...(isSlowRun && { SLOW_TESTS: "1" }),
      },
      reporters: [
        "default",
        new FailureReporter(),
        ...(process.env["FAIL_ON_SKIP"] === "1" ? [new SkipReporter()] : []),
        ...(isSlowRun || process.env["TEST_COSTS"] === "1" ? [new CostReporter()] : []),
      ],
      setupFiles: [
        "apps/framework/testing/test/property-seed.ts",
        "apps/framework/testing/test/worker-pid.ts",
        ...(isSlowRun ? ["apps/framework/testing/test/failure-output.ts"] : []),
      ],
      ...(isSlowRun && {
        globalSetup: "apps/framework/testing/test/bundle-applications.ts",
        sequence: { sequencer: LongestFirst },
      }),
      pool: "forks",
      execArgv: [...SHORT_RUN_OPTIONS, `--import=${HISTORY_THREADS.href}?seed=${TEST_SEED}`],
      // Compiled sources are kept in node_modules from one run to the next, by their content.
      fsModuleCache: true,
      // Files share a worker's modules: none keeps state in them, and loading them for each file takes a fifth longer.
      isolate: false,
      // One more than two cores: tests of processes wait a good deal. A release test keeps a core busy, and a third would starve
      // the clusters that must answer every request in time.
      maxWorkers: mode === "release" ? 2 : 3,
      // Speed is not tested: on a busy machine nothing but a hang fails.
      testTimeout: mode === "fast" ? 120_000 : 900_000,
      hookTimeout: isSlowRun ? 900_000 : 120_000,
      expect: { poll: { timeout: isSlowRun ? 240_000 : 50_000, interval: isSlowRun ? 100 : 10 } },
    },
  };
});

/** `--mode` names one tier. Without it, a filter searches the first two, or with `SLOW_TESTS=1` the last two. */
function tiersOf(mode: string): readonly Tier[] {
  const named = TIERS.filter((tier) => tier === mode);
  if (named.length > 0) return named;
  return process.env["SLOW_TESTS"] === "1" ? ["slow", "release"] : ["fast", "thorough"];
}

function filesOf(tier: Tier): string {
  return tier === "fast" ? "**/test/**/*.test.ts" : `**/test/**/*.${tier}.test.ts`;
}

/** Lists the tests of the products' rules, and the fast tests of the folders that a fork has added to `apps`. */
function productFiles(): string[] {
  const own = readdirSync(join(import.meta.dirname, "apps"), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && layerOf(`apps/${entry.name}`) === undefined)
    .map(({ name }) => `apps/${name}`);
  return [...Object.values(products).flatMap(({ tests }) => tests), ...own].map((path) =>
    path.endsWith(".ts") ? path : `${path}/**/test/**/+([^.]).test.ts`,
  );
}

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
