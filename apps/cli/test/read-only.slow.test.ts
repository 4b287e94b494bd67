import { execFileSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { makeDeposits, statementAt } from "@lockstep/test-kit/processes/deposits";
import type { CommandLine } from "@lockstep/test-kit/processes/node-network";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test } from "vitest";

const [data, out] = [makeDirectory(), makeDirectory()];

/** Root ignores permissions, unless it gives up that capability. */
function obeyingPermissions(line: CommandLine): CommandLine {
  if (process.getuid?.() !== 0) return line;
  return {
    command: "setpriv",
    args: ["--bounding-set=-dac_override", "--inh-caps=-dac_override", line.command, ...line.args],
  };
}

beforeAll(async () => {
  const node = await NodeProcess.start({ data });
  await makeDeposits(node, [1]);
  await lockstep("snapshot", ...node.native);
  await makeDeposits(node, [2]);
  await statementAt(node);
  await node.kill(); // It leaves a write-ahead tail, which no reader may merge.
  execFileSync("chmod", ["-R", "a-w", data]);
});
afterAll(async () => {
  execFileSync("chmod", ["-R", "u+w", data]);
  await stopProcesses();
});

test.each([
  "log verify",
  "log decode",
  "snapshot verify",
  "replay",
  "state-at 3",
  "history verify",
  "capture --around 3 --out OUT/capture",
  "backup --into OUT/backup",
  "restore DATA --archive DATA --into OUT/restored",
  "recover --force-single --accept-loss --into OUT/recovered",
])("%s reads a directory without write permission, and its own files are writable", async (line) => {
  const args = line.split(" ").map((word) => word.replace(/^OUT/, out).replace(/^DATA/, data));
  const { code, stderr } = await new Program("apps/cli/dist/main.js", ["--data", data, ...args], {
    at: obeyingPermissions,
  }).ended;
  expect(code, stderr).toBe(0);
  expect(stderr.includes("cannot write")).toBe(line.startsWith("backup")); // Its note for the metrics.
  const written = readdirSync(out, { recursive: true, encoding: "utf8" });
  expect(written.filter((name) => (statSync(join(out, name)).mode & 0o200) === 0)).toEqual([]);
});
