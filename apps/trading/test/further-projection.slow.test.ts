import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { SHORT_LOG_WITHOUT_ARCHIVE, trimLog } from "../../framework/host/test/short-log.ts";
import { application } from "../application.ts";

let cluster: ClusterProcesses | undefined;
afterEach(async () => {
  cluster?.stopClients();
  await stopProcesses();
});

/** Runs `lockstep history verify` on a stopped node. */
async function verify(directory: string): Promise<string> {
  const { code, stdout, stderr } = await lockstep("history", "verify", "--data", directory);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return stdout;
}

test("a node keeps its rows for a build with a further projection, when the log no longer has their events", async () => {
  cluster = await ClusterProcesses.start(1, {
    application,
    args: SHORT_LOG_WITHOUT_ARCHIVE,
    inProcess: "all",
  });
  const directory = cluster.directoryOf(1);
  const deposits = await DepositLedger.open(cluster.client());
  const firstSegment = (): string => readdirSync(join(directory, "log")).sort()[0]!;
  const begun = firstSegment();
  await trimLog(cluster, deposits, () => firstSegment() !== begun);
  await until(async () => (await cluster!.status(1))?.history?.lag === 0, "all rows are there");
  await cluster.terminate(1);
  const rowsNow = async (): Promise<string> => (await verify(directory)).replace(/^position \d+/, "");
  const before = await rowsNow();
  const note = join(directory, "history", "projections");
  const current = readFileSync(note, "utf8");
  writeFileSync(note, current.replace(/^positions .*\n/m, ""));

  await cluster.startNodes(1);
  await until(() => readFileSync(note, "utf8") === current, "the node has taken the rows over");
  const isAnswered = async (): Promise<boolean> =>
    (await cluster!.query(1, "exchange/positions?accountId=1")).status === 200;
  await until(isAnswered, "the new projection answers");
  await cluster.terminate(1);
  expect(await rowsNow()).toBe(before);
});
