import { Role } from "../../context.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { bool, group, optional, u32, u53, utf8 } from "../../fields.ts";
import type { AnyDeclaration, AnyHandler, AnyRequest } from "./any-declaration.ts";
import type { Table } from "./declaration.ts";
import {
  MIGRATION_TIMER,
  MigrationProgress,
  type MigrationRow,
  migrationRows,
  pendingMigrations,
  type Progress,
  RowStatus,
} from "./migration-progress.ts";
import type { Numbers } from "./numbers.ts";
import type { Turn } from "./turn.ts";
import { WAITING_HANDLERS, WaitingHandlers, waitingHandlers } from "./waiting-handlers.ts";

/** Requests that never wait for a migration. */
export const OPERATOR_REQUESTS: ReadonlySet<string> = new Set([
  "PendingMigrations",
  "RetryMigrations",
  "SkipMigration",
]);

/** Parts of a service that only keep the progress of its migrations. */
export const MIGRATION_PARTS: ReadonlySet<string> = new Set([
  "pendingMigrations",
  "migrationRows",
  WAITING_HANDLERS,
  MIGRATION_TIMER,
]);

/** These two keep a reply below its limit. */
const [FAILED_LISTED_MAX, KEY_CHARACTERS_MAX] = [100, 100];

interface MigrationContext extends Pick<Turn, "now" | "schedule"> {
  readonly state: { readonly pendingMigrations: Table<number, Progress> };
}

const rows = u53("rows so far");
const migrationName = utf8(200, "its name");
const rowKey = utf8(4 * KEY_CHARACTERS_MAX, "the row's key; empty for a migration without a table");

/**
 * Adds the tables, the timer and the requests by which a service keeps, shows and repairs the progress of its migrations.
 *
 * @throws ContractError
 */
export function withMigrationParts<Declared extends AnyDeclaration>(
  declaration: Declared,
  known: Numbers,
): Declared {
  const { migrations = {}, state, timers, commands, queries } = declaration;
  const names = Object.keys(numberedMigrations(declaration, known, 0));
  if (names.length === 0) return declaration;
  for (const [name, migration] of Object.entries(migrations)) {
    // The order of the names is stored, and JavaScript would sort those that are numbers.
    if (!/^[A-Za-z]\w*$/.test(name)) {
      throw new ContractError("BAD_CONTRACT", "a migration", name, "a name such as FillTiers");
    }
    if (migration.table === undefined || state[migration.table]?.kind === "table") continue;
    throw new ContractError("BAD_CONTRACT", `${name}.table`, migration.table, "a table of the state");
  }
  const listing = pendingQuery(names);
  const common = {
    ...declaration,
    state: { ...state, pendingMigrations },
    timers: { ...timers, [MIGRATION_TIMER]: { handle: () => undefined } },
    queries: { ...queries, PendingMigrations: listing },
  };
  // The contracts that earlier releases have numbered stay as they are, until they get another migration.
  const isNew = names.length > Object.keys(known.migrations ?? {}).length;
  if (!isNew && known.state["migrationRows"] === undefined) return common;
  return {
    ...common,
    state: { ...common.state, migrationRows, [WAITING_HANDLERS]: waitingHandlers },
    commands: { ...commands, ...repairCommands(names) },
    queries: { ...queries, PendingMigrations: withFailedRows(listing, names) },
  };
}

/** Appends new migrations to those of the numbers. A renamed one keeps its place, and so does not run again. */
export function numberedMigrations(
  { migrations = {} }: AnyDeclaration,
  known: Numbers,
  since: number,
): Record<string, number> {
  const declared = Object.keys(migrations);
  const nameOf = (old: string): string =>
    old in migrations ? old : (declared.find((name) => migrations[name]!.renamedFrom === old) ?? old);
  const all = Object.fromEntries(
    Object.entries(known.migrations ?? {}).map(([name, version]) => [nameOf(name), version]),
  );
  for (const name of declared) all[name] ??= since;
  return all;
}

