import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { LoadBalancer } from "@lockstep/test-kit/processes/load-balancer";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { BALANCED, BalancedTrading, createKey, type Key, signedHeaders } from "./balanced-trading.ts";
import { application } from "../application.ts";

let trading: BalancedTrading | undefined;
afterEach(async () => {
  trading?.stop();
  await stopProcesses();
});

const OFFICE = "127.0.0.2";
const ELSEWHERE = "127.0.0.3";

/** Checks that a key for one address works from there and nowhere else, whatever the client claims. */
async function expectTrueAddresses(
  cluster: ClusterProcesses,
  balancer: LoadBalancer,
  key: Key,
): Promise<void> {
  const claims = { "x-forwarded-for": OFFICE, "x-real-ip": OFFICE, forwarded: `for=${OFFICE}` };
  // A gateway process answers the first path, and passes the second on to its node.
  for (const path of ["/v1/accounts/assets", "/v1/past"]) {
    const from = async (localAddress: string, headers = {}): Promise<number> =>
      (await balancer.send(path, { localAddress, headers: signedHeaders(key, path, { headers }) })).status;
    // The balancer takes the nodes in turn.
    for (const _ of cluster.nodeIds) expect(await from(OFFICE)).toBe(200);
    for (const _ of cluster.nodeIds) expect(await from(ELSEWHERE, claims)).toBeOneOf([401, 403]);
  }
}

test("behind HAProxy and nginx, with and without gateway processes, no request fails in a rolling restart and no client forges its address", async () => {
  const cluster = await ClusterProcesses.start(3, {
    application,
    args: [...BALANCED],
    processOptions: (nodeId) => ({
      at: ({ command, args }) => ({ command, args: [...args, "--gateways", `${nodeId % 2}`] }),
    }),
  });
  const urls = cluster.nodeIds.map((nodeId) => cluster.urlOf(nodeId));
  const balancers = [await LoadBalancer.start("haproxy", urls), await LoadBalancer.start("nginx", urls)];
  const officeKey = await createKey(cluster, ["--from", OFFICE]);
  for (const balancer of balancers) await expectTrueAddresses(cluster, balancer, officeKey);
  trading = new BalancedTrading(balancers, await createKey(cluster));
  await trading.start();

  await trading.goOn(25);
  for (const nodeId of await cluster.leaderAndFollowers()) {
    expect((await cluster.terminate(nodeId)).code).toBe(0);
    await cluster.startNodes(nodeId);
    await cluster.caughtUp(nodeId);
    await trading.goOn(50);
  }
  await trading.finish();

  const { requests, trades, longestMs, failures, heard } = trading;
  expect(failures).toEqual([]);
  const all = Array.from({ length: trades }, (_, at) => at + 1);
  expect(heard).toEqual([all, all]);
  for (const url of urls) expect(await trading.listedBy(url)).toEqual(all);
  console.log(`${requests} requests, none failed, the longest took ${longestMs} ms; ${trades} trades`);
});
