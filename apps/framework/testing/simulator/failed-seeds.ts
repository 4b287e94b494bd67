import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { loadSimulation } from "../system/simulations.ts";
import { parseOptions, type SimulateOptions } from "./options.ts";
import { NOT_DETERMINISTIC } from "./verdict.ts";
import { WORKLOADS } from "./workloads/workloads.ts";

const PATH = join(repositoryRoot, "apps/framework/testing/simulator/failed-seeds.txt");

export interface FailedSeed {
  readonly line: string;
  /** Undefined if its service or scenario is unknown, as in a fork that has deleted the product. */
  readonly options: SimulateOptions | undefined;
}

/** Reads the list of seeds that have failed, in either simulator. */
export async function failedSeeds(text: string = readFileSync(PATH, "utf8")): Promise<FailedSeed[]> {
  const { scenarios } = await loadSimulation(undefined);
  const known = { service: Object.keys(WORKLOADS), scenario: scenarios.map(({ name }) => name) };
  const lines = text
    .split("\n")
    .map((line) => (line.includes(NOT_DETERMINISTIC) ? line : line.split("#")[0]).trim());
  return [...new Set(lines)]
    .filter((line) => line !== "" && !line.startsWith("#"))
    .map((line) => {
      const words = line.split("#")[0].trim().split(/\s+/);
      if (!words.includes("--seed")) throw new Error(`${PATH} has a line without --seed: ${line}`);
      const isUnknown = Object.entries(known).some(([option, names]) => {
        const at = words.indexOf(`--${option}`);
        return at >= 0 && !names.includes(words[at + 1]);
      });
      const isOnce = !line.includes(NOT_DETERMINISTIC);
      return { line, options: isUnknown ? undefined : { ...parseOptions(words), verbose: false, isOnce } };
    });
}
