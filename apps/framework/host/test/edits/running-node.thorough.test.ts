import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { command, query } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import type { ApplicationNode } from "../../application-node.ts";
import { buildOf } from "../../node/build.ts";
import { defineService, u32 } from "../../service.ts";
import { startNodeInProcess } from "../node-in-process.ts";

const owed = u32("earned so far");

function start(percent: number, data: string): Promise<ApplicationNode> {
  const application = defineService({
    name: "referral",
    doc: "Adds up a share of each fee.",
    module: pathToFileURL(join(makeDirectory(), "referral.js")).href,
    state: { owed },
    commands: {
      Charge: { handle: (_, { state }) => void (state.owed += percent) },
      Close: { handle: (_, { now, schedule }) => schedule("PayOut", now, 1) },
    },
    timers: { PayOut: { handle: (_, { state }) => void (state.owed = -1) } },
    queries: { Owed: { reply: { owed }, handle: (_, { state }) => state } },
  });
  return startNodeInProcess(
    application,
    { data, history: false }, // Its thread would import a module that does not exist.
    { build: { ...buildOf(application), code: `${percent}` } },
  );
}

test("a build that would write another value is refused, on the files as they were when the client got its reply", async () => {
  const [data, killed] = [makeDirectory(), makeDirectory()];
  const first = await start(20, data);
  await command(first.url, "referral/charge", {});
  cpSync(data, killed, { recursive: true, filter: (path) => !/(lock|pid)$/.test(path) });
  await first.stop();
  for (const _attempt of [1, 2]) {
    await expect(start(10, killed)).rejects.toThrow("writes something else to referral.owed");
  }
  const again = await start(20, killed);
  onTestFinished(() => again.stop());
  expect((await query(again.url, "referral/owed")).body).toEqual({ owed: 20 });
});

test("a start notes the writes of a past that has no notes", async () => {
  const data = makeDirectory();
  const first = await start(20, data);
  await command(first.url, "referral/charge", {});
  await first.stop();
  rmSync(join(data, "node-1/answers"), { recursive: true });
  await (await start(30, data)).stop();
  await expect(start(10, data)).rejects.toThrow("referral.owed");
});

test("a failure that no caller sees shows in the status and the metrics", async () => {
  const running = await start(20, makeDirectory());
  onTestFinished(() => running.stop());
  await command(running.url, "referral/close", {});
  const problem = expect.stringMatching(/^PayOut of referral has failed at position \d+: .*state.owed is -1/);
  await expect.poll(() => running.node.status().failingTasks).toEqual([{ task: "hooks", problem }]);
  const metrics = await (await fetch(`${running.url}/metrics`)).text();
  expect(metrics).toContain('lockstep_handler_failures_total{handler="PayOut of referral"} 1');
  expect(metrics).toContain('lockstep_task_failing{task="hooks"} 1');
});
