import { chmodSync, lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";

const OTHERS = 0o077;

/** Folder at the top of every ext4 volume. It belongs to the file system, and only root may read it. */
export const LOST_AND_FOUND = "lost+found";

/**
 * Makes all later files and directories of this process readable by its user alone: logs, snapshots and their copies
 * hold orders, balances and names.
 */
export function keepFilesPrivate(): void {
  process.umask(OTHERS);
}

/**
 * Makes a directory and all files in it unreadable for other users of the machine; earlier builds left them readable.
 */
export function makePrivate(directory: string): void {
  takeFromOthers(directory);
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    if (entry.name === LOST_AND_FOUND) continue;
    const path = join(directory, entry.name);
    if (entry.isDirectory()) makePrivate(path);
    else if (entry.isFile()) takeFromOthers(path);
  }
}

function takeFromOthers(path: string): void {
  const { mode, uid } = lstatSync(path, { throwIfNoEntry: false }) ?? { mode: 0, uid: 0 }; // A tool may remove its own files meanwhile.
  const isOwn = process.getuid?.() === 0 || process.getuid?.() === uid; // Only the owner may change it.
  if ((mode & OTHERS) !== 0 && isOwn) chmodSync(path, mode & 0o777 & ~OTHERS);
}
