import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { LOST_AND_FOUND } from "@lockstep/cluster/log/disk/private-files";

const FRESH_MS = 5_000;
/** Unit in which the file system reports allocated space, whatever its own block size. */
const BLOCK_BYTES = 512;

/** Disk space that a directory takes, measured every few seconds at most; 0 if it is missing, NaN if it is unreadable. */
export class DirectorySize {
  private counted: Promise<number> = Promise.resolve(0);
  private countedMs = -Infinity;

  constructor(private readonly directory: string) {}

  bytes(): Promise<number> {
    if (performance.now() - this.countedMs > FRESH_MS) {
      this.countedMs = performance.now();
      this.counted = count(this.directory).catch(() => NaN); // The other metrics are still reported.
    }
    return this.counted;
  }
}

async function count(directory: string): Promise<number> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(unlessMissing);
  const sizes = (entries ?? []).map(async (entry) => {
    if (entry.isDirectory()) return entry.name === LOST_AND_FOUND ? 0 : count(join(directory, entry.name));
    // A file may have been deleted since it was listed.
    const found = entry.isFile()
      ? await stat(join(entry.parentPath, entry.name)).catch(unlessMissing)
      : undefined;
    return (found?.blocks ?? 0) * BLOCK_BYTES;
  });
  return (await Promise.all(sizes)).reduce((sum, bytes) => sum + bytes, 0);
}

function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ENOENT") throw error;
}
