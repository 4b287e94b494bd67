import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { makeDeposits, statementAt } from "@lockstep/test-kit/processes/deposits";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

afterEach(stopProcesses);

/** Runs the tool. @returns its output */
async function run(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await lockstep(...args);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return stdout;
}

/** Starts a node on the cluster that `restore` made from a backup. */
async function restored(
  backup: string,
): Promise<{ node: NodeProcess; printed: string; start: () => Promise<NodeProcess> }> {
  const data = join(makeDirectory(), "restored");
  const printed = await run("--app", "testing", "restore", backup, "--into", data);
  const cluster = /--cluster (\d+)/.exec(printed)![1]!;
  const start = (): Promise<NodeProcess> =>
    NodeProcess.startInProcess({ data, args: ["--cluster", cluster] });
  return { node: await start(), printed, start };
}

test("a cluster that is restored from a quiet night's backup lists what happened before", async () => {
  const node = await NodeProcess.start();
  await makeDeposits(node, [3, 1, 2]);
  const before = await statementAt(node);
  expect(before.length).toBeGreaterThan(2);
  await run("snapshot", ...node.native);
  const backup = makeDirectory();
  expect(await run("backup", "--data", node.directory, "--into", backup)).toMatch(
    /history +up to position \d+\n/,
  );
  const lean = makeDirectory();
  expect(await run("backup", "--data", node.directory, "--into", lean, "--no-history")).toContain(
    "history        none",
  );
  await node.terminate();

  const whole = await restored(backup);
  expect(await statementAt(whole.node)).toEqual(before);
  expect(whole.printed).not.toContain("has no history");
  await makeDeposits(whole.node, [1]);
  await until(async () => (await statementAt(whole.node)).length === before.length + 1);
  const later = await statementAt(whole.node);
  await whole.node.terminate();

  // A new version of a projection would make other rows, but the log begins behind a snapshot.
  const note = join(whole.node.directory, "history", "projections");
  const current = readFileSync(note, "utf8");
  writeFileSync(note, current.replace(/^statement \d+/, "statement 0"));
  const rebuilt = await lockstep("history", "rebuild", "--data", whole.node.directory);
  expect(rebuilt.stderr).toContain("nothing was changed, because the oldest rows would be lost");
  const again = await whole.start();
  await until(() => readFileSync(note, "utf8") === current, "the rows stay");
  expect(await statementAt(again)).toEqual(later);
  expect(existsSync(join(again.directory, "history-new"))).toBe(false);
  await again.terminate();

  const without = await restored(lean);
  expect(without.printed).toMatch(/has no history up to position \d+/);
  expect(await statementAt(without.node)).toEqual([]);
  await without.node.terminate();
});

test("a node that is recovered by force keeps its history, also when its archive is gone", async () => {
  const args = ["--archive", "none", "--segment-mib", "1"];
  const node = await NodeProcess.start({ args });
  await makeDeposits(node, [3, 1, 2]);
  const before = await statementAt(node);
  await node.kill();
  rmSync(join(node.directory, "archive"), { recursive: true, force: true });
  const into = join(makeDirectory(), "recovered");
  const recover = ["recover", "--force-single", "--accept-loss", "--into", into];
  const { code, stdout } = await lockstep(...recover, "--data", node.directory);
  expect(code).toBe(0);
  expect(existsSync(join(into, "node-1", "history", "data.mdb"))).toBe(true);
  expect(readdirSync(into).filter((name) => name.includes("unfinished"))).toEqual([]);
  const cluster = /--cluster (\d+)/.exec(stdout)![1]!;
  const recovered = await NodeProcess.startInProcess({ data: into, args: ["--cluster", cluster] });
  expect(await statementAt(recovered)).toEqual(before);
  await recovered.terminate();
});
