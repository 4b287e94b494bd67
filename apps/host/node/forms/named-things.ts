import type { Caller } from "@lockstep/gateway/cluster-port";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { parametersToJson } from "@lockstep/gateway/http/parameters";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";

/**
 * Finds the unit of a request that names none, but a thing that has one: `bidId` names a bid, the query `bid` of the same
 * service returns its lot, and the query `lot` the asset.
 */
export class NamedThings {
  readonly #cluster: GatewayCluster;
  /** Queries by the path of the thing that they return: `auction.bid`. */
  readonly #queries: ReadonlyMap<string, RequestEntry>;

  readonly #unitNames: readonly string[];

  constructor(cluster: GatewayCluster, unitNames: readonly string[]) {
    this.#cluster = cluster;
    this.#unitNames = unitNames;
    const queries = cluster.catalog.requests.filter(({ kind, name, fields }) => {
      return kind === "query" && Object.keys(fields).some((field) => thingOf(field) === name);
    });
    this.#queries = new Map(queries.map((query) => [`${query.service}.${query.name}`, query]));
  }

  /** Returns true if the fields name a thing that has a unit. */
  haveUnits(service: string, fields: Fields): boolean {
    return this.#firstOf(service, fields) !== undefined;
  }

  /**
   * @returns fields with the id of a unit, such as `assetId`; `undefined` if the request names nothing that has them
   * @throws RejectedError if there is no such thing
   */
  async unitIdsOf(service: string, fields: Fields, caller: Caller): Promise<Fields | undefined> {
    const query = this.#firstOf(service, fields);
    if (query === undefined) return undefined;
    const known = Object.entries(fields).filter(([name]) => name in query.fields);
    const reference = parametersToJson(query.schema, Object.fromEntries(known));
    const { body } = await this.#cluster.query(caller, `${service}.${query.name}`, reference);
    return this.#hasUnits(body) ? body : this.unitIdsOf(service, withoutThing(body, query.name), caller);
  }

  /** Finds the query for the first thing that leads to a unit, directly or through another thing. */
  #firstOf(service: string, fields: Fields, passed: readonly string[] = []): RequestEntry | undefined {
    const queries = Object.keys(fields).map((field) => this.#queries.get(`${service}.${thingOf(field)}`));
    return queries.find((query) => {
      if (query === undefined || passed.includes(query.name)) return false;
      const reply = query.replies[0].definition.fields;
      return this.#hasUnits(reply) || this.#firstOf(service, reply, [...passed, query.name]) !== undefined;
    });
  }

  #hasUnits(fields: Fields): boolean {
    return this.#unitNames.some((name) => fields[`${name}Id`] !== undefined);
  }
}

/** The thing that a field names: `order` for `orderId` and for `clientOrderId`. */
function thingOf(field: string): string | undefined {
  const [, thing] = /^(?:client(?=[A-Z]))?(\w+)Id$/.exec(field) ?? [];
  return thing === undefined ? undefined : kebab(thing);
}

/** Leaves out a thing's own id, so that each step leads further. */
function withoutThing(fields: Fields, thing: string): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => thingOf(name) !== thing));
}
