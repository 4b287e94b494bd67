import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { LONG_ELECTION_TIMEOUT } from "@lockstep/test-kit/processes/node-program";
import { request } from "@lockstep/test-kit/processes/node-request";
import { type Ended, lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { expectedOf, madeUpMessages, madeUpTops, writeLines } from "./order-flow.ts";
import { application } from "../../application.ts";

let cluster: ClusterProcesses | undefined;
afterEach(async () => {
  cluster?.stopClients();
  await stopProcesses();
});

const shared = externalData("data");
const messagesPath = join(shared, "aapl-2012-06-21-first-hour-messages.csv.gz");
const topsPath = join(shared, "aapl-2012-06-21-first-hour-top-of-book.csv.gz");

describe("an import of made up order flow", () => {
  test("makes the naive book's trades and agrees in as many rows, whatever the file's packing", async () => {
    const messages = madeUpMessages(200);
    const tops = madeUpTops(messages, 50);
    const expected = expectedOf(messages, tops);
    expect(expected.trades).toBeGreaterThan(20);
    expect(expected.agreeing).toBeLessThan(expected.rows);

    const directory = makeDirectory();
    const node = await NodeProcess.startInProcess({ application, args: ["--no-history"] });
    const ended = await importFile(node, writeLines(directory, "messages.csv", messages), [
      "--check",
      writeLines(directory, "tops.csv", tops),
    ]);
    expect(ended.stderr).toBe("");
    expect(ended.code).toBe(0);
    expect(printed(ended)).toMatchObject({ ...expected, messages: 200 });

    // The import has cancelled its orders and withdrawn its money.
    const headers = { "x-lockstep-key": "dev" };
    const ask = async (path: string) => (await request(`${node.url}/v1/accounts/${path}`, { headers })).body;
    const { accounts } = (await ask("my-accounts")) as { accounts: { accountId: number }[] };
    const { balances } = await ask(`balances?accountId=${accounts.at(-1)!.accountId}`);
    expect(balances).toEqual([]);

    const kept = await importFile(node, join(directory, "messages.csv"), ["--keep-orders"]);
    expect(printed(kept).trades).toBe(printed(ended).trades);
    const full = await importFile(node, join(directory, "messages.csv"), [
      "--check",
      join(directory, "tops.csv"),
    ]);
    expect(full.stderr).toBe(
      "--check needs an empty market, but AAPL-USD has orders: cancel them, or name another one\n",
    );
  });

  test("sends nothing when a line of either file is not understood", async () => {
    const directory = makeDirectory();
    const node = await NodeProcess.startInProcess({ application, args: ["--no-history"] });
    const messages = madeUpMessages(60);
    const good = writeLines(directory, "messages.csv", messages);
    const bad = writeLines(directory, "bad.csv", [...messages, "34200.9,1,900,10,1000000,"]);
    for (const args of [[bad], [good, "--check", bad]] as const) {
      const ended = await importFile(node, args[0], args.slice(1));
      expect(ended).toMatchObject({ code: 1, stdout: "" });
      expect(ended.stderr).toContain("bad.csv: line ");
    }
    const { body } = await request(`${node.url}/v1/exchange/book?marketId=1`, {
      headers: { "x-lockstep-key": "dev" },
    });
    expect(body).toMatchObject({ bids: [], offers: [] });
  });

  test("fails when the book agrees with less than 96.5 % of the rows", async () => {
    const messages = madeUpMessages(60);
    const directory = makeDirectory();
    const node = await NodeProcess.startInProcess({ application, args: ["--no-history"] });
    const ended = await importFile(node, writeLines(directory, "messages.csv", messages), [
      "--check",
      writeLines(directory, "tops.csv", madeUpTops(messages, 10)),
    ]);
    expect(ended.code).toBe(1);
    expect(ended.stderr).toMatch(/^9\d\.\d\d % is below 96.5 %.*\n$/);
  });

  test("through a follower of three ends with the same digest, though its leaders are killed", async () => {
    const messages = madeUpMessages(4_000);
    const path = writeLines(makeDirectory(), "messages.csv", messages);
    const quiet = await importFile(
      await NodeProcess.startInProcess({ application, args: ["--no-history"] }),
      path,
    );
    expect(quiet.code).toBe(0);
    expect(printed(quiet)).toMatchObject({ trades: expectedOf(messages, []).trades, messages: 4_000 });

    const startedMs = performance.now();
    cluster = await ClusterProcesses.start(3, {
      application,
      demo: true,
      args: ["--no-history", LONG_ELECTION_TIMEOUT],
    });
    // The rate makes the import last four starts of all nodes on this machine, during which up to three leaders are
    // killed and restarted.
    const rate = messages.length / (((performance.now() - startedMs) / 1_000) * 4);
    const [near] = await cluster.followers();
    const addresses = [near!, ...cluster.nodeIds.filter((nodeId) => nodeId !== near)];
    const native = ["--client", addresses.map((nodeId) => cluster!.addressOf(nodeId)).join(",")];
    const fromAfar = [...native, "--data", cluster.directoryOf(1), "--rate", rate.toFixed(0)];
    let isOver = false;
    const disturbed = lockstep("import", "lobster", path, "--market", "AAPL-USD", ...fromAfar).finally(
      () => (isOver = true),
    );
    let kills = 0;
    for (; kills < 3; kills++) {
      const enough = (await cluster.commitPosition()) + 200;
      const isFurther = async (): Promise<boolean> => isOver || (await cluster!.commitPosition()) > enough;
      await until(isFurther, `position ${enough} of the import`);
      if (isOver) break; // The machine has become slower since the start was measured.
      const leader = await cluster.leader();
      await cluster.kill(leader);
      await cluster.startNodes(leader);
    }
    const ended = await disturbed;
    expect(ended.stderr).toBe("");
    expect(printed(ended)).toEqual(printed(quiet));
    expect(kills).toBeGreaterThan(0);
    const digests = await cluster.digests();
    expect(new Set(digests.map(({ stateHash, outputDigest }) => stateHash + outputDigest)).size).toBe(1);
  });
});

const hasHour = existsSync(messagesPath) && existsSync(topsPath);
describe.skipIf(!hasHour)(`an hour of AAPL${hasHour ? "" : ` (${missingData(shared)})`}`, () => {
  const messages: string[] = [];
  const tops: string[] = [];
  beforeAll(() => {
    messages.push(...linesOf(messagesPath));
    tops.push(...linesOf(topsPath));
  });

  test("has the naive book's trades, and its share of NASDAQ's rows", async () => {
    const node = await NodeProcess.startInProcess({ application, args: ["--no-history"] });
    const ended = await importFile(node, messagesPath, ["--check", topsPath]);
    const expected = expectedOf(messages, tops);
    expect(ended.stderr).toBe("");
    expect(ended.code).toBe(0);
    expect(printed(ended)).toMatchObject({ ...expected, messages: messages.length });
    expect(expected.agreeing / expected.rows).toBeGreaterThanOrEqual(0.965);
  });
});

function importFile(node: NodeProcess, path: string, args: string[] = []): Promise<Ended> {
  return lockstep("import", "lobster", path, "--market", "AAPL-USD", ...node.native, ...args);
}

/** Parses the output of an import, without its duration. */
function printed({ stdout }: Ended) {
  const find = (pattern: RegExp) => pattern.exec(stdout)?.slice(1).map(Number) ?? [];
  const [commands, rejected] = find(/^commands +(\d+), (\d+) of them rejected$/m);
  const [agreeing, rows] = find(/^agreement +(\d+) of (\d+) /m);
  return {
    messages: find(/^messages +(\d+)$/m)[0],
    commands,
    rejected,
    trades: find(/^trades +(\d+)$/m)[0],
    agreeing,
    rows,
    digest: /^digest +([0-9a-f]{64})$/m.exec(stdout)?.[1],
  };
}

function linesOf(path: string): string[] {
  return gunzipSync(readFileSync(path))
    .toString("latin1")
    .split("\n")
    .filter((line) => line !== "");
}
