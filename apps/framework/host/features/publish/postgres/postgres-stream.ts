import { readFileSync } from "node:fs";
import { finished } from "node:stream/promises";
import { Client, escapeIdentifier as quoted, escapeLiteral } from "pg";
import { from as copyFrom } from "pg-copy-streams";
import { type EventStream, OtherWriterError, type StreamEnd, type TakenEvent } from "../event-publisher.ts";
import { CopyRows } from "./copy-rows.ts";
import type { InstrumentTexts } from "./instrument-texts.ts";
import { connectionStringOf, parsePostgresUrl, schemaOf } from "./postgres-address.ts";
import { CURSOR_TABLE, otherLogAdviceOf, prepareSchema, type SchemaOptions } from "./postgres-schema.ts";

export interface PostgresStreamOptions extends Omit<SchemaOptions, "schema"> {
  readonly url: string;
  /** Read at each connection, so that the password can change without a restart. */
  readonly passwordFile?: string | undefined;
  readonly textsOf: InstrumentTexts;
}

type CursorRow = Readonly<Record<"event_count" | "event_position" | "event_step" | "time_us", string>>;

const CONNECT_MS_MAX = 10_000;
/** Time after which a silent server counts as gone. */
const WORK_MS_MAX = 60_000;
/**
 * A node that hangs in a transaction would keep the others from the cursor. A change of a table that waits for a long query
 * would hold up all later readers.
 */
const LIMITS =
  "SET idle_in_transaction_session_timeout = '20s'; SET statement_timeout = '30s'; SET lock_timeout = '10s'";

/**
 * The tables of events in a schema of PostgreSQL. A transaction adds rows and moves the cursor, and only if the cursor is where
 * the writer has last seen it: so each event is there once, whichever node writes and whichever answer is lost.
 */
export class PostgresStream implements EventStream {
  readonly batchMax: number = 20_000;
  readonly otherLogAdvice: string;
  private readonly url: URL;
  private readonly rows: CopyRows;
  private client: Client | undefined;

  constructor(private readonly options: PostgresStreamOptions) {
    this.url = parsePostgresUrl(options.url);
    this.otherLogAdvice = otherLogAdviceOf(schemaOf(this.url));
    this.rows = new CopyRows(options.tables, options.textsOf);
  }

  end(): Promise<StreamEnd> {
    return this.withClient(async (client) => {
      const { rows } = await client.query<CursorRow>(`SELECT * FROM ${CURSOR_TABLE} WHERE log_id = $1`, [
        this.options.logId,
      ]);
      if (rows.length === 0) throw new Error("another cluster has taken the schema");
      const { event_count: count, event_position: position, event_step: step, time_us: timeUs } = rows[0];
      const last = { position: Number(position), step: Number(step), timeUs: Number(timeUs) };
      return { sequence: Number(count), last: count === "0" ? undefined : last };
    });
  }

  async append(events: readonly TakenEvent[], afterSequence: number): Promise<void> {
    const rows = await this.rows.of(events);
    const { position, step, timeUs } = events.at(-1)!;
    const isWritten = await this.withClient(async (client) => {
      // At a stricter isolation level, the loser of a race would get an error, not an empty result.
      await client.query("BEGIN ISOLATION LEVEL READ COMMITTED");
      const { rowCount } = await client.query(
        `UPDATE ${CURSOR_TABLE} SET event_count = event_count + $1, event_position = $2, event_step = $3, time_us = $4
        WHERE event_count = $5 AND log_id = ${escapeLiteral(this.options.logId)}`,
        [events.length, position, step, timeUs, afterSequence],
      );
      for (const [{ name, keys, columns }, bytes] of rowCount === 1 ? rows : []) {
        const names = [...keys, ...columns].map((column) => quoted(column.name)).join(", ");
        await finished(client.query(copyFrom(`COPY ${quoted(name)} (${names}) FROM STDIN`)).end(bytes));
      }
      await client.query(rowCount === 1 ? "COMMIT" : "ROLLBACK");
      return rowCount === 1;
    });
    if (!isWritten) throw new OtherWriterError();
  }

  async close(): Promise<void> {
    this.drop(this.client);
  }

  /** After any failure the connection is dropped, which ends its transaction. */
  private async withClient<Result>(work: (client: Client) => Promise<Result>): Promise<Result> {
    const isNew = this.client === undefined;
    const client = (this.client ??= this.newClient());
    const broken = Promise.withResolvers<never>();
    const timer = setTimeout(() => broken.reject(new Error("the server does not answer")), WORK_MS_MAX);
    client.on("error", broken.reject);
    const run = async (): Promise<Result> => {
      if (isNew) await this.connect(client);
      return work(client);
    };
    try {
      return await Promise.race([run(), broken.promise]);
    } catch (error) {
      this.drop(client);
      const { host, port, database } = client;
      throw new Error(`PostgreSQL at ${host}:${port}/${database}: ${reasonOf(error as Error)}`, {
        cause: error,
      });
    } finally {
      clearTimeout(timer);
      client.off("error", broken.reject);
    }
  }

  private newClient(): Client {
    const { passwordFile } = this.options;
    const password = passwordFile && readFileSync(passwordFile, "utf8").replace(/\r?\n$/, "");
    const client = new Client({
      connectionString: connectionStringOf(this.url, process.env, password),
      fallback_application_name: "lockstep",
      connectionTimeoutMillis: CONNECT_MS_MAX,
      keepAlive: true,
    });
    // An idle connection that breaks loses nothing: the next request opens another.
    return client.on("error", () => this.drop(client));
  }

  private async connect(client: Client): Promise<void> {
    await client.connect();
    await client.query(`${LIMITS}; SET client_encoding = 'UTF8'`);
    await prepareSchema(client, { ...this.options, schema: schemaOf(this.url) });
  }

  private drop(client: Client | undefined): void {
    if (this.client === client) this.client = undefined;
    client?.connection.stream.destroy();
  }
}

/** Adds what to do where the driver's words do not say it. */
function reasonOf(error: Error): string {
  // Node reports a name with several addresses as one error without a message.
  const { message } = error instanceof AggregateError ? (error.errors[0] as Error) : error;
  if (/client password must be/.test(message)) {
    return "it asks for a password: set --publish-password-file or PGPASSWORD";
  }
  if (/does not support SSL/.test(message)) return "it has no TLS: turn that on, or add ?sslmode=disable";
  if (/self.signed|unable to (verify|get)/.test(message)) {
    return `${message.split(";")[0]}: name its authority with ?sslrootcert=FILE`;
  }
  if (message.startsWith("permission denied for database")) {
    return `${message}: grant CREATE on it, or create the schema for this user`;
  }
  return message;
}
