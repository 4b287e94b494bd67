import type { Context } from "../../context.ts";

/**
 * Outcome of an effect, for the handler of the service that started it. `succeeded`, `failed` and `abandoned` are final, and
 * exactly one of them arrives. After `unknown` the effect waits for an operator, and another outcome follows.
 */
export type EffectOutcome<Fields, Result> = {
  readonly effectId: number;
  /** Fields with which the effect was started. */
  readonly fields: Fields;
  /** Number of attempts that the log has counted. */
  readonly attempts: number;
} & (
  | { readonly status: "succeeded"; readonly result: Result }
  | { readonly status: "failed" | "unknown" | "abandoned"; readonly reason: string }
);

/** Outcome as the cluster passes it: fields and result are encoded messages. */
export type EncodedOutcome = EffectOutcome<Uint8Array, Uint8Array> & { readonly name: string };

/** One kind of effect, for the handlers of its service. */
export interface EffectStarter<Fields> {
  /**
   * Starts an effect, which runs after the commit. It does not check `queueMax`: a command names the effect in `starts`, or
   * asks `hasRoom` before it changes anything.
   *
   * @returns the id of the effect; 0 if the active version does not have the kind, or the cluster's own limit is reached
   * @throws ContractError for a value that does not fit its field
   */
  start(context: Context, fields: Fields): number;
  /** Counts the effects that have not ended. */
  count(context: Context): number;
  /** True if `count` more effects fit into the queue. */
  hasRoom(context: Context, count?: number): boolean;
  /** Removes an effect without an outcome. An attempt may be under way. @returns false if it has ended already */
  cancel(context: Context, effectId: number): boolean;
  /** Makes an effect due now, with all its attempts, as an operator's retry does. @returns false if it has ended already */
  retry(context: Context, effectId: number): boolean;
}

/** Identifies a kind of effect in a cluster. */
export interface EffectName {
  readonly schemaId: number;
  readonly name: string;
}

/** The cluster's queues of effects, which an `EffectStarter` uses. */
export interface EffectQueues {
  /** @param orderKey empty for an effect that waits for no other @returns its id; 0 beyond the cluster's limit */
  start(kind: EffectName, message: Uint8Array, orderKey: string, context: Context): number;
  /** Counts the effects of a kind that have not ended. */
  countOf(kind: EffectName): number;
  /** True if all kinds together have reached the cluster's limit for commands. */
  readonly isFull: boolean;
  cancel(kind: EffectName, effectId: number): boolean;
  retry(kind: EffectName, effectId: number, context: Context): boolean;
}

/** Settings for running the effects of one kind. The log records the leader's decisions, so a build may change these freely. */
export interface EffectPolicy {
  /** Attempts before the outcome is unknown. Default 20. */
  readonly attemptsMax?: number;
  /** Wait before the second attempt, which doubles with each further one. Default 1,000. */
  readonly backoffMs?: number;
  /** Default 3,600,000. */
  readonly backoffMsMax?: number;
  /** Time for one attempt. Default 30,000. */
  readonly timeoutMs?: number;
  /** Most attempts at a time. Default 16. */
  readonly concurrency?: number;
  /**
   * With `orderBy`: most effects of one key whose outcomes are not committed yet. Above 1, an effect begins as soon as the previous
   * one's function has succeeded, and a new leader may repeat that many, in order. Default 1.
   */
  readonly pipelineMax?: number;
  /** True to run the function in a worker thread. */
  readonly worker?: boolean;
}
