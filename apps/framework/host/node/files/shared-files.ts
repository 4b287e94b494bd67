import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isPresent, textIfPresent } from "@lockstep/cluster/optional-file";
import { OWNER_FILE } from "./owner-file.ts";
import { SECRET_FILES, differingSecrets } from "./secret-files.ts";

/** Files beside the nodes' directories that a node on another machine needs, too. */
const SHARED_FILES = [...SECRET_FILES, OWNER_FILE, "contracts.jsonl"];

/** Reads those of a data directory, by name. */
export function readSharedFiles(directory: string): Record<string, string> {
  const files = SHARED_FILES.map((name) => [name, textIfPresent(join(directory, name))]);
  return Object.fromEntries(files.filter(([, text]) => text !== undefined));
}

/**
 * Refuses a directory with other secrets, which may be their only copy. Call it before the work that precedes
 * `writeSharedFiles`, so that a refusal leaves nothing behind.
 *
 * @throws CodedError SECRET_EXISTS
 */
export function checkNoOtherSecrets(directory: string, files: Readonly<Record<string, string>>): void {
  const others = differingSecrets(directory, files);
  if (others.length === 0) return;
  throw new CodedError(
    "SECRET_EXISTS",
    `${directory} has another ${others.join(" and ")} than the data that would go there, which brings its own. ` +
      "Nothing was changed: choose another directory with --into, or move those files away",
  );
}

/** Never overwrites a secret. @throws CodedError SECRET_EXISTS */
export function writeSharedFiles(directory: string, files: Readonly<Record<string, string>>): void {
  checkNoOtherSecrets(directory, files);
  for (const name of SHARED_FILES.filter((each) => each in files)) {
    const path = join(directory, name);
    if (SECRET_FILES.includes(name) && isPresent(path)) continue;
    writeFileSync(path, files[name], { mode: 0o600, flush: true });
  }
}
