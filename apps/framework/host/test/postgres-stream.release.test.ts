import { appendFileSync, chownSync, chmodSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Fields } from "@lockstep/domain/contract/contract";
import { group, optional, u32, u64, utf8 } from "@lockstep/domain/contract/fields";
import { makeDeposits } from "@lockstep/test-kit/processes/deposits";
import { makeCertificate } from "@lockstep/test-kit/processes/load-balancer";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { postgresFolder, PostgresServer } from "@lockstep/test-kit/processes/postgres-server";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { OtherWriterError } from "../features/publish/event-publisher.ts";
import { PostgresStream, type PostgresStreamOptions } from "../features/publish/postgres/postgres-stream.ts";
import { notedEvent, tablesOfNotes } from "./noted-events.ts";

const PASSWORD = "p@ss w/rd#%";
const TEXT = { text: utf8(99, "a text") };

describe.skipIf(postgresFolder() === undefined)("with PostgreSQL (needs postgresql)", () => {
  let database: PostgresServer;
  let authority: string;

  beforeAll(async () => {
    database = await PostgresServer.start();
    const { data } = database;
    makeCertificate(data);
    authority = join(data, "site.pem");
    chownSync(join(data, "site.key"), statSync(data).uid, statSync(data).gid);
    chmodSync(join(data, "site.key"), 0o600);
    appendFileSync(
      join(data, "postgresql.conf"),
      "ssl = on\nssl_cert_file = 'site.pem'\nssl_key_file = 'site.key'\n",
    );
    writeFileSync(
      join(data, "pg_hba.conf"),
      "host all postgres all trust\nhostssl all writer all scram-sha-256\n",
    );
    await database.run(`CREATE USER writer PASSWORD '${PASSWORD}'; CREATE SCHEMA own AUTHORIZATION writer`);
    await database.stop();
    await database.startAgain();
  });
  afterAll(stopProcesses);

  async function open(
    schema: string,
    fields: Fields,
    more: Partial<PostgresStreamOptions> = {},
  ): Promise<PostgresStream> {
    const options = {
      url: `${database.url}?schema=${schema}`,
      logId: "1",
      notice() {},
      textsOf: async () => [],
    };
    const stream = new PostgresStream({ ...options, tables: await tablesOfNotes(fields), ...more });
    onTestFinished(() => stream.close());
    return stream;
  }

  test("of two writers at one cursor, one writes", async () => {
    const streams = [await open("race", TEXT), await open("race", TEXT)];
    await Promise.all(streams.map((stream) => stream.end()));
    const results = await Promise.allSettled(
      streams.map((stream) => stream.append([notedEvent(7, { text: "a" })], 0)),
    );
    expect(results.filter(({ status }) => status === "rejected")).toEqual([
      { status: "rejected", reason: new OtherWriterError() },
    ]);
    expect(await database.rows("SELECT text FROM race.notes_noted")).toEqual([{ text: "a" }]);
    expect(await streams[0].end()).toEqual({ sequence: 1, last: { position: 7, step: 0, timeUs: 7 } });
  });

  test("a row that the database refuses takes the cursor and the other tables' rows back", async () => {
    const stream = await open("whole", { parts: group(3, "parts", TEXT) });
    await stream.end();
    await database.run("ALTER TABLE whole.notes_noted_parts ADD CHECK (text <> 'no')");
    await expect(stream.append([notedEvent(1, { parts: [{ text: "no" }] })], 0)).rejects.toThrow(
      "violates check",
    );
    expect(await database.rows("SELECT * FROM whole.notes_noted")).toEqual([]);
    expect((await stream.end()).sequence).toBe(0);
  });

  test("any text stays one value, a new field adds a column, and the earlier build can still write", async () => {
    const texts = ["\\N", "\\.", "a\tb\r\n\\.\n'); --", "", "🎭", "nul\0"];
    const earlier = await open("grows", TEXT);
    await earlier.append(
      texts.map((text, at) => notedEvent(at, { text })),
      0,
    );
    const later = await open("grows", { ...TEXT, select: optional(u64("a large number")) });
    await later.append([notedEvent(6, { text: "new", select: "18446744073709551614" })], 6);
    await earlier.append([notedEvent(7, { text: "old" })], 7);
    expect(
      await database.rows('SELECT text, "select" FROM grows.notes_noted ORDER BY event_position'),
    ).toEqual([
      ...texts.map((text) => ({ text: text.replace("\0", "\uFFFD"), select: null })),
      { text: "new", select: "18446744073709551614" },
      { text: "old", select: null },
    ]);
    await expect((await open("grows", { text: u32("a number now") })).end()).rejects.toThrow(
      "notes_noted.text must have the type bigint",
    );
  });

  test("what keeps it from writing is named before the first event", async () => {
    const passwordFile = join(makeDirectory(), "password");
    const login = async (
      path: string,
      more: Partial<PostgresStreamOptions> = { passwordFile },
    ): Promise<unknown> =>
      (await open("", TEXT, { url: `postgres://writer@127.0.0.1:${database.port}/${path}`, ...more })).end();
    const tls = `sslrootcert=${authority}`;
    writeFileSync(passwordFile, "wrong\n");
    await expect(login(`postgres?${tls}`)).rejects.toThrow(
      'password authentication failed for user "writer"',
    );
    await expect(login(`postgres?${tls}`, {})).rejects.toThrow("set --publish-password-file or PGPASSWORD");
    writeFileSync(passwordFile, `${PASSWORD}\n`);
    await expect(login("postgres?sslmode=verify-full")).rejects.toThrow(
      "name its authority with ?sslrootcert=FILE",
    );
    await expect(login(`venue?${tls}`)).rejects.toThrow('database "venue" does not exist');
    await expect(login(`postgres?${tls}`)).rejects.toThrow(
      "permission denied for database postgres: grant CREATE",
    );
    await expect(login(`postgres?${tls}&schema=own`)).resolves.toEqual({ sequence: 0, last: undefined });
    await expect(login(`postgres?${tls}&schema=own`, { passwordFile, logId: "2" })).rejects.toThrow(
      "has the events of cluster 1, and this is cluster 2",
    );
    await database.run(
      "REVOKE INSERT ON own.notes_noted FROM writer; CREATE SCHEMA used; CREATE TABLE used.orders ()",
    );
    await expect(login(`postgres?${tls}&schema=own`)).rejects.toThrow(
      "permission denied for table notes_noted",
    );
    await expect((await open("used", TEXT)).end()).rejects.toThrow("the schema used has other tables");
  });

  test("a cluster whose data was wiped adds nothing to the earlier copy, and shows its lag", async () => {
    await database.run("CREATE SCHEMA bank AUTHORIZATION writer");
    const login = `writer:${encodeURIComponent(PASSWORD)}@127.0.0.1:${database.port}`;
    const args = ["--publish", `postgres://${login}/postgres?schema=bank&sslrootcert=${authority}`];
    const status = async ({ native }: NodeProcess): Promise<string> =>
      (await lockstep("status", ...native)).stdout;
    const changes = async (): Promise<unknown[]> =>
      (await database.rows("SELECT change FROM bank.statement_lines ORDER BY change")).map(
        (row) => row["change"],
      );
    const first = await NodeProcess.start({ args });
    await makeDeposits(first, [1, 2]);
    await until(async () => /published: .* lag 0 commands/.test(await status(first)));
    await first.terminate();

    const second = await NodeProcess.start({ args });
    await makeDeposits(second, [3, 4, 5]);
    await until(async () => (await status(second)).includes("an earlier cluster with the same id"));
    expect(await (await fetch(`${second.url}/metrics`)).text()).toMatch(
      /^lockstep_publish_lag_commands\S* [1-9]/m,
    );
    expect(await changes()).toEqual(["0.01", "0.02", "1000000.00"]);
    await database.run("ALTER SCHEMA bank RENAME TO bank_old; CREATE SCHEMA bank AUTHORIZATION writer");
    await until(async () => /published: .* lag 0 commands/.test(await status(second)));
    expect(await changes()).toEqual(["0.03", "0.04", "0.05", "1000000.00"]);
    expect(first.output + second.output).not.toContain(encodeURIComponent(PASSWORD));
  });
});
