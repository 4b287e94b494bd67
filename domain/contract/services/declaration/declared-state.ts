import type { ArrayCopier, StateReader, StateWriter, WriteDigests, WrittenPart } from "../../context.ts";
import type { Fields } from "../../contract.ts";
import {
  FieldList,
  orderOf,
  StoredEntity,
  type StoredField,
  type StoredFields,
  storedAs,
} from "../state/stored-entity.ts";
import { partOf, type StatePart, StoredState, wants } from "../state/stored-state.ts";
import type { AnyDeclaration, AnyTable } from "./any-declaration.ts";
import {
  defaultOf,
  defaultOfForm,
  type Enums,
  storedFieldOf,
  valueCheck,
  versionedCheck,
} from "./field-values.ts";
import type { Numbers, PartNumber, PartNumbers } from "./numbers.ts";
import { storedName } from "./renames.ts";
import { type Row, RowType } from "./row-type.ts";
import { type RowLists, Rows } from "./rows.ts";
import { WAITING_HANDLERS } from "./waiting-handlers.ts";
import { hashOf, recordIn, RowDigest, weighted } from "./write-digests.ts";

/** State of a service that is declared by its fields. */
export class DeclaredState {
  /** Tables by name. */
  readonly tables: Readonly<Record<string, Rows>>;
  /** Values and tables by name, as handlers see them. */
  values: Readonly<Row>;
  /** Version in which the running handler writes. */
  version = 0;
  /** Digests of the timers and effects by name. The cluster keeps these for the service. */
  readonly messageDigests: ReadonlyMap<string, RowDigest>;
  private readonly type: RowType;
  private readonly valuesDigest: RowDigest;
  private readonly tableDigests: readonly { readonly table: Rows; readonly digest: RowDigest }[];
  private readonly stateParts: readonly WrittenPart[];
  /**
   * The part of `digest` that comes from a loaded snapshot, and not from changes since then. It takes a pass over all rows, so it is
   * undefined until `digest` is first read. The thread that verifies snapshots never reads it.
   */
  private loadedDigest: number | undefined = 0;
  private readonly allTables: readonly Rows[];
  private readonly stored: StoredState<DeclaredState>;
  /** Values before the current command; undefined until its handler reads `draft`. */
  private before: Readonly<Row> | undefined;

  constructor(
    readonly declaration: AnyDeclaration,
    readonly numbers: Numbers,
  ) {
    const { state, timers, effects, enums = {} } = declaration;
    const { state: places, schemaId, strictSince } = numbers;
    this.tables = Object.fromEntries(
      Object.entries(places).flatMap(([name, { form, fields = {}, since = 0 }]): [string, Rows][] => {
        if (!isTable(form)) return [];
        const declared = state[name] as AnyTable | undefined;
        const type = new RowType(name, declared?.fields ?? {}, fields, enums, {}, strictSince);
        const keyField = declared && { ...declared.key, optional: false };
        const fits = keyField && versionedCheck(keyField, places[name]!, (field) => valueCheck(field, enums));
        const isKey = fits && ((value: unknown): boolean => fits(value, this.version));
        return [[name, new Rows(type, since, isKey, declared?.indexes)]];
      }),
    );
    this.allTables = Object.values(this.tables);
    const record = { path: declaration.name, place: `${schemaId}`, fields: state, places };
    this.valuesDigest = new RowDigest(record, enums);
    this.tableDigests = Object.entries(this.tables).flatMap(([name, table]) =>
      // Waiting handlers are left out: they store the arguments of hooks, which differ between builds. Their writes count when they run.
      name in state && name !== WAITING_HANDLERS
        ? [{ table, digest: new RowDigest(recordIn(record, name), enums) }]
        : [],
    );
    this.stateParts = [this.valuesDigest, ...this.tableDigests.map(({ digest }) => digest)].flatMap(
      ({ parts }) => parts,
    );
    this.messageDigests = new Map(
      Object.entries({ ...timers, ...effects }).map(([name, { fields = {} }]) => {
        const { id, fields: own } = numbers.messages[name]!;
        const message = {
          path: `${declaration.name}.${name}`,
          place: `${schemaId}.${id}`,
          fields,
          places: own,
        };
        return [name, new RowDigest(message, enums)];
      }),
    );
    this.type = new RowType("state", state as Fields, places, enums, this.tables, strictSince);
    this.values = Object.freeze(this.type.complete({}));
    this.stored = new StoredState(storedParts(places, state, enums));
  }

