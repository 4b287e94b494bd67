import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { isInside } from "../layers.ts";

const SOURCE = /\.(tsx?|mjs|sh)$/;
/** `npm run generate` runs it to write the schemas of the products. */
const GENERATORS = ["domain/contract/test/messages.test.ts"];

/**
 * Lists the tests in some folders, and the helpers and data there that nothing else needs. A file counts as needed if a source
 * that stays has its name at the end of a path, which covers imports and the programs that a test starts.
 *
 * @param files all that would stay otherwise, relative to `root`
 */
export function unneededTestFiles(
  root: string,
  files: readonly string[],
  folders: readonly string[],
): string[] {
  const unneeded = new Set(files.filter((path) => folders.some((folder) => isInside(path, folder))));
  for (const path of GENERATORS) unneeded.delete(path);
  const staying = files.filter((path) => !unneeded.has(path));
  // The list grows while it is read, because helpers need helpers.
  for (const user of staying) {
    if (!SOURCE.test(user)) continue;
    const named = new Set(readFileSync(join(root, user), "utf8").match(/(?<=["/])[\w.-]+\.\w+(?=")/g));
    for (const path of unneeded) {
      if (path.endsWith(".test.ts") || !named.has(basename(path))) continue;
      unneeded.delete(path);
      staying.push(path);
    }
  }
  return [...unneeded];
}
