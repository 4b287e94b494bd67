import type { Awaitable } from "@lockstep/gateway/requests/awaitable";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { SharedLoads } from "./shared-loads.ts";

const AGE_MS_MAX = 1_000;
/** Age from which a use loads the next generation, so that steady traffic never waits for a list. */
const RENEWAL_AGE_MS = 800;

/** Places to get a list from, each fresher and slower than the one before. */
export const SOURCES = ["cache", "node", "cluster"] as const;
export type Source = (typeof SOURCES)[number];

/** The lists that a gateway has loaded since a moment. */
class Generation {
  readonly atMs: number = performance.now();
  isRenewed = false;
  /** Lists, or their promises, by the function that loads each. */
  readonly lists: Map<() => Promise<unknown>, unknown> = new Map();

  get<List>(load: () => Promise<List>): Awaitable<List> {
    if (!this.lists.has(load)) {
      const keep = (list: List): List => (this.lists.set(load, list), list);
      this.lists.set(load, load().then(keep));
    }
    return this.lists.get(load) as Awaitable<List>;
  }
}

/** All lists of a gateway expire together, because one refers to another, as markets do to assets. */
const generations = new WeakMap<GatewayCluster, Generation>();

/** A list of markets or assets that is loaded from the gateway's own node, and is at most a second old. */
export class CachedList<List> {
  readonly #cluster: GatewayCluster;
  readonly #listedBy: string;
  readonly #load: () => Promise<List>;
  readonly #reloads = new SharedLoads<Source, List>();

  /** @param listedBy public query of the list, with which the node catches up */
  constructor(cluster: GatewayCluster, load: () => Promise<List>, listedBy: string) {
    this.#cluster = cluster;
    this.#listedBy = listedBy;
    this.#load = load;
  }

  from(source: Source): Awaitable<List> {
    if (source === "cache") return this.#generation().get(this.#load);
    return this.#reloads.get(source, async () => {
      if (source === "cluster") await this.#cluster.query(ANONYMOUS, this.#listedBy);
      return this.#begin().get(this.#load);
    });
  }

  /** Returns the first list that passes a test, or else the cluster's. */
  async passing(test: (list: List) => boolean): Promise<List> {
    for (const source of SOURCES.slice(0, -1)) {
      const list = await this.from(source);
      if (test(list)) return list;
    }
    return this.from("cluster");
  }

  #generation(): Generation {
    const generation = generations.get(this.#cluster) ?? this.#begin();
    const ageMs = performance.now() - generation.atMs;
    if (ageMs >= AGE_MS_MAX) return this.#begin();
    if (ageMs >= RENEWAL_AGE_MS && !generation.isRenewed) void this.#renew(generation);
    return generation;
  }

  #begin(): Generation {
    const generation = new Generation();
    generations.set(this.#cluster, generation);
    return generation;
  }

  /** After a failure the old generation expires, and the next request gets the error of its own load. */
  async #renew(old: Generation): Promise<void> {
    old.isRenewed = true;
    const next = new Generation();
    const loads = await Promise.allSettled([...old.lists.keys()].map(async (load) => next.get(load)));
    const isLoaded = loads.every(({ status }) => status === "fulfilled");
    if (isLoaded && generations.get(this.#cluster) === old) generations.set(this.#cluster, next);
  }
}
