import { copyFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { query, request } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

const SECRETS = ["client-secret", "api-keys.secret"];

test.each(SECRETS)("a member with another %s serves nobody, and the others go on", async (wrong) => {
  const [http, native, peer] = await firstOfFreePorts(3, 3);
  const members = [0, 1, 2].map((at) => `${at + 1}=127.0.0.1:${http! + at}:${native! + at}:${peer! + at}`);
  const shared = makeDirectory();
  await lockstep("init", "--data", shared);
  const machines = [1, 2, 3].map((node) => {
    const data = makeDirectory();
    for (const name of SECRETS) {
      if (node < 3 || name !== wrong) copyFileSync(join(shared, name), join(data, name));
    }
    const args = [
      "--node",
      `${node}`,
      "--members",
      members.join(),
      "--init",
      "7",
      "--data",
      data,
      "--no-demo",
    ];
    return { data, program: new Program("apps/testing/dist/main.js", args) };
  });
  for (const { program } of machines) await program.prints(/Ctrl-C/);
  const readiness = (node: number): ReturnType<typeof request> =>
    request(`http://127.0.0.1:${http! + node - 1}/readyz`, {});
  for (const node of [1, 2]) await until(async () => (await readiness(node)).status === 200);

  const third = await readiness(3);
  expect(third.status).toBe(503);
  expect(third.body["detail"]).toContain(`another ${wrong} than node`);
  expect((await query(`http://127.0.0.1:${http! + 2}`, "accounts/assets")).status).toBe(503);
  expect((await lockstep("status", "--data", machines[0]!.data)).stdout).toContain(`another ${wrong}`);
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
