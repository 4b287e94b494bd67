import { homedir } from "node:os";

/** Replaces `~` by the home directory. Shells do not replace it in `--data=~/lockstep`, nor do settings files. */
export function fromHome(path: string): string {
  return path.replace(/^~(?=\/|$)/, () => homedir()); // Only if needed: it throws for a user without a home.
}
