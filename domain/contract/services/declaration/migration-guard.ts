import type { AnyHandler } from "./any-declaration.ts";
import { type MigrationProgress, RowStatus } from "./migration-progress.ts";
import type { Key, RowGuard, Rows } from "./rows.ts";
import { Interruption, type Turn } from "./turn.ts";

export interface Migration {
  /** Index in the numbers. */
  readonly at: number;
  readonly name: string;
  readonly since: number;
  /** Undefined if it runs once. It then has one row, `ONCE`. */
  readonly table: Rows | undefined;
  /** Undefined if the declaration no longer has it. */
  readonly handle: AnyHandler | undefined;
}

export const ONCE = "";

/** What a handler needs before it can run. */
export type Need =
  /** These rows must pass the migrations before an index. */
  | { readonly kind: "rows"; readonly before: number; readonly table: Rows; readonly keys: readonly Key[] }
  /** All migrations before an index must end. */
  | { readonly kind: "migrations"; readonly before: number }
  /** An operator must see to a row. */
  | { readonly kind: "repair"; readonly error: Error };

/** Watches one call of a handler, and ends it before it sees a row that is not migrated. */
export class MigrationGuard implements RowGuard {
  /** Why the call was ended. It stays if the handler catches the exception. */
  need: Need | undefined;

  /** @param before the handler sees rows that have passed the migrations before this index: its own, or Infinity */
  constructor(
    private readonly migrations: readonly Migration[],
    private readonly progress: MigrationProgress,
    private readonly turn: Turn,
    private readonly before: number,
  ) {}

  /** Returns the handler under this guard. It throws an Interruption if it can be called again when `need` is met. */
  around(handle: AnyHandler): AnyHandler {
    const { turn } = this;
    return (fields, context) => {
      this.watch(this);
      // A handler cannot be called again after a commit, and nothing tells which rows it will reach then.
      turn.beforeCommit = () => this.finishBefore(this.before);
      try {
        const answer = handle(fields, context);
        if (this.need === undefined) return answer;
      } catch (error) {
        if (this.need === undefined) throw error;
      } finally {
        this.watch(undefined);
        turn.beforeCommit = undefined;
      }
      const { need } = this;
      turn.refusal = undefined;
      if (need.kind !== "repair" || !turn.hasCommitted) throw INTERRUPTION;
      this.need = undefined;
      throw need.error;
    };
  }

  reach(table: Rows, keys: readonly Key[]): void {
    for (const migration of this.migrationsOf(table)) {
      for (const key of keys) {
        const status = this.progress.statusOf(migration.at, key);
        if (status === RowStatus.Due) this.stop({ kind: "rows", before: this.before, table, keys });
        if (status !== RowStatus.Passed) this.stopAtFailure(migration, key);
      }
    }
  }

  scan(table: Rows): void {
    const last = this.migrationsOf(table).findLast(({ at }) => this.progress.hasDueRows(at));
    if (last !== undefined) this.finishBefore(last.at + 1);
  }

  search(table: Rows): void {
    this.scan(table);
    for (const migration of this.migrationsOf(table)) {
      for (const status of [RowStatus.Failed, RowStatus.Incomplete]) {
        const [row] = this.progress.rowsWith(status, migration.at, 1);
        if (row !== undefined) this.stopAtFailure(migration, row.key);
      }
    }
  }

  /** A new row has the form that its writer knows, so only a migration's rows are due, for the later migrations. */
  add(table: Rows, key: Key): void {
    for (const { at, since, table: own } of this.migrations) {
      if (own !== table || since > this.turn.version) continue;
      this.progress.set(at, key, at > this.before ? RowStatus.Due : RowStatus.Passed);
    }
  }

  /** Ends the call while a migration without a table is due: it may change anything. */
  passBarriers(): void {
    const last = this.migrations.findLast(
      ({ at, table, handle }) =>
        at < this.before &&
        table === undefined &&
        handle !== undefined &&
        this.progress.statusOf(at, ONCE) === RowStatus.Due,
    );
    if (last !== undefined) this.finishBefore(last.at + 1);
  }

  /** Ends the call unless the migrations before an index have ended. */
  finishBefore(before: number): void {
    if (this.need !== undefined) throw INTERRUPTION;
    if (this.progress.firstUnfinished < before) this.stop({ kind: "migrations", before });
  }

  stop(need: Need): never {
    this.need ??= need;
    throw INTERRUPTION;
  }

  private stopAtFailure({ name, table }: Migration, key: Key): never {
    const remedy = "fix it behind a version, or send retry-migrations or skip-migration";
    const error = new Error(
      `row ${key} of ${table!.type.path} has failed in the migration ${name}: ${remedy}`,
    );
    return this.stop({ kind: "repair", error });
  }

  private migrationsOf(table: Rows): Migration[] {
    return this.migrations.filter((migration) => migration.table === table && migration.at < this.before);
  }

  private watch(guard: RowGuard | undefined): void {
    for (const { table } of this.migrations) if (table !== undefined) table.guard = guard;
  }
}

/** One for all, because a stack trace would cost more than a row. */
const INTERRUPTION = new Interruption("the handler waits for a migration");

/** Returns a handler's context with other members. */
export function contextWith(context: object, members: object): object {
  return Object.create(context, Object.getOwnPropertyDescriptors(members)) as object;
}
