import type { Caller } from "@lockstep/gateway/cluster-port";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { parametersToJson } from "@lockstep/gateway/http/parameters";
import { camel, kebab, pascal } from "@lockstep/domain/contract/wire/schema/names";
import { hasPersonalFields } from "@lockstep/domain/contract/wire/schema/personal-rules";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";

/** Least number of entities whose instruments a gateway caches. */
const CACHED_MIN = 50_000;

/**
 * Finds the market or asset of a request that names only an entity, such as an order. `orderId` leads to the query
 * `order` of the same service, whose reply has a `marketId`. It may take several steps: the query `bid` returns a
 * `lotId`, and the query `lot` an `assetId`.
 */
export class EntityLookup {
  readonly #cluster: GatewayCluster;
  /** Queries that return an entity, by path: `exchange.order`. */
  readonly #queries: ReadonlyMap<string, RequestEntry>;
  /** Those that lead to an instrument, by service and by each field that names their entity. */
  readonly #queriesByField = new Map<string, Map<string, RequestEntry>>();
  /** Those that the state answers without the history or the keyring. */
  readonly #answeredByState = new Set<RequestEntry>();
  readonly #idFields: readonly string[];
  /** Instrument ids of the entities that commands have named lately, in two generations. */
  #cache = new Map<string, Fields>();
  #olderCache = new Map<string, Fields>();

  constructor(cluster: GatewayCluster, unitNames: readonly string[]) {
    this.#cluster = cluster;
    this.#idFields = unitNames.map((name) => `${name}Id`);
    const queries = cluster.catalog.requests.filter(({ kind, name, fields }) => {
      return kind === "query" && Object.keys(fields).some((field) => entityNameOf(field) === name);
    });
    this.#queries = new Map(queries.map((query) => [`${query.service}.${query.name}`, query]));
    for (const query of queries.filter((each) => this.#leadsToInstrument(each, []))) {
      const byField = this.#queriesByField.get(query.service) ?? new Map<string, RequestEntry>();
      if (
        !query.isOfHistory &&
        !hasPersonalFields(query.fields) &&
        !hasPersonalFields(query.replies[0].definition.fields)
      ) {
        this.#answeredByState.add(query);
      }
      const entity = query.name.split("-").map(pascal).join("");
      this.#queriesByField.set(
        query.service,
        byField.set(`${camel(entity)}Id`, query).set(`client${entity}Id`, query),
      );
    }
  }

  /** Returns true if the fields name an entity that has an instrument. */
  haveUnits(service: string, fields: Fields): boolean {
    return this.#queryFor(service, fields) !== undefined;
  }

  /** Returns true if they name it by the client's own id. */
  haveClientId(service: string, fields: Fields): boolean {
    return Object.keys(fields).some(
      (field) => field.startsWith("client") && this.#queriesByField.get(service)?.has(field),
    );
  }

  /** True if the request is the query for the entity that it names, and its reply names the instrument. */
  isAnsweredBy(entry: RequestEntry, fields: Fields): boolean {
    return (
      this.#queryFor(entry.service, fields) === entry &&
      this.#hasInstrumentId(entry.replies[0].definition.fields)
    );
  }

  /**
   * @returns fields with the id of an instrument, such as `assetId`; `undefined` if the request names no entity that has
   *   one, or only the history could tell and is to be skipped
   * @throws RejectedError if there is no such entity
   */
  async unitIdsOf(
    service: string,
    fields: Fields,
    caller: Caller,
    skipsHistory = false,
  ): Promise<Fields | undefined> {
    const query = this.#queryFor(service, fields);
    if (query === undefined || (skipsHistory && query.isOfHistory)) return undefined;
    const { body } = await this.#cluster.query(
      caller,
      `${service}.${query.name}`,
      queryFieldsOf(query, fields),
      { consistency: "linearizable", skipsHistory },
    );
    return this.#hasInstrumentId(body)
      ? body
      : this.unitIdsOf(service, withoutOwnId(body, query.name), caller, skipsHistory);
  }

  /** Caches the instrument ids of a command's entity. The command may end it, and a retry must be converted alike. */
  cacheIds(service: string, fields: Fields, caller: Caller, entity: Fields): void {
    if (this.#cache.size >= CACHED_MIN) {
      [this.#olderCache, this.#cache] = [this.#cache, new Map<string, Fields>()];
    }
    const ids: Record<string, unknown> = {};
    for (const name of this.#idFields) if (entity[name] !== undefined) ids[name] = entity[name];
    this.#cache.set(this.#keyOf(service, fields, caller), ids);
  }

  cachedIds(service: string, fields: Fields, caller: Caller): Fields | undefined {
    const key = this.#keyOf(service, fields, caller);
    return this.#cache.get(key) ?? this.#olderCache.get(key);
  }

  /** Has the principal, because only a caller who could see the entity may learn its instruments. */
  #keyOf(service: string, fields: Fields, { principalId }: Caller): string {
    const query = this.#queryFor(service, fields)!;
    let key = `${principalId} ${query.url}`;
    for (const name in query.fields) key += ` ${String(fields[name])}`;
    return key;
  }

  /** Like `unitIdsOf`, from the state of the leader in this process. @returns undefined if that is not enough */
  unitIdsAtHand(service: string, fields: Fields, caller: Caller): Fields | undefined {
    const { catalog, requests, leaderState } = this.#cluster;
    const query = this.#queryFor(service, fields)!;
    const state = this.#answeredByState.has(query) ? leaderState?.() : undefined;
    const bytes = state && requests.read(state, caller, query.encode(queryFieldsOf(query, fields)));
    const answer = bytes && catalog.answer(bytes);
    return answer?.kind === "reply" && this.#hasInstrumentId(answer.body) ? answer.body : undefined;
  }

  /** Finds the query for the first entity that leads to an instrument. */
  #queryFor(service: string, fields: Fields): RequestEntry | undefined {
    const byField = this.#queriesByField.get(service);
    for (const field in fields) if (byField?.has(field)) return byField.get(field);
    return undefined;
  }

  /** True if the query's reply has an instrument, directly or through another entity. */
  #leadsToInstrument(query: RequestEntry | undefined, visited: readonly RequestEntry[]): boolean {
    if (query === undefined || visited.includes(query)) return false;
    const reply = query.replies[0].definition.fields;
    const leadsOn = (field: string): boolean =>
      this.#leadsToInstrument(this.#queries.get(`${query.service}.${entityNameOf(field)}`), [
        ...visited,
        query,
      ]);
    return this.#hasInstrumentId(reply) || Object.keys(reply).some(leadsOn);
  }

  #hasInstrumentId(fields: Fields): boolean {
    return this.#idFields.some((name) => fields[name] !== undefined);
  }
}

/** Picks the fields of the query. Those from a URL are texts. */
function queryFieldsOf(query: RequestEntry, fields: Fields): Fields {
  const picked: Record<string, unknown> = {};
  for (const name in fields) if (Object.hasOwn(query.fields, name)) picked[name] = fields[name];
  return parametersToJson(query.schema, picked);
}

/** The entity that a field names: `order` for `orderId` and for `clientOrderId`. */
function entityNameOf(field: string): string | undefined {
  const [, entity] = /^(?:client(?=[A-Z]))?(\w+)Id$/.exec(field) ?? [];
  return entity === undefined ? undefined : kebab(entity);
}

/** Leaves out an entity's own id, so that each step leads further. */
function withoutOwnId(fields: Fields, entity: string): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => entityNameOf(name) !== entity));
}
