import { inspect } from "node:util";
import type { Attempt, AttemptEnd } from "@lockstep/cluster/effects/effect-runner";
import type { Contract } from "@lockstep/domain/contract/contract";
import type { EffectFieldsOf, EffectNameOf, EffectResultOf } from "@lockstep/domain/contract/contract-types";
import {
  EffectFailed,
  EffectPostponed,
  EffectUnknown,
} from "@lockstep/domain/contract/services/effects/effect-errors";
import type { EffectPolicy } from "@lockstep/domain/contract/services/effects/effect-types";
import type { Email } from "./mailer.ts";
import type { NodeOptions } from "../node/options/options.ts";

export { EffectFailed, EffectPostponed, EffectUnknown };

/** Thrown by an effect's function that was asked to wait, as by `Retry-After`. The attempt counts, and the backoff applies too. */
export class EffectThrottled extends Error {
  override readonly name = "EffectThrottled";
  readonly delayMs: number;

  constructor(reason: string, { delayMs }: { readonly delayMs: number }) {
    super(reason);
    this.delayMs = delayMs > 0 ? delayMs : 0;
  }
}

/** Everything that an effect's function gets besides its fields. The members can be destructured. */
export interface EffectCall extends Omit<Attempt, "fields"> {
  /** Aborts at the timeout, and when the node no longer leads. Pass it to `fetch`. */
  readonly signal: AbortSignal;
  readonly options: NodeOptions;
  /** Derives 32 secret bytes for a purpose, the same on all nodes of the cluster. */
  readonly secretFor: (purpose: string) => Uint8Array;
  /** Asks the present state as an operator, with fields and reply in JSON: `query("ticketing.ticket", { ticketId })`. */
  readonly query: <Reply = Record<string, unknown>>(path: string, fields?: object) => Promise<Reply>;
  /** Sends an email through the application's mailer. If the server refuses it for good, the effect fails. Not in worker threads. */
  readonly sendEmail: (email: Email) => Promise<void>;
  /** Decrypts the personal fields in a webhook's body. Absent in worker threads, and without personal fields. */
  readonly revealJson?: ((json: string) => string) | undefined;
}

/** Function of an effect, with its policy. */
export interface EffectFunction<Fields = never, Result = unknown> extends EffectPolicy {
  /** @throws EffectFailed, EffectUnknown, EffectPostponed or EffectThrottled; any other exception leads to a retry */
  run(fields: Fields, call: EffectCall): Promise<Result>;
  /** Replaces the generated idempotency key, in calls and in lists, if the other side knows the work by another. If it throws, the attempt fails. */
  idempotencyKeyOf?(fields: Fields): string;
}

/** Functions for effects of a contract, by name. */
export type EffectFunctionsOf<C extends Contract> = {
  readonly [Name in EffectNameOf<C>]?: EffectFunction<
    EffectFieldsOf<C, Name>,
    keyof EffectResultOf<C, Name> extends never ? unknown : EffectResultOf<C, Name, "written">
  >;
};

export interface EffectFunctions {
  readonly contract: Contract;
  readonly functions: Readonly<Record<string, EffectFunction>>;
}

/** Loads functions of effects. Only nodes and their worker threads call it. */
export type EffectsLoader = () => Promise<EffectFunctions>;

/** Methods of `app.effects` for plugins. */
export interface Effects {
  /** True if this node may act on the outside now: it leads, and the cluster is no paused restore. */
  readonly mayAct: boolean;
  /** True on every node of a restored cluster, until an operator resumes its effects. */
  readonly isPaused: boolean;
  /** Provides functions that need something of a plugin, such as a connection. They run in the main thread. */
  provide(functions: EffectFunctions): void;
  /** Provides functions for those effects that have no other when the node is ready. */
  provideDefault(functions: EffectFunctions): void;
}

declare module "fastify" {
  interface FastifyInstance {
    effects: Effects;
  }
}

/** Gives effects of a contract their functions. @throws RangeError for an effect that the contract does not have */
export function defineEffects<C extends Contract>(
  contract: C,
  functions: EffectFunctionsOf<C>,
): EffectFunctions {
  const unknown = Object.keys(functions).find((name) => contract.effects?.[name] === undefined);
  if (unknown !== undefined) throw new RangeError(`${contract.name} has no effect ${unknown}`);
  return { contract, functions: functions as EffectFunctions["functions"] };
}

/** Calls an effect's function. It never rejects. */
export async function attempt(effect: EffectFunction, fields: object, call: EffectCall): Promise<AttemptEnd> {
  try {
    return { status: "succeeded", result: await effect.run(fields as never, call) };
  } catch (error) {
    return endOf(error);
  }
}

export function endOf(error: unknown): AttemptEnd {
  const reason = reasonOf(error);
  if (error instanceof EffectFailed) {
    return { status: "failed", reason, coversAllAttempts: error.coversAllAttempts };
  }
  if (error instanceof EffectUnknown) return { status: "unknown", reason };
  if (error instanceof EffectPostponed) {
    return { status: "postponed", reason, delayMs: error.delayMs, holdsAll: error.holdsAll };
  }
  if (error instanceof EffectThrottled) return { status: "error", reason, delayMsMin: error.delayMs };
  return { status: "error", reason, stack: error instanceof Error ? error.stack : undefined };
}

/** Joins the messages of an error and its causes: `fetch` says only "fetch failed". */
function reasonOf(error: unknown, depth = 0): string {
  if (!(error instanceof Error)) return typeof error === "string" ? error : inspect(error);
  const cause: unknown = error instanceof AggregateError ? error.errors[0] : error.cause;
  const causes = cause === undefined || depth === 3 ? [] : [reasonOf(cause, depth + 1)];
  return [error.message || error.name, ...causes].join(": ");
}
