import type { Context } from "../contract/context.ts";

/**
 * The reason why a rule rejects a request. A check returns one, or undefined, so checks chain with `??`. Only the handler of
 * the command sends it.
 */
export class Rejection {
  /** @param value number that explains it, such as the bound that was exceeded */
  constructor(
    readonly code: number,
    readonly value?: number | undefined,
  ) {}

  send(context: Pick<Context, "reject">): void {
    context.reject(this.code, this.value);
  }
}
