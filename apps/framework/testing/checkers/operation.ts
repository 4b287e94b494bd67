/**
 * A client's request and its answer. Times are increasing numbers: event numbers, or a clock that all clients share. A
 * return and a call at the same time count as overlapping.
 */
export interface Operation<Input, Output> {
  readonly client: number;
  readonly input: Input;
  readonly calledAt: number;
  /**
   * Undefined if unknown: after a time-out or a lost connection, or at the end of the history. Such an operation may
   * take effect at any time after its call, or never.
   */
  readonly reply: Reply<Output> | undefined;
}

export interface Reply<Output> {
  readonly output: Output;
  /** Time of the reply, equal to `calledAt` or later. */
  readonly returnedAt: number;
}