/** Makes the failed rows due again, and lets the calls that wait for them go on. @returns the number of rows */
export function retryFailedRows(tables: object): number {
  const count = new MigrationProgress(tables).reopen(RowStatus.Failed);
  unblock(tables);
  return count;
}

function unblock(tables: object): void {
  new MigrationProgress(tables).reopen(RowStatus.Blocked);
  new WaitingHandlers(tables).unblock();
}

function pendingQuery(names: readonly string[]): AnyRequest {
  const list = (_: object, { state }: MigrationContext): object => ({
    pending: [...state.pendingMigrations].map(([at, progress]) => ({ ...progress, name: names[at] })),
  });
  return {
    doc: "Lists the activated migrations that have not ended.",
    roles: Role.Operator,
    reply: { pending: group(1_000, "the running one first", { rows, name: migrationName }) },
    handle: list as AnyHandler,
  };
}

function withFailedRows(query: AnyRequest, names: readonly string[]): AnyRequest {
  const list = ({ offset = 0 }: { readonly offset?: number }, { state }: MigrationContext): object => {
    const progress = new MigrationProgress(state);
    const failed = failedRows(progress, names);
    return {
      pending: names.flatMap((name, at) =>
        progress.hasDueRows(at) ? [{ name, rows: progress.of(at)?.rows ?? 0 }] : [],
      ),
      failed: failed
        .slice(offset, offset + FAILED_LISTED_MAX)
        .map(({ name, text, isIncomplete }) => ({ name, key: text, isIncomplete })),
      failedCount: failed.length,
      waitingCount: new WaitingHandlers(state).size,
    };
  };
  return {
    ...query,
    doc: "Lists the activated migrations that have not ended, and the rows that have failed.",
    fields: { offset: optional(u32("failed rows to leave out")) },
    reply: {
      ...query.reply,
      failed: group(FAILED_LISTED_MAX, "rows that no handler can use; the node's log has the causes", {
        isIncomplete: bool("true if it has failed after a commit, and so is never tried again"),
        name: migrationName,
        key: rowKey,
      }),
      failedCount: u53("all failed rows"),
      waitingCount: u53("calls of hooks and outcome handlers that wait"),
    },
    handle: list as AnyHandler,
  };
}

function repairCommands(names: readonly string[]): Record<string, AnyRequest> {
  const retry = (_: object, { state, schedule, now }: MigrationContext): object => {
    schedule(MIGRATION_TIMER, now, 0);
    return { rows: retryFailedRows(state) };
  };
  const skip = (
    { name, key }: Readonly<Record<"name" | "key", string>>,
    { state, schedule, now }: MigrationContext,
  ): object => {
    const progress = new MigrationProgress(state);
    const row = failedRows(progress, names).find((each) => each.name === name && each.text === key);
    if (row === undefined) return { rows: 0 };
    progress.set(row.at, row.key, RowStatus.Passed);
    unblock(state);
    schedule(MIGRATION_TIMER, now, 0);
    return { rows: 1 };
  };
  const common = { roles: Role.Operator, reply: { rows: u53("failed rows that it applies to") } };
  return {
    RetryMigrations: {
      ...common,
      doc: "Tries the failed rows of all migrations again.",
      handle: retry as AnyHandler,
    },
    SkipMigration: {
      ...common,
      doc: "Accepts a failed row as it is: handlers and later migrations then see it.",
      fields: { name: migrationName, key: rowKey },
      handle: skip as AnyHandler,
    },
  };
}

interface FailedRow extends MigrationRow {
  readonly name: string;
  /** The key as operators see it. */
  readonly text: string;
  readonly isIncomplete: boolean;
}

function failedRows(progress: MigrationProgress, names: readonly string[]): FailedRow[] {
  return [RowStatus.Incomplete, RowStatus.Failed].flatMap((status) =>
    progress.rowsWith(status).map(({ at, key }) => ({
      at,
      key,
      name: names[at]!,
      text: Array.from(`${key}`).slice(0, KEY_CHARACTERS_MAX).join(""),
      isIncomplete: status === RowStatus.Incomplete,
    })),
  );
}
