import { cpSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readLogEnd } from "@lockstep/cluster/backup/log-chunks";
import { openStore } from "@lockstep/host/features/backup/open-store";
import { readSecrets } from "@lockstep/host/node/files/secret-files";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { command, query } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

test("partitions are restored together, with a list of the transfers that one backup lacks", async () => {
  const root = makeDirectory();
  const [backup, first, older, keyFile] = ["backup", "backup/partition-1", "older", "key"].map((name) =>
    join(root, name),
  );
  const key = "5a".repeat(32);
  writeFileSync(keyFile, key);
  const [gateway, client] = await firstOfFreePorts(2, 30);
  const url = `http://127.0.0.1:${gateway}`;
  const launch = (...options: string[]): Program => {
    const ports = [`--port=${gateway}`, `--client-port=${client}`];
    return new Program("apps/exchange/dist/main.js", [
      "--partitions=2",
      "--no-demo",
      "--no-history",
      ...ports,
      ...options,
    ]);
  };
  const start = async (...options: string[]): Promise<Program> => {
    const program = launch(...options);
    await program.prints(/2 partitions are ready/);
    return program;
  };
  const [right, other] = ["right", "other"].map((name) => join(root, name));
  await Promise.all([right, other].map((data) => lockstep("init", "--data", data)));
  const original = await start(
    `--data=${root}/data`,
    `--secrets=${right}`,
    `--backup=${backup}`,
    `--backup-key-file=${keyFile}`,
  );
  const money = { accountId: 1, assetId: 1 };
  await command(url, "accounts/create-asset", { code: "USD", decimals: 2 });
  await command(url, "accounts/open-account", { ownerPrincipalId: 1 });
  const beforeUs = Date.now() * 1_000;
  await command(url, "accounts/deposit", { ...money, amount: 1_000 });
  const store = await openStore({ url: first, key });
  await until(
    async () =>
      ((await readLogEnd(store))?.clusterTimeUs ?? 0) >= beforeUs && (await store.list("bases/")).length > 0,
  );
  cpSync(first, older, { recursive: true, filter: (path) => !path.endsWith("unfinished") });
  await command(url, "partitions/send-money", { ...money, amount: 70, fromPartition: 1, toPartition: 2 });
  await expect
    .poll(async () => (await query(url, "partitions/transfers?accountId=1")).body)
    .toMatchObject({ transfers: [{ status: "arrived" }] });
  await original.stop();
  rmSync(first, { recursive: true });
  renameSync(older, first);

  const { stdout, stderr } = await lockstep(
    "restore",
    backup,
    "--backup-key-file",
    keyFile,
    "--into",
    `${root}/restored`,
  );
  expect(stdout, stderr).toMatch(/^ *\d+ +1 +2 +1 +1 +70 +credited, not debited/m);
  expect((await launch(`--data=${root}/restored`, `--secrets=${other}`).ended).stderr).toContain(
    "SECRET_DIFFERS",
  );
  for (const partition of [1, 2]) {
    expect(readSecrets(`${root}/restored/partition-${partition}`)).toEqual(readSecrets(right));
  }
  await start(`--data=${root}/restored`, `--secrets=${right}`);
  expect((await query(url, "accounts/balances?accountId=1")).body).toMatchObject({
    balances: [{ free: 1_070 }],
  });
});
