import { REMOVED } from "@lockstep/cluster/state-machine/services/service-versions";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { encodeEffectReport, type Verdict } from "@lockstep/cluster/state-machine/system-messages";

/** Caller of a request: a principal with the roles that a gateway would assign. */
export interface Caller {
  readonly principalId: number;
  /** Bits of `Role`. */
  readonly roles: number;
  /** Name for messages. */
  readonly name?: string;
  /** Distinguishes sessions of one principal; 1 by default. */
  readonly session?: string;
}

/** One step of a scenario, as bytes and instants, so that it can be repeated elsewhere. */
export type Step =
  | { readonly kind: "connect"; readonly caller: Caller }
  | { readonly kind: "disconnect"; readonly caller: Caller }
  | {
      readonly kind: "command";
      readonly caller: Caller;
      readonly message: Uint8Array;
      readonly words: () => string;
    }
  | {
      readonly kind: "query";
      readonly caller: Caller;
      readonly message: Uint8Array;
      readonly words: () => string;
    }
  /** Activates a version of the services, or of one. */
  | { readonly kind: "activate"; readonly version: number; readonly service?: string }
  /** Reports the outcome of a waiting effect. Ids follow positions, so `nth` counts from the oldest. */
  | {
      readonly kind: "effect";
      readonly nth: number;
      readonly verdict: Verdict;
      readonly data: Uint8Array;
      readonly words: () => string;
    }
  /** Advances the time to an instant; timers may be due. */
  | { readonly kind: "time"; readonly toUs: number };

/** Outputs of a step: messages with their headers, without padding. */
export interface StepOutputs {
  readonly reply: Uint8Array | undefined;
  readonly events: readonly Uint8Array[];
}

/** Makes the command that the leader appends for the step. */
export function reportOf(
  { nth, verdict, data }: Step & { kind: "effect" },
  machine: StateMachine,
): Uint8Array {
  const { id: effectId, reports: number } = [...machine.effects][nth];
  return encodeEffectReport({ effectId, number, verdict, delayMs: 0, data });
}

/** Identifies the session that a caller uses in a scenario. */
export function sessionKey({ principalId, session = "" }: Caller): string {
  return `${principalId}/${session}`;
}

export function callerName({ name, principalId }: Caller): string {
  return name ?? `principal ${principalId}`;
}

export function stepInWords(step: Step): string {
  switch (step.kind) {
    case "connect":
    case "disconnect":
      return `${callerName(step.caller)} ${step.kind}s`;
    case "activate":
      if (step.version === REMOVED) return `${step.service} is removed`;
      return `version ${step.version}${step.service === undefined ? "" : ` of ${step.service}`} is activated`;
    case "effect":
      return step.words();
    case "time":
      return `time goes on to ${instantInWords(step.toUs)}`;
    default:
      return `${step.words()} by ${callerName(step.caller)}`;
  }
}

export function instantInWords(us: number): string {
  const micros = String(us % 1_000_000).padStart(6, "0");
  return `${new Date(Math.floor(us / 1_000_000) * 1_000).toISOString().slice(0, 19)}.${micros}Z`;
}
