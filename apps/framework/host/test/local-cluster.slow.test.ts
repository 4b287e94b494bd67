import { spawn } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { request } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

afterEach(stopProcesses);

test("npm start: three processes with the demo, of which one may be killed, and Ctrl-C ends the rest", async () => {
  const data = makeDirectory();
  const [gateway, client, peer] = await firstOfFreePorts(3, 3);
  const ports = ["--port", `${gateway}`, "--client-port", `${client}`, "--peer-port", `${peer}`];
  const program = new Program("apps/framework/testing/dist/main.js", ["--data", data, ...ports]);
  await until(
    () => program.stdout.includes("Ctrl-C") || program.child.exitCode !== null,
    "the cluster is ready",
  );
  expect(program.stderr).toBe("");
  expect(program.stdout).toContain("nodes 1, 2, 3 are ready");

  const assets = await Promise.all(
    [0, 1, 2].map((at) =>
      request(`http://127.0.0.1:${gateway! + at}/v1/accounts/assets`, {
        headers: { "x-lockstep-key": "dev" },
      }),
    ),
  );
  for (const { body } of assets) expect(body["assets"]).toHaveLength(1);
  const origin = `http://localhost:${gateway}`; // A page of node 1, whose command is redirected to node 2.
  const preflight = await fetch(`http://127.0.0.1:${gateway! + 1}/v1/accounts/deposit`, {
    method: "OPTIONS",
    headers: { origin, "access-control-request-method": "POST" },
  });
  expect(preflight.headers.get("access-control-allow-origin")).toBe(origin);
  const pids = [1, 2, 3].map((nodeId) => Number(readFileSync(join(data, `node-${nodeId}`, "pid"), "utf8")));
  expect(new Set(pids).size).toBe(3);

  const native = ["--client", `127.0.0.1:${client}`, "--data", join(data, "node-1")];
  const killed = await lockstep("node", "kill", "3", "--data", data);
  expect(killed.stdout).toContain(`node 3 (process ${pids[2]}) is killed`);
  await until(() => program.stdout.includes("Node 3 ended (SIGKILL)"), "the launcher says so");
  const again = await lockstep("node", "kill", "3", "--data", data);
  expect([again.code, again.stderr]).toEqual([1, expect.stringContaining("no longer runs this node")]);
  let printed = "";
  await until(
    async () => {
      printed = (await lockstep("status", "--json", ...native)).stdout;
      if (printed === "") return false; // The node did not answer in time.
      const nodes = JSON.parse(printed) as { role: string; stateHash?: string; health: string }[];
      const [one, other] = nodes.map(({ stateHash }) => stateHash);
      const healths = nodes.map(({ health }) => health).join();
      const leaders = nodes.filter(({ role }) => role === "leader");
      return one === other && healths.startsWith("good,good,nothing listens at ") && leaders.length === 1;
    },
    () => `two nodes have one state: ${printed}`,
  );

  program.child.kill("SIGINT");
  const ended = await program.ended;
  expect([ended.code, ended.stderr]).toEqual([0, ""]);
  for (const nodeId of [1, 2]) expect(readdirSync(join(data, `node-${nodeId}`))).not.toContain("pid");
  for (const pid of pids) expect(() => process.kill(pid, 0)).toThrow("ESRCH");
});

test("nodes end with the launcher that is killed while they start", async () => {
  const data = makeDirectory();
  const [gateway, client, peer] = await firstOfFreePorts(3, 3);
  const ports = ["--port", `${gateway}`, "--client-port", `${client}`, "--peer-port", `${peer}`];
  const launcher = spawn(
    process.execPath,
    ["apps/framework/testing/dist/main.js", "--data", data, ...ports],
    {
      detached: true, // The nodes belong to its process group, which outlives it.
      stdio: "ignore",
    },
  );
  const group = -launcher.pid!;
  onTestFinished(() => {
    if (isThere(group)) process.kill(group, "SIGKILL");
  });
  await until(() => existsSync(join(data, "node-3", "node.log")), "the nodes are started");
  launcher.kill("SIGKILL");
  await until(() => !isThere(group), "the nodes are gone");
  expect(() => process.kill(group, 0)).toThrow("ESRCH");
});

function isThere(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test("a node that cannot start ends the others, and the launcher says why", async () => {
  const data = makeDirectory();
  const [gateway, client, peer] = await firstOfFreePorts(3, 3);
  const ports = ["--port", `${gateway}`, "--client-port", `${client}`, "--peer-port", `${client! + 1}`];
  const ended = await new Program("apps/framework/testing/dist/main.js", ["--data", data, ...ports]).ended;
  expect(peer).not.toBe(client);
  expect(ended.code).toBe(1);
  expect(ended.stderr).toMatch(/^START_FAILED: node \d: listen EADDRINUSE.*\n$/);
  for (const nodeId of [1, 2, 3]) {
    const path = join(data, `node-${nodeId}`, "pid"); // The file remains if the node was killed during its start.
    if (!existsSync(path)) continue;
    const pid = Number(readFileSync(path, "utf8"));
    expect(() => process.kill(pid, 0)).toThrow("ESRCH");
  }
});
