import { type Client, DatabaseError, escapeIdentifier as quoted, escapeLiteral } from "pg";
import { hash } from "node:crypto";
import type { Report } from "../../../ports/reports.ts";
import type { EventTable, EventTables } from "./event-tables.ts";

/** Its one row says whose events the schema has, how many, and which is the last. */
export const CURSOR_TABLE = "_cursor";

/** Only the owner of a table can add a column. */
const OWNER_ADVICE = "connect as the user who has created it, or use REASSIGN OWNED";
const INVALID_TABLE_DEFINITION = "42P16";

interface Relation {
  readonly name: string;
  readonly comment: string | null;
  readonly mayInsert: boolean;
  /** Types by the column's name. */
  readonly columns: Readonly<Record<string, string>>;
}

export interface SchemaOptions {
  readonly schema: string;
  readonly logId: string;
  readonly tables: EventTables;
  readonly notice: (text: string) => void;
}

export function otherLogAdviceOf(schema: string): string {
  return `To publish this cluster's log from its beginning, set that copy aside: ALTER SCHEMA ${schema} RENAME TO ${schema}_old`;
}

/**
 * Adds the tables, columns and views that the schema lacks, and makes it the connection's default. It drops nothing, so that
 * two builds can write in turn. If nothing is missing, it takes no lock that a reader could hold up.
 *
 * @throws Error if the schema has another log, or cannot take this one's rows
 */
export async function prepareSchema(client: Client, options: SchemaOptions): Promise<void> {
  const { schema, logId, tables } = options;
  await client.query(`SET search_path = ${quoted(schema)}; BEGIN`);
  await client.query("SELECT pg_advisory_xact_lock(hashtext($1))", [`lockstep ${schema}`]);
  await createSchema(client, schema);
  const relations = await relationsOf(client, schema);
  if (!relations.has(CURSOR_TABLE)) {
    if (relations.size > 0) {
      throw new Error(`the schema ${schema} has other tables: choose an empty one with ?schema=NAME`);
    }
    await client.query(`
      CREATE TABLE ${CURSOR_TABLE} (log_id text NOT NULL, event_count bigint NOT NULL, event_position bigint, event_step bigint, time_us bigint);
      INSERT INTO ${CURSOR_TABLE} VALUES (${escapeLiteral(logId)}, 0)`);
  }
  if (relations.get(CURSOR_TABLE)?.mayInsert === false) {
    throw new Error(`permission denied for table ${CURSOR_TABLE}: ${OWNER_ADVICE}`);
  }
  const { rows } = await client.query<{ log_id: string }>(`SELECT log_id FROM ${CURSOR_TABLE}`);
  if (rows[0]?.log_id !== logId) {
    throw new Error(
      `the schema ${schema} has the events of cluster ${rows[0]?.log_id}, and this is cluster ${logId}. ${otherLogAdviceOf(schema)}`,
    );
  }
  const indexes = Object.assign({}, ...tables.reports.map((each) => each.indexes)) as Record<string, string>;
  const changes = tables.all.flatMap((table) =>
    changesOf(table, relations.get(table.name), indexes[table.name]),
  );
  await client.query([`UPDATE ${CURSOR_TABLE} SET event_count = 0 WHERE false`, ...changes].join(";\n"));
  for (const view of tables.reports.flatMap(({ views }) => views)) {
    await replaceView(client, view, relations.get(view.name), options);
  }
  await client.query("COMMIT");
}

async function createSchema(client: Client, schema: string): Promise<void> {
  const { rows } = await client.query<{ encoding: string; mayUse: boolean | null }>(
    `SELECT current_setting('server_encoding') AS encoding,
      (SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = $1) AS "mayUse"`,
    [schema],
  );
  const { encoding, mayUse } = rows[0];
  if (encoding !== "UTF8" && encoding !== "SQL_ASCII") {
    throw new Error(`the database's encoding ${encoding} cannot hold all texts: create it with UTF8`);
  }
  if (mayUse === false) throw new Error(`permission denied for schema ${schema}: ${OWNER_ADVICE}`);
  // `IF NOT EXISTS` would need the right to create schemas, also for one that is there.
  if (mayUse === null) await client.query(`CREATE SCHEMA ${quoted(schema)}`);
}

