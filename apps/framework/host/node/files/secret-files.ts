import { rmSync } from "node:fs";
import { join } from "node:path";
import { isPresent, textIfPresent } from "@lockstep/cluster/optional-file";
import { KEY_FILE } from "./key-fingerprint.ts";

/** Secret files that all nodes of a cluster share. `lockstep init` creates them. */
export const SECRET_FILES: readonly string[] = ["client-secret", KEY_FILE];

/** Reads those that a directory has, by name. */
export function readSecrets(directory: string): Record<string, string> {
  const files = SECRET_FILES.map((name) => [name, textIfPresent(join(directory, name))]);
  return Object.fromEntries(files.filter(([, text]) => text !== undefined));
}

/**
 * Notes which secrets a directory lacks before a start creates them. A restore replaces no secret, so a start that advises one must
 * leave none behind.
 *
 * @returns a function that removes them again
 */
export function undoOfNewSecrets(directory: string): () => void {
  const missing = SECRET_FILES.map((name) => join(directory, name)).filter((path) => !isPresent(path));
  return () => missing.forEach((path) => rmSync(path, { force: true }));
}

/** Names the secrets of a directory that would be lost if these texts were written there. */
export function differingSecrets(directory: string, texts: Readonly<Record<string, string>>): string[] {
  return Object.entries(readSecrets(directory))
    .filter(([name, text]) => name in texts && texts[name].trim() !== text.trim())
    .map(([name]) => name);
}
