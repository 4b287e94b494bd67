import type { MessageTypes } from "@lockstep/domain/contract/protocol";
import type { Outcome, Said } from "./outcome.ts";

/** An effect that a scenario has started. No function runs: the test gives the outcome. */
export interface WaitingEffect<Types extends MessageTypes, Name extends string> {
  readonly effectId: number;
  readonly fields: Part<Types, Name, "fields">;
  /** True if it waits for an operator. */
  readonly isUnknown: boolean;
  readonly succeed: (
    ...result: object extends Part<Types, Name, "result">
      ? [result?: Part<Types, Name, "result">]
      : [result: Part<Types, Name, "result">]
  ) => Outcome<Types, never>;
  readonly fail: (reason: string) => Outcome<Types, never>;
  /** Gives the outcome `unknown`. The effect goes on waiting, and can get another outcome. */
  readonly unknown: (reason?: string) => Outcome<Types, never>;
  readonly abandon: (reason?: string) => Outcome<Types, never>;
}

type Part<Types, Name extends string, Member extends string> =
  Said<Types, "effects", Name> extends { readonly [Key in Member]: infer Values } ? Values : object;
