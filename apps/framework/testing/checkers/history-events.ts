import type { Operation, Reply } from "./operation.ts";

/** Calls and returns of a history in their order; at equal times, calls come first. */
export interface HistoryEvent {
  /** Index of the operation. */
  readonly operation: number;
  readonly isReturn: boolean;
  readonly at: number;
}

/** An operation with its times, as far as they matter here. */
type Timed = Pick<Operation<unknown, unknown>, "calledAt"> & {
  readonly reply: Pick<Reply<unknown>, "returnedAt"> | undefined;
};

export function eventsOf(operations: readonly Timed[]): HistoryEvent[] {
  const events = operations.flatMap(({ calledAt, reply }, operation) => {
    const call = { operation, isReturn: false, at: calledAt };
    return reply === undefined ? [call] : [call, { operation, isReturn: true, at: reply.returnedAt }];
  });
  return events.sort((a, b) => a.at - b.at || Number(a.isReturn) - Number(b.isReturn));
}
