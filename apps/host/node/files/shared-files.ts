import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { OWNER_FILE } from "./data-owner.ts";

/** Files beside the nodes' directories that a node on another machine needs, too. */
const SHARED_FILES = ["client-secret", "api-keys.secret", OWNER_FILE, "contracts.jsonl"];

/** Reads those of a data directory, by name. */
export function readSharedFiles(directory: string): Record<string, string> {
  const names = SHARED_FILES.filter((name) => existsSync(join(directory, name)));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name), "utf8")]));
}

export function writeSharedFiles(directory: string, files: Readonly<Record<string, string>>): void {
  for (const name of SHARED_FILES.filter((each) => each in files)) {
    writeFileSync(join(directory, name), files[name], { mode: 0o600, flush: true });
  }
}
