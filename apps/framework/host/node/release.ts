import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "./application-folder.ts";

/** Lockstep's version number. The root's `package.json` owns it, in a clone, the package and the image alike. */
export const RELEASE: string = (
  JSON.parse(readFileSync(join(repositoryRoot, "package.json"), "utf8")) as { version: string }
).version;
