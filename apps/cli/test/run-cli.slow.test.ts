import { readdirSync, readlinkSync } from "node:fs";
import { deposit, statementAt } from "@lockstep/test-kit/processes/deposits";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import {
  type Ended,
  lockstep,
  lockstepProcess,
  makeDirectory,
  Program,
  stopProcesses,
} from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test } from "vitest";

let node: NodeProcess;
beforeAll(async () => {
  node = await NodeProcess.start();
  await statementAt(node);
});
afterAll(stopProcesses);

const wordsOf = (line: string): string[] => ["--data", node.data, ...line.split(" ")];

test("overlapping calls have the output and the exit code of processes, which end by themselves", async () => {
  const { position } = await node.command("accounts/deposit", deposit(3));
  const lines = ["ask assets", "keys", "skip 1", "status --help", "status --colour", `diff 1 ${position}`];
  const called = await Promise.all(lines.map((line) => lockstep(...wordsOf(line))));
  expect(called.map(({ code }) => code)).toEqual([0, 0, 1, 0, 1, 1]);
  expect(process.exitCode).toBeUndefined();
  for (const [at, line] of lines.entries()) {
    expect(comparable(called[at]!), line).toEqual(comparable(await lockstepProcess(...wordsOf(line))));
  }
});

test("the CLI ends quietly when its reader has gone", async () => {
  const program = new Program("apps/cli/dist/main.js", wordsOf("log decode"));
  program.child.stdout!.destroy();
  expect(await program.ended).toMatchObject({ code: 0, stderr: "" });
});

test("commands close the files that they open", async () => {
  const out = makeDirectory();
  for (const line of [
    "log verify",
    "log decode",
    "replay",
    "state-at 99999",
    "history verify",
    `capture --around 3 --out ${out}/capture`,
    `replay ${out}/capture`,
    `backup --into ${out}/backup`,
    `restore ${out}/backup --into ${out}/restored`,
  ]) {
    const { code, stderr } = await lockstep(...wordsOf(line));
    expect(code, stderr).toBe(line.includes("99999") ? 1 : 0);
    expect(
      openFiles().filter((path) => path.startsWith(node.data) || path.startsWith(out)),
      line,
    ).toEqual([]);
  }
});

function openFiles(): string[] {
  return readdirSync("/proc/self/fd").flatMap((name) => {
    try {
      return readlinkSync(`/proc/self/fd/${name}`);
    } catch {
      return []; // Closed meanwhile, as the listing's own descriptor is.
    }
  });
}

/** Leaves out the position of an answer, because the log moves on between two calls. */
function comparable(ended: Ended): Ended {
  return { ...ended, stderr: ended.stderr.replace(/^position \d+/, "position") };
}
