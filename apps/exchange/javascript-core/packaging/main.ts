import { cpSync, writeFileSync } from "node:fs";
import { assemblyFolder, coreScripts, packagedFolder, packagedScripts } from "../core-scripts.ts";

/** Last build step of `npm pack`: adds the core's text for editors, and its translation. */
cpSync(assemblyFolder, packagedFolder, { recursive: true });
writeFileSync(packagedScripts, JSON.stringify(await coreScripts()));
