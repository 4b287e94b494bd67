import { u8, u32, u53, utf8 } from "../../fields.ts";
import type { AnyTable } from "./any-declaration.ts";
import { table } from "./declaration.ts";
import type { Key, Rows } from "./rows.ts";

export const MIGRATION_TIMER = "MigrationSlice";

export interface Progress {
  /** JSON of the last key that it has visited; empty before the first. */
  cursor: string;
  rows: number;
}

/** Where a row stands with one migration. The numbers are stored. */
export const RowStatus = {
  Passed: 0,
  Due: 1,
  /** It has failed in an earlier migration. */
  Blocked: 2,
  Failed: 3,
  /** It has failed after a commit, which another run would repeat. */
  Incomplete: 4,
} as const;
export type RowStatus = (typeof RowStatus)[keyof typeof RowStatus];

/** Migrations are identified by their index in the numbers, which a rename keeps. */
export const pendingMigrations: AnyTable = table(u32("the migration"), {
  cursor: utf8(1_048_576, "last key"),
  rows: u53("rows so far"),
});
export const migrationRows: AnyTable = table(
  utf8(2_097_152, "the migration, and JSON of the row's key"),
  { migration: u32("the migration"), status: u8("a RowStatus") },
  { byStatus: ["status", "migration"] },
);

export interface MigrationRow {
  readonly at: number;
  readonly key: Key;
}

/**
 * Status of every row in every activated migration. A row behind the cursor has passed, and one ahead of it is due:
 * `migrationRows` has only the exceptions. Both tables are ordinary state, so a status is kept or dropped together with the
 * work that it stands for, and snapshots carry it through restarts and elections.
 */
export class MigrationProgress {
  private readonly pending: Rows;
  private readonly exceptions: Rows;

  /** @param tables those of the service, or the `state` of a handler */
  constructor(tables: object) {
    ({ pendingMigrations: this.pending, migrationRows: this.exceptions } = tables as Record<
      "pendingMigrations" | "migrationRows",
      Rows
    >);
  }

  /** True if every row has passed every activated migration. */
  get isComplete(): boolean {
    return this.pending.size === 0 && this.exceptions.size === 0;
  }

  /** First migration that has due rows; Infinity if there is none. */
  get firstUnfinished(): number {
    const [pending = Infinity] = this.pending.rangeKeys({}, { limit: 1 }) as number[];
    return Math.min(pending, this.rowsWith(RowStatus.Due, undefined, 1)[0]?.at ?? Infinity);
  }

  /** Returns undefined unless the migration's cursor is under way. */
  of(at: number): Readonly<Progress> | undefined {
    return this.pending.peek(at) as Progress | undefined;
  }

  hasDueRows(at: number): boolean {
    return this.of(at) !== undefined || this.rowsWith(RowStatus.Due, at, 1).length > 0;
  }

  /** Returns undefined before the first row. */
  cursorOf(at: number): Key | undefined {
    const { cursor = "" } = this.of(at) ?? {};
    return cursor === "" ? undefined : (JSON.parse(cursor) as Key);
  }

  statusOf(at: number, key: Key): RowStatus {
    const status = this.exceptions.peek(idOf(at, key))?.["status"] as RowStatus | undefined;
    return status ?? this.usualStatusOf(at, key);
  }

  /** Lists the exceptions that have a status, in the order of the migrations. @param at undefined for all migrations */
  rowsWith(status: RowStatus, at?: number, limit: number = Infinity): MigrationRow[] {
    const where = at === undefined ? { status } : { status, migration: at };
    return (this.exceptions.findKeys("byStatus", where, { limit }) as string[]).map((id) => ({
      at: Number.parseInt(id),
      key: JSON.parse(id.slice(id.indexOf(" "))) as Key,
    }));
  }

  set(at: number, key: Key, status: RowStatus): void {
    if (status === this.usualStatusOf(at, key)) this.exceptions.delete(idOf(at, key));
    else this.exceptions.set(idOf(at, key), { migration: at, status });
  }

  /** Makes all rows with a status due again. @returns their number */
  reopen(status: RowStatus): number {
    const rows = this.rowsWith(status);
    for (const { at, key } of rows) this.set(at, key, RowStatus.Due);
    return rows.length;
  }

  begin(at: number): void {
    this.pending.set(at, {});
  }

  /** Moves the cursor on to a row, whose status must then be set. */
  advance(at: number, key: Key): void {
    const { cursor, rows } = this.of(at)!;
    const next = JSON.stringify(key);
    if (next !== cursor) this.pending.set(at, { cursor: next, rows: rows + 1 });
  }

  end(at: number): void {
    this.pending.delete(at);
    // The cursor has not met the rows that were deleted ahead of it.
    for (const { key } of this.rowsWith(RowStatus.Passed, at)) this.set(at, key, RowStatus.Passed);
  }

  private usualStatusOf(at: number, key: Key): RowStatus {
    if (this.of(at) === undefined) return RowStatus.Passed;
    const cursor = this.cursorOf(at);
    return cursor === undefined || key > cursor ? RowStatus.Due : RowStatus.Passed;
  }
}

const idOf = (at: number, key: Key): string => `${at} ${JSON.stringify(key)}`;