  /** State that the handler of a command may change, until `keep` or `drop`. */
  get draft(): Row {
    if (this.before === undefined) {
      this.before = this.values;
      this.values = this.type.draft(this.values);
    }
    return this.values as Row;
  }

  /** Lets a query read the state. */
  read<Answer>(answer: (state: Readonly<Row>) => Answer): Answer {
    for (const table of this.allTables) table.isReading = true;
    try {
      return answer(this.values);
    } finally {
      for (const table of this.allTables) table.isReading = false;
    }
  }

  /** Checks the changes of a command. @throws ContractError for a value that its field cannot hold */
  check(version: number): void {
    if (this.before !== undefined) this.type.check(this.values as Row, this.before, version);
    for (const table of this.allTables) table.check(version);
  }

  /**
   * Drops the copies of the values and of each table, if the command has only read them: that is cheaper than checking and
   * freezing them.
   *
   * @returns true if changes remain
   */
  dropUnchanged(): boolean {
    if (this.type.isUnchanged(this.values, this.before)) {
      this.values = this.before!;
      this.before = undefined;
    }
    let hasChanges = this.before !== undefined;
    for (const table of this.allTables) {
      if (table.isUnchanged) table.drop();
      else hasChanges = true;
    }
    return hasChanges;
  }

  /** Adds the checked changes of a command to the digests. `digest` relies on a call before each `keep` and `checkpoint`. */
  addChanges(writes: Pick<WriteDigests, "add"> = TOTALS_ONLY): void {
    if (this.before !== undefined) this.valuesDigest.add(writes, 0, this.before, this.values);
    for (const { table, digest } of this.tableDigests) table.addChanges(digest, writes);
  }

  get writtenParts(): WrittenPart[] {
    return [...this.stateParts, ...[...this.messageDigests.values()].flatMap(({ parts }) => parts)];
  }

  /**
   * See `Service.stateDigest`. Each change adds the new value's hash and subtracts the old one's, so the sum of all changes is a
   * hash of the state. A node that has loaded a snapshot thus has the digest of one that has applied the whole log, and snapshots
   * need not store it.
   */
  get digest(): number {
    let sum = 0;
    for (const part of this.stateParts) sum = (sum + weighted(part, part.total)) | 0;
    this.loadedDigest ??= (this.digestOfRows() - sum) | 0;
    return (this.loadedDigest + sum) | 0;
  }

  /** Keeps the changes of a command, which are checked. */
  keep(): void {
    for (const table of this.allTables) table.keep();
    if (this.before !== undefined) Object.freeze(this.values);
    this.before = undefined;
  }

  /** Keeps the checked changes so far. The values and rows that the handler holds stay its drafts. */
  checkpoint(): void {
    for (const table of this.allTables) table.checkpoint();
    if (this.before !== undefined) this.before = Object.freeze(this.type.draft(this.values));
  }

  /** Takes back the changes of a command. */
  drop(): void {
    if (this.before !== undefined) this.values = this.before;
    this.before = undefined;
    for (const table of this.allTables) table.drop();
  }

  /** Returns a function that takes back the changes after this call. */
  savepoint(): () => void {
    const values = this.before && this.type.draft(this.values);
    const ofTables = this.allTables.map((table) => table.savepoint());
    return () => {
      this.drop();
      if (values !== undefined) Object.assign(this.draft, values);
      for (const rollBack of ofTables) rollBack();
    };
  }

  /** Returns to the state of a new service. */
  clear(): void {
    for (const table of this.allTables) table.clear();
    this.restore({});
    this.loadedDigest = undefined;
  }

  /** See `Service.forgetDropped`. */
  forgetDropped(): void {
    if (this.numbers.strictSince === undefined) return; // Older builds keep dropped fields, and all nodes must agree.
    this.restore(this.type.withoutDropped(this.values));
    for (const [name, table] of Object.entries(this.tables)) {
      if (!(name in this.declaration.state)) table.clear();
      if (!table.type.hasDropped) continue;
      for (const [rowKey, row] of table.all()) table.restore(rowKey, table.type.withoutDropped(row));
    }
  }

