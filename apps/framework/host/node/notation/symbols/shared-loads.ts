/**
 * Lets the requests of one event-loop turn share a load. Its query leaves at the end of the turn, after all of them have
 * arrived, so its answer is as fresh for each as one of its own. A later request must not join it.
 */
export class SharedLoads<Key, Value> {
  readonly #loads = new Map<Key, Promise<Value>>();

  get(key: Key, load: () => Promise<Value>): Promise<Value> {
    let loading = this.#loads.get(key);
    if (loading === undefined) {
      if (this.#loads.size === 0) setImmediate(() => this.#loads.clear());
      loading = load().finally(() => this.#loads.delete(key));
      this.#loads.set(key, loading);
    }
    return loading;
  }
}
