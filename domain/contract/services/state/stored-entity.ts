import type { StateReader, StateWriter } from "../../context.ts";

/**
 * Field of an entity in snapshots. A list of fields describes the entity once; its type, its writing and its reading follow.
 * The state hash and `lockstep diff` use the same writing.
 *
 *     const lots = new StoredEntity("lot", { lotId: key, title: text, isOpen: flag, bidCount: since(2, number, 0) });
 *     type Lot = StoredIn<typeof lots>;
 *
 *     lots.write(writer, version, this.lots.values());
 *     for (const lot of lots.read(reader, version)) this.lots.set(lot.lotId, lot);
 */
export interface StoredField<Value> {
  write(writer: StateWriter, name: string, value: Value, version: number): void;
  read(reader: StateReader, name: string, version: number): Value;
  /** First version whose snapshots have the field. */
  readonly since?: number;
  /** Value that entities of older snapshots get, or a function of their other fields. */
  readonly fallback?: Fallback<Value>;
  /** Factor of a number that is a part of the entity's key. */
  readonly keyFactor?: number;
}

export type StoredFields = Readonly<Record<string, StoredField<unknown>>>;
type Fallback<Value> = Value | ((older: Readonly<Record<string, unknown>>) => Value);
type ValueOf<Field> = Field extends StoredField<infer Value> ? Value : never;
/** Object with a property for each field. */
export type StateOf<Fields> = { -readonly [Name in keyof Fields]: ValueOf<Fields[Name]> };
/** Type of the entities of a kind. */
export type StoredIn<Entity> = Entity extends StoredEntity<infer Fields> ? StateOf<Fields> : never;
/** The same with lists that may be read-only. */
export type Unchanged<Value> = {
  readonly [Name in keyof Value]: Value[Name] extends readonly (infer Entry)[]
    ? readonly Unchanged<Entry>[]
    : Value[Name];
};

export const number: StoredField<number> = {
  write: (writer, name, value) => writer.number(name, value),
  read: (reader, name) => reader.number(name),
};

export const text: StoredField<string> = {
  write: (writer, name, value) => writer.text(name, value),
  read: (reader, name) => reader.text(name),
};

/** Boolean; 1 or 0 in snapshots. */
export const flag: StoredField<boolean> = {
  write: (writer, name, value) => writer.number(name, value ? 1 : 0),
  read: (reader, name) => reader.number(name) === 1,
};

/** Number of an enum: `phase: oneOf<SalePhase>()`. */
export function oneOf<Value extends number>(): StoredField<Value> {
  return number as StoredField<Value>;
}

/** Number that identifies an entity among those of its kind. An entity without one is the only one. */
export const key: StoredField<number> = { ...number, keyFactor: 1 };

/** First part of a key: the owner of entities whose own `key` is below `partsMax`. */
export function ownerKey(partsMax: number): StoredField<number> {
  return { ...number, keyFactor: partsMax };
}

/** Names the first version whose snapshots have the field, and the value that older data gets. */
export function since<Field extends StoredField<unknown>>(
  version: number,
  field: Field,
  fallback: Fallback<ValueOf<Field>>,
): Field {
  return { ...field, since: version, fallback };
}

/** Gives a field another name in snapshots than its property has. */
export function storedAs<Value>(name: string, field: StoredField<Value>): StoredField<Value> {
  return {
    write: (writer, _name, value, version) => field.write(writer, name, value, version),
    read: (reader, _name, version) => field.read(reader, name, version),
  };
}

/** List of numbers behind their count. */
export function numbers(name: string, countName: string = `${name}Count`): StoredField<number[]> {
  return {
    write(writer, _name, values) {
      writer.number(countName, values.length);
      for (const value of values) writer.number(name, value);
    },
    read: (reader) => Array.from({ length: reader.number(countName) }, () => reader.number(name)),
  };
}

/** List of entries with fields of their own, behind their count. */
export function list<Fields extends StoredFields>(
  countName: string,
  fields: Fields,
): StoredField<StateOf<Fields>[]> {
  const entry = new FieldList(fields);
  return {
    write(writer, _name, entries, version) {
      writer.number(countName, entries.length);
      for (const values of entries) entry.write(writer, version, values as Unchanged<typeof values>);
    },
    read: (reader, _name, version) =>
      Array.from({ length: reader.number(countName) }, () => entry.read(reader, version)),
  };
}

/** Fields in the order in which snapshots have them. */
export class FieldList<Fields extends StoredFields> {
  private readonly fields: readonly (readonly [name: string, field: StoredField<unknown>])[];

  constructor(fields: Fields) {
    this.fields = Object.entries(fields).filter(([, { keyFactor }]) => keyFactor === undefined);
  }

  write(writer: StateWriter, version: number, values: Unchanged<StateOf<Fields>>): void {
    for (const [name, field] of this.fields) {
      if (version >= (field.since ?? 0)) field.write(writer, name, values[name], version);
    }
  }

  read(reader: StateReader, version: number): StateOf<Fields> {
    const values: Record<string, unknown> = {};
    for (const [name, field] of this.fields) {
      const { since = 0, fallback } = field;
      if (version >= since) values[name] = field.read(reader, name, version);
      else values[name] = typeof fallback === "function" ? fallback(values) : fallback;
    }
    return values as StateOf<Fields>;
  }
}

/** Entities of a kind. */
export class StoredEntity<Fields extends StoredFields> {
  readonly kind: string;
  private readonly keys: readonly (readonly [name: string, factor: number])[];
  private readonly fields: FieldList<Fields>;

  constructor(kind: string, fields: Fields) {
    this.kind = kind;
    this.keys = Object.entries(fields).flatMap(([name, { keyFactor }]) =>
      keyFactor === undefined ? [] : [[name, keyFactor] as const],
    );
    this.fields = new FieldList(fields);
  }

  /** Writes entities in the order of their keys. */
  write(writer: StateWriter, version: number, entities: Iterable<Unchanged<StateOf<Fields>>>): void {
    const keyed = Array.from(entities, (entity) => ({ key: this.keyOf(entity), entity }));
    for (const { key, entity } of keyed.sort((a, b) => a.key - b.key)) {
      writer.entity(this.kind, key);
      this.fields.write(writer, version, entity);
    }
  }

  /** Reads the entities that come next, one at a time: the caller may read others between them. */
  *read(reader: StateReader, version: number): Generator<StateOf<Fields>, void> {
    for (let key = reader.entity(this.kind); key !== undefined; key = reader.entity(this.kind)) {
      const parts: Record<string, number> = {};
      let rest = key;
      for (const [name, factor] of this.keys) {
        parts[name] = Math.floor(rest / factor);
        rest %= factor;
      }
      yield { ...parts, ...this.fields.read(reader, version) };
    }
  }

  private keyOf(entity: Readonly<Record<string, unknown>>): number {
    return this.keys.reduce((sum, [name, factor]) => sum + (entity[name] as number) * factor, 0);
  }
}
