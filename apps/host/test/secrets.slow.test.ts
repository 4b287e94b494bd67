import { rmSync } from "node:fs";
import { join } from "node:path";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { request } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { SECRETS, startWithWrongSecret } from "./wrong-secret.ts";

afterEach(stopProcesses);

test.each(SECRETS)("a member with another %s serves nobody, and the others go on", async (wrong) => {
  const { data, thirdUrl } = await startWithWrongSecret("apps/testing/dist/main.js", wrong);
  const third = await request(`${thirdUrl}/readyz`, {});
  expect(third.status).toBe(503);
  expect(third.body["detail"]).toContain(`another ${wrong} than node`);
  expect((await lockstep("status", "--data", data)).stdout).toContain(`another ${wrong}`);
});

test("a single node and its restored copy start only with the secret that made their data", async () => {
  const node = await NodeProcess.start();
  await node.terminate();
  const [backup, restored] = [makeDirectory(), join(makeDirectory(), "restored")];
  await lockstep("backup", "--data", node.directory, "--into", backup);
  const { stdout } = await lockstep("--app", "testing", "restore", backup, "--into", restored);
  const cluster = /--cluster (\d+)/.exec(stdout)![1]!;

  for (const start of [{ data: node.data }, { data: restored, args: ["--cluster", cluster] }]) {
    rmSync(join(start.data, "api-keys.secret"));
    expect((await NodeProcess.startAndFail(start)).stderr).toContain("SECRET_MISSING");
    await lockstep("init", "--data", start.data);
    expect((await NodeProcess.startAndFail(start)).stderr).toContain("SECRET_DIFFERS");
  }
  rmSync(join(node.directory, "confirmed-settings.json"));
  expect((await (await node.startAgain()).readiness()).status).toBe(200);
});
