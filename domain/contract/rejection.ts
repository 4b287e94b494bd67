import type { Context } from "./context.ts";

/**
 * The reason why a rule rejects a request. A check returns `Rejection | undefined`, so checks chain with `??`. An operation
 * returns its result or a `Rejection`. Only the request's handler sends it, because a timer or a late payment continues after one.
 */
export class Rejection {
  /**
   * @param code a `RejectionCode`, or the code of an extension's rejection
   * @param value number that explains it, such as the bound that was exceeded
   */
  constructor(
    readonly code: number,
    readonly value?: number,
  ) {}
}

/** Answers the current request with a rejection. */
export function reject({ code, value }: Rejection, context: Pick<Context, "reject">): undefined {
  context.reject(code, value);
}

/** Stands in for the context during one call, because hooks and custom fields would send their rejection. */
export class RejectionCatcher {
  rejection: Rejection | undefined;

  reject(code: number, value?: number): void {
    this.rejection = new Rejection(code, value);
  }
}
