import type { Api, CommandPath, FieldsOf, QueryPath } from "../api.ts";

export interface CommandOptions {
  /**
   * Key that makes a retry with the same content safe: it is applied once and gets the first answer. Default: a new key
   * for each call.
   */
  readonly idempotencyKey?: string | undefined;
}

export interface QueryOptions {
  /** `local` answers at once from the node's state, which includes at least this client's last command. */
  readonly consistency?: "linearizable" | "local" | undefined;
  /** Position that the answering state must have applied, for example an event's, to see its effects. */
  readonly minPosition?: number | undefined;
}

/** Sends requests to a cluster, over a WebSocket (`LockstepClient`) or one at a time (`HttpClient`). */
export interface Requester<A extends Api> {
  /**
   * Sends a command; resolves after it is committed and applied.
   * @throws LockstepError with the rejection's code, or OUTCOME_UNKNOWN if no answer came in time
   */
  command<Path extends CommandPath<A>>(
    path: Path,
    fields: FieldsOf<A["commands"][Path]>,
    options?: CommandOptions,
  ): Promise<A["commands"][Path]["reply"]>;

  /** @throws LockstepError */
  query<Path extends QueryPath<A>>(
    path: Path,
    fields: FieldsOf<A["queries"][Path]>,
    options?: QueryOptions,
  ): Promise<A["queries"][Path]["reply"]>;
}
