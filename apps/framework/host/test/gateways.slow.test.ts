import { execFileSync } from "node:child_process";
import { LockstepClient } from "@lockstep/gateway/client";
import { signRequest } from "@lockstep/gateway/access/request-signature";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { command, DEVELOPMENT_KEY, query, request } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";

let client: LockstepClient | undefined;
afterEach(async () => {
  client?.close();
  await stopProcesses();
});

/** A new connection for each request: they reach the gateway processes by turns. */
const EACH = { connection: "close" };
const assetId = 1;

function start(nodes: number, ...args: readonly string[]): Promise<ClusterProcesses> {
  return ClusterProcesses.start(nodes, {
    args: ["--log-level", "warn", "--no-history", ...args],
  });
}

/** Returns the processes that answer the node's clients. */
function gatewaysOf(cluster: ClusterProcesses, nodeId: number): number[] {
  const { pid } = cluster.programOf(nodeId);
  const output = execFileSync("ps", ["-o", "pid=,args=", "--ppid", `${pid}`], { encoding: "utf8" });
  return output
    .split("\n")
    .filter((line) => line.includes("gateway-process"))
    .map((line) => Number.parseInt(line, 10));
}

async function openAccount(url: string): Promise<number> {
  await command(url, "accounts/create-asset", { code: "USD", decimals: 2 });
  const { body } = await command(url, "accounts/open-account", { ownerPrincipalId: 1 });
  return body["accountId"] as number;
}

interface Feed {
  /** Amounts in the order of their events. */
  readonly seen: number[];
  readonly resyncs: string[];
}

