import type { Context } from "../../context.ts";
import type { AnyHandler } from "./any-declaration.ts";
import { Refusal } from "./declaration.ts";
import { contextWith, type Migration, MigrationGuard, type Need, ONCE } from "./migration-guard.ts";
import { MIGRATION_TIMER, MigrationProgress, RowStatus } from "./migration-progress.ts";
import { refuseAsync } from "./refuse-async.ts";
import type { Key } from "./rows.ts";
import type { Turn } from "./turn.ts";

/** Events of a position from which no further row begins, so that each has room to `commit`. */
const STEPS_MAX = 8_192;
/** Generations of after-hooks from which no row begins, for the same reason. */
const DEPTH_MAX = 4;
/** Calls of a handler after which all migrations are finished for it: each call repeats the work of those before. */
const CALLS_MAX = 64;
const KEYS_PER_LOOKUP = 256;
/** Part of a row's cost that the cursor spends on one that has passed. It must outrun the commands that add rows. */
const PASSED_ROW_COST = 1 / 16;

/** Occasion on which rows are migrated. */
export interface Occasion {
  readonly context: Context;
  readonly version: number;
  /**
   * True in a query, or in the middle of a product's command. Changes are then left pending, and a migration can use nothing
   * that lies outside the service. Otherwise each row is a transaction of its own.
   */
  readonly isTentative: boolean;
  /** True if the changes will be dropped, so that a migration's commands can be left out. It must not need their replies. */
  readonly isPreview?: boolean;
  rowsLeft: number;
}

type Contexts = Readonly<Record<"lasting" | "tentative" | "preview", object>>;

/** Migrates rows: those that a handler needs, or the next ones in order. */
export class MigrationRunner {
  readonly migrations: readonly Migration[];
  readonly progress: MigrationProgress;
  private contexts: Contexts | undefined;
  /** Migration whose handler was called last. Handlers never run within each other. */
  private running!: { readonly at: number; readonly guard: MigrationGuard };

  constructor(private readonly turn: Turn) {
    const { declaration, numbers, tables } = turn.model;
    this.progress = new MigrationProgress(tables);
    this.migrations = Object.entries(numbers.migrations!).map(([name, since], at) => {
      const { table = "", handle } = declaration.migrations?.[name] ?? {};
      return { at, name, since, table: tables[table], handle };
    });
  }

  /**
   * Calls a handler until it has run without reaching a row that is due.
   *
   * @param before see `MigrationGuard`
   * @returns what it waits for, if it has not run. On a tentative occasion, the caller must then take back all changes
   */
  attempt(call: (guard: MigrationGuard) => void, before: number, occasion: Occasion): Need | undefined {
    for (let calls = 1; ; calls++) {
      const guard = new MigrationGuard(this.migrations, this.progress, this.turn, before);
      // A tentative migration that lacks something is given up, so it needs no savepoint of its own.
      const rollBack = occasion.isTentative && before === Infinity ? this.turn.savepoint() : undefined;
      try {
        call(guard);
      } catch (error) {
        if (guard.need === undefined) throw error;
      }
      if (guard.need === undefined) return undefined;
      if (occasion.isTentative && rollBack === undefined) return guard.need;
      rollBack?.();
      const need: Need =
        calls < CALLS_MAX || guard.need.kind === "repair" ? guard.need : { kind: "migrations", before };
      if (!this.meet(need, occasion)) return need;
    }
  }

  /** @returns false if the occasion does not allow it */
  meet(need: Need, occasion: Occasion): boolean {
    if (need.kind === "repair") return false;
    if (need.kind === "migrations") {
      return this.rowsBefore(need.before) <= occasion.rowsLeft && this.runBefore(need.before, occasion);
    }
    const migrations = this.migrations.filter(({ at, table }) => table === need.table && at < need.before);
    return migrations.every((migration) => {
      const keys = need.keys.filter((key) => this.progress.statusOf(migration.at, key) === RowStatus.Due);
      return keys.length <= occasion.rowsLeft && this.runRows(migration, keys, false, occasion);
    });
  }

  /** Runs the migrations before an index, one after another. @returns false if the occasion has ended first */
  runBefore(before: number, occasion: Occasion): boolean {
    const { progress } = this;
    for (let at = progress.firstUnfinished; at < before; at = progress.firstUnfinished) {
      const migration = this.migrations[at]!;
      const reopened = progress.rowsWith(RowStatus.Due, at, KEYS_PER_LOOKUP).map(({ key }) => key);
      const keys = reopened.length > 0 ? reopened : this.keysAfterCursor(migration);
      if (keys.length === 0) this.update(() => progress.end(at), occasion);
      else if (!this.runRows(migration, keys, reopened.length === 0, occasion)) return false;
    }
    return true;
  }

  /** Changes the tables of the migrations themselves. */
  update(change: () => void, occasion: Occasion): void {
    this.call(MIGRATION_TIMER, change as AnyHandler, occasion);
  }

  hasRoom({ context: { local, writes }, rowsLeft }: Occasion): boolean {
    // A query sends nothing, and a hook without a limit of rows cannot wait.
    if (local === undefined || writes === undefined || rowsLeft === Infinity) return rowsLeft > 0;
    return rowsLeft > 0 && local.hasRoom(STEPS_MAX) && local.depth < DEPTH_MAX;
  }

  private rowsBefore(before: number): number {
    return this.migrations.slice(0, before).reduce((sum, { at, table }) => {
      const visited = this.progress.of(at)?.rows ?? Infinity;
      return sum + Math.max(0, (table?.size ?? 1) - visited);
    }, 0);
  }

