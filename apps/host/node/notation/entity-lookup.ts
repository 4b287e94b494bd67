import type { Caller } from "@lockstep/gateway/cluster-port";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { parametersToJson } from "@lockstep/gateway/http/parameters";
import { camel, kebab, pascal } from "@lockstep/domain/contract/wire/schema/names";
import { hasPersonalFields } from "@lockstep/domain/contract/wire/schema/personal-rules";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";

/** Number of things whose units a gateway remembers at least. */
const REMEMBERED_MIN = 50_000;

/**
 * Finds the unit of a request that names none, but a thing that has one: `bidId` names a bid, the query `bid` of the same
 * service returns its lot, and the query `lot` the asset.
 */
export class NamedThings {
  readonly #cluster: GatewayCluster;
  /** Queries by the path of the thing that they return: `auction.bid`. */
  readonly #queries: ReadonlyMap<string, RequestEntry>;
  /** Queries that lead to a unit, by service and by each field that names their thing. */
  readonly #leads = new Map<string, Map<string, RequestEntry>>();
  /** Those that the state answers without the history or the keyring. */
  readonly #readable = new Set<RequestEntry>();
  readonly #idFields: readonly string[];
  /** Ids of the units of the things that commands have named lately, in two generations. */
  #remembered = new Map<string, Fields>();
  #rememberedBefore = new Map<string, Fields>();

  constructor(cluster: GatewayCluster, unitNames: readonly string[]) {
    this.#cluster = cluster;
    this.#idFields = unitNames.map((name) => `${name}Id`);
    const queries = cluster.catalog.requests.filter(({ kind, name, fields }) => {
      return kind === "query" && Object.keys(fields).some((field) => thingOf(field) === name);
    });
    this.#queries = new Map(queries.map((query) => [`${query.service}.${query.name}`, query]));
    for (const query of queries.filter((each) => this.#leadsToUnit(each, []))) {
      const leads = this.#leads.get(query.service) ?? new Map<string, RequestEntry>();
      if (
        !query.isOfHistory &&
        !hasPersonalFields(query.fields) &&
        !hasPersonalFields(query.replies[0].definition.fields)
      ) {
        this.#readable.add(query);
      }
      const thing = query.name.split("-").map(pascal).join("");
      this.#leads.set(query.service, leads.set(`${camel(thing)}Id`, query).set(`client${thing}Id`, query));
    }
  }

  /** Returns true if the fields name a thing that has a unit. */
  haveUnits(service: string, fields: Fields): boolean {
    return this.#firstOf(service, fields) !== undefined;
  }

  /** Returns true if they name it by the client's own id. */
  haveClientId(service: string, fields: Fields): boolean {
    return Object.keys(fields).some(
      (field) => field.startsWith("client") && this.#leads.get(service)?.has(field),
    );
  }

  /** True if the request is the query for the thing that it names, and its reply names the unit. */
  isAnsweredBy(entry: RequestEntry, fields: Fields): boolean {
    return (
      this.#firstOf(entry.service, fields) === entry && this.#hasUnits(entry.replies[0].definition.fields)
    );
  }

  /**
   * @returns fields with the id of a unit, such as `assetId`; `undefined` if the request names nothing that has them, or
   *   only the history could tell and is to be skipped
   * @throws RejectedError if there is no such thing
   */
  async unitIdsOf(
    service: string,
    fields: Fields,
    caller: Caller,
    skipsHistory = false,
  ): Promise<Fields | undefined> {
    const query = this.#firstOf(service, fields);
    if (query === undefined || (skipsHistory && query.isOfHistory)) return undefined;
    const { body } = await this.#cluster.query(
      caller,
      `${service}.${query.name}`,
      referenceOf(query, fields),
      { consistency: "linearizable", skipsHistory },
    );
    return this.#hasUnits(body)
      ? body
      : this.unitIdsOf(service, withoutThing(body, query.name), caller, skipsHistory);
  }

  /** Keeps the units of a command's thing. The command may end the thing, and its retry must be read in the same way. */
  remember(service: string, fields: Fields, caller: Caller, thing: Fields): void {
    if (this.#remembered.size >= REMEMBERED_MIN) {
      [this.#rememberedBefore, this.#remembered] = [this.#remembered, new Map<string, Fields>()];
    }
    const unitIds: Record<string, unknown> = {};
    for (const name of this.#idFields) if (thing[name] !== undefined) unitIds[name] = thing[name];
    this.#remembered.set(this.#keyOf(service, fields, caller), unitIds);
  }

  recall(service: string, fields: Fields, caller: Caller): Fields | undefined {
    const key = this.#keyOf(service, fields, caller);
    return this.#remembered.get(key) ?? this.#rememberedBefore.get(key);
  }

  /** Has the principal, because only a caller who could see the thing may learn its units. */
  #keyOf(service: string, fields: Fields, { principalId }: Caller): string {
    const query = this.#firstOf(service, fields)!;
    let key = `${principalId} ${query.url}`;
    for (const name in query.fields) key += ` ${String(fields[name])}`;
    return key;
  }

  /** Like `unitIdsOf`, from the state of the leader in this process. @returns undefined if that is not enough */
  unitIdsAtHand(service: string, fields: Fields, caller: Caller): Fields | undefined {
    const { catalog, requests, leaderState } = this.#cluster;
    const query = this.#firstOf(service, fields)!;
    const state = this.#readable.has(query) ? leaderState?.() : undefined;
    const bytes = state && requests.read(state, caller, query.encode(referenceOf(query, fields)));
    const answer = bytes && catalog.answer(bytes);
    return answer?.kind === "reply" && this.#hasUnits(answer.body) ? answer.body : undefined;
  }

  /** Finds the query for the first thing that leads to a unit. */
  #firstOf(service: string, fields: Fields): RequestEntry | undefined {
    const leads = this.#leads.get(service);
    for (const field in fields) if (leads?.has(field)) return leads.get(field);
    return undefined;
  }

  /** True if the query's reply has a unit, directly or through another thing. */
  #leadsToUnit(query: RequestEntry | undefined, passed: readonly RequestEntry[]): boolean {
    if (query === undefined || passed.includes(query)) return false;
    const reply = query.replies[0].definition.fields;
    const leadsOn = (field: string): boolean =>
      this.#leadsToUnit(this.#queries.get(`${query.service}.${thingOf(field)}`), [...passed, query]);
    return this.#hasUnits(reply) || Object.keys(reply).some(leadsOn);
  }

  #hasUnits(fields: Fields): boolean {
    return this.#idFields.some((name) => fields[name] !== undefined);
  }
}

/** Picks the fields of the query. Those from a URL are texts. */
function referenceOf(query: RequestEntry, fields: Fields): Fields {
  const known: Record<string, unknown> = {};
  for (const name in fields) if (Object.hasOwn(query.fields, name)) known[name] = fields[name];
  return parametersToJson(query.schema, known);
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
