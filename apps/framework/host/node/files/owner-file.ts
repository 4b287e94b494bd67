import { join } from "node:path";
import { textIfPresent } from "@lockstep/cluster/optional-file";

export const OWNER_FILE = "application";

/** Name of the application whose logs are in the directory; undefined if the directory is new. */
export function ownerOf(directory: string): string | undefined {
  const path = join(directory, OWNER_FILE);
  // An empty file is one that a node which starts at the same time is still writing.
  return textIfPresent(path)?.trim() || undefined;
}
