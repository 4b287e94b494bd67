import type { LockstepError } from "@lockstep/gateway/client";
import { problemBody, RejectedError } from "@lockstep/gateway/problem";

const AGE_MS_MAX = 1_000;

/** A list of named things that is loaded at most once a second, and again for a name that it lacks. */
export class CachedList<List> {
  readonly #load: () => Promise<List>;
  #loaded: { readonly list: Promise<List>; readonly atMs: number } | undefined;

  constructor(load: () => Promise<List>) {
    this.#load = load;
  }

  youngerThan(ageMs: number = AGE_MS_MAX): Promise<List> {
    const nowMs = performance.now();
    if (this.#loaded === undefined || nowMs - this.#loaded.atMs > ageMs) {
      this.#loaded = { list: this.#load(), atMs: nowMs };
    }
    return this.#loaded.list;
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
