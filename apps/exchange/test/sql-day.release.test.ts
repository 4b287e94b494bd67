import { readFileSync } from "node:fs";
import { join } from "node:path";
import { LockstepClient } from "@lockstep/client";
import { TOKEN_PREFIX } from "@lockstep/domain/contract/values/personal";
import { writeAmount } from "@lockstep/gateway/client";
import { EventTables } from "@lockstep/host/features/publish/postgres/event-tables";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { postgresFolder, PostgresServer } from "@lockstep/test-kit/processes/postgres-server";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { Client } from "pg";
import { from as copyFrom } from "pg-copy-streams";
import { finished } from "node:stream/promises";
import { afterEach, expect, test } from "vitest";
import { application } from "../application.ts";
import { ODD_ID, ODD_NAME, SHOW_IDS, VenueDay } from "./venue-day.ts";

afterEach(stopProcesses);

const tables = await EventTables.of(application);
const views = tables.reports.flatMap((reports) => reports.views);

test.skipIf(postgresFolder() === undefined)(
  "after three leader kills, a crash of PostgreSQL and a restore, SQL, CSV and the API agree (needs postgresql)",
  async () => {
    const database = await PostgresServer.start({ settings: ["search_path=lockstep,public"] });
    const args = ["--publish", database.url];
    const cluster = await ClusterProcesses.start(3, { application, demo: true, args });
    const urls = cluster.nodeIds.map((nodeId) => cluster.urlOf(nodeId));
    const day = new VenueDay(new LockstepClient({ urls, key: "dev" }));
    await day.open();
    await day.listAndRetire();
    await day.run(150);
    const backup = makeDirectory();
    await cluster.caughtUp(1);
    await lockstep("backup", "--data", cluster.directoryOf(1), "--into", backup);

    for (let kill = 1; kill <= 3; kill++) {
      const leader = await cluster.leader();
      await day.run(40);
      await Promise.all([day.run(80), cluster.kill(leader)]);
      await cluster.startNodes(leader);
      if (kill !== 2) continue;
      await Promise.all([day.run(60), database.crash()]);
      await until(async () =>
        (await lockstep("status", "--data", cluster.data)).stdout.includes("ECONNREFUSED"),
      );
      await database.startAgain();
    }
    expect(day.applied.size, [...day.applied].join()).toBe(17);
    await expectAgreement(database, day, cluster.data);
    await expectUsersText(database);
    const lostFills = await countOf(database, "fills");
    await cluster.stop();

    const data = join(makeDirectory(), "restored");
    const { stdout } = await lockstep("restore", backup, "--into", data);
    const clusterId = /--cluster (\d+)/.exec(stdout)![1];
    const node = await NodeProcess.start({ application, data, args: [...args, "--cluster", clusterId] });
    day.client = new LockstepClient({ urls: [node.url], key: "dev" });
    expect((await lockstep("effects", "resume", "--data", data)).code).toBe(0);
    await day.run(60);
    await until(() => node.output.includes("has the events of cluster 1,"));
    expect(await countOf(database, "fills")).toBe(lostFills);
    await database.run(/ALTER SCHEMA \w+ RENAME TO \w+/.exec(node.output)![0]);
    await expectAgreement(database, day, data);
    await expectPeriods(database, data);
    expect(await countOf(database, "fills")).toBeLessThan(lostFills);
    expect(await countOf(database, "lockstep_old.fills")).toBe(lostFills);
  },
);

async function countOf(database: PostgresServer, rows: string): Promise<number> {
  return Number((await database.run(`SELECT count(*) FROM ${rows}`))!["count"]);
}

async function expectAgreement(database: PostgresServer, day: VenueDay, data: string): Promise<void> {
  const { client } = day;
  // No timer of an order may change anything during the comparison.
  await until(async () => {
    const lists = await Promise.all(
      day.accountIds.map((accountId) => client.query("exchange.open-orders", { accountId })),
    );
    return lists.every(({ orders }) => orders.every(({ expiresAtUs }) => expiresAtUs === undefined));
  });
  await until(async () =>
    /published: .* lag 0 commands/.test((await lockstep("status", "--data", data)).stdout),
  );

  const events = tables.ofEvents
    .flat()
    .map((table) => `SELECT event_position, event_step FROM ${table!.name}`);
  const counts = await database.run(`
    SELECT count(*) AS rows, count(DISTINCT (event_position, event_step)) AS events, (SELECT event_count FROM _cursor)
    FROM (${events.join(" UNION ALL ")}) e`);
  expect(new Set(Object.values(counts!)).size, JSON.stringify(counts)).toBe(1);

  await expectSums(database, client, day.accountIds);
  for (const { name } of views) await expectSameRows(database, name, data);
}

async function expectPeriods(database: PostgresServer, data: string): Promise<void> {
  const { time } = (await database.run(`
    SELECT to_json(percentile_disc(0.5) WITHIN GROUP (ORDER BY time)) AS time FROM fills`)) as {
    time: string;
  };
  for (const { name } of views) {
    await expectSameRows(database, name, data, ["--from", time], `time >= '${time}'`);
  }
  for (const { name } of views) {
    await expectSameRows(database, name, data, ["--to", time], `time < '${time}'`);
  }
}

