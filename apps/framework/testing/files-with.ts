import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

/** Closing one of LMDB's lock files would release the locks of a node in the same process. They hold no data. */
const LOCK_FILE = /-lock$|^lock\.mdb$/;
const ATTEMPTS_MAX = 10;

/** Searches all bytes of all files in a directory. @returns the relative paths of the files that have a text or bytes */
export function filesWith(directory: string, wanted: RegExp | Buffer): string[] {
  for (let attempt = 1; ; attempt++) {
    try {
      return search(directory, wanted);
    } catch (error) {
      // A running node's threads move files. The whole search is repeated, so that it sees the file in its new place.
      if ((error as NodeJS.ErrnoException).code !== "ENOENT" || attempt === ATTEMPTS_MAX) throw error;
    }
  }
}

function search(directory: string, wanted: RegExp | Buffer): string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !LOCK_FILE.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => {
      const bytes = readFileSync(path);
      return wanted instanceof RegExp ? wanted.test(bytes.toString("latin1")) : bytes.includes(wanted);
    })
    .map((path) => relative(directory, path));
}
