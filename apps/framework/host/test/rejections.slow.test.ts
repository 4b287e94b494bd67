import { rmSync } from "node:fs";
import { join } from "node:path";
import { type accounts, LockstepClient } from "@lockstep/gateway/client";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

const deposit = (accountId: number): accounts.Deposit => ({ accountId, assetId: 1, amount: 1 });

test("all nodes list the same rejections after a failover, a restart and a rebuild", async () => {
  const cluster = await ClusterProcesses.start(3, { inProcess: [2, 3] });
  const reject = async (nodeId: number, accountId: number): Promise<number> =>
    (await cluster.rawCommand(nodeId, "accounts/deposit", deposit(accountId))).position;
  const first = await reject(await cluster.makeLeader(1), 901);
  await cluster.kill(1);
  const second = await reject(await cluster.leader(), 902);
  await cluster.startInProcess(1);
  await cluster.terminate(3);
  rmSync(join(cluster.directoryOf(3), "history"), { recursive: true });
  await cluster.startInProcess(3);
  await cluster.leader();
  const lists = await Promise.all(
    cluster.nodeIds.map(async (id) => (await cluster.query(id, "history/rejections")).body),
  );
  expect(lists).toEqual([lists[0], lists[0], lists[0]]);
  expect(lists[0]["rejections"]).toMatchObject([
    { position: second, accountId: 902, code: "UNKNOWN_ACCOUNT" },
    { position: first, accountId: 901, command: "accounts.deposit" },
  ]);
  cluster.stopClients();
});

test("a retry is listed once, and a key that is used again for another command is a rejection of its own", async () => {
  const node = await NodeProcess.startInProcess();
  const send = (accountId: number, headers: Record<string, string>): Promise<Response> =>
    fetch(`${node.url}/v1/accounts/deposit`, {
      method: "POST",
      headers: { "x-lockstep-key": "dev", "content-type": "application/json", ...headers },
      body: JSON.stringify(deposit(accountId)),
    });
  for (const accountId of [901, 901, 902]) await send(accountId, { "idempotency-key": "once" });
  const sequence = { session: "a-session-of-this-test", number: 1, acknowledged: 0 };
  for (let attempt = 0; attempt < 2; attempt++) {
    const client = new LockstepClient({ urls: [node.url], key: "dev" });
    const sent = client.command("accounts.deposit", deposit(903), { sequence });
    await expect(sent).rejects.toMatchObject({ code: "UNKNOWN_ACCOUNT" });
    client.close();
  }
  expect((await node.query("history/rejections")).body["rejections"]).toMatchObject([
    { accountId: 903, code: "UNKNOWN_ACCOUNT" },
    { accountId: 902, code: "IDEMPOTENCY_CONFLICT" },
    { accountId: 901, code: "UNKNOWN_ACCOUNT" },
  ]);
});
