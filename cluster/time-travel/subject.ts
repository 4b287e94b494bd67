import { type Entity, type EntityFilter, idOf, type WhereToLook } from "./entity.ts";

/** Option of `lockstep history` that selects a piece of state, such as one order. */
export interface Subject {
  /** Name of the option: `order` for `--order`. */
  readonly name: string;
  /** Placeholder for its argument: `<id>`. */
  readonly argument: string;
  /** Description for `--help`. */
  readonly description: string;
  /** Returns the entities that the argument selects. @throws RangeError when it selects none */
  entities(text: string): SubjectEntities;
}

export interface SubjectEntities extends WhereToLook {
  /** Services whose handlers can change it; all by default. */
  readonly changedBy?: readonly string[];
  /** Selects by service, kind and key, before the fields are known. */
  readonly isWanted: EntityFilter;
  readonly isOf: (entity: Entity) => boolean;
  /**
   * Field and value by which a reply concerns the subject too: an order that was filled at once was never in the state.
   */
  readonly answer?: { readonly field: string; readonly value: number };
}

/** Selects the entities of one kind with this id: enough for most subjects. */
export function entitiesWithId(service: string, kind: string, text: string): SubjectEntities {
  const id = idFrom(text);
  return {
    services: [service],
    only: { kind, id, isOfOneKind: true },
    isWanted: (_service, each) => each === kind,
    isOf: (entity) => idOf(entity) === id,
  };
}

/** @throws RangeError */
export function idFrom(text: string): number {
  const id = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(id)) return id;
  throw new RangeError(`${text} is not an id: use a whole number`);
}
