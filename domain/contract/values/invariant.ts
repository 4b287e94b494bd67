/**
 * Checks a fact that only a bug can make false. If it is false, the handler throws and the node stops
 * applying the log.
 */
export function invariant(fact: boolean): asserts fact {
  if (!fact) throw new InvariantError();
}

export class InvariantError extends Error {
  override readonly name = "InvariantError";
  readonly code = "INVARIANT";

  constructor() {
    super("an invariant of the model does not hold; the stack says where");
  }
}