  /** See `Service.buildIndexes`. */
  buildIndexes(): void {
    for (const table of this.allTables) table.buildIndexes();
    void this.digest;
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    this.stored.write(this, writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    this.stored.read(this, reader, version);
    this.loadedDigest = undefined;
  }

  copyState(copy: ArrayCopier): unknown {
    return this.stored.copy(this, copy);
  }

  adoptState(copied: unknown): void {
    this.stored.adopt(this, copied as readonly unknown[]);
  }

  /** Sets the values of a snapshot. */
  restore(values: Row): void {
    this.values = Object.freeze(this.type.restored(values));
  }

  /** Computes `digest` from the whole state, between two commands. */
  private digestOfRows(): number {
    let sum = 0;
    const writes = {
      add: (part: WrittenPart, change: number): void => void (sum = (sum + weighted(part, change)) | 0),
    };
    this.valuesDigest.add(writes, 0, {}, this.values);
    for (const { table, digest } of this.tableDigests) {
      for (const [rowKey, row] of table.all()) digest.add(writes, hashOf(rowKey), undefined, row);
    }
    return sum;
  }
}

const TOTALS_ONLY: Pick<WriteDigests, "add"> = {
  add: (part, change) => void (part.total = (part.total + change) | 0),
};

const isTable = (form: string): boolean => form.startsWith("table");

/** Describes snapshots: the values, then each table. */
function storedParts(
  places: PartNumbers,
  state: AnyDeclaration["state"],
  enums: Enums,
): StatePart<DeclaredState>[] {
  const values = Object.entries(places).filter(([, { form }]) => !isTable(form));
  const tables = Object.entries(places).filter(([, { form }]) => isTable(form));
  const since = Math.min(...values.map(([, value]) => value.since ?? 0));
  const entity = new StoredEntity("state", storedFields(Object.fromEntries(values), state as Fields, enums));
  const ofValues = partOf<DeclaredState, StoredFields>(
    entity,
    ({ values: all }) => [Object.fromEntries(values.map(([name]) => [name, all[name]]))],
    (owner, all) => owner.restore(all),
    { since },
  );
  return [
    ...(values.length === 0 ? [] : [ofValues]),
    ...tables.map(([name, table]) =>
      storedTable(name, table, (state[name] as AnyTable | undefined)?.fields, enums),
    ),
  ];
}

function storedTable(
  name: string,
  part: PartNumber,
  declared: Fields = {},
  enums: Enums,
): StatePart<DeclaredState> {
  const { form, since = 0, fields = {} } = part;
  const isText = form === "table by text";
  const kind = storedName(name, part);
  const stored = new FieldList(storedFields(fields, declared, enums));
  /** Rows that the snapshot's thread has received. It only writes them to the file, so it builds no table of them. */
  let adopted: RowLists | undefined;
  return {
    since,
    write(owner, writer, version) {
      if (!wants(writer, kind)) return;
      const { keys, rows } = adopted ?? owner.tables[name]!.lists();
      const numbers = isText ? (keys as readonly string[]).map(numberOf) : (keys as readonly number[]);
      for (const at of orderOf(numbers)) {
        writer.entity(kind, numbers[at]);
        if (isText) writer.text("key", keys[at] as string);
        stored.write(writer, version, rows[at]);
      }
    },
    read(owner, reader, version) {
      const table = owner.tables[name]!;
      for (let number = reader.entity(kind); number !== undefined; number = reader.entity(kind)) {
        table.restore(isText ? reader.text("key") : number, stored.read(reader, version));
      }
    },
    copy(owner, { isEstimate, later }) {
      if (isEstimate === true) return undefined;
      const copy = owner.tables[name]!.copy(later !== undefined);
      later?.(copy);
      return { keys: copy.keys, rows: copy.rows };
    },
    adopt: (_, copied) => void (adopted = copied as RowLists),
  };
}

function storedFields(places: PartNumbers, declared: Fields, enums: Enums): StoredFields {
  return Object.fromEntries(
    Object.entries(places).map(([name, part]): [string, StoredField<unknown>] => {
      const { form, since, fields = {} } = part;
      const field = declared[name];
      const inner = storedFields(fields, field?.kind === "group" ? field.fields : {}, enums);
      const stored = storedAs(storedName(name, part), storedFieldOf(storedName(name, part), form, inner));
      const fallback = field === undefined ? defaultOfForm(form) : defaultOf(field, enums);
      return [name, since === undefined ? stored : { ...stored, since, fallback }];
    }),
  );
}

/** Hashes a text to 53 bits (FNV-1a, twice), so that a row keeps its number while others come and go. */
function numberOf(text: string): number {
  let [high, low] = [0x811c9dc5, 0x01000193];
  for (let at = 0; at < text.length; at++) {
    high = Math.imul(high ^ text.charCodeAt(at), 0x01000193);
    low = Math.imul(low ^ text.charCodeAt(at), 0x85ebca6b);
  }
  return (high >>> 0) * 2 ** 21 + (low >>> 11);
}
