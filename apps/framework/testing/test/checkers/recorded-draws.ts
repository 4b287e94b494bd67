import type * as fc from "fast-check";
import { History } from "../../checkers/history.ts";
import type { Operation, Reply } from "../../checkers/operation.ts";
import type { draws } from "./drawn-histories.ts";

export type Drawn<Input> = ReturnType<typeof draws<Input>> extends fc.Arbitrary<infer Draws> ? Draws : never;

export interface Step<Input, Output> {
  readonly input: Input;
  readonly perform: (isKnown: boolean) => Output;
}

/** Applies drawn operations in their order, and records them with the delays that their clients see. */
export function record<Choice, Input, Output>(
  drawn: Drawn<Choice>,
  prepare: (choice: Choice, moment: number) => Step<Input, Output>,
): Operation<Input, Output>[] {
  const history = new History<Omit<Operation<Input, Output>, "reply">, Reply<Output>>();
  for (const [moment, { input: choice, before, after, fate }] of drawn.entries()) {
    const { input, perform } = prepare(choice, moment);
    const call = history.call({ client: moment, input, calledAt: moment - before });
    if (fate === "unknown and never") continue;
    const output = perform(fate === "known");
    if (fate === "known") history.returned(call, { output, returnedAt: moment + after });
  }
  return history.operations();
}
