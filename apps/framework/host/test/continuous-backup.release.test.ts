import { randomUUID } from "node:crypto";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { listBases } from "@lockstep/cluster/backup/bases";
import { readLogEnd } from "@lockstep/cluster/backup/log-chunks";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import { makeDeposits, statementAt } from "@lockstep/test-kit/processes/deposits";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { S3_ENVIRONMENT, S3Server, seaweedMissing } from "@lockstep/test-kit/processes/s3-server";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { testObjectStore } from "../../../../cluster/test/object-store-contract.ts";
import { openStore } from "../features/backup/open-store.ts";

const key = "5a".repeat(32);

describe.skipIf(seaweedMissing)("a backup in SeaweedFS", () => {
  let server: S3Server;
  let url: string;
  let store: ObjectStore;
  let earlier: { readonly time: string; readonly statement: object[] };
  let node: NodeProcess;

  beforeAll(async () => {
    for (const [name, value] of Object.entries({ ...S3_ENVIRONMENT, LOCKSTEP_BACKUP_KEY: key })) {
      vi.stubEnv(name, value);
    }
    server = await S3Server.start();
    url = server.urlOf("venue");
    store = await openStore({ url, key });
    node = await NodeProcess.start({ args: ["--backup", url] });
    await makeDeposits(node, [1, 2]);
    await lockstep("snapshot", ...node.native);
    await until(
      async () => (await listBases(store)).some(({ hasHistory }) => hasHistory),
      "a snapshot is sent",
    );
    await makeDeposits(node, [3]);
    earlier = { statement: await statementAt(node), time: new Date().toISOString() };
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await stopProcesses();
  });

  testObjectStore(() => openStore({ url: server.urlOf(randomUUID()), key }));

  test("commands go on while the store hangs, and a verification then finds the node's state", async () => {
    server.program.signal("SIGSTOP");
    await makeDeposits(node, [4, 5]);
    const { position, stateHash } = await node.status();
    server.program.signal("SIGCONT");
    await until(async () => (await readLogEnd(store))!.position >= position, "the log is sent");
    await node.kill();
    const { stdout, stderr } = await lockstep("backup", "verify", url);
    expect(stdout, stderr).toContain(`state hash     ${stateHash}`);

    node = await node.startAgain(["--backup", url]);
    await expect
      .poll(async () => (await lockstep("status", ...node.native)).stdout)
      .toMatch(/^backup: up to position \d+, lag [\d.]+ s, verified 2/m);
    const metrics = await (await fetch(`${node.url}/metrics`)).text();
    expect(metrics).toMatch(
      /^lockstep_backup_lag_seconds \d[^]*^lockstep_backup_verified_timestamp_seconds \d{10}/m,
    );
  });

  test("the URL and the key give the state and the history at a time, and the copy cannot use the same prefix", async () => {
    await node.kill();
    rmSync(node.directory, { recursive: true });
    const data = makeDirectory();
    const { stdout, stderr } = await lockstep("restore", url, "--to-time", earlier.time, "--into", data);
    expect(stderr).toMatch(/downloading the snapshot[^]*replaying the log/);
    const args = ["--cluster", /--cluster (\d+)/.exec(stdout)![1]!];
    const refused = await NodeProcess.startAndFail({ data, args: [...args, "--backup", url] });
    expect(refused.stderr).toContain("belongs to another cluster");
    expect(await statementAt(await NodeProcess.startInProcess({ data, args }))).toEqual(earlier.statement);
  });

  test("a lost snapshot fails the verification, and a restore that lacks log too leaves nothing", async () => {
    await store.remove(await store.list("parts/"));
    expect(await lockstep("backup", "verify", url)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("began at an older snapshot"),
    });
    await store.remove((await store.list("log/")).slice(-1));
    const data = join(makeDirectory(), "restored");
    const { code, stderr } = await lockstep("restore", url, "--into", data);
    expect([code, stderr, existsSync(data)]).toEqual([
      1,
      expect.stringContaining("the log before it is missing"),
      false,
    ]);
  });
});
