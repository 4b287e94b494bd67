import type { StateReader, StateWriter } from "../../context.ts";
import { compiled } from "../declaration/row-functions.ts";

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
    read: (reader) => listOf(reader.number(countName), () => reader.number(name)),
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
    read: (reader, _name, version) => listOf(reader.number(countName), () => entry.read(reader, version)),
  };
}

/**
 * Fields in the order in which snapshots have them. Its loops over the fields are compiled for each version at their first use:
 * reading and setting properties by a name in a variable took most of the time of a large snapshot.
 */
export class FieldList<Fields extends StoredFields> {
  private readonly fields: readonly NamedField[];
  private readonly writers: Write<Unchanged<StateOf<Fields>>>[] = [];
  private readonly readers: Read<StateOf<Fields>>[] = [];

  constructor(fields: Fields) {
    this.fields = Object.entries(fields).filter(([, { keyFactor }]) => keyFactor === undefined);
  }

  write(writer: StateWriter, version: number, values: Unchanged<StateOf<Fields>>): void {
    (this.writers[version] ??= writerOf(this.fields, version))(writer, values);
  }

  read(reader: StateReader, version: number): StateOf<Fields> {
    return (this.readers[version] ??= readerOf(this.fields, version))(reader, 0);
  }
}

/** Entities of a kind. */
export class StoredEntity<Fields extends StoredFields> {
  readonly kind: string;
  private readonly all: readonly NamedField[];
  private readonly keys: readonly (readonly [name: string, factor: number])[];
  private readonly fields: FieldList<Fields>;
  private readonly readers: Read<StateOf<Fields>>[] = [];

  constructor(kind: string, fields: Fields) {
    this.kind = kind;
    this.all = Object.entries(fields);
    this.keys = this.all.flatMap(([name, { keyFactor }]) =>
      keyFactor === undefined ? [] : [[name, keyFactor] as const],
    );
    this.fields = new FieldList(fields);
  }

  /** Writes entities in the order of their keys. */
  write(writer: StateWriter, version: number, entities: Iterable<Unchanged<StateOf<Fields>>>): void {
    const all = [...entities];
    const keys = all.map((entity) => this.keyOf(entity));
    for (const at of orderOf(keys)) {
      writer.entity(this.kind, keys[at]);
      this.fields.write(writer, version, all[at]);
    }
  }

  /** Reads the entities that come next, one at a time: the caller may read others between them. */
  *read(reader: StateReader, version: number): Generator<StateOf<Fields>, void> {
    for (let key = reader.entity(this.kind); key !== undefined; key = reader.entity(this.kind)) {
      yield (this.readers[version] ??= readerOf(this.all, version))(reader, key);
    }
  }

  private keyOf(entity: Readonly<Record<string, unknown>>): number {
    return this.keys.reduce((sum, [name, factor]) => sum + (entity[name] as number) * factor, 0);
  }
}

/** Lists the indexes of keys in the order in which snapshots have their entities. Equal keys keep their order. */
export function orderOf(keys: readonly number[]): number[] {
  const order = keys.map((_, at) => at);
  const isSorted = keys.every((each, at) => at === 0 || keys[at - 1] <= each);
  return isSorted ? order : order.sort((one, other) => keys[one] - keys[other]);
}

type NamedField = readonly [name: string, field: StoredField<unknown>];
type Write<Values> = (writer: StateWriter, values: Values) => void;
type Read<Values> = (reader: StateReader, key: number) => Values;

function writerOf<Values>(fields: readonly NamedField[], version: number): Write<Values> {
  const steps = fields.map(([name, { since = 0 }], at) => {
    const quoted = JSON.stringify(name);
    return version < since ? "" : `field${at}.write(writer, ${quoted}, values[${quoted}], version);`;
  });
  return compiledWith(fields, version, `(writer, values) => { ${steps.join(" ")} }`);
}

/** Makes the function that reads an object with the parts of its key, and then its other fields. */
function readerOf<Values>(fields: readonly NamedField[], version: number): Read<Values> {
  const [ofKey, others]: [string[], string[]] = [[], []];
  const steps = fields.map(([name, { since = 0, fallback, keyFactor }], at) => {
    const quoted = JSON.stringify(name);
    if (keyFactor !== undefined) {
      ofKey.push(`${quoted}: value${at}`);
      return `const value${at} = Math.floor(key / ${keyFactor}); key %= ${keyFactor};`;
    }
    const absent = `field${at}.fallback${typeof fallback === "function" ? `({ ${others.join(", ")} })` : ""}`;
    others.push(`${quoted}: value${at}`);
    return `const value${at} = ${version < since ? absent : `field${at}.read(reader, ${quoted}, version)`};`;
  });
  const result = `{ ${[...ofKey, ...others].join(", ")} }`;
  return compiledWith(fields, version, `(reader, key) => { ${steps.join(" ")} return ${result}; }`);
}

/** @param text function that may use `version`, and each field as `field0`, `field1`, … */
function compiledWith<Compiled>(fields: readonly NamedField[], version: number, text: string): Compiled {
  const names = fields.map((_, at) => `field${at}`);
  const make = compiled<(...given: unknown[]) => Compiled>(["version", ...names].join(", "), text);
  return make(version, ...fields.map(([, field]) => field));
}

/** `Array.from` with a length takes several times as long, which a million short lists notice. */
function listOf<Value>(length: number, read: () => Value): Value[] {
  // oxlint-disable-next-line unicorn/no-new-array -- `push` would leave room for 17 values in each list.
  const values = new Array<Value>(length);
  for (let at = 0; at < length; at++) values[at] = read();
  return values;
}
