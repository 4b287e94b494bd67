// `npm run generate [-- STEP]`: updates the generated files that are checked in. It is plain JavaScript, because outdated ones
// may keep the sources from compiling.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { isDeepStrictEqual } from "node:util";

/** Tests whose snapshots are generated schemas and sources. */
const GENERATORS = ["contract/test/messages", "core-messages", "fix/test/dictionary", "released-modules"];
/** Tests that compare the compiled core with the TypeScript classes. */
const CORE_TESTS = ["core-messages", "core-records", "exchange-core", "exchange-oracle", "recorded-logs"];
/** Lockstep's own projects: a developer's service may be half written. */
const PROJECTS = ["testing", "web/ui", "client", "trading", "theatre", "exchange"].map(
  (name) => `apps/${name}`,
);
const LOGS = "apps/exchange/test/recorded";
const CORE = "apps/trading/core";

/** Steps that can be named, and then run even if nothing is outdated. A fork may have deleted a step's folder. */
const STEPS = [
  { name: "api", folder: "apps/host", update: updateApiReports },
  { name: "log", folder: LOGS, update: recordLog },
  { name: "core", folder: CORE, update: recordCore },
].filter(({ folder }) => existsSync(folder));

const named = process.argv.slice(2).join(" ");
const steps = STEPS.filter(({ name }) => named === "" || name === named);
if (steps.length === 0) {
  console.error(`this clone has no step ${named}; it has: ${STEPS.map(({ name }) => name).join(", ")}`);
  process.exit(2);
}
if (named === "") {
  run(["node", "apps/host/install.mjs"]);
  run(["vitest", "run", ...GENERATORS, "--update"]);
}
run(["apps/host/build.sh", "projects", ...PROJECTS]);
for (const { update } of steps) await update(named !== "");

/** @type {() => void} */
function updateApiReports() {
  run(["vitest", "run", "api-reports", "--update"]);
}

/**
 * A recorded log guards its version against changed results, so an existing one is replaced only on request.
 *
 * @type {(isForced: boolean) => Promise<void>}
 */
async function recordLog(isForced) {
  const { versionOf } = await load("apps/host/dist/application.js");
  const { application } = await load("apps/exchange/dist/application.js");
  const version = versionOf(application);
  if (!isForced && existsSync(`${LOGS}/version-${version}.json`)) return;
  run(["vitest", "run", "recorded-logs"], { RECORD: "1" });
  console.log(`Recorded the log of version ${version} in ${LOGS}.`);
}

/** @type {(isForced: boolean) => Promise<void>} */
async function recordCore(isForced) {
  const { editedFiles, takeFingerprints } = await load("apps/trading/dist/core/mirrored-code.js");
  const { fingerprints } = await load("apps/trading/dist/core/fingerprints.js");
  const present = takeFingerprints();
  if (!isForced && isDeepStrictEqual(present, fingerprints)) return;
  // Comments and formatting change a fingerprint, but no result.
  const isSameCode =
    editedFiles(fingerprints).length === 0 && Object.keys(present).every((file) => file in fingerprints);
  if (isForced || !isSameCode) {
    run(["tsc", "-b"]); // Only then does Vitest use the compiled modules, which are several times as fast.
    run(["vitest", "run", ...CORE_TESTS]);
  }
  run(["node", "apps/trading/dist/core/record-fingerprints.js"]);
  run(["tsc", "-b", "apps/trading"]);
}

/** @param {string} path of a compiled module */
function load(path) {
  return import(pathToFileURL(path).href);
}

/**
 * Exits if the command fails. It does not inherit RECORD, with which the core's tests would replace the log that they check.
 *
 * @type {(words: string[], variables?: Record<string, string>) => void}
 */
function run([command, ...args], variables) {
  const env = { ...process.env, RECORD: undefined, ...variables };
  const { status, error } = spawnSync(command, args, { env, stdio: "inherit" });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}
