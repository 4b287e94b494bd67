/*
 * Continues the host's table of edits, for a past that a start no longer replays. Whatever the build and whatever is left of the log, a statement has
 * the amounts that were paid, or says that it lacks them.
 */
import { cpSync, existsSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

const SHARE = 'Number(readFileSync(new URL("share.txt", import.meta.url), "utf8"))';

/** Writes a build whose command pays a share to account 2. It has the product's name, so that the CLI accepts its data. */
function build({ share = SHARE, setting = 400, version = 1 } = {}): string {
  const folder = makeDirectory();
  symlinkSync(join(repositoryRoot, "node_modules"), join(folder, "node_modules"));
  const files = {
    "package.json": '{ "type": "module" }',
    "share.txt": `${setting}`,
    "main.js": `import { runApplication } from "lockstep";
      await runApplication((await import("./application.js")).application);`,
    "application.js": `import { readFileSync } from "node:fs";
      import { access, accounts, defineApplication, defineExtension } from "lockstep";
      import { trading } from "lockstep/trading";
      const share = ${share};
      const pay = (_, { send, version }) =>
        void send("accounts.transfer", { accountId: 1, toAccountId: 2, assetId: 1, amount: version >= 2 ? 200 : share });
      const module = import.meta.url;
      const referral = defineExtension(trading, {
        name: "referral", doc: "Pays.", module, version: ${version}, uses: ["accounts.transfer"], commands: { Pay: { handle: pay } },
      });
      export const application = defineApplication({ name: "trading", description: "", module, features: [accounts, trading, access, referral] });`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return join(folder, "main.js");
}

class Venue {
  private constructor(
    readonly cluster: ClusterProcesses,
    private readonly chosen: { script: string },
  ) {}

  /** Pays 4.00 at the returned position. */
  static async open(nodes: number): Promise<[Venue, number]> {
    const chosen = { script: build() };
    const program = {
      script: () => chosen.script,
      args: ["--init", "1", "--no-demo"],
      ready: /Ctrl-C/,
    };
    const venue = new Venue(await ClusterProcesses.start(nodes, { program, inProcess: "all" }), chosen);
    await venue.send("accounts/create-asset", { code: "EUR", decimals: 2 });
    for (const ownerPrincipalId of [1, 2]) await venue.send("accounts/open-account", { ownerPrincipalId });
    await venue.deposit();
    return [venue, await venue.send("referral/pay", {})];
  }

  use(script: string): void {
    this.chosen.script = script;
  }

  async snapshot(): Promise<void> {
    const { cluster } = this;
    await this.deposit();
    const addresses = cluster.nodeIds.map((nodeId) => cluster.addressOf(nodeId)).join();
    const { code, stderr } = await lockstep(
      "snapshot",
      "--client",
      addresses,
      "--data",
      cluster.directoryOf(1),
    );
    expect([code, stderr]).toEqual([0, ""]);
  }

  /** A restart ends a segment, and two snapshots move it to the archive. */
  async archive(): Promise<void> {
    const { cluster } = this;
    for (const nodeId of cluster.nodeIds) await cluster.terminate(nodeId);
    await cluster.startNodes(...cluster.nodeIds);
    for (const _ of [1, 2]) await this.snapshot();
    for (const directory of cluster.nodeIds.map((nodeId) => cluster.directoryOf(nodeId))) {
      const archive = join(directory, "archive");
      await until(() => existsSync(archive) && readdirSync(archive).some((name) => name.endsWith(".lmdb")));
      await until(async () => (await firstIndexIn(directory)) > 1);
    }
  }

  async statement(nodeId: number): Promise<string> {
    const { body } = await this.cluster.query(nodeId, "accounts/statement?accountId=2&assetId=1");
    const paid = (body["changes"] as { change: number }[]).map(({ change }) => change);
    if (paid.length === 0 && body["completeSinceUs"] !== undefined) return "lacks it";
    expect(paid).toEqual([400]);
    return "has it";
  }

  private deposit(): Promise<number> {
    return this.send("accounts/deposit", { accountId: 1, assetId: 1, amount: 10_000 });
  }

  private async send(path: string, fields: object): Promise<number> {
    return (await this.cluster.command(await this.cluster.leader(), path, fields)).position;
  }
}

async function firstIndexIn(directory: string): Promise<number> {
  const log = await LogReader.open(directory, { archive: false });
  await log.close();
  return log.firstIndex;
}

const edits = {
  "another amount, behind a version": { version: 2 },
  "another amount, without a version": { share: "200" },
  "another setting, read at load": { setting: 200 },
};

test.for([
  { log: "whole", lost: [], outcomes: ["has it, shown", "refused", "refused"] },
  { log: "archived", lost: [], outcomes: ["has it, shown", "has it, not shown", "has it, not shown"] },
  {
    log: "archived",
    lost: ["history"],
    outcomes: ["has it, shown", "lacks it, not shown", "lacks it, not shown"],
  },
  {
    log: "archived",
    lost: ["history", "answers"],
    outcomes: ["has it, shown", "lacks it, not shown", "lacks it, not shown"],
  },
  { log: "archived", lost: ["history", "archive"], outcomes: Array(3).fill("lacks it, not shown") },
])(
  "with the log $log and $lost lost, neither the history nor the time machine has another amount",
  async ({ log, lost, outcomes }) => {
    const [venue, position] = await Venue.open(1);
    const { cluster } = venue;
    await (log === "whole" ? venue.snapshot() : venue.archive());
    expect(await venue.statement(1)).toBe("has it");
    await cluster.terminate(1);
    const [directory, kept] = [cluster.directoryOf(1), makeDirectory()];
    for (const name of lost) rmSync(join(directory, name), { recursive: true });
    cpSync(directory, kept, { recursive: true });

    const found: string[] = [];
    for (const [at, edit] of Object.values(edits).entries()) {
      rmSync(directory, { recursive: true });
      cpSync(kept, directory, { recursive: true });
      venue.use(build(edit));
      if (outcomes[at] === "refused") {
        found.push((await cluster.startAndFail(1)).stderr.includes("ANSWERS_DIFFER") ? "refused" : "failed");
        continue;
      }
      await cluster.startNodes(1);
      const { status, body } = await cluster.rawQuery(1, `past/${position}`);
      expect(JSON.stringify(body)).not.toMatch(/"amount":-?200\b/);
      found.push(`${await venue.statement(1)}, ${status === 200 ? "shown" : "not shown"}`);
      await cluster.terminate(1);
    }
    expect(found).toEqual(outcomes);
  },
);

test("a node whose build cannot reproduce its lost history gets it from a member", async () => {
  const [venue] = await Venue.open(3);
  const { cluster } = venue;
  await venue.archive();
  await cluster.terminate(3);
  rmSync(join(cluster.directoryOf(3), "history"), { recursive: true });
  venue.use(build({ share: "200" }));
  await cluster.startNodes(3);
  await until(async () => (await venue.statement(3)) === "has it");
  expect(await venue.statement(3)).toBe("has it");
});
