import { LockstepError } from "@lockstep/gateway/client";
import type { Consistency } from "@lockstep/gateway/http/field-forms";
import { problemBody, RejectedError } from "@lockstep/gateway/problem";
import { andThen, type Awaitable } from "@lockstep/gateway/requests/awaitable";
import { type CachedList, SOURCES } from "./cached-list.ts";

type SymbolOrId = string | number;

export interface SymbolRules<List, Instrument> {
  /** Field of a request that has the symbol: `market`. */
  readonly field: string;
  /** @throws LockstepError if the list lacks the symbol */
  search(list: List, symbolOrId: SymbolOrId): Instrument;
  symbolOf(instrument: Instrument): string;
  /** Returns the instrument with its current terms; undefined if the symbol may have passed to another. */
  confirm(
    instrument: Instrument,
    symbolOrId: SymbolOrId,
    consistency: Consistency,
  ): Awaitable<Instrument | undefined>;
  /** True if an instrument was added after the list was loaded. */
  hasGrown(list: List, consistency: Consistency): Awaitable<boolean>;
}

/** Bounds of the cached spellings, which clients choose. */
const SPELLINGS_MAX = 10_000;
const SPELLING_LENGTH_MAX = 64;

/**
 * Finds the market or asset that a symbol means now. The cached list only proposes one, and the current state confirms
 * it: ids are never reused, and a symbol stays with its instrument until that is removed. If either fails, the list is
 * reloaded from the node, and then once more after the node has caught up with the cluster: a follower may lag behind the
 * instrument's creation.
 */
export class SymbolResolver<List, Instrument> {
  readonly #lists: CachedList<List>;
  readonly #rules: SymbolRules<List, Instrument>;
  /** Results of searches in `#searched`: one for a spelling such as `btc/usd` visits the whole list. */
  readonly #found = new Map<SymbolOrId, Instrument>();
  #searched: List | undefined;

  constructor(lists: CachedList<List>, rules: SymbolRules<List, Instrument>) {
    this.#lists = lists;
    this.#rules = rules;
  }

  /**
   * @returns a removed instrument if the list has one, and no other has taken its symbol
   * @throws RejectedError with the known symbols, like the service's own rejection
   */
  find(symbolOrId: SymbolOrId, consistency: Consistency, attempt = 0): Awaitable<Instrument> {
    const source = SOURCES[attempt];
    return andThen(this.#lists.from(source), (list) => {
      const listed = this.#search(list, symbolOrId);
      if (listed instanceof LockstepError) {
        if (source !== "cluster") return this.find(symbolOrId, consistency, attempt + 1);
        const title = "The service refused the request";
        const members = { field: this.#rules.field, value: symbolOrId };
        throw new RejectedError(problemBody(listed.code, 404, title, `${listed.message}.`, members));
      }
      const isLast = source === "cluster" || (source === "node" && consistency === "local");
      return andThen(
        this.#confirm(list, listed, symbolOrId, consistency),
        (instrument) => instrument ?? (isLast ? listed : this.find(symbolOrId, consistency, attempt + 1)),
      );
    });
  }

  /** Loads the cached list again if an instrument was added since. */
  catchUp(consistency: Consistency): Awaitable<unknown> {
    const hasGrown = andThen(this.#lists.from("cache"), (list) => this.#rules.hasGrown(list, consistency));
    return andThen(
      hasGrown,
      (isOld) => isOld && this.#lists.from(consistency === "local" ? "node" : "cluster"),
    );
  }

  #confirm(
    list: List,
    listed: Instrument,
    symbolOrId: SymbolOrId,
    consistency: Consistency,
  ): Awaitable<Instrument | undefined> {
    const rules = this.#rules;
    if (typeof symbolOrId === "number" || symbolOrId === rules.symbolOf(listed)) {
      return rules.confirm(listed, symbolOrId, consistency);
    }
    // A new instrument may have exactly the symbol that was another spelling so far.
    return andThen(rules.hasGrown(list, consistency), (hasGrown) =>
      hasGrown ? undefined : rules.confirm(listed, symbolOrId, consistency),
    );
  }

  #search(list: List, symbolOrId: SymbolOrId): Instrument | LockstepError {
    if (list !== this.#searched || this.#found.size >= SPELLINGS_MAX) this.#found.clear();
    this.#searched = list;
    const cached = this.#found.get(symbolOrId);
    if (cached !== undefined) return cached;
    try {
      const instrument = this.#rules.search(list, symbolOrId);
      if (String(symbolOrId).length <= SPELLING_LENGTH_MAX) this.#found.set(symbolOrId, instrument);
      return instrument;
    } catch (error) {
      if (error instanceof LockstepError) return error;
      throw error;
    }
  }
}
