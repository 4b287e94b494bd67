import { copyFileSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";

/** Two clusters on one machine: both have number 1, and a name has to distinguish them. */
let inProduction: NodeProcess;
let other: NodeProcess;

beforeAll(async () => {
  [inProduction, other] = await Promise.all([
    NodeProcess.start({ args: ["--production", "--no-demo", "--no-history"] }),
    NodeProcess.start({ args: ["--host", "0.0.0.0", "--no-history"] }),
  ]);
});
afterAll(stopProcesses);

test("a data directory is all that a tool needs: of the cluster or of a node, before or behind the command", async () => {
  const answers = await Promise.all([
    lockstep("--data", other.data, "ask", "assets"), // Its development key is not a fixed word.
    lockstep("send", "deposit", '{"accountId":1,"assetId":1,"amount":1}', "--data", other.directory),
    lockstep("status", "--data", other.data),
    lockstep("log", "tail", "--last", "1", "--data", other.data),
  ]);
  const endings = answers.map(({ code, stderr }) => [code, stderr.replace(/^position \d+\n$/, "")]);
  expect(endings).toEqual(answers.map(() => [0, ""]));
  expect(answers[0]!.stdout).toContain("USD");
});

test("in production the tools sign with the key that create-key made", async () => {
  const { data, url } = inProduction;
  const gateway = ["--app", "testing", "--url", url];
  const refused = await lockstep("--data", data, "send", "create-asset", '{"code":"USD","decimals":2}');
  expect([refused.code, refused.stderr]).toEqual([1, expect.stringMatching(/^UNKNOWN_KEY: .*create-key/)]);

  process.umask(0o022); // A node of an earlier file may have narrowed it.
  const file = join(makeDirectory(), "operator.key");
  expect(await lockstep("create-key", "7", "--out", file, "--data", data)).toMatchObject({
    code: 0,
    stderr: "",
  });
  expect(statSync(file).mode & 0o777).toBe(0o600);
  const made = await lockstep(
    "--key-file",
    file,
    ...gateway,
    "send",
    "create-asset",
    '{"code":"USD","decimals":2}',
  );
  expect([made.code, made.stdout]).toEqual([0, '{"assetId":1}\n']);
  const asked = await lockstep("--key-file", file, ...gateway, "ask", "assets");
  expect(asked.stdout).toContain('"code":"USD"');

  const [, key] = /^key +(\S+)$/m.exec(readFileSync(file, "utf8"))!;
  const unsigned = await lockstep("--key", key!, ...gateway, "ask", "assets");
  expect([unsigned.code, unsigned.stderr]).toEqual([
    1,
    expect.stringMatching(/^SIGNATURE_MISSING: .*--key-file/),
  ]);

  expect((await lockstep("create-key", "8", "--roles", "trader", "--data", data)).code).toBe(0);
  expect((await lockstep("revoke-key", key!, "--data", data)).code).toBe(0);
  const keys = await lockstep("keys", "--data", data);
  expect(keys.stdout).toMatch(new RegExp(`^7 +Operator +operator +${key} +revoked`, "m"));
  expect(keys.stdout).toMatch(/^8 +Operator +user +key-\w+ +good/m);
  const revoked = await lockstep("--key-file", file, ...gateway, "ask", "assets");
  expect([revoked.code, revoked.stderr]).toEqual([1, expect.stringMatching(/^UNKNOWN_KEY: /)]);
});

test("a gateway's address leads to the native ports of its own cluster, and a wrong secret is named", async () => {
  const status = await lockstep("status", "--json", "--url", other.url, "--data", other.directory);
  expect(JSON.parse(status.stdout)).toMatchObject([
    { members: [{ clientAddress: expect.stringContaining(":") }] },
  ]);

  const secretOfAnother = join(makeDirectory(), "copied");
  mkdirSync(secretOfAnother);
  copyFileSync(join(inProduction.data, "client-secret"), join(secretOfAnother, "client-secret"));
  const { code, stderr } = await lockstep("status", "--url", other.url, "--data", secretOfAnother);
  expect([code, stderr]).toEqual([1, expect.stringMatching(/has another client-secret .* --data\n$/)]);
});

test("two names of different clusters are refused, whatever the command", async () => {
  const both = ["--url", other.url, "--data", inProduction.data];
  const answers = await Promise.all([
    lockstep("status", ...both),
    lockstep("ask", "assets", ...both),
    lockstep("log", "tail", ...both),
    lockstep("node", "kill", "1", ...both),
    lockstep("status", "--client", other.address, "--data", inProduction.data),
  ]);
  const lines = answers.map(({ code, stderr }) => `${code} ${stderr}`);
  expect(lines.slice(0, 4)).toEqual(
    lines.slice(0, 4).map(() => expect.stringMatching(/^1 .*use only one of .*\n$/)),
  );
  expect(lines[4]).toMatch(/another client-secret/);
  expect((await inProduction.readiness()).status).toBe(200);
});

test("no process is killed but the one that has the node's directory", async () => {
  const data = makeDirectory();
  const directory = join(data, "node-1");
  mkdirSync(directory);
  for (const name of ["pid", "state"]) copyFileSync(join(other.directory, name), join(directory, name));
  const { code, stderr } = await lockstep("node", "kill", "1", "--data", data);
  expect([code, stderr]).toEqual([1, expect.stringMatching(/no longer runs this node\n$/)]);

  const killed = await lockstep("node", "kill", "1", "--data", other.data);
  expect(killed.stdout).toMatch(
    /is killed; to restart it: npm start -w \S+ -- --node 1 --data \S+ --port 0 /,
  );
});
