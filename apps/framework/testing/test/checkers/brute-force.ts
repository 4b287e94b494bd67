import type { Operation } from "../../checkers/operation.ts";
import type { SequentialModel } from "../../checkers/linearizability/sequential-model.ts";

/**
 * Checks linearizability by its definition: tries every order of every set of operations that includes all completed
 * ones. For a few operations; it shares no code with the checker.
 */
export function isLinearizableByForce<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  left: readonly Operation<Input, Output>[],
  state: State = model.initial,
): boolean {
  if (left.every(({ reply }) => reply === undefined)) return true;
  return left.some((next) => {
    const others = left.filter((one) => one !== next);
    const comesTooLate = others.some(
      (one) => one.reply !== undefined && one.reply.returnedAt < next.calledAt,
    );
    if (comesTooLate) return false;
    return model
      .step(state, next.input, next.reply?.output)
      .some((after) => isLinearizableByForce(model, others, after));
  });
}