async function relationsOf(client: Client, schema: string): Promise<Map<string, Relation>> {
  const { rows } = await client.query<Relation>(
    `SELECT relname AS name, obj_description(c.oid, 'pg_class') AS comment, has_table_privilege(c.oid, 'INSERT') AS "mayInsert",
      (SELECT json_object_agg(attname, format_type(atttypid, NULL)) FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0) AS columns
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname = $1 AND relkind IN ('r', 'p', 'v')`,
    [schema],
  );
  return new Map(rows.map((relation) => [relation.name, relation]));
}

function changesOf(table: EventTable, present: Relation | undefined, indexed: string | undefined): string[] {
  const name = quoted(table.name);
  if (present?.mayInsert === false) {
    throw new Error(`permission denied for table ${table.name}: ${OWNER_ADVICE}`);
  }
  const all = [...table.keys, ...table.columns];
  const other = all.find((column) => (present?.columns[column.name] ?? column.type) !== column.type);
  if (other !== undefined) {
    throw new Error(
      `the column ${table.name}.${other.name} must have the type ${other.type}: alter or rename it`,
    );
  }
  const missing = all.filter((column) => present?.columns[column.name] === undefined);
  if (missing.length === 0) return [];
  const definitions = missing.map((column) => `${quoted(column.name)} ${column.type}`);
  const comments = missing.map(
    (column) => `COMMENT ON COLUMN ${name}.${quoted(column.name)} IS ${escapeLiteral(column.doc)}`,
  );
  if (present !== undefined) return [`ALTER TABLE ${name} ADD ${definitions.join(", ADD ")}`, ...comments];
  return [
    `CREATE TABLE ${name} (${definitions.join(", ")})`,
    `COMMENT ON TABLE ${name} IS ${escapeLiteral(table.doc)}`,
    // Rows arrive in the order of time, so this index is tiny, and costs a write next to nothing.
    `CREATE INDEX ON ${name} USING brin (event_time)`,
    ...(indexed === undefined ? [] : [`CREATE INDEX ON ${name} (${quoted(indexed)})`]),
    ...comments,
  ];
}

/** Replaces a view in place, which keeps its grants and the users' views on it. Its comment tells which edition it is. */
async function replaceView(
  client: Client,
  { name, doc, columns, columnDocs, sql }: Report,
  present: Relation | undefined,
  { tables, notice }: SchemaOptions,
): Promise<void> {
  const parts = [sql, ...tables.reports.flatMap(({ moreRows }) => moreRows?.[name] ?? [])];
  const definition = `${quoted(name)} (${columns.map(quoted).join(", ")}) AS (${parts.join(") UNION ALL (")})`;
  const comments = Object.entries(columnDocs).map(
    ([column, text]) => `COMMENT ON COLUMN ${quoted(name)}.${quoted(column)} IS ${escapeLiteral(text)};`,
  );
  const statements = `CREATE OR REPLACE VIEW ${definition}; ${comments.join(" ")}`;
  const comment = `${doc} (${hash("sha256", statements).slice(0, 8)})`;
  if (present?.comment === comment) return;
  try {
    await client.query(`SAVEPOINT view; ${statements}
      COMMENT ON VIEW ${quoted(name)} IS ${escapeLiteral(comment)}`);
  } catch (error) {
    if (!(error instanceof DatabaseError) || error.code !== INVALID_TABLE_DEFINITION) throw error;
    await client.query("ROLLBACK TO view");
    notice(`the view ${name} stays as another build has made it: ${error.message}`);
  }
}
