import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { syncFile } from "../log/disk/directory.ts";
import { textIfPresent } from "../optional-file.ts";

/**
 * File in the directory of a restored node, with the position at which its log ended. While the log ends there, the node
 * appends `Restored` as soon as it leads. The restore itself appends nothing, so that its result replays to the state
 * hash of the backup.
 */
const FILE = "restored-at";

export function noteRestore(directory: string, position: number): void {
  const path = join(directory, FILE);
  writeFileSync(path, `${position}\n`);
  syncFile(path);
}

/**
 * @returns undefined if the directory was not made by a restore
 * @throws CodedError RESTORE_NOTE
 */
export function restoredPositionOf(directory: string): number | undefined {
  const path = join(directory, FILE);
  const text = textIfPresent(path)?.trim();
  if (text === undefined) return undefined;
  if (/^\d{1,16}$/.test(text)) return Number(text);
  throw new CodedError(
    "RESTORE_NOTE",
    `${path} is damaged: restore the backup again, or delete the file if this cluster has served since its restore`,
  );
}
