import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isInstalled, repositoryRoot } from "@lockstep/host/node/application-folder";
import type { Script } from "./runtime.ts";

export const packagedFolder: string = join(
  repositoryRoot,
  isInstalled ? "dist" : "apps",
  "deprecated/javascript-core/generated",
);
export const packagedScripts: string = join(packagedFolder, "scripts.json");
export const assemblyFolder: string = packagedFolder;

/**
 * Returns the core of release dccc272 as JavaScript, as that release's translator wrote it. Today's core has another memory
 * layout, and uses AssemblyScript that the translator did not know.
 */
export async function coreScripts(): Promise<Script[]> {
  return JSON.parse(await readFile(packagedScripts, "utf8")) as Script[];
}
