import { spawnSync } from "node:child_process";
import { existsSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Build } from "@lockstep/cluster/maintenance/build-notes";
import { type Application, fingerprintsOf, versionOf } from "../application.ts";
import { RELEASE } from "./release.ts";

const GIT_MS_MAX = 5_000;

/** Identifies the running build. */
export function buildOf(application: Application): Build {
  return {
    release: RELEASE,
    commit: commitOfBuild(),
    version: versionOf(application),
    node: process.version,
    contracts: fingerprintsOf(application),
  };
}

/**
 * `LOCKSTEP_BUILD` if set, for installations without their repository; else the commit of the checkout, with `-dirty`
 * after uncommitted changes; else "unknown".
 */
export function commitOfBuild(): string {
  return process.env["LOCKSTEP_BUILD"] || commitOfCheckout() || "unknown";
}

function commitOfCheckout(): string | undefined {
  // Unlike `describe --dirty`, this does not write the index anew, which a node's umask would hide from other users.
  const options = ["--porcelain=v2", "--branch", "--no-ahead-behind", "--untracked-files=no"];
  const status = git("--no-optional-locks", "status", ...options) ?? "";
  const commit = /^# branch\.oid ([\da-f]{12})/m.exec(status)?.[1];
  return commit !== undefined && /^[^#]/m.test(status) ? `${commit}-dirty` : commit;
}

/** @returns undefined without Git, or without a checkout */
function git(...args: readonly string[]): string | undefined {
  const cwd = dirname(fileURLToPath(import.meta.url));
  const { status, stdout } = spawnSync("git", [...trustedCheckout(cwd), ...args], {
    cwd,
    encoding: "utf8",
    timeout: GIT_MS_MAX,
  });
  return status === 0 ? stdout.trim() : undefined;
}

/**
 * Git refuses a checkout of another user, such as root's for a service, because its settings can name programs. If that
 * user owns this file too, the process runs their code anyway.
 *
 * @returns the arguments that make Git accept the checkout around a directory; none if a third user owns it
 */
function trustedCheckout(directory: string): string[] {
  let root = directory;
  while (!existsSync(join(root, ".git"))) {
    if (dirname(root) === root) return [];
    root = dirname(root);
  }
  const isOwners = statSync(join(root, ".git")).uid === statSync(directory).uid;
  return isOwners ? ["-c", `safe.directory=${root}`] : [];
}
