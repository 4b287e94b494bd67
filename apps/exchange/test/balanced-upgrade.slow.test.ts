import { resolve } from "node:path";
import { versionOf } from "@lockstep/host/application";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { LoadBalancer } from "@lockstep/test-kit/processes/load-balancer";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { pause, until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";
import { application } from "../application.ts";
import { BALANCED, BalancedTrading, createKey } from "../../trading/test/balanced-trading.ts";

/** Path of a compiled checkout of the last release. */
const RELEASE = process.env["RELEASED_BUILD"] ?? "";
const MAIN = "apps/exchange/dist/main.js";

let trading: BalancedTrading | undefined;
afterEach(async () => {
  trading?.stop();
  await stopProcesses();
});

test.skipIf(RELEASE === "")(
  "a release is upgraded under load behind HAProxy: no request fails, and every node lists every trade (RELEASED_BUILD names a compiled checkout)",
  async () => {
    const scripts = new Map([1, 2, 3].map((nodeId) => [nodeId, resolve(RELEASE, MAIN)]));
    const cluster = await ClusterProcesses.start(3, {
      application,
      program: nodeProgram((nodeId) => scripts.get(nodeId)!),
      args: [...BALANCED, "--snapshot-commands", "250"],
    });
    const urls = cluster.nodeIds.map((nodeId) => cluster.urlOf(nodeId));
    const balancer = await LoadBalancer.start("haproxy", urls);
    trading = new BalancedTrading(
      balancer,
      await createKey(cluster, [], resolve(RELEASE, "apps/cli/dist/main.js")),
    );
    await trading.start();
    await trading.goOn(100);

    // The steps of docs/operating/upgrades.md, the leader last.
    for (const nodeId of (await cluster.leaderAndFollowers()).toReversed()) {
      expect(await balancer.command(`set server lockstep/node${nodeId} state drain`)).toBe("");
      await pause(1);
      expect((await cluster.terminate(nodeId)).code).toBe(0);
      scripts.set(nodeId, MAIN);
      await cluster.startNodes(nodeId);
      await cluster.caughtUp(nodeId);
      expect(await balancer.command(`set server lockstep/node${nodeId} state ready`)).toBe("");
      await trading.goOn(75);
    }
    const version = versionOf(application);
    const where = [
      "--client",
      cluster.nodeIds.map((nodeId) => cluster.addressOf(nodeId)).join(),
      "--data",
      cluster.data,
    ];
    const activated = await lockstep("upgrade", "activate", `${version}`, ...where);
    expect(activated.code, activated.stderr + activated.stdout).toBe(0);
    expect(activated.stdout).toContain(`version ${version} is active`);
    await trading.goOn(100);
    for (const nodeId of cluster.nodeIds) {
      const isRebuilt = async (): Promise<boolean> => {
        const history = (await cluster.status(nodeId))?.history;
        return history !== undefined && history.remadePosition === undefined;
      };
      await until(isRebuilt, `node ${nodeId} has rebuilt its history`);
    }
    await trading.finish();

    const { requests, trades, longestMs, failures, heard } = trading;
    const listed = await Promise.all(urls.map((url) => trading!.listedBy(url)));
    console.log(
      `${requests} requests, ${failures.length} failed, the longest took ${longestMs} ms; version ${version} is active; ` +
        `${trades} trades, of which the nodes list ${listed.map(({ length }) => length).join(", ")} and a subscriber heard ${heard.length}`,
    );
    expect(failures).toEqual([]);
    const all = Array.from({ length: trades }, (_, at) => at + 1);
    expect([...listed, heard]).toEqual([all, all, all, all]);
    await cluster.equalDigests();
  },
);
