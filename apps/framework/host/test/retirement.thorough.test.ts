import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { nodeWorld } from "@lockstep/cluster/client/node-world";
import { openClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { TcpDialer } from "@lockstep/cluster/transport/tcp";
import { defineContract } from "@lockstep/domain/contract/define-contract";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { defineFork } from "@lockstep/domain/contract/services/forks/fork";
import { command, query } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { testKit } from "@lockstep/test-kit/test-kit";
import { expect, onTestFinished, test } from "vitest";
import { buildOf } from "../node/build.ts";
import { DEVELOPER } from "../node/developer.ts";
import { shapeOf } from "../node/versions/contract-fingerprint.ts";
import { keepNumbers } from "../node/versions/numbers-file.ts";
import { defineService, table, u32 } from "../service.ts";
import { startNodeInProcess } from "./node-in-process.ts";

const owed = u32("earned so far");

function referral(members: { version?: number; oldestVersion?: number }, folder: string = makeDirectory()) {
  return defineService({
    name: "referral",
    doc: "Adds up a share of each fee.",
    module: pathToFileURL(join(folder, "referral.js")).href,
    ...members,
    state: { owed },
    commands: { Charge: { handle: (_, { state, version }) => void (state.owed += version >= 2 ? 10 : 20) } },
    queries: { Owed: { reply: { owed }, handle: (_, { state }) => state } },
  });
}

test("oldestVersion changes neither the numbers nor the shape of a service, a contract or a fork", () => {
  expect(referral({ version: 2, oldestVersion: 2 }).numbers!.text).toBe(
    referral({ version: 2 }).numbers!.text,
  );
  const named = { name: "points", doc: "Points.", version: 2 };
  const contractOf = (more: object): string => shapeOf(defineContract({ ...named, schemaId: 100, ...more }));
  expect(contractOf({ oldestVersion: 2 })).toBe(contractOf({}));
  const fork = defineFork(accountsContract, { ...named, oldestVersion: 2 }).contract;
  expect([fork.oldestVersion, shapeOf(fork)]).toEqual([
    2,
    shapeOf(defineFork(accountsContract, named).contract),
  ]);
});

test("oldestVersion cannot be above the version", () => {
  expect(() => referral({ version: 2, oldestVersion: 3 })).toThrow("oldestVersion");
});

test("a scenario cannot begin in a retired version", () => {
  const scenario = testKit(referral({ version: 2, oldestVersion: 2 }));
  expect(() => scenario(() => {}, { versions: { referral: 1 } })).toThrow("this build has retired it");
});

test("a new node of a one-file service without version 1 starts, and so does the next build on its data", async () => {
  const data = makeDirectory();
  const application = referral({ version: 2, oldestVersion: 2 });
  for (const starts of [1, 2]) {
    const build = { ...buildOf(application), code: `${starts}` };
    const node = await startNodeInProcess(application, { data, history: false }, { build });
    await command(node.url, "referral/charge", {});
    expect((await query(node.url, "referral/owed")).body).toEqual({ owed: 10 * starts });
    await node.stop();
  }
});

test("a version is needed while it is active, and until the migration of the next has ended", async () => {
  const [data, folder] = [makeDirectory(), makeDirectory()];
  const declaration = {
    name: "referral",
    doc: "Has rows.",
    module: pathToFileURL(join(folder, "referral.js")).href,
  };
  const rows = (members: object) =>
    defineService({
      ...declaration,
      ...members,
      state: { rows: table(u32("the row"), { owed }) },
      commands: {
        Fill: {
          handle(_, { state }) {
            for (let key = 1; key <= 30_000; key++) state.rows.set(key, {});
          },
        },
      },
    });
  keepNumbers(rows({}), false);
  const first = await startNodeInProcess(rows({}), { data, history: false });
  await command(first.url, "referral/fill", {});
  await first.stop();
  const migrations = { Visit: { table: "rows", handle() {} } };
  const running = await startNodeInProcess(rows({ version: 2, migrations }), { data, history: false });
  const [endpoints, secret] = [[running.node.address], openClientSecret(data)];
  const client = new ClusterClient({
    dialer: new TcpDialer(),
    endpoints,
    secret,
    owner: DEVELOPER,
    world: nodeWorld,
  });
  onTestFinished(() => running.stop());
  onTestFinished(() => client.stop());
  const needs = async (): Promise<string> =>
    JSON.stringify(await client.ask({ ask: "retireVersion", service: "referral", version: 1 }, "leader"));
  await expect.poll(needs).toContain("version 1 of referral is active");
  await client.ask({ ask: "activateVersion", service: "referral", version: 2 }, "leader");
  expect(await needs()).toContain("the migration Visit has not ended");
  await expect.poll(needs, { timeout: 20_000 }).toContain('"obstacles":[]');
});
