import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { Consistency, Fields } from "@lockstep/gateway/http/field-forms";
import { RejectedError } from "@lockstep/gateway/problem";
import { andThen, type Awaitable, mapAll } from "@lockstep/gateway/requests/awaitable";
import type { NamedThings } from "./named-things.ts";
import type { OtherForm } from "./other-forms.ts";
import type { Scope, UnitSource } from "./units.ts";

/** A unit of one gateway. */
export interface OpenUnit {
  /** `asset` */
  readonly name: string;
  /** `assetId` */
  readonly idField: string;
  readonly source: UnitSource<unknown>;
}

export interface KnownUnits {
  /** One for each unit, in their order. */
  readonly scopes: readonly Scope[];
  /** Refusal of the query for a thing that the request names; the service itself may accept the request. */
  readonly refusal: RejectedError | undefined;
}

const NOTHING: Fields = {};

export const isName = (value: unknown): value is string | number =>
  typeof value === "string" || typeof value === "number";

/**
 * Finds the units of one request: named by the request itself, or by a thing that it names, such as an order.
 *
 * Invariant: a command never waits for the history, which may be seconds behind, or absent. Its look-ups ask only the
 * services' state.
 */
export class UnitLookup {
  /** True if such a thing was not found. */
  hasMissed = false;
  /** True if one was named by the client's own id, which a later thing can take over. */
  isByClientId = false;
  /** True if the units come from such a thing. */
  isByThing = false;
  #thing: Fields = NOTHING;

  constructor(
    private readonly units: readonly OpenUnit[],
    private readonly things: NamedThings,
    private readonly entry: RequestEntry,
    private readonly caller: Caller,
    private readonly consistency: Consistency,
  ) {}

  /** @param references forms that are read from a unit's list, which must not be older than the things that they name */
  ofRequest(given: Fields, references: readonly OtherForm[]): Awaitable<KnownUnits> {
    if (references.length === 0) return this.#find(given);
    const refreshed = references.map(async ({ name, unit }) => {
      const { source } = this.units.find((each) => each.name === unit!.name)!;
      if (isName(given[name])) await source.named(given[name], this.consistency);
    });
    return Promise.allSettled(refreshed).then(() => this.#find(given)); // The reader refuses what is still unknown.
  }

  /** A row of a list has the units of the object around it, unless it names its own. */
  ofRow(row: Fields, outer: Fields, known: KnownUnits): Awaitable<KnownUnits> {
    if (!this.#namesUnits(row) && !this.things.haveUnits(this.entry.service, row)) return known;
    const inherited = { ...outer };
    for (const { name, idField } of this.units) if (idField in row) delete inherited[name];
    return this.#find({ ...inherited, ...row });
  }

  /** If the client's id has passed to another thing meanwhile, the reply gets no decimals rather than wrong ones. */
  scopesOfReply(reply: Fields, { scopes }: KnownUnits): readonly Scope[] {
    if (!this.isByClientId) return scopes;
    const differs = (name: string): boolean =>
      name.endsWith("Id") && name in this.#thing && reply[name] !== this.#thing[name];
    return Object.keys(reply).some(differs)
      ? scopes.map(({ list }) => ({ list, thing: list.usual }))
      : scopes;
  }

  #find(given: Fields): Awaitable<KnownUnits> {
    if (this.#namesUnits(given)) return this.#named(given, undefined);
    const lists = Object.values(given).filter(Array.isArray);
    const fields =
      lists.length === 0 ? given : (Object.assign({}, ...lists.map(([row]) => row), given) as Fields);
    const { things, caller } = this;
    const { service, kind } = this.entry;
    if (!things.haveUnits(service, fields) || things.isAnsweredBy(this.entry, fields)) {
      return this.#named(NOTHING, undefined);
    }
    this.isByThing = true;
    this.isByClientId ||= things.haveClientId(service, fields);
    // An id keeps its unit for good, so even a replaced leader's state is right about it, and so is the gateway's memory.
    const isRemembered = kind === "command" && !this.isByClientId;
    const found = (thing: Fields): Awaitable<KnownUnits> => {
      if (isRemembered) things.remember(service, fields, caller, thing);
      return this.#named(thing, undefined);
    };
    const atHand = this.isByClientId ? undefined : things.unitIdsAtHand(service, fields, caller);
    if (atHand !== undefined) return found(atHand);
    return things.unitIdsOf(service, fields, caller, kind === "command").then(
      (thing = NOTHING) => found((this.#thing = thing)),
      (error: unknown) => {
        if (!(error instanceof RejectedError)) throw error;
        const remembered = isRemembered ? things.recall(service, fields, caller) : undefined;
        if (remembered !== undefined) return this.#named(remembered, undefined);
        this.hasMissed = true;
        return this.#named(NOTHING, error);
      },
    );
  }

  #named(given: Fields, refusal: RejectedError | undefined): Awaitable<KnownUnits> {
    const named = mapAll(this.units, ({ name, idField, source }) => {
      const id = given[idField];
      const wanted = given[name] ?? (id === undefined ? undefined : Number(id)); // Parameters of a URL are texts.
      return isName(wanted) ? source.named(wanted, this.consistency) : undefined;
    });
    // The lists come last: they then have the names.
    return andThen(named, (things) =>
      andThen(
        mapAll(this.units, ({ source }) => source.list()),
        (lists) => ({
          scopes: lists.map((list, at) => ({ list, thing: things[at] ?? list.usual })),
          refusal,
        }),
      ),
    );
  }

  #namesUnits(given: Fields): boolean {
    return this.units.some(({ name, idField }) => name in given || idField in given);
  }
}
