import { existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LmdbHistoryStore } from "@lockstep/cluster/history/lmdb-history-store";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test, vi } from "vitest";
import { SHORT_LOG_WITHOUT_ARCHIVE, trimLog } from "./short-log.ts";

const AMOUNT = 0x1b_2c_3d_4e;
const PAGE_BYTES = 4_096;

let cluster: ClusterProcesses;
/** Of an account whose only line is the first deposit. */
let statement: string;
afterEach(async () => {
  vi.unstubAllEnvs();
  cluster.stopClients();
  await stopProcesses();
});

async function start(args: readonly string[] = [], later: readonly string[] = []): Promise<DepositLedger> {
  cluster = await ClusterProcesses.start(1, {
    args: ["--log-level", "warn", ...args],
    argsOf: () => later,
    inProcess: "all",
  });
  const deposits = await DepositLedger.open(cluster.client());
  const { accountId } = (await cluster.command(1, "accounts/open-account", { ownerPrincipalId: 1 })).body;
  await cluster.command(1, "accounts/deposit", { accountId, assetId: 1, amount: AMOUNT });
  statement = `accounts/statement?accountId=${String(accountId)}&assetId=1`;
  await isWhole();
  return deposits;
}

const pathOf = (name = ""): string => join(cluster.directoryOf(1), "history", name);
const verify = () => lockstep("history", "verify", "--data", cluster.directoryOf(1));
const failingTasks = async (): Promise<string[]> =>
  (await cluster.status(1))?.failingTasks?.map(({ task }) => task) ?? [];

/** Waits for the statement, whose first answer must be right. */
async function isWhole(): Promise<void> {
  expect((await cluster.query(1, statement)).body["changes"]).toMatchObject([{ change: AMOUNT }]);
  await until(async () => !(await failingTasks()).includes("history"), "the history works");
}

function overwrite(change: (bytes: Buffer) => unknown): void {
  const bytes = readFileSync(pathOf("data.mdb"));
  change(bytes);
  writeFileSync(pathOf("data.mdb"), bytes, { flag: "r+" });
}

function flipIn(pattern: Uint8Array): void {
  overwrite((bytes) => {
    for (let at = bytes.indexOf(pattern); at >= 0; at = bytes.indexOf(pattern, at + 1)) bytes[at]! ^= 1;
  });
}

const flipAmount = (): void => flipIn(new Uint8Array(Uint32Array.of(AMOUNT).buffer));

const DAMAGES: Record<string, () => void> = {
  "a bit of an amount": flipAmount,
  "a bit of the database's name": () => flipIn(Buffer.from("blocks")),
  "a bit of page headers that only a write would meet": () =>
    overwrite((bytes) => {
      for (let at = 2 * PAGE_BYTES; at < bytes.length; at += PAGE_BYTES) bytes[at + 13]! ^= 1;
    }),
  "a truncation, on which LMDB crashes": () => truncateSync(pathOf("data.mdb"), 2 * PAGE_BYTES),
};

test("damage to the file fails the verification, and the node repairs it from its log", async () => {
  await start();
  for (const [name, damage] of Object.entries(DAMAGES)) {
    await cluster.terminate(1);
    expect((await verify()).code, name).toBe(0);
    damage();
    expect((await verify()).stderr, name).toContain("the history is damaged");
    await cluster.startNodes(1);
    await isWhole();
  }
});

test("a history of the format before version 6 is converted under load", async () => {
  const deposits = await start();
  await cluster.terminate(1);
  await lockstep("history", "rebuild", "--data", cluster.directoryOf(1));
  expect(await formatOfHistory()).toBe("unchecked");
  await cluster.startNodes(1);
  deposits.startSending();
  await until(async () => deposits.acknowledged > 200, "enough deposits");
  await isWhole();
  await deposits.stopSending();
  await isWhole();
  await cluster.terminate(1);
  expect(await formatOfHistory()).toBe("checked");
  const contentOf = async (): Promise<string> => /rows .*/.exec((await verify()).stdout)![0];
  const converted = await contentOf();
  await lockstep("history", "rebuild", "--data", cluster.directoryOf(1));
  expect(await contentOf()).toBe(converted);
});

async function formatOfHistory(): Promise<string> {
  const store = new LmdbHistoryStore(pathOf(), "read");
  await store.close();
  return store.format;
}

test("without the log, damage is an error and is reported, until the backup repairs it", async () => {
  vi.stubEnv("LOCKSTEP_BACKUP_KEY", "5a".repeat(32));
  const backup = ["--backup", makeDirectory()];
  const args = [...backup];
  const deposits = await start(SHORT_LOG_WITHOUT_ARCHIVE, args);
  await trimLog(
    cluster,
    deposits,
    () => !existsSync(join(cluster.directoryOf(1), "log", "000000000001.lmdb")),
  );
  const restart = async (change: () => unknown): Promise<void> => {
    await cluster.terminate(1);
    await change();
    await cluster.rawStartNodes(1);
  };

  args.length = 0;
  await restart(() => rmSync(pathOf("projections")));
  await isWhole();

  await restart(flipAmount);
  await cluster.nodeOf(1).prints(/the history cannot be repaired/);
  expect(await cluster.rawQuery(1, statement)).toMatchObject({ status: 503 });
  expect(await failingTasks()).toEqual(["history"]);
  const copy = await lockstep(
    "backup",
    "--data",
    cluster.directoryOf(1),
    "--into",
    join(makeDirectory(), "copy"),
  );
  expect(copy.stderr).toContain("the history is damaged");

  await restart(() => args.push(...backup));
  await isWhole();
  expect(cluster.outputOf(1)).toContain("from the backup");

  await restart(() => rmSync(pathOf(), { recursive: true }));
  await isWhole();
});
