import { enableCompileCache, flushCompileCache } from "node:module";
import { join } from "node:path";
import { isInstalled, repositoryRoot } from "../application-folder.ts";

/** Not Node's default, under /tmp: only those who may change the program may change its cached code. */
const BESIDE_PACKAGES = join(repositoryRoot, isInstalled ? ".." : "node_modules", ".cache/lockstep");

/**
 * Lets Node cache the compiled code of the modules that are loaded from now on, also in threads and child processes.
 * `NODE_COMPILE_CACHE` overrides the directory. If it cannot be written, the program runs without a cache.
 */
export function useCompileCache(directory: string = BESIDE_PACKAGES): void {
  if (process.env["NODE_COMPILE_CACHE"]) return;
  if (enableCompileCache(directory).directory !== undefined) process.env["NODE_COMPILE_CACHE"] = directory;
}

/** Node otherwise writes the cache at exit, so a node that was killed would restart without it. */
export function saveCompileCache(): void {
  flushCompileCache();
}
