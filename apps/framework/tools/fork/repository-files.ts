import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Ignored files that a command makes again. */
const BUILD_OUTPUT = ["node_modules/", "dist/", "coverage/", "*.tsbuildinfo"];

/**
 * Lists the files that are in the repository or could be added to it, relative to `root`.
 *
 * @param patterns of git, such as `*.md`; all files by default
 * @throws CodedError NO_REPOSITORY
 */
export function repositoryFiles(root: string, ...patterns: readonly string[]): string[] {
  return listFiles(root, ["--cached", "--others", "--exclude-standard"], patterns);
}

/**
 * Lists the files below `paths` that git could not bring back: changed, untracked and ignored ones, except build output.
 * Staged files are safe, such as those of a release that `git read-tree` has just brought.
 *
 * @throws CodedError NO_REPOSITORY
 */
export function unsavedFiles(root: string, paths: readonly string[]): string[] {
  const excluded = BUILD_OUTPUT.map((pattern) => `--exclude=${pattern}`);
  // Without a path, git would list the whole repository.
  return paths.length === 0 ? [] : listFiles(root, ["--modified", "--others", ...excluded], paths);
}

function listFiles(root: string, options: readonly string[], patterns: readonly string[]): string[] {
  let listed: string;
  try {
    const args = ["ls-files", "-z", ...options, "--", ...patterns];
    listed = execFileSync("git", args, { cwd: root, encoding: "utf8", stdio: "pipe", maxBuffer: 2 ** 26 });
  } catch (cause) {
    const advice = "this needs a git repository that has the files: git init && git add -A";
    throw new CodedError("NO_REPOSITORY", advice, { cause });
  }
  return listed.split("\0").filter((path) => path !== "" && existsSync(join(root, path)));
}
