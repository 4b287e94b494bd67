import type { Api, CommandPath, FieldsOf, QueryPath } from "../api.ts";
import type { LockstepError } from "../lockstep-error.ts";

export interface CommandOptions {
  /**
   * Key that makes a retry with the same content safe: it is applied once and gets the first answer. The cluster keeps
   * it for ten minutes. The client's own retries are safe without one.
   */
  readonly idempotencyKey?: string | undefined;
  /**
   * Replaces a key, for the `LockstepClient` of a program that numbers its commands durably, such as a gateway of another
   * protocol. The cluster keeps the reply only until its number is acknowledged.
   */
  readonly sequence?: CommandSequence | undefined;
}

export interface CommandSequence {
  /** Name of a session of the key's principal: 16 to 255 visible ASCII characters that no other client uses. */
  readonly session: string;
  readonly number: number;
  /** Lower number up to which the program will send no command again. */
  readonly acknowledged: number;
}

/** Takes the outcome of a command that was sent with `dispatch`. Its methods must not throw. */
export interface CommandListener {
  onApplied(): void;
  /** Called with the rejection, or with OUTCOME_UNKNOWN if no answer came in time. */
  onFailed(error: LockstepError): void;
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
