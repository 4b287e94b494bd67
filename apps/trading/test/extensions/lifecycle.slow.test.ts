import { contentsOf } from "@lockstep/host/history/member-digests";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, expect, test } from "vitest";
import { application } from "../../application.ts";
import { application as extended } from "../../extensions/application.ts";

const PLAIN = "apps/trading/dist/main.js";
const EXTENDED = "apps/trading/dist/extensions/main.js";

afterAll(stopProcesses);

test("an extension is added by a rolling upgrade, outlives its leader, and leaves the build after its removal", async () => {
  const program = { ...nodeProgram(PLAIN) };
  const cluster = await ClusterProcesses.start(3, { application, program, demo: true, inProcess: [1, 2] });
  const restart = async (nodeId: number, script: string): Promise<void> => {
    program.script = script;
    await cluster.terminate(nodeId);
    await cluster.startNodes(nodeId);
    await cluster.caughtUp(nodeId);
  };
  const askLeader = async (request: Parameters<ClusterProcesses["ask"]>[1]): Promise<unknown> =>
    cluster.ask(await cluster.leader(), request);
  const snapshotEverywhere = async (): Promise<void> => {
    const position = await cluster.commitPosition();
    await askLeader({ ask: "snapshot" });
    const has = async (nodeId: number): Promise<boolean> =>
      ((await cluster.status(nodeId))?.snapshot?.position ?? 0) >= position;
    for (const nodeId of cluster.nodeIds) await until(() => has(nodeId), `a snapshot of node ${nodeId}`);
  };
  /** Bids 120,000.00 USD, which is above the daily limit. */
  const bid = async (): Promise<unknown> => {
    const order = {
      accountId: 2,
      market: "BTC-USD",
      side: "buy",
      price: "60000",
      quantity: "2",
      timeInForce: "immediateOrCancel",
    };
    const { body } = await cluster.rawCommand(await cluster.leader(), "exchange/place-order", order);
    return body["code"] ?? "accepted";
  };
  const activation = { ask: "activateVersion", service: "daily-limit", version: 1 } as const;

  for (const nodeId of [1, 2, 3]) {
    await expect(askLeader(activation)).rejects.toThrow(/NO_SERVICE|VERSION_UNSUPPORTED/);
    await restart(nodeId, EXTENDED);
    expect(await bid()).toBe("accepted");
    await cluster.equalDigests();
  }
  await askLeader(activation);
  expect(await bid()).toBe("DAILY_LIMIT_EXCEEDED");

  await snapshotEverywhere();
  const leaderId = await cluster.makeLeader(3);
  await cluster.kill(leaderId);
  expect(await bid()).toBe("DAILY_LIMIT_EXCEEDED");
  program.script = PLAIN;
  await cluster.startAndFail(leaderId);
  expect(cluster.outputOf(leaderId)).toContain("this build lacks it");
  program.script = EXTENDED;
  await cluster.startInProcess(leaderId);
  await cluster.equalDigests();

  await askLeader({ ask: "removeService", service: "daily-limit" });
  expect(await bid()).toBe("accepted");
  await expect(askLeader(activation)).rejects.toThrow("daily-limit was removed");
  await snapshotEverywhere();
  await restart(1, PLAIN);
  expect(await bid()).toBe("accepted");
  await cluster.equalDigests();
});

test("histories are not compared between builds with and without an extension's events", () => {
  expect(contentsOf(extended).channels).toContain("maker-rebates.events");
  expect(contentsOf(application).channels).not.toContain("maker-rebates.events");
});

test("the CLI sends custom fields", async () => {
  const cluster = await ClusterProcesses.start(1, {
    application,
    program: nodeProgram(EXTENDED, "--no-history"),
    inProcess: "all",
    demo: true,
  });
  const cli = async (...args: string[]): Promise<string> => {
    const named = ["--app", "trading", "--data", cluster.data];
    const { stdout, stderr } = await lockstep(...named, ...args);
    return stdout + stderr;
  };
  const order = ["order", "buy", "BTC-USD", "0.01", "--price", "100", "--account", "2", "--custom-fields"];
  expect(await cli(...order, '{"strategyId":7}')).toContain("open");
  expect(await cli(...order, '{"strategyId":"seven"}')).toContain("strategyId must be an integer");
  expect(await cli(...order, "strategyId=7")).toContain("not valid JSON");
});
