import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { listSegments } from "@lockstep/cluster/log/segment";
import { makeDeposits, statementAt } from "@lockstep/test-kit/processes/deposits";
import { NodeProcess, replayed } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, expect, test } from "vitest";

interface Moment {
  readonly position: number;
  readonly time: string;
  readonly statement: object[];
}

let original: NodeProcess;
let backup: string;
/** Copy of the node's archive, as on another machine. */
let archive: string;
let inBackup: Moment;
let inArchive: Moment;
let inLog: Moment;

async function run(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await lockstep(...args);
  expect(code, stderr).toBe(0);
  return stdout + stderr;
}

async function depositAndNote(amounts: readonly number[]): Promise<Moment> {
  const before = (await statementAt(original)).length;
  await makeDeposits(original, amounts);
  await until(async () => (await statementAt(original)).length === before + amounts.length);
  const time = new Date().toISOString();
  await sleep(5);
  return { position: (await original.status()).position, time, statement: await statementAt(original) };
}

beforeAll(async () => {
  original = await NodeProcess.start();
  await depositAndNote([1, 2]);
  await run("snapshot", ...original.native);
  inBackup = await depositAndNote([3]);
  await depositAndNote([4]);
  backup = makeDirectory();
  await run("backup", "--data", original.directory, "--into", backup);
  inArchive = await depositAndNote([5, 6]);
  await depositAndNote([7]);

  // A restart begins a segment, and two snapshots move the one before it to the archive.
  await original.terminate();
  original = await original.startAgain();
  for (const amount of [8, 9]) {
    await makeDeposits(original, [amount]);
    await run("snapshot", ...original.native);
  }
  await until(() => listSegments(join(original.directory, "archive")).length > 0, "a segment is archived");
  archive = makeDirectory();
  cpSync(join(original.directory, "archive"), archive, { recursive: true });
  inLog = await depositAndNote([10]);
  await depositAndNote([11]);
});
afterAll(stopProcesses);

/** Restores, compares the state with a replay of the original, and starts the copy. */
async function restored(...options: readonly string[]): Promise<{ node: NodeProcess; printed: string }> {
  const data = join(makeDirectory(), "restored");
  const printed = await run("--app", "testing", "restore", backup, "--into", data, ...options);
  const position = /^stopped after +position (\d+)/m.exec(printed)![1]!;
  expect(await replayed(join(data, "node-1"))).toEqual(await replayed(original.directory, "--to", position));
  const node = await NodeProcess.startInProcess({
    data,
    args: ["--cluster", /--cluster (\d+)/.exec(printed)![1]!],
  });
  expect(await run("status", ...node.native)).toMatch(/effects are paused/i);
  return { node, printed };
}

test("a backup and archived segments give the state and the history at a position", async () => {
  const { node, printed } = await restored("--archive", archive, "--to", `${inArchive.position}`);
  expect(printed).toContain(`stopped after  position ${inArchive.position} (`);
  expect(printed).not.toMatch(/no history|missing/);
  expect(printed).toContain(`left out       positions ${inArchive.position + 1} to `);
  expect(await statementAt(node)).toEqual(inArchive.statement);
  await makeDeposits(node, [1]);
  await node.terminate();
});

test("the directory of a running node continues a backup up to a time", async () => {
  const { node } = await restored("--archive", original.data, "--to-time", inLog.time);
  expect(await statementAt(node)).toEqual(inLog.statement);
  await node.terminate();
});

test("a restore that stops within the backup keeps no later rows, and says which earlier ones it lacks", async () => {
  const { node, printed } = await restored("--to-time", inBackup.time);
  expect(printed).toMatch(
    /has no history up to position \d+[^]*to position \d+ or later, or use an older backup/,
  );
  expect(await statementAt(node)).toEqual(inBackup.statement.slice(0, 1));
  await node.terminate();
});

test.each([
  [["--to", "999999"], /the log ends at position \d+ .*before position 999999/],
  [["--to", "1"], /before the backup's snapshot/],
  [["--to-time", "2026-01-31 09:30"], /it has no zone/],
  [["--to", "5", "--to-time", "2026-01-31T09:30Z"], /cannot be used with/],
])("restore %j names the cause and leaves nothing", async (options, message) => {
  const data = join(makeDirectory(), "restored");
  const { code, stderr } = await lockstep(
    "restore",
    backup,
    "--into",
    data,
    "--archive",
    archive,
    ...options,
  );
  expect(stderr).toMatch(message);
  expect(stderr).not.toMatch(/^ +at /m);
  expect([code, existsSync(data)]).toEqual([1, false]);
});
