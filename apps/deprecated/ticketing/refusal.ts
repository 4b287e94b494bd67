import type { Context } from "../../contract/context.ts";

/**
 * The reason why a rule says no. A check returns `Refusal | undefined`, so checks chain with `??`. An operation returns
 * its result or a `Refusal`. Rules do not send it, because a timer or a late payment continues after a refusal.
 */
export class Refusal {
  /** @param code a `RejectionCode`, or the code of an extension's rejection */
  constructor(
    readonly code: number,
    readonly value?: number,
  ) {}
}

export function refuse(code: number, value?: number): Refusal {
  return new Refusal(code, value);
}

/** Answers the current request with a refusal. */
export function reject({ code, value }: Refusal, context: Context): undefined {
  context.reject(code, value);
}
