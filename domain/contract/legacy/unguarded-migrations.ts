import type { Context } from "../context.ts";
import type { AnyDeclaration } from "../services/declaration/any-declaration.ts";
import type { Table } from "../services/declaration/declaration.ts";
import { MIGRATION_TIMER, type Progress } from "../services/declaration/migration-progress.ts";
import type { Numbers } from "../services/declaration/numbers.ts";
import type { Key } from "../services/declaration/rows.ts";
import type { Turn } from "../services/declaration/turn.ts";

const SLICE_ROWS = 256;
const SLICE_STEPS = 8_192;

interface MigrationContext extends Pick<Turn, "now" | "schedule"> {
  readonly state: { readonly pendingMigrations: Table<number, Progress> };
}

/**
 * Runs migrations as releases up to 6 did, for the versions that they have numbered: only in slices, between which handlers see
 * rows as they are. A row that fails stays as it was.
 */
export class UnguardedMigrations {
  private readonly numbered: readonly (readonly [name: string, since: number])[];

  constructor(
    private readonly declaration: AnyDeclaration,
    numbers: Numbers,
    private readonly turn: Turn,
  ) {
    this.numbered = Object.entries(numbers.migrations ?? {});
  }

  onVersionActivated(context: Context): void {
    const due = this.numbered.flatMap(([, since], at) => (since === context.version ? [at] : []));
    if (due.length === 0) return;
    this.update(context, ({ state }) => {
      for (const at of due) state.pendingMigrations.set(at, {});
    });
    this.runSlice(context);
  }

  runSlice(context: Context): void {
    const pending = this.turn.model.tables["pendingMigrations"]!;
    for (
      let left = SLICE_ROWS;
      left > 0 && pending.size > 0 && context.local?.hasRoom(SLICE_STEPS) !== false;
      left--
    ) {
      const [[at, progress]] = this.turn.model.read(() => pending.range({}, { limit: 1 }));
      this.runRow(at as number, progress as unknown as Progress, context);
    }
    if (pending.size > 0) this.update(context, ({ schedule, now }) => schedule(MIGRATION_TIMER, now, 0));
  }

  private runRow(at: number, { cursor, rows }: Progress, context: Context): void {
    const { turn } = this;
    const [name] = this.numbered[at]!;
    const migration = this.declaration.migrations?.[name];
    const migrated = turn.model.tables[migration?.table ?? ""];
    const gt = cursor === "" ? undefined : (JSON.parse(cursor) as Key);
    const key = turn.model.read(() => migrated?.range({ gt }, { limit: 1 }).at(0)?.[0]);
    if (migration !== undefined && (migrated === undefined || key !== undefined)) {
      const subject = migrated === undefined ? {} : { key, row: migrated.get(key!) };
      turn.run(name, migration.handle, subject, context, undefined);
    }
    this.update(context, ({ state: { pendingMigrations } }) => {
      if (key === undefined) pendingMigrations.delete(at);
      else pendingMigrations.set(at, { cursor: JSON.stringify(key), rows: rows + 1 });
    });
  }

  private update(context: Context, change: (context: MigrationContext) => void): void {
    this.turn.run(
      MIGRATION_TIMER,
      (_, own) => change(own as MigrationContext) as undefined,
      {},
      context,
      undefined,
    );
  }
}
