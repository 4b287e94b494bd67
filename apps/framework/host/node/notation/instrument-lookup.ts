import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { Consistency, Fields } from "@lockstep/gateway/http/field-forms";
import { RejectedError } from "@lockstep/gateway/problem";
import { andThen, type Awaitable, mapAll } from "@lockstep/gateway/requests/awaitable";
import type { EntityLookup } from "./entity-lookup.ts";
import type { ReadableField } from "./readable-fields.ts";
import { type Scope, scopeOf, type UnitSource } from "./unit.ts";

/** A unit with its source in one gateway. */
export interface OpenUnit {
  /** `market` */
  readonly name: string;
  /** `marketId` */
  readonly idField: string;
  readonly source: UnitSource<unknown>;
}

/** The market and the asset of a request. */
export interface Instruments {
  /** One for each unit, in their order. */
  readonly scopes: readonly Scope[];
  /** Rejection of the query for the request's entity. The service itself may still accept the request. */
  readonly rejection: RejectedError | undefined;
}

const NO_FIELDS: Fields = {};

export const isTextOrNumber = (value: unknown): value is string | number =>
  typeof value === "string" || typeof value === "number";

/**
 * Finds the market and the asset of one request. For each, it takes the first of:
 *
 * 1. the symbol or id in the request: `market: "BTC-USD"` or `marketId: 2`
 * 2. if the request has none at all, that of the entity that it names: `orderId: 7`
 * 3. the default: the asset of a cluster that has only one
 *
 * Invariant: a command never waits for the history, which may be seconds behind, or absent. Its lookups ask only the
 * services' state.
 */
export class InstrumentLookup {
  /** True if the request names an entity instead of an instrument. */
  isByEntity = false;
  /** True if it names it by the client's own id, which a later entity can take over. */
  isByClientId = false;
  isEntityMissing = false;
  /** Reply to the query for that entity. */
  #entity: Fields = NO_FIELDS;

  constructor(
    private readonly units: readonly OpenUnit[],
    private readonly entities: EntityLookup,
    private readonly entry: RequestEntry,
    private readonly caller: Caller,
    private readonly consistency: Consistency,
  ) {}

  /** @param references further symbols, such as `baseAsset`. They are read from the cached list, so that must have them */
  ofRequest(given: Fields, references: readonly ReadableField[]): Awaitable<Instruments> {
    if (references.length === 0) return this.#find(given);
    const refreshed = references.map(async ({ name, unit }) => {
      const { source } = this.units.find((each) => each.name === unit!.name)!;
      if (isTextOrNumber(given[name])) await source.named(given[name], this.consistency);
    });
    return Promise.allSettled(refreshed).then(() => this.#find(given)); // The reader rejects what is still unknown.
  }

  /** A row of a list has the instruments of the object around it, unless it names its own. */
  ofRow(row: Fields, outer: Fields, outerInstruments: Instruments): Awaitable<Instruments> {
    const namesItsOwn = this.#namesInstrument(row) || this.entities.haveUnits(this.entry.service, row);
    if (!namesItsOwn) return outerInstruments;
    const inherited = { ...outer };
    for (const { name, idField } of this.units) if (idField in row) delete inherited[name];
    return this.#find({ ...inherited, ...row });
  }

  /** If the client's id has passed to another entity meanwhile, the reply gets no decimals rather than wrong ones. */
  scopesOfReply(reply: Fields, { scopes }: Instruments): readonly Scope[] {
    if (!this.isByClientId) return scopes;
    const isOtherId = (name: string): boolean =>
      name.endsWith("Id") && name in this.#entity && reply[name] !== this.#entity[name];
    return Object.keys(reply).some(isOtherId) ? scopes.map(({ list }) => scopeOf(list, undefined)) : scopes;
  }

  #find(given: Fields): Awaitable<Instruments> {
    if (this.#namesInstrument(given)) return this.#bySymbolOrId(given);
    const { entities, entry } = this;
    const fields = withFirstRows(given);
    const needsEntity = entities.haveUnits(entry.service, fields) && !entities.isAnsweredBy(entry, fields);
    return needsEntity ? this.#byEntity(fields) : this.#bySymbolOrId(NO_FIELDS);
  }

  #bySymbolOrId(fields: Fields, rejection?: RejectedError): Awaitable<Instruments> {
    const resolved = mapAll(this.units, ({ name, idField, source }) => {
      const id = fields[idField];
      const symbolOrId = fields[name] ?? (id === undefined ? undefined : Number(id)); // Parameters of a URL are texts.
      return isTextOrNumber(symbolOrId) ? source.named(symbolOrId, this.consistency) : undefined;
    });
    // The lists come second, because resolving a new symbol reloads its list.
    return andThen(resolved, (instruments) =>
      andThen(
        mapAll(this.units, ({ source }) => source.list()),
        (lists) => ({ scopes: lists.map((list, at) => scopeOf(list, instruments[at])), rejection }),
      ),
    );
  }

  #byEntity(fields: Fields): Awaitable<Instruments> {
    const { entities, caller } = this;
    const { service, kind } = this.entry;
    this.isByEntity = true;
    this.isByClientId ||= entities.haveClientId(service, fields);
    // An order's id never changes its market, so even a replaced leader's state is right about it, and so is the cache.
    const isCacheable = kind === "command" && !this.isByClientId;
    const onFound = (entity: Fields): Awaitable<Instruments> => {
      if (isCacheable) entities.cacheIds(service, fields, caller, entity);
      return this.#bySymbolOrId(entity);
    };
    const fromLeaderState = this.isByClientId ? undefined : entities.unitIdsAtHand(service, fields, caller);
    if (fromLeaderState !== undefined) return onFound(fromLeaderState);
    return entities.unitIdsOf(service, fields, caller, kind === "command").then(
      (entity = NO_FIELDS) => {
        this.#entity = entity;
        return onFound(entity);
      },
      (error: unknown) => {
        if (!(error instanceof RejectedError)) throw error;
        const cached = isCacheable ? entities.cachedIds(service, fields, caller) : undefined;
        if (cached !== undefined) return this.#bySymbolOrId(cached);
        this.isEntityMissing = true;
        return this.#bySymbolOrId(NO_FIELDS, error);
      },
    );
  }

  #namesInstrument(given: Fields): boolean {
    return this.units.some(({ name, idField }) => name in given || idField in given);
  }
}

/** Adds the fields of the first row of each list, which may be the only place that names an entity. */
function withFirstRows(given: Fields): Fields {
  const lists = Object.values(given).filter(Array.isArray);
  return lists.length === 0 ? given : (Object.assign({}, ...lists.map(([row]) => row), given) as Fields);
}
