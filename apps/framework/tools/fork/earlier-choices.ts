import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Product } from "../layers.ts";
import { brandNameIn } from "./sources.ts";

/** Versions with which a fork has begun, by the names of its services. */
export type OldestVersions = Readonly<Record<string, number>>;

/** What earlier runs of `keep` were asked for. */
export interface EarlierChoices {
  readonly without: readonly string[];
  /** Those of `without` that the files in the folder reflect already. */
  readonly applied: readonly string[];
  /** The brand's name, if the folder has lost it. */
  readonly name: string | undefined;
  /** True if there was an earlier run. */
  readonly isFork: boolean;
  /** True if the folder has a release as Lockstep publishes it. */
  readonly isFresh: boolean;
  /** Undefined if the fork has all versions. */
  readonly oldestVersions: OldestVersions | undefined;
}

interface Config {
  readonly application?: string;
  readonly without?: readonly string[];
  readonly oldestVersions?: OldestVersions;
}

/**
 * Finds the choices that a later release must get again, or its merge would bring back what the fork has deleted. A release
 * that was just checked out has replaced the files that record them, so this also reads the last commit, and the fork's main
 * worktree, where more may have been left out since.
 */
export function earlierChoices(root: string, { application }: Product): EarlierChoices {
  const inFolder = (folder: string, path: string): string =>
    existsSync(join(folder, path)) ? readFileSync(join(folder, path), "utf8") : "";
  const committed = (path: string): string => git(root, "show", `HEAD:./${path}`);
  const configIn = (manifest: string): Config | undefined => {
    const { config } = JSON.parse(manifest || "{}") as { config?: Config };
    return config?.application === basename(application) ? config : undefined;
  };
  const [, main = root] = /^worktree (.+)/.exec(git(root, "worktree", "list", "--porcelain")) ?? [];
  const manifests = [
    inFolder(root, "package.json"),
    committed("package.json"),
    inFolder(main, "package.json"),
  ];
  const configs = manifests.flatMap((manifest) => configIn(manifest) ?? []);
  const module = `${application}/application.ts`;
  const isFresh = !inFolder(root, "package.json").includes(`${application}/dist/main.js`);
  return {
    without: configs.flatMap(({ without = [] }) => without),
    applied: configIn(manifests[0])?.without ?? [],
    isFork: configs.length > 0,
    isFresh,
    oldestVersions: configs.at(0)?.oldestVersions,
    name: isFresh ? brandNameIn(committed(module)) : undefined,
  };
}

/** @returns nothing if there is no such commit or file */
function git(cwd: string, ...args: readonly string[]): string {
  try {
    return execFileSync("git", args, { cwd, encoding: "utf8", stdio: "pipe" });
  } catch {
    return ""; // Git's failure is its answer that there is none.
  }
}
