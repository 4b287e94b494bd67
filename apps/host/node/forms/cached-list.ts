import type { LockstepError } from "@lockstep/gateway/client";
import { problemBody, RejectedError } from "@lockstep/gateway/problem";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";

const AGE_MS_MAX = 1_000;

/** The lists that a gateway has loaded since a moment. */
interface Generation {
  readonly atMs: number;
  readonly lists: Map<object, Promise<unknown>>;
}

/** All lists of a gateway expire together, because the things of one refer to those of another. */
const generations = new WeakMap<GatewayCluster, Generation>();

/** A list of named things that is loaded at most once a second, and again for a name that it lacks. */
export class CachedList<List> {
  readonly #cluster: GatewayCluster;
  readonly #load: () => Promise<List>;

  constructor(cluster: GatewayCluster, load: () => Promise<List>) {
    this.#cluster = cluster;
    this.#load = load;
  }

  youngerThan(ageMs: number = AGE_MS_MAX): Promise<List> {
    const nowMs = performance.now();
    let generation = generations.get(this.#cluster);
    if (generation === undefined || nowMs - generation.atMs > ageMs) {
      generation = { atMs: nowMs, lists: new Map() };
      generations.set(this.#cluster, generation);
    }
    if (!generation.lists.has(this)) generation.lists.set(this, this.#load());
    return generation.lists.get(this) as Promise<List>;
  }

  /**
   * @param field of the request that has the name: `asset`
   * @param search throws LockstepError if the list lacks the name
   * @throws RejectedError with the known names, in the form of the service's own rejection
   */
  async find<Thing>(field: string, name: string | number, search: (list: List) => Thing): Promise<Thing> {
    const list = await this.youngerThan();
    try {
      return search(list);
    } catch {
      return this.findAnew(field, name, search);
    }
  }

  /** Like `find`, in a list that is loaded now. */
  async findAnew<Thing>(field: string, name: string | number, search: (list: List) => Thing): Promise<Thing> {
    const list = await this.youngerThan(0);
    try {
      return search(list);
    } catch (error) {
      const { code, message } = error as LockstepError;
      const title = "The service refused the request";
      throw new RejectedError(problemBody(code, 404, title, `${message}.`, { field, value: name }));
    }
  }
}
