import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { crc32 } from "node:zlib";
import { repositoryRoot } from "../application-folder.ts";

/*
 * A node has over a thousand modules, and finding them takes Node longer than all the rest of its start. So a build joins them
 * into far fewer ES modules (tools/bundle/).
 *
 * Invariants:
 * - The bundle is only a cache. If any file that it was made of has changed, programs load the files.
 * - A thread takes all of Lockstep from the bundle or none of it, or it would have two copies of each class.
 * - `import.meta` names the original files.
 */

/** Has a folder for each build, named by its checksum: a running node keeps loading from the one that it started with. */
export const BUNDLES: string = join(repositoryRoot, ".bundle");
export const MANIFEST_PATH: string = join(BUNDLES, "manifest.json");

/** Describes the latest bundle. */
export interface Manifest {
  /** The files that it was made of, relative to the repository. */
  readonly files: readonly string[];
  readonly checksum: string;
}

/** Returns the folder of the latest bundle; undefined if there is none, or it is outdated. */
export function currentBundle(): string | undefined {
  try {
    const { files, checksum } = JSON.parse(readFileSync(MANIFEST_PATH, "utf8")) as Manifest;
    return checksumOf(contentsOf(files)) === checksum ? join(BUNDLES, checksum) : undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}

/** Lists what a copy of the current bundle needs, relative to the repository. */
export function currentBundleFiles(): string[] {
  const bundle = currentBundle();
  if (bundle === undefined) return [];
  const modules = readdirSync(bundle, { withFileTypes: true }).filter((entry) => entry.isFile());
  return [MANIFEST_PATH, ...modules.map(({ name }) => join(bundle, name))].map((path) =>
    relative(repositoryRoot, path),
  );
}

export function checksumOf(contents: Iterable<string>): string {
  let sum = 0;
  for (const content of contents) sum = crc32(content, sum);
  return sum.toString(16);
}

/** One at a time, so that the garbage collector need not move ten megabytes. */
function* contentsOf(files: readonly string[]): Iterable<string> {
  for (const file of files) yield readFileSync(`${repositoryRoot}/${file}`, "utf8");
}

/** Names the entry of a bundle that stands for a compiled module. */
export function entryName(path: string): string {
  return relative(repositoryRoot, path).replaceAll(sep, ".");
}

/** Returns the bundle's entry for a compiled module, or the same path if it has none. */
export function bundledPath(bundle: string, path: string): string {
  const entry = join(bundle, entryName(path));
  return existsSync(entry) ? entry : path;
}

/** The same for the argument of `import()`. */
export function bundledUrl(bundle: string, specifier: string | URL): string {
  const text = String(specifier);
  return text.startsWith("file:") ? pathToFileURL(bundledPath(bundle, fileURLToPath(text))).href : text;
}
