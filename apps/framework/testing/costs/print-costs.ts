import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { costsOfAll, costTable, isAbove } from "./cost-run.ts";

const IS_MEASURED = "--max-semi-space-size=512";
/** Number of values for every command and query. */
const EACH = 20;

/**
 * Prints the costs of commands. The young generation is so large that no garbage is collected while a handler runs.
 * @returns the exit code
 */
export function printCosts(seed: number): number {
  if (!process.execArgv.includes(IS_MEASURED)) {
    const own = fileURLToPath(new URL("../fuzz/main.js", import.meta.url));
    const given = [IS_MEASURED, ...process.execArgv, own, ...process.argv.slice(2)];
    return spawnSync(process.execPath, given, { stdio: "inherit" }).status ?? 1;
  }
  const costs = costsOfAll(EACH, seed);
  console.log(costTable(costs));
  return costs.some(isAbove) ? 1 : 0;
}
