import type { Context } from "../../context.ts";
import { Role } from "../../context.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { group, u32, u53, utf8 } from "../../fields.ts";
import type { AnyDeclaration, AnyHandler } from "./any-declaration.ts";
import { type Table, table } from "./declaration.ts";
import type { Numbers } from "./numbers.ts";
import type { Key } from "./rows.ts";
import type { Turn } from "./turn.ts";

/** Rows after which other commands get their turn. */
const SLICE_ROWS = 256;
/** Events of a position from which a slice ends, so that its next row has room to `commit`. */
const SLICE_STEPS = 8_192;
export const MIGRATION_TIMER = "MigrationSlice";

interface Progress {
  /** JSON of the last key that it has visited; empty before the first. */
  cursor: string;
  rows: number;
}

interface MigrationContext extends Pick<Turn, "now" | "schedule"> {
  /** By the migration's index in the numbers. */
  readonly state: { readonly pendingMigrations: Table<number, Progress> };
}

/**
 * Adds the table, timer and query by which a service keeps and shows the progress of its migrations. As ordinary parts, they
 * are in snapshots, and carry a migration through restarts and elections.
 *
 * @throws ContractError
 */
export function withMigrationParts<Declared extends AnyDeclaration>(
  declaration: Declared,
  known: Numbers,
): Declared {
  const { migrations = {}, state, timers, queries } = declaration;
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
  const rows = u53("rows so far");
  const list = (_: object, context: MigrationContext): object => ({
    pending: [...context.state.pendingMigrations].map(([at, progress]) => ({ ...progress, name: names[at] })),
  });
  return {
    ...declaration,
    state: {
      ...state,
      pendingMigrations: table(u32("the migration"), { cursor: utf8(1_048_576, "last key"), rows }),
    },
    timers: { ...timers, [MIGRATION_TIMER]: { handle: () => undefined } },
    queries: {
      ...queries,
      PendingMigrations: {
        doc: "Lists the activated migrations that have not ended.",
        roles: Role.Operator,
        reply: { pending: group(1_000, "the running one first", { rows, name: utf8(200, "its name") }) },
        handle: list as AnyHandler,
      },
    },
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

/** Runs migrations one after another, in slices. Each row is a transaction of its own, so one that fails stops no other. */
export class Migrations {
  private readonly numbered: readonly (readonly [name: string, since: number])[];

  constructor(
    private readonly declaration: AnyDeclaration,
    numbers: Numbers,
    private readonly turn: Turn,
  ) {
    this.numbered = Object.entries(numbers.migrations ?? {});
    // Sorting all keys at the activation would be the long pause that slices avoid.
    for (const migration of Object.values(declaration.migrations ?? {})) {
      turn.model.tables[migration.table ?? ""]?.keyOrder();
    }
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
