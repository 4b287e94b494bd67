import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { SHORT_RUN_OPTIONS } from "../v8-options.ts";

const CACHE = resolve(import.meta.dirname, "../../../node_modules/.cache/quick-starts");

/** Returns the variables that make the slow tests' thousands of Node processes cheaper, whoever starts them. */
export function quickStartEnvironment(): Record<string, string> {
  const flags = withSnapshot(SHORT_RUN_OPTIONS);
  // npm and shell scripts find this `node` first. NODE_OPTIONS cannot have V8's options.
  const bin = folderFor(SHORT_RUN_OPTIONS);
  const words = [process.execPath, ...flags].map((word) => `'${word}'`).join(" ");
  writeFileSync(join(bin, "node"), `#!/bin/sh\nexec ${words} "$@"\n`, { mode: 0o755 });
  return {
    PATH: `${bin}:${process.env["PATH"]}`,
    NODE_OPTIONS: [process.env["NODE_OPTIONS"], ...withSnapshot([])].join(" ").trim(),
    TEST_NODE_FLAGS: flags.join(" "),
  };
}

/**
 * Node's own builds start from a snapshot. Those with a shared library, such as conda-forge's, have none, and compile Node's
 * modules in every process: 0.43 s of CPU time instead of 0.15 s. This gives them the same one, for one set of V8's options.
 */
export function withSnapshot(options: readonly string[]): readonly string[] {
  if (Reflect.get(process.config.variables, "node_use_node_snapshot") !== false) return options;
  const path = join(folderFor(options), "snapshot");
  const all = [...options, `--snapshot-blob=${path}`];
  if (!existsSync(path)) {
    // The snapshot of a script, even of an empty one, lacks `console.Console`.
    const env = { ...process.env, NODE_OPTIONS: "" };
    execFileSync(process.execPath, [...all, "--build-snapshot", "node:generate_default_snapshot"], { env });
  }
  return all;
}

function folderFor(options: readonly string[]): string {
  const folder = join(CACHE, hash("sha1", [process.execPath, process.version, ...options].join()));
  mkdirSync(folder, { recursive: true });
  return folder;
}
