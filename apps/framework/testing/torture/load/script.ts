import type { Caller } from "@lockstep/domain/contract/cluster-port";
import type { Contract } from "@lockstep/domain/contract/contract";
import type { ModelChoice } from "../../checkers/history-file.ts";
import type { Random } from "../../drawing/random.ts";

/** A product's part of the load of the torture test; its `testing/torture/index.ts` exports it as `load`. */
export interface ProductLoad {
  /** Contract of the service that the customers use. */
  readonly contract: Contract;
  /** Commands of the operator, sent when the assets and accounts of `people.ts` exist. */
  readonly setup: readonly Uint8Array[];
  /** Creates the script of the customers for one run. */
  readonly newScript: () => Script<unknown, unknown>;
}

/** A command or a linearizable query with its caller. */
export interface Request {
  readonly caller: Caller;
  readonly message: Uint8Array;
  readonly isQuery: boolean;
}

/** Requests of the customers of one object, in the terms of its model; one script for all of them. */
export interface Script<Input, Output> {
  /** Name of the object in the history. */
  readonly object: string;
  /** Model that judges the object. */
  readonly model: ModelChoice;
  draw(random: Random): Input;
  request(input: Input): Request;
  /** @param reply an SBE message of the service. @throws Error if the input cannot have this reply */
  read(input: Input, reply: Uint8Array): Output;
  /** Takes an output, so that later inputs may refer to it. */
  onReply?(input: Input, output: Output): void;
}

/** Creates the error for a reply that no command of this load may get. */
export function unexpected(input: unknown, reply: unknown): Error {
  return new Error(`${JSON.stringify(input)} was answered with ${JSON.stringify(reply)}`);
}
