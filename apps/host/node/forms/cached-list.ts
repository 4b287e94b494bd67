import type { LockstepError } from "@lockstep/gateway/client";
import { problemBody, RejectedError } from "@lockstep/gateway/problem";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";

const AGE_MS_MAX = 1_000;

/** Places to get a list from, each fresher and slower than the one before. */
const SOURCES = ["cache", "node", "cluster"] as const;
type Source = (typeof SOURCES)[number];

/** The lists that a gateway has loaded since a moment. */
interface Generation {
  readonly atMs: number;
  readonly lists: Map<object, Promise<unknown>>;
}

/** All lists of a gateway expire together, because the things of one refer to those of another. */
const generations = new WeakMap<GatewayCluster, Generation>();

/**
 * A list of named things that is loaded from the gateway's own node, at most once a second. A name is unknown only if the
 * node has applied all that was committed before the search: a follower may lag behind the thing's creation.
 */
export class CachedList<List> {
  readonly #cluster: GatewayCluster;
  readonly #listedBy: string;
  readonly #load: () => Promise<List>;

  /** @param listedBy public query of the list, with which the node catches up */
  constructor(cluster: GatewayCluster, load: () => Promise<List>, listedBy = "accounts.assets") {
    this.#cluster = cluster;
    this.#listedBy = listedBy;
    this.#load = load;
  }

  youngerThan(ageMs: number = AGE_MS_MAX): Promise<List> {
    const nowMs = performance.now();
    let generation = generations.get(this.#cluster);
    if (generation === undefined || nowMs - generation.atMs >= ageMs) {
      generation = { atMs: nowMs, lists: new Map() };
      generations.set(this.#cluster, generation);
    }
    if (!generation.lists.has(this)) generation.lists.set(this, this.#load());
    return generation.lists.get(this) as Promise<List>;
  }

  /** Returns the first list that passes a test, or else the cluster's. */
  async passing(test: (list: List) => boolean): Promise<List> {
    for (const source of SOURCES.slice(0, -1)) {
      const list = await this.#from(source);
      if (test(list)) return list;
    }
    return this.#from("cluster");
  }

  /**
   * @param field of the request that has the name: `asset`
   * @param search throws LockstepError if the list lacks the name
   * @throws RejectedError with the known names, in the form of the service's own rejection
   */
  async find<Thing>(
    field: string,
    name: string | number,
    search: (list: List) => Thing,
    sources: readonly Source[] = SOURCES,
  ): Promise<Thing> {
    const list = await this.#from(sources[0]);
    try {
      return search(list);
    } catch (error) {
      if (sources.length > 1) return this.find(field, name, search, sources.slice(1));
      const { code, message } = error as LockstepError;
      const title = "The service refused the request";
      throw new RejectedError(problemBody(code, 404, title, `${message}.`, { field, value: name }));
    }
  }

  /** Like `find`, in a list that is loaded now. */
  findAnew<Thing>(field: string, name: string | number, search: (list: List) => Thing): Promise<Thing> {
    return this.find(field, name, search, SOURCES.slice(1));
  }

  async #from(source: Source): Promise<List> {
    if (source === "cluster") await this.#cluster.query(ANONYMOUS, this.#listedBy);
    return this.youngerThan(source === "cache" ? AGE_MS_MAX : 0);
  }
}
