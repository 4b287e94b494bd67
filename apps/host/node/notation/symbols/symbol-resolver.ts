import { LockstepError } from "@lockstep/gateway/client";
import type { Consistency } from "@lockstep/gateway/http/field-forms";
import { problemBody, RejectedError } from "@lockstep/gateway/problem";
import { andThen, type Awaitable } from "@lockstep/gateway/requests/awaitable";
import { type CachedList, SOURCES } from "./cached-list.ts";

type Name = string | number;

export interface NameRules<List, Thing> {
  /** Field of a request that has the name: `asset`. */
  readonly field: string;
  /** @throws LockstepError if the list lacks the name */
  search(list: List, name: Name): Thing;
  nameOf(thing: Thing): string;
  /** Returns the thing with its current terms; undefined if the name may have passed to another. */
  confirm(thing: Thing, name: Name, consistency: Consistency): Awaitable<Thing | undefined>;
  /** True if a thing was added after the list was loaded. */
  hasGrown(list: List, consistency: Consistency): Awaitable<boolean>;
}

/** Bounds of the remembered spellings, which clients choose. */
const SPELLINGS_MAX = 10_000;
const SPELLING_LENGTH_MAX = 64;

/**
 * Finds the thing that a name means now. The cached list only proposes one, and the current state confirms it: ids are
 * never reused, and a name stays with its thing until that is removed. A name is unknown only if the node has applied all
 * that was committed before the search, because a follower may lag behind the thing's creation.
 */
export class NameResolver<List, Thing> {
  readonly #lists: CachedList<List>;
  readonly #rules: NameRules<List, Thing>;
  /** Results of searches in `#searched`: one for a spelling such as `btc/usd` visits the whole list. */
  readonly #found = new Map<Name, Thing>();
  #searched: List | undefined;

  constructor(lists: CachedList<List>, rules: NameRules<List, Thing>) {
    this.#lists = lists;
    this.#rules = rules;
  }

  /**
   * @returns a removed thing if the list has one, and no other has taken its name
   * @throws RejectedError with the known names, in the form of the service's own rejection
   */
  find(name: Name, consistency: Consistency, attempt = 0): Awaitable<Thing> {
    const source = SOURCES[attempt];
    return andThen(this.#lists.from(source), (list) => {
      const listed = this.#search(list, name);
      if (listed instanceof LockstepError) {
        if (source !== "cluster") return this.find(name, consistency, attempt + 1);
        const [title, members] = [
          "The service refused the request",
          { field: this.#rules.field, value: name },
        ];
        throw new RejectedError(problemBody(listed.code, 404, title, `${listed.message}.`, members));
      }
      const isLast = source === "cluster" || (source === "node" && consistency === "local");
      return andThen(
        this.#confirm(list, listed, name, consistency),
        (thing) => thing ?? (isLast ? listed : this.find(name, consistency, attempt + 1)),
      );
    });
  }

  /** Loads the cached list again if a thing was added since. */
  catchUp(consistency: Consistency): Awaitable<unknown> {
    const hasGrown = andThen(this.#lists.from("cache"), (list) => this.#rules.hasGrown(list, consistency));
    return andThen(
      hasGrown,
      (isOld) => isOld && this.#lists.from(consistency === "local" ? "node" : "cluster"),
    );
  }

  #confirm(list: List, listed: Thing, name: Name, consistency: Consistency): Awaitable<Thing | undefined> {
    const rules = this.#rules;
    if (typeof name === "number" || name === rules.nameOf(listed)) {
      return rules.confirm(listed, name, consistency);
    }
    // A new thing may have exactly the name that was another spelling so far.
    return andThen(rules.hasGrown(list, consistency), (hasGrown) =>
      hasGrown ? undefined : rules.confirm(listed, name, consistency),
    );
  }

  #search(list: List, name: Name): Thing | LockstepError {
    if (list !== this.#searched || this.#found.size >= SPELLINGS_MAX) this.#found.clear();
    this.#searched = list;
    const known = this.#found.get(name);
    if (known !== undefined) return known;
    try {
      const thing = this.#rules.search(list, name);
      if (String(name).length <= SPELLING_LENGTH_MAX) this.#found.set(name, thing);
      return thing;
    } catch (error) {
      if (error instanceof LockstepError) return error;
      throw error;
    }
  }
}