  private keysAfterCursor({ at, table }: Migration): Key[] {
    const gt = this.progress.cursorOf(at);
    return table?.rangeKeys({ gt }, { limit: KEYS_PER_LOOKUP }) ?? (gt === undefined ? [ONCE] : []);
  }

  /** @param movesCursor true for the keys that follow the cursor */
  private runRows(migration: Migration, keys: Key[], movesCursor: boolean, occasion: Occasion): boolean {
    const { progress } = this;
    const hasRun = keys.every((key) => {
      if (!this.hasRoom(occasion)) return false;
      const record = (status: RowStatus): void => {
        if (movesCursor) progress.advance(migration.at, key);
        progress.set(migration.at, key, status);
      };
      return this.runRow(migration, key, record, occasion);
    });
    if (!hasRun || !occasion.isTentative) return hasRun;
    try {
      this.turn.check();
      return true;
    } catch {
      return false; // The row's own transaction finds the bad value again, and reports it.
    }
  }

  private statusBeforeRun({ at, table, handle }: Migration, key: Key): RowStatus {
    const isGone = handle === undefined || (table !== undefined && table.peek(key) === undefined);
    if (isGone) return RowStatus.Passed;
    const status = this.progress.statusOf(at, key);
    if (status !== RowStatus.Due || table === undefined) return status;
    const isBlocked = this.migrations.some(
      (other) =>
        other.at < at && other.table === table && this.progress.statusOf(other.at, key) > RowStatus.Due,
    );
    return isBlocked ? RowStatus.Blocked : status;
  }

  private runRow(
    migration: Migration,
    key: Key,
    record: (status: RowStatus) => void,
    occasion: Occasion,
  ): boolean {
    let failure: RowStatus | undefined;
    const handleOf = (guard: MigrationGuard): AnyHandler => {
      const guarded = guard.around(() => this.migrate(migration, key, guard, occasion));
      return (fields, context) => {
        record(RowStatus.Passed); // First, so that a commit keeps it together with the payment.
        try {
          refuseAsync(guarded(fields, context), "a migration");
          if (!occasion.isTentative) this.turn.check();
          return undefined;
        } catch (error) {
          if (guard.need !== undefined && guard.need.kind !== "repair") throw error;
          const cause = guard.need?.error ?? error;
          guard.need = this.turn.refusal = undefined;
          failure = this.turn.hasCommitted ? RowStatus.Incomplete : RowStatus.Failed;
          if (occasion.isTentative) return undefined;
          throw migration.table === undefined
            ? errorOf(cause)
            : rowError(migration.table.type.path, key, cause);
        }
      };
    };
    const call = (guard: MigrationGuard): void => {
      // The earlier migrations for which it has waited may have deleted the row.
      const status = this.statusBeforeRun(migration, key);
      occasion.rowsLeft -= status === RowStatus.Due ? 1 : PASSED_ROW_COST;
      if (status === RowStatus.Due) this.call(migration.name, handleOf(guard), occasion);
      else this.update(() => record(status), occasion);
    };
    const need = this.attempt(call, migration.at, occasion);
    if (failure === undefined) return need === undefined;
    if (!occasion.isTentative) this.update(() => record(failure!), occasion);
    return !occasion.isTentative;
  }

  private migrate(
    { at, table, handle }: Migration,
    key: Key,
    guard: MigrationGuard,
    { isTentative, isPreview = false }: Occasion,
  ): object | undefined {
    const { turn } = this;
    this.running = { at, guard };
    this.contexts ??= this.newContexts();
    guard.passBarriers();
    const answer = handle!(
      table === undefined ? {} : { key, row: table.get(key) },
      this.contexts[isPreview ? "preview" : isTentative ? "tentative" : "lasting"],
    );
    // oxlint-disable-next-line typescript/only-throw-error -- The handler has caught its own rejection.
    if (turn.refusal !== undefined) throw turn.refusal;
    return answer;
  }

  /** A migration has the context of a timer, whoever has touched the row. */
  private newContexts(): Contexts {
    const wait = (): never => this.running.guard.stop({ kind: "migrations", before: this.running.at + 1 });
    const leaveOut = (): object => new Proxy({}, { get: wait });
    // Only a migration that keeps to its row may overtake earlier ones: it could read what they have yet to write.
    const stateOf = (): object => {
      this.running.guard.finishBefore(this.running.at);
      return this.turn.state;
    };
    const lasting = contextWith(this.turn, {
      principalId: 0,
      roles: 0,
      get state(): object {
        return stateOf();
      },
    });
    const preview = contextWith(lasting, { send: leaveOut, commit: leaveOut, nextId: wait, random: wait });
    return { lasting, preview, tentative: contextWith(preview, { send: wait, commit: wait, ask: wait }) };
  }

  private call(name: string, handle: AnyHandler, { context, version, isTentative }: Occasion): void {
    if (isTentative) this.turn.callUnchecked(handle, {}, context, version);
    else this.turn.run(name, handle, {}, context, undefined);
  }
}

function errorOf(thrown: unknown): Error {
  if (thrown instanceof Error) return thrown;
  return new Error(thrown instanceof Refusal ? `rejected with ${thrown.name}` : String(thrown));
}

function rowError(table: string, key: Key, thrown: unknown): Error {
  const cause = errorOf(thrown);
  const error = new Error(`row ${key} of ${table}: ${cause.message}`, { cause });
  return Object.assign(error, { stack: `row ${key} of ${table}: ${cause.stack}` });
}