async function expectSums(
  database: PostgresServer,
  client: LockstepClient,
  accountIds: number[],
): Promise<void> {
  const { assets } = await client.query("accounts.assets", {});
  const balances: string[] = [];
  for (const asset of assets) {
    for (const { accountId, free, held } of (
      await client.query("accounts.list-holders", { assetId: asset.assetId })
    ).holders) {
      balances.push(`(${accountId}, '${asset.code}', ${writeAmount(asset, free + held)})`);
    }
  }
  const sums =
    "SELECT account_id, asset, sum(change) FROM statement_lines GROUP BY 1, 2 HAVING sum(change) <> 0";
  expect(await differences(database, sums, `VALUES ${balances.join()}`)).toEqual([]);

  const { assetId, payeeAccountId } = await client.query("ticketing.show", { showId: SHOW_IDS[0] });
  const money = assets.find((asset) => asset.assetId === assetId)!;
  const sumOf = async (rows: string): Promise<unknown> => (await database.run(`SELECT ${rows}`))!["sum"];
  const amountOf = (parts: number[]): string =>
    writeAmount(
      money,
      parts.reduce((sum, part) => sum + part),
    );
  for (const accountId of accountIds) {
    const { fills, cursor } = await client.query("exchange.fills", { accountId, pageSize: 1_000 });
    expect(cursor).toBeUndefined();
    expect(await sumOf(`sum(fee) FROM fills WHERE account_id = ${accountId} AND busted_at IS NULL`)).toBe(
      amountOf(fills.map(({ feeAmount, bustedAtUs }) => (bustedAtUs === undefined ? feeAmount : 0))),
    );
  }
  const receipts = await client.query("ticketing.receipt-sums", { accountId: payeeAccountId });
  expect(await sumOf(`sum(amount) FROM receipts WHERE payee_account_id = ${payeeAccountId}`)).toBe(
    amountOf(receipts.sums.map(({ takenAmount, returnedAmount }) => takenAmount - returnedAmount)),
  );
  for (const showId of SHOW_IDS) {
    const { takings, soldCount, refundedCount } = await client.query("ticketing.show-sales", { showId });
    expect(await sumOf(`sum(amount) FROM receipts WHERE show_id = ${showId} AND NOT is_fee`)).toBe(
      amountOf([takings]),
    );
    expect(await countOf(database, `tickets WHERE show_id = ${showId} AND status = 'valid'`)).toBe(
      soldCount - refundedCount,
    );
  }

  // The query of the manual, with today included.
  const [, query] = /```sql\n([^`]+)```/.exec(readFileSync("docs/operating/sql-and-reports.md", "utf8"))!;
  const fees = await database.rows(query.replace("< current_date", "< current_date + 1"));
  expect(fees).toContainEqual({
    market: "ORE-X",
    quote_asset: money.code,
    fees: await sumOf("sum(fee) FROM fills WHERE market = 'ORE-X' AND busted_at IS NULL"),
  });
}

/** Loads an export into a table with the view's columns, and compares the two. */
async function expectSameRows(
  database: PostgresServer,
  view: string,
  data: string,
  period: string[] = [],
  filter = "true",
): Promise<void> {
  const { stdout, stderr } = await lockstep("export", view, "--data", data, ...period);
  expect(stderr).toBe("");
  expect(stdout).not.toMatch(/(^|,)"?=/m);
  const client = new Client(database.url);
  await client.connect();
  await client.query(
    `DROP TABLE IF EXISTS public.csv; CREATE TABLE public.csv AS TABLE ${view} WITH NO DATA`,
  );
  const csv = stdout.replace(/^\uFEFF/, "").replaceAll(/(?<=[,;]"?)'(?=[=-])/g, "");
  await finished(client.query(copyFrom("COPY public.csv FROM STDIN (FORMAT csv, HEADER match)")).end(csv));
  await client.end();
  expect(await countOf(database, "public.csv"), view).toBeGreaterThan(0);
  // CSV does not tell an empty text from none.
  const rows = (table: string): string =>
    `SELECT (SELECT jsonb_object_agg(key, value) FROM jsonb_each(to_jsonb(t)) WHERE value NOT IN ('""', 'null')) FROM ${table} t`;
  expect(await differences(database, `${rows(view)} WHERE ${filter}`, rows("public.csv")), view).toEqual([]);
}

function differences(database: PostgresServer, sql: string, other: string): Promise<object[]> {
  return database.rows(`
    (SELECT 'SQL' AS only_in, * FROM ((${sql}) EXCEPT ALL (${other})) rows LIMIT 3) UNION ALL
    (SELECT 'other', * FROM ((${other}) EXCEPT ALL (${sql})) rows LIMIT 3)`);
}

async function expectUsersText(database: PostgresServer): Promise<void> {
  expect(await database.run(`SELECT show FROM tickets WHERE show_id = ${SHOW_IDS[0]}`)).toEqual({
    show: ODD_NAME + SHOW_IDS[0],
  });
  expect(
    await database.run(
      "SELECT client_order_id, price, quantity FROM orders WHERE market = 'GONE-X' AND side = 'buy'",
    ),
  ).toEqual({
    client_order_id: ODD_ID,
    price: "707.00",
    quantity: "0.07",
  });
  const everything = tables.all.map(({ name }) => `SELECT t::text AS row FROM ${name} t`).join(" UNION ALL ");
  expect(
    await database.rows(
      `SELECT row FROM (${everything}) rows WHERE row ILIKE '%zenobia%' OR strpos(row, '${TOKEN_PREFIX}') > 0`,
    ),
  ).toEqual([]);
}
