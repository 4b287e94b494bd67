import type { ArrayCopier, StateReader, StateWriter } from "../../context.ts";
import type { StateOf, StoredEntity, StoredFields, Unchanged } from "./stored-entity.ts";

/** Part of a service's state: entities of one kind, or of several that belong together. */
export interface StatePart<Owner> {
  /** First version whose snapshots have the part. */
  readonly since?: number;
  /** First version whose snapshots have another part in its place. */
  readonly until?: number;
  write(owner: Owner, writer: StateWriter, version: number): void;
  read(owner: Owner, reader: StateReader, version: number): void;
  /** Copies the part for another thread: see `Service.copyState`. */
  copy(owner: Owner, copy: ArrayCopier): unknown;
  adopt(owner: Owner, copied: unknown): void;
}

/** Returns false if the entities of these kinds may be left out: `lockstep history` writes the state after every command. */
export function wants({ only }: StateWriter, ...kinds: readonly string[]): boolean {
  return only?.isOfOneKind !== true || kinds.includes(only.kind);
}

/**
 * Keeps entities in snapshots and in the copy for another thread.
 *
 * @param all lists them
 * @param restore puts one into an empty service, in the order of the keys
 */
export function partOf<Owner, Fields extends StoredFields>(
  entity: StoredEntity<Fields>,
  all: (owner: Owner) => Iterable<Unchanged<StateOf<Fields>>>,
  restore: (owner: Owner, one: StateOf<Fields>) => void,
  versions: Pick<StatePart<Owner>, "since" | "until"> = {},
): StatePart<Owner> {
  const restoreAll = (owner: Owner, entities: Iterable<StateOf<Fields>>): void => {
    for (const one of entities) restore(owner, one);
  };
  return {
    ...versions,
    write(owner, writer, version) {
      if (wants(writer, entity.kind)) entity.write(writer, version, all(owner));
    },
    read: (owner, reader, version) => restoreAll(owner, entity.read(reader, version)),
    copy: (owner, { isEstimate }) => (isEstimate === true ? [] : [...all(owner)]),
    adopt: (owner, copied) => restoreAll(owner, copied as StateOf<Fields>[]),
  };
}

/**
 * Like `partOf`, for a map that may be large. The other thread makes the entities, so the map's values must be replaced,
 * never changed. It writes them without restoring them, so no other part may need the map to write or adopt.
 */
export function mapPartOf<Owner extends object, Fields extends StoredFields, Key, Value>(
  entity: StoredEntity<Fields>,
  mapOf: (owner: Owner) => ReadonlyMap<Key, Value>,
  entityOf: (key: Key, value: Value, nth: number) => Unchanged<StateOf<Fields>>,
  restore: (owner: Owner, one: StateOf<Fields>) => void,
  versions: Pick<StatePart<Owner>, "since" | "until"> = {},
): StatePart<Owner> {
  const listsOf = (owner: Owner): [Key[], Value[]] => [[...mapOf(owner).keys()], [...mapOf(owner).values()]];
  const entitiesOf = ([keys, values]: [Key[], Value[]]): Unchanged<StateOf<Fields>>[] =>
    keys.map((each, nth) => entityOf(each, values[nth], nth));
  const adopted = new WeakMap<Owner, [Key[], Value[]]>();
  const all = (owner: Owner): Unchanged<StateOf<Fields>>[] =>
    entitiesOf(adopted.get(owner) ?? listsOf(owner));
  return {
    ...partOf(entity, all, restore, versions),
    copy: (owner, { isEstimate }) => (isEstimate === true ? [] : listsOf(owner)),
    adopt: (owner, copied) => void adopted.set(owner, copied as [Key[], Value[]]),
  };
}

/** Version that has all parts of today. */
const NEWEST = Number.MAX_SAFE_INTEGER;

/** State of a service in parts. Its methods do what the cluster asks of a service. */
export class StoredState<Owner> {
  constructor(private readonly parts: readonly StatePart<Owner>[]) {}

  write(owner: Owner, writer: StateWriter, version: number): void {
    for (const part of this.partsIn(version)) part.write(owner, writer, version);
  }

  read(owner: Owner, reader: StateReader, version: number): void {
    for (const part of this.partsIn(version)) part.read(owner, reader, version);
  }

  copy(owner: Owner, copy: ArrayCopier): readonly unknown[] {
    return this.partsIn(NEWEST).map((part) => part.copy(owner, copy));
  }

  adopt(owner: Owner, copied: readonly unknown[]): void {
    for (const [at, part] of this.partsIn(NEWEST).entries()) part.adopt(owner, copied[at]);
  }

  private partsIn(version: number): readonly StatePart<Owner>[] {
    return this.parts.filter(({ since = 0, until = Infinity }) => version >= since && version < until);
  }
}