/** Subscribes to an account without money. */
async function followDeposits(urls: readonly string[], accountId: number): Promise<Feed> {
  const follower = new LockstepClient({ urls, key: DEVELOPMENT_KEY, timeoutMs: 120_000 });
  client = follower;
  const feed: Feed = { seen: [], resyncs: [] };
  await new Promise<void>((resolve) => {
    follower.subscribe(
      { channel: "accounts.balances", key: accountId },
      {
        onImage: () => resolve(),
        onEvent: ({ body }) => feed.seen.push(Number(body.amount)),
        onResync: (reason) => feed.resyncs.push(reason),
      },
    );
  });
  return feed;
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

test("processes in front of a node have one limit, know each other's signatures, and add up their counts", async () => {
  const cluster = await start(1, "--gateways", "2");
  const url = cluster.urlOf(1);
  expect(gatewaysOf(cluster, 1)).toHaveLength(2);
  const accountId = await openAccount(url);

  await command(url, "access/create-principal", { principalId: 1, roles: ["operator"], name: "bank" });
  const made = await command(url, "keys", { principalId: 1 }, EACH);
  const { keyId, secret } = made.body as { readonly keyId: string; readonly secret: string };
  const path = "/v1/accounts/deposit";
  const sendCopies = async (): Promise<number[]> => {
    const body = JSON.stringify({ accountId, assetId, amount: 5 });
    const timestamp = `${Date.now()}`;
    const parts = { method: "POST", path, idempotencyKey: "", body: Buffer.from(body) };
    const headers = {
      ...EACH,
      "content-type": "application/json",
      "x-lockstep-key": keyId,
      "x-lockstep-timestamp": timestamp,
      "x-lockstep-signature": signRequest(Buffer.from(secret), timestamp, parts),
    };
    const copies = upTo(4).map(() => request(url + path, { method: "POST", headers, body }));
    return (await Promise.all(copies)).map(({ status }) => status);
  };
  let accepted = 0;
  const isAccepted = async (): Promise<boolean> => {
    accepted = (await sendCopies()).filter((status) => status === 200).length;
    return accepted > 0; // On a busy machine, all may come too late for their timestamp.
  };
  await until(isAccepted, "a signed write in time");
  expect(accepted).toBe(1);

  let asked = 0;
  const headers = { ...EACH, "x-lockstep-key": DEVELOPMENT_KEY };
  const countTogether = async (): Promise<boolean> => {
    const answers = await Promise.all(
      upTo(8).map(() => fetch(`${url}/v1/accounts/balances?accountId=${accountId}`, { headers })),
    );
    asked += answers.length;
    // If each process counted for itself, two answers would have the same number left. A second may end meanwhile.
    return (
      new Set(answers.map((answer) => answer.headers.get("ratelimit-remaining"))).size === answers.length
    );
  };
  await until(countTogether, "eight requests in one second that were counted together");

  const counted = async (): Promise<boolean> => {
    const text = await (await fetch(`${url}/metrics`)).text();
    const rows = text.matchAll(
      /request_seconds_count\{route="\/v1\/accounts\/balances",status="\dxx"\} (\d+)/g,
    );
    return [...rows].reduce((sum, [, count]) => sum + Number(count), 0) === asked;
  };
  await until(counted, "the counts of both processes");
  expect((await cluster.terminate(1)).code).toBe(0);
});

test("a subscriber misses nothing when its gateway process is killed, and another one starts", async () => {
  const cluster = await start(1, "--gateways", "2");
  const url = cluster.urlOf(1);
  const accountId = await openAccount(url);
  const feed = await followDeposits([url], accountId);
  const deposit = (amount: number): Promise<unknown> =>
    client!.command("accounts.deposit", { accountId, assetId, amount });
  for (const amount of upTo(50)) await deposit(amount);
  const before = gatewaysOf(cluster, 1);
  const sending = upTo(200).map((amount) => deposit(50 + amount));
  for (const pid of before) process.kill(pid, "SIGKILL");
  await Promise.all(sending);
  await until(() => feed.seen.length === 250, "all events");
  expect(feed).toEqual({ seen: upTo(250), resyncs: [] });
  await until(() => gatewaysOf(cluster, 1).length === 2, "new processes");
  expect(gatewaysOf(cluster, 1).filter((pid) => before.includes(pid))).toEqual([]);
  expect(cluster.outputOf(1)).toContain("a gateway process exited; starting another one");
  const { body } = await query(url, `accounts/balances?accountId=${accountId}`);
  expect(body).toMatchObject({ balances: [{ free: (250 * 251) / 2 }] });
});

test("a gateway process that hangs is replaced, and does not keep its node from stopping", async () => {
  const cluster = await start(1, "--gateways", "1");
  const [hung] = gatewaysOf(cluster, 1);
  process.kill(hung!, "SIGSTOP");
  await cluster.programOf(1).prints(/a gateway process has not answered for 15 s.*starting another one/s);
  const isServed = (): Promise<boolean> =>
    fetch(`${cluster.urlOf(1)}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    );
  await until(isServed, "another process serves");
  const [next] = gatewaysOf(cluster, 1);
  expect(next).not.toBe(hung);
  process.kill(next!, "SIGSTOP");
  expect((await cluster.terminate(1)).code).toBe(0);
});

test("when the leader is killed with its gateways, clients go on at the others, once and in order", async () => {
  const cluster = await start(3, "--gateways", "1");
  const leader = await cluster.leader();
  const accountId = await openAccount(cluster.urlOf(leader));
  const feed = await followDeposits(
    cluster.nodeIds.map((nodeId) => cluster.urlOf(nodeId)),
    accountId,
  );
  const deposit = (amount: number): Promise<unknown> =>
    client!.command("accounts.deposit", { accountId, assetId, amount });
  for (const amount of upTo(20)) await deposit(amount);
  const gateways = gatewaysOf(cluster, leader);
  const sending = upTo(100).map((amount) => deposit(20 + amount));
  await cluster.kill(leader);
  await Promise.all(sending);
  await until(() => feed.seen.length === 120, "all events");
  expect(feed).toEqual({ seen: upTo(120), resyncs: [] });
  const runs = (pid: number): boolean => {
    try {
      return process.kill(pid, 0);
    } catch {
      return false;
    }
  };
  await until(() => !gateways.some(runs), "the end of the killed node's gateway processes");

  // A follower redirects, as without gateway processes.
  const next = await cluster.leader();
  const follower = cluster.runningIds.find((nodeId) => nodeId !== next)!;
  const redirected = await fetch(`${cluster.urlOf(follower)}/v1/accounts/deposit`, {
    method: "POST",
    headers: { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" },
    body: JSON.stringify({ accountId, assetId, amount: 1 }),
    redirect: "manual",
  });
  expect([redirected.status, redirected.headers.get("location")]).toEqual([
    307,
    `${cluster.urlOf(next)}/v1/accounts/deposit`,
  ]);
});
