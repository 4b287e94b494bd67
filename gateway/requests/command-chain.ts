import type { Sequence } from "../cluster-port.ts";

/** Place in a session of a command that a connection has received. */
export interface ChainedSequence extends Sequence {
  /** Undefined while the cluster does not keep the order of a session's commands. */
  readonly chain?: CommandChain | undefined;
  /** The client's own key, if the command has one as well. */
  readonly idempotencyKey?: string | undefined;
}

/**
 * Gives each numbered command of a connection its predecessor. A number that is not higher than the last one is a retry,
 * and has none: a client resends from its oldest unanswered command on.
 *
 * Invariant: every command that the client may send again is added, also one that the gateway turns away for now. One that
 * is refused for good is not, so it holds up no other.
 */
export class CommandChain {
  #last = 0;

  /** @returns the number of the predecessor that `add` would give; 0 for none */
  predecessorOf(number: number): number {
    return this.#last < number ? this.#last : 0;
  }

  /** @returns the number of the predecessor; 0 for none */
  add(number: number): number {
    const after = this.predecessorOf(number);
    this.#last = number;
    return after;
  }
}
