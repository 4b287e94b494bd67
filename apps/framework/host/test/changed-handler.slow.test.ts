import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

/** Copies the compiled template application and replaces some characters in its service. */
function buildWith(from = "", to = ""): string {
  const folder = makeDirectory();
  cpSync(join(repositoryRoot, "apps/examples/template/dist"), join(folder, "dist"), { recursive: true });
  cpSync(join(repositoryRoot, "apps/examples/template/package.json"), join(folder, "package.json"));
  symlinkSync(join(repositoryRoot, "node_modules"), join(folder, "node_modules"));
  const service = join(folder, "dist/template-service.js");
  const text = readFileSync(service, "utf8");
  if (!text.includes(from)) throw new Error(`the example has no ${from}`);
  writeFileSync(service, text.replace(from, to));
  return join(folder, "dist/main.js");
}

/** Starts nodes that each run the build that the test chooses. */
async function start(
  nodes: number,
  build: string,
): Promise<{ cluster: ClusterProcesses; builds: Map<number, string> }> {
  const builds = new Map<number, string>();
  const script = (nodeId: number): string => builds.get(nodeId) ?? build;
  const args = ["--init", "1", "--log-level", "info", "--no-demo", "--no-history"];
  const cluster = await ClusterProcesses.start(nodes, {
    program: { script, args, ready: /Ctrl-C/ },
    inProcess: "all",
  });
  return { cluster, builds };
}

const add = async (cluster: ClusterProcesses, amount: number) => {
  const { status, body } = await cluster.rawCommand(await cluster.leader(), "template/add", { amount });
  return [status, body["total"] ?? body["code"]];
};

test("a build that refuses what was taken is refused at its start, also behind a snapshot, until its answers are accepted", async () => {
  const old = buildWith();
  const changed = buildWith("amount === 0", "amount === 7");
  const { cluster, builds } = await start(1, old);
  expect(await add(cluster, 5)).toEqual([200, 5]);
  expect(await add(cluster, 7)).toEqual([200, 12]);
  const native = ["--client", cluster.addressOf(1), "--data", cluster.directoryOf(1)];
  expect(await lockstep("--app", "template", "snapshot", ...native)).toMatchObject({
    code: 0,
    stderr: "",
  });
  expect(await add(cluster, 1)).toEqual([200, 13]);
  await cluster.terminate(1);

  builds.set(1, changed);
  for (const _ of [1, 2]) {
    const refused = await cluster.startAndFail(1);
    expect(refused.code).toBe(1);
    expect(refused.stderr).toContain("ANSWERS_DIFFER: this build answers stored commands differently");
    expect(refused.stderr).toMatch(
      /position \d+ DIFFERS: session \d+ #\d+ principal \d+ template.Add {"amount":7}/,
    );
    expect(refused.stderr).toMatch(
      /answered then +template.Added\n +answered now +template.Rejected {"code":"NOTHING_TO_ADD"/,
    );
    expect(refused.stderr).toMatch(/accept-answers 1 --from \d+/);
  }
  const [, position] = /accept-answers 1 --from (\d+)/.exec(cluster.outputOf(1))!;

  builds.set(1, old);
  await cluster.startNodes(1);
  expect(await add(cluster, 1)).toEqual([200, 14]);
  await cluster.terminate(1);

  const accepted = await lockstep(
    "--app",
    "template",
    "node",
    "accept-answers",
    "1",
    "--from",
    position!,
    "--data",
    cluster.data,
  );
  expect([accepted.code, accepted.stderr]).toEqual([0, ""]);
  builds.set(1, changed);
  await cluster.startNodes(1);
  expect(await add(cluster, 1)).toEqual([200, 8]);
  await cluster.terminate(1);
  await cluster.startNodes(1);
  expect(await add(cluster, 1)).toEqual([200, 9]);
});

test("in a rolling upgrade the node with the changed handler does not start, and the others serve", async () => {
  const { cluster, builds } = await start(3, buildWith());
  expect(await add(cluster, 7)).toEqual([200, 7]);
  const [follower] = await cluster.followers();
  await cluster.terminate(follower!);
  builds.set(follower!, buildWith("amount === 0", "amount === 7"));
  const refused = await cluster.startAndFail(follower!);
  expect([refused.code, refused.stderr]).toEqual([1, expect.stringContaining("ANSWERS_DIFFER")]);
  expect(await add(cluster, 7)).toEqual([200, 14]);
});

test("a handler whose change shows only later stops the nodes of the new build, also when they are the majority", async () => {
  const { cluster, builds } = await start(3, buildWith());
  expect(await add(cluster, 5)).toEqual([200, 5]);
  const changed = buildWith("amount === 0", "amount === 7");
  const [old, ...others] = await cluster.leaderAndFollowers();
  for (const nodeId of others) {
    await cluster.terminate(nodeId);
    builds.set(nodeId, changed);
    await cluster.startNodes(nodeId);
    await cluster.caughtUp(nodeId);
  }
  expect(await cluster.leader()).toBe(old);
  expect(await add(cluster, 7)).toEqual([200, 12]);
  for (const nodeId of others) {
    await until(
      async () => (await cluster.status(nodeId))?.quarantine !== undefined,
      `node ${nodeId} stands back`,
    );
  }
  expect((await cluster.status(old))?.quarantine).toBeUndefined();
  expect(await add(cluster, 7)).toEqual([200, 19]);
});
