import type { ArrayCopier, GradualCopy, StateReader, StateWriter } from "../context.ts";

export interface RecordedEntity {
  kind: string;
  key: number;
  fields: [name: string, value: number | string][];
}

/** Records state as a list of entities, which tests compare, alter and read back. */
export class StateRecorder implements StateWriter {
  readonly entities: RecordedEntity[] = [];

  entity(kind: string, key: number): void {
    const last = this.entities.at(-1);
    if (last?.kind === kind && last.key >= key) throw new Error(`${kind} ${key} comes after ${last.key}`);
    if (last?.kind !== kind && this.entities.some((other) => other.kind === kind)) {
      throw new Error(`${kind} ${key} is apart from the others of its kind`);
    }
    this.entities.push({ kind, key, fields: [] });
  }

  number(name: string, value: number): void {
    if (!Number.isSafeInteger(value)) throw new Error(`${name} is ${value}`);
    this.entities.at(-1)?.fields.push([name, value]);
  }

  text(name: string, value: string): void {
    this.entities.at(-1)?.fields.push([name, value]);
  }
}

/** Reads a recording back, and throws if the service asks for another field than the next one. */
export class StateReplayer implements StateReader {
  private at = -1;
  private field = 0;

  constructor(private readonly entities: readonly RecordedEntity[]) {}

  get isAtEnd(): boolean {
    return this.at === this.entities.length - 1;
  }

  entity(kind: string): number | undefined {
    const next = this.entities[this.at + 1];
    if (next?.kind !== kind) return undefined;
    this.at++;
    this.field = 0;
    return next.key;
  }

  number(name: string): number {
    return this.next(name) as number;
  }

  text(name: string): string {
    return this.next(name) as string;
  }

  private next(name: string): number | string {
    const found = this.entities[this.at]?.fields[this.field++];
    if (found === undefined || found[0] !== name) throw new Error(`${name} asked for, ${found?.[0]} comes`);
    return found[1];
  }
}

/** Version of the snapshots here: the newest one. */
const VERSION = 65_534;

interface Stateful {
  takeSnapshot(writer: StateWriter, version: number): void;
  loadSnapshot(reader: StateReader, version: number): void;
}

/** Records all state of a service; two services are equal if their recordings are. */
export function recordState(service: Stateful, version: number = VERSION): RecordedEntity[] {
  const recorder = new StateRecorder();
  service.takeSnapshot(recorder, version);
  return recorder.entities;
}

export function loadState<S extends Stateful>(
  service: S,
  entities: readonly RecordedEntity[],
  version: number = VERSION,
): S {
  const replayer = new StateReplayer(entities);
  service.loadSnapshot(replayer, version);
  if (!replayer.isAtEnd) throw new Error("the service did not read all of its snapshot");
  return service;
}

/**
 * Records all state of a service as the thread that writes snapshots sees it: through a copy, in a new
 * service.
 */
export function recordCopy(service: Copied, made: Copied): RecordedEntity[] {
  const copied = service.copyState((array, length = array.length) => array.slice(0, length) as typeof array);
  made.adoptState(structuredClone(copied));
  return recordState(made);
}

/** Copy that a test completes in steps between its commands, as a node does. */
export class SteppedCopy {
  /** State at the beginning, which the copy must yield. */
  readonly expected: RecordedEntity[];
  private readonly copied: unknown;
  private readonly gradual: GradualCopy[] = [];
  private unfinished = this.gradual;

  constructor(service: Copied) {
    this.expected = recordState(service);
    const copy: ArrayCopier = (array, length = array.length) => array.slice(0, length) as typeof array;
    const later = (rest: GradualCopy): void => void this.gradual.push(rest);
    this.copied = service.copyState(Object.assign(copy, { later }));
  }

  /** @returns true once the copy is complete */
  step(bytes: number): boolean {
    this.unfinished = this.unfinished.filter((each) => !each.step(bytes));
    return this.unfinished.length === 0;
  }

  /** Records the complete copy in a new service. */
  recordIn(made: Copied): RecordedEntity[] {
    made.adoptState(
      structuredClone(this.copied, { transfer: this.gradual.flatMap(({ buffers }) => buffers) }),
    );
    return recordState(made);
  }
}

interface Copied extends Stateful {
  copyState(copy: ArrayCopier): unknown;
  adoptState(copied: unknown): void;
}

/**
 * Loads a snapshot once for each field of each kind of entity (of its first entity), with that field altered.
 *
 * @param make makes an empty service
 * @returns the altered fields that a snapshot taken afterwards does not show, as "kind.field"
 */
export function fieldsNotInState(make: () => Stateful, entities: readonly RecordedEntity[]): string[] {
  const original = JSON.stringify(entities);
  const missing: string[] = [];
  const kinds = [...new Set(entities.map((entity) => entity.kind))];
  for (const kind of kinds) {
    const at = entities.findIndex((entity) => entity.kind === kind);
    const entity = entities[at]!;
    for (let field = 0; field < entity.fields.length; field++) {
      const altered = structuredClone(entities) as RecordedEntity[];
      const pair = altered[at]!.fields[field]!;
      if (typeof pair[1] === "string") pair[1] += "x";
      else pair[1] += pair[1] === Number.MAX_SAFE_INTEGER ? -1 : 1;
      if (!changes(make, altered, original)) missing.push(`${kind}.${pair[0]}`);
    }
  }
  return missing;
}

/** True if an altered snapshot has an effect: another state, or a refusal to load it. */
function changes(make: () => Stateful, altered: readonly RecordedEntity[], original: string): boolean {
  try {
    return JSON.stringify(recordState(loadState(make(), altered))) !== original;
  } catch {
    return true;
  }
}
