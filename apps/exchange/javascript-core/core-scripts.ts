import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isInstalled, repositoryRoot } from "@lockstep/host/application-folder";
import type { Script } from "./runtime.ts";

const ASSEMBLY = "domain/exchange/core/assembly";
/** Folder of the core's text in the package. */
export const packagedFolder: string = join(repositoryRoot, "dist", ASSEMBLY);
/** File with the translated text in the package, which comes without the translator and its parser. */
export const packagedScripts: string = join(packagedFolder, "scripts.json");
/** Folder of the core's text here. */
export const assemblyFolder: string = isInstalled ? packagedFolder : join(repositoryRoot, ASSEMBLY);

/** Functions with which the core begins each kind of command. */
const COMMAND_FUNCTIONS = ["place", "cancel", "amend"];

/** Returns the core's text as JavaScript. A clone translates the present text, so the result is never outdated. */
export async function coreScripts(): Promise<Script[]> {
  if (isInstalled) return JSON.parse(readFileSync(packagedScripts, "utf8")) as Script[];
  const { translate } = await import("./translator/translator.ts");
  return translate("core.ts", (name) => readFileSync(join(assemblyFolder, name), "utf8"), COMMAND_FUNCTIONS);
}
