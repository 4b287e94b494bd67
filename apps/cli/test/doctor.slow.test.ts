import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { application } from "@lockstep/test-kit/application";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";

afterEach(stopProcesses);

test("a node for development fails with advice, and a directory without a cluster with JSON all the same", async () => {
  const [data, [port]] = [makeDirectory(), await freePorts(1)];
  const missing = await lockstep("doctor", "--json", "--data", data);
  expect([missing.code, JSON.parse(missing.stdout)]).toMatchObject([
    1,
    { ok: false, checks: [{ check: "members" }] },
  ]);

  const node = await startNodeInProcess(application, { data, port });
  const { code, stdout } = await lockstep("doctor", "--data", data);
  await node.stop();
  expect(stdout).toMatch(/^error +production +node 1: the development key.*\n +fix: .*--production$/m);
  expect(stdout).toMatch(/^error +backup +node 1: there is no continuous backup$/m);
  expect(stdout).toMatch(/^ok +clocks$/m);
  expect(code).toBe(1);
});
