import type { EffectKind } from "@lockstep/domain/contract/services/effects/effect-kind";
import type { EffectName, EffectPolicy } from "@lockstep/domain/contract/services/effects/effect-types";
import type { Logger } from "../node/ports.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import {
  EFFECT_DATA_BYTES_MAX,
  encodeEffectReport,
  reasonBytes,
  Verdict,
} from "../state-machine/system-messages.ts";
import { type Effect, type EffectQueue, idempotencyKeyOf } from "./effect-queue.ts";
import { hasPersonalFields } from "@lockstep/domain/contract/wire/schema/personal-rules";
import type { PersonalData } from "../personal/personal-data.ts";
import { redact } from "../personal/redaction.ts";

/** A leader drops its open batch while it is unfit to lead, so a report that is not applied by then is appended again. */
const REPORT_AGAIN_MS = 5_000;
/** Longest wait of a success in a pipeline for those that follow it. A batch of the log costs more than most attempts. */
const GATHER_MS = 25;
const DELAY_MS_MAX = 365 * 86_400_000;

const DEFAULT_POLICY = {
  attemptsMax: 20,
  backoffMs: 1_000,
  backoffMsMax: 3_600_000,
  timeoutMs: 30_000,
  concurrency: 16,
  pipelineMax: 1,
} satisfies EffectPolicy;

/** Function of one kind of effect, with its policy. */
export interface EffectExecutor extends EffectPolicy {
  /** Replaces the generated idempotency key. */
  idempotencyKeyOf?(fields: object): string;
  /** Begins an attempt. @returns a function that aborts it */
  begin(attempt: Attempt, onEnd: (end: AttemptEnd) => void): (reason: string) => void;
}

export interface Attempt {
  readonly effectId: number;
  readonly fields: object;
  readonly idempotencyKey: string;
  /** Number of the attempt, from 1. One that a crash has interrupted is repeated with the same number. */
  readonly attempt: number;
  /** Cluster time of the effect's start, in microseconds since 1970. */
  readonly startedUs: number;
}

/** End of an attempt, as plain values. */
export type AttemptEnd =
  | { readonly status: "succeeded"; readonly result: unknown }
  | {
      readonly status: "error" | "failed" | "unknown";
      readonly reason: string;
      readonly stack?: string | undefined;
      /** Shortest wait before the next attempt. */
      readonly delayMsMin?: number;
      /** True if a failure holds for the earlier attempts too. */
      readonly coversAllAttempts?: boolean;
    }
  | {
      readonly status: "postponed";
      readonly reason: string;
      readonly delayMs: number;
      readonly holdsAll: boolean;
    };

interface EffectRunnerOptions {
  readonly machine: () => StateMachine;
  readonly append: (command: Uint8Array) => void;
  /** Asks for a turn, as `append` does. */
  readonly wake: () => void;
  readonly nowMs: () => number;
  /** Returns an integer in [0, bound). */
  readonly random: (bound: number) => number;
  readonly logger: Logger;
  /** Undefined if no service has personal fields. */
  readonly personal?: PersonalData | undefined;
}

/**
 * An attempt, from its beginning until the log has its report. So a failover repeats at most `concurrency` times `pipelineMax`
 * attempts.
 */
interface Run {
  readonly effect: Effect;
  readonly policy: typeof DEFAULT_POLICY;
  /** True if the effect moves money, and an earlier attempt may have worked. */
  readonly isInDoubt?: boolean;
  /** End of the time for the attempt, and then for its report. */
  deadlineMs: number;
  abort?: (reason: string) => void;
  report?: Uint8Array;
  hasSucceeded?: boolean;
}

interface Failure {
  readonly effectId: number;
  readonly reason: string;
  /** True if the function has postponed all effects of its kind. */
  readonly holdsAll: boolean;
}

interface Provided {
  readonly executor: EffectExecutor;
  readonly policy: Run["policy"];
  readonly runs: Map<number, Run>;
}

/**
 * Runs effects while this node leads, and appends a report of each attempt. It takes them from the applied state, so all
 * are committed, and nothing that only applies a log, such as a replay, runs any.
 */
export class EffectRunner {
  /** Called at the end of each attempt, for metrics. */
  onAttempt: (kind: EffectName, status: AttemptEnd["status"]) => void = () => {};
  private readonly provided = new Map<string, Provided>();
  private readonly warned = new Set<string>();
  /** By kind: the last attempt, unless one has succeeded since. */
  private readonly failures = new Map<string, Failure>();
  /** Successes in pipelines whose reports are not appended yet, in order, and the time at which they are due. */
  private gathered: Run[] = [];
  private gatheredUntilMs = 0;
  private fromIndex = Infinity;
  /**
   * Highest id of the effects that were started before this node led. An earlier leader may have begun an attempt of each,
   * and died before the log heard of it. Undefined until the log of those leaders is applied.
   */
  private inheritedId: number | undefined;
  private isComplete = false;

  constructor(private readonly options: EffectRunnerOptions) {}

  /** Sets the function of a kind. Effects without one wait. */
  provide(kind: EffectName, executor: EffectExecutor): void {
    if (this.provided.has(keyOf(kind))) {
      throw new RangeError(`the effect ${kind.name} already has a function`);
    }
    for (const name of Object.keys(DEFAULT_POLICY) as (keyof typeof DEFAULT_POLICY)[]) {
      const value = executor[name] ?? 1;
      if (Number.isSafeInteger(value) && value >= 1) continue;
      throw new RangeError(`${name} of the effect ${kind.name} must be an integer from 1, not ${value}`);
    }
    this.provided.set(keyOf(kind), { executor, policy: policyOf(executor), runs: new Map() });
  }

  /** Returns the key that attempts get, and that operators look up on the other side; an error if the application's function throws. */
  idempotencyKeyOf(effect: Effect, fields: object): string | Error {
    try {
      return (
        this.provided.get(keyOf(effect))?.executor.idempotencyKeyOf?.(fields) ?? idempotencyKeyOf(effect)
      );
    } catch (error) {
      return new Error(`idempotencyKeyOf has thrown: ${String(error)}`); // It would end each leader in turn.
    }
  }

  /** Notes that all functions are provided, so that the log can name the missing ones. */
  complete(): void {
    this.isComplete = true;
  }

  /** @param lastIndex last index of the log: until it is applied, reports of earlier leaders may follow */
  takeOver(lastIndex: number): void {
    this.stop();
    this.fromIndex = lastIndex;
    this.inheritedId = undefined;
  }

  /** Aborts all attempts, which the next leader repeats. */
  stop(): void {
    this.fromIndex = Infinity;
    this.gathered = [];
    for (const { runs } of this.provided.values()) {
      const stopped = [...runs.values()];
      runs.clear();
      for (const { effect, report, abort } of stopped) {
        this.options.machine().effects.find(effect)?.schedule(effect.id);
        if (report === undefined) abort?.("this node no longer leads");
      }
    }
  }

  /** Begins no further attempts in this term. */
  drain(): void {
    this.fromIndex = Infinity;
  }

  /** Why a kind of effect makes no progress; undefined unless this node runs effects. One that only waits hides no other. */
  get problem(): string | undefined {
    if (this.fromIndex === Infinity) return undefined;
    let waiting: string | undefined;
    for (const queue of this.options.machine().effects.queues) {
      const { name, effects, unknownCount } = queue;
      const failure = this.failures.get(keyOf(queue));
      if (failure !== undefined && effects.has(failure.effectId)) {
        if (!failure.holdsAll) return `${name}: ${failure.reason}`;
        waiting ??= `${name}: ${failure.reason}`;
      }
      if (unknownCount > 0) return `${name}: an outcome is unknown, see lockstep effects --unknown`;
      if (effects.size > 0 && this.warned.has(keyOf(queue))) {
        return `${name}: this node has no function for it`;
      }
    }
    return waiting;
  }

  /** True if the log has the reports of all attempts. */
  get isIdle(): boolean {
    return [...this.provided.values()].every(({ runs }) => runs.size === 0);
  }

  /** Appends an operator's decision about an effect that is not running, and begins no attempt until the log has it. */
  decide(effect: Effect, report: Uint8Array): void {
    const runs = this.provided.get(keyOf(effect))?.runs;
    const run: Run = { effect, policy: DEFAULT_POLICY, deadlineMs: 0 };
    runs?.set(effect.id, run);
    this.append(run, report);
  }

  isRunning(effect: Effect): boolean {
    const run = this.provided.get(keyOf(effect))?.runs.get(effect.id);
    // A run whose report is applied stays until the next turn, and a client may have seen its outcome by then.
    return run !== undefined && (run.report === undefined || run.effect.reports === effect.reports);
  }

  /** Follows the running attempts, and begins those that are due. Called once per turn, while this node leads and applies. */
  work(timeUs: number, mayBegin: boolean): void {
    const machine = this.options.machine();
    if (machine.appliedIndex >= this.fromIndex) this.inheritedId ??= machine.effects.lastId;
    for (const queue of machine.effects.queues) {
      const provided = this.provided.get(keyOf(queue));
      if (provided !== undefined) this.watch(queue, provided);
      if (!mayBegin || machine.appliedIndex < this.fromIndex) continue;
      const kind = machine.services.bySchemaId[queue.schemaId]?.service.effectKinds?.get(queue.name);
      if (provided === undefined || kind === undefined) this.warnOfMissing(queue);
      else if (!this.lacksKeysFor(kind)) this.beginDue(queue, kind, provided, timeUs);
    }
    if (this.gathered.length > 0 && !this.mayGatherMore()) this.appendGathered();
  }

  private lacksKeysFor({ definition }: EffectKind): boolean {
    return this.options.personal?.keeper.isLacking === true && hasPersonalFields(definition.fields);
  }

  private watch(queue: EffectQueue, { runs }: Provided): void {
    const nowMs = this.options.nowMs();
    for (const [effectId, run] of runs) {
      if (run.report !== undefined && queue.effects.get(effectId)?.reports !== run.effect.reports) {
        runs.delete(effectId);
        queue.schedule(effectId);
      } else if (nowMs >= run.deadlineMs) {
        if (run.report === undefined) this.timeOut(run);
        else this.append(run, run.report);
      }
    }
  }

  private timeOut(run: Run): void {
    const reason = `no result within ${run.policy.timeoutMs} ms`;
    this.end(run, { status: "error", reason });
    run.abort?.(reason);
  }

  private beginDue(
    queue: EffectQueue,
    kind: EffectKind,
    { executor, policy, runs }: Provided,
    timeUs: number,
  ): void {
    if (queue.effects.size === 0) return;
    const { concurrency, pipelineMax } = policy;
    const due = dueEffects(queue, runs, pipelineMax, timeUs);
    let attemptCount = 0;
    for (const { report } of runs.values()) if (report === undefined) attemptCount++;
    for (; attemptCount < concurrency && runs.size < concurrency * pipelineMax; attemptCount++) {
      const effect = due.next().value;
      if (effect === undefined) return;
      const { id: effectId, startedUs } = effect;
      const isRepeat = effect.reports > 0 || effectId <= this.inheritedId!;
      const isInDoubt = isRepeat && kind.definition.movesMoney === true;
      const run: Run = { effect, policy, isInDoubt, deadlineMs: this.options.nowMs() + policy.timeoutMs };
      runs.set(effectId, run);
      const { personal } = this.options;
      const stored = effect.message.slice();
      const plain = personal?.revealMessage(stored) ?? stored;
      const fields = kind.decodeFields(plain);
      const idempotencyKey = this.idempotencyKeyOf(
        effect,
        plain === stored ? fields : kind.decodeFields(stored),
      );
      if (idempotencyKey instanceof Error) {
        this.end(run, { status: "error", reason: idempotencyKey.message });
        continue;
      }
      run.abort = executor.begin(
        { effectId, fields, idempotencyKey, attempt: effect.attempts + 1, startedUs },
        (end) => {
          if (runs.get(effectId) === run && run.report === undefined) {
            this.end(run, personal === undefined ? end : redacted(end, personal.messages.textsOf(plain)));
          }
        },
      );
    }
  }

  private end(run: Run, end: AttemptEnd): void {
    const { effect, policy } = run;
    const report = (verdict: Verdict, data: Uint8Array, delayMs = 0): void => {
      this.onAttempt(effect, end.status);
      if (end.status === "succeeded") this.failures.delete(keyOf(effect));
      else if (verdict === Verdict.Error || verdict === Verdict.AllPostponed) {
        this.failures.set(keyOf(effect), {
          effectId: effect.id,
          reason: end.reason,
          holdsAll: verdict === Verdict.AllPostponed,
        });
      }
      const bytes = encodeEffectReport({
        effectId: effect.id,
        number: effect.reports,
        verdict,
        delayMs,
        data,
      });
      run.hasSucceeded = verdict === Verdict.Succeeded;
      if (run.hasSucceeded && policy.pipelineMax > 1) this.gather(run, bytes);
      else this.append(run, bytes);
    };
    if (end.status === "succeeded") {
      const result = this.encodeResult(run, end.result);
      if (typeof result !== "string") return report(Verdict.Succeeded, result);
      return this.end(run, {
        status: "unknown",
        reason: `the function has returned an invalid result: ${result}`,
      });
    }
    if (end.status === "failed" && run.isInDoubt === true && end.coversAllAttempts !== true) {
      return this.end(run, {
        status: "unknown",
        reason: `${end.reason}, but an earlier attempt may have worked`,
      });
    }
    const { logger } = this.options;
    const attempt = effect.attempts + 1;
    const { status, ...cause } = end;
    const facts = { effect: effect.name, effectId: effect.id, attempt, ...cause };
    const reason = reasonBytes(end.reason);
    if (end.status === "postponed") {
      const isKnown = end.holdsAll && this.failures.get(keyOf(effect))?.reason === end.reason;
      if (!isKnown) logger.warn(facts, "an effect is postponed");
      report(
        end.holdsAll ? Verdict.AllPostponed : Verdict.Postponed,
        reason,
        Math.min(Math.ceil(end.delayMs), DELAY_MS_MAX),
      );
    } else if (status === "failed") {
      logger.warn(facts, "an effect failed permanently");
      report(Verdict.Failed, reason);
    } else if (status === "unknown" || attempt >= policy.attemptsMax) {
      logger.error(
        facts,
        "the outcome of an effect is unknown: it waits for an operator, see lockstep effects",
      );
      report(Verdict.Unknown, reason);
    } else {
      const askedMs = Math.min(Math.ceil(end.delayMsMin ?? 0), DELAY_MS_MAX);
      const delayMs = Math.max(this.backoffMs(policy, attempt), askedMs);
      logger.warn({ ...facts, delayMs }, "an effect attempt failed and will be retried");
      report(Verdict.Error, reason, delayMs);
    }
  }

  /** @returns the fault if the log cannot take the result */
  private encodeResult({ effect }: Run, result: unknown): Uint8Array | string {
    const { service, version } = this.options.machine().services.find(effect.schemaId)!;
    try {
      const bytes = service.effectKinds!.get(effect.name)!.encodeResult(result as object, version);
      return bytes.length <= EFFECT_DATA_BYTES_MAX
        ? bytes
        : `it has more than ${EFFECT_DATA_BYTES_MAX} bytes`;
    } catch (error) {
      return (error as Error).message;
    }
  }

  /** Doubles the wait with each attempt, less up to a quarter by chance, so that retries do not come in waves. */
  private backoffMs({ backoffMs, backoffMsMax }: Run["policy"], attempt: number): number {
    const fullMs = Math.min(backoffMs * 2 ** (attempt - 1), backoffMsMax, DELAY_MS_MAX);
    return Math.ceil(fullMs * (1 - this.options.random(250) / 1_000));
  }

  private append(run: Run, report: Uint8Array): void {
    run.report = report;
    run.deadlineMs = this.options.nowMs() + REPORT_AGAIN_MS;
    this.appendGathered(); // Outcomes keep the order of the attempts.
    this.options.append(report);
  }

  private gather(run: Run, report: Uint8Array): void {
    const nowMs = this.options.nowMs();
    run.report = report;
    run.deadlineMs = nowMs + REPORT_AGAIN_MS;
    if (this.gathered.push(run) === 1) this.gatheredUntilMs = nowMs + GATHER_MS;
    this.options.wake();
  }

  /** True while the latest pipeline is busy, and has room for as many again while these are committed. */
  private mayGatherMore(): boolean {
    const { effect, policy } = this.gathered.at(-1)!;
    const { runs } = this.provided.get(keyOf(effect))!;
    return (
      this.options.nowMs() < this.gatheredUntilMs &&
      2 * this.gathered.length < policy.pipelineMax &&
      runs.values().some(({ report }) => report === undefined)
    );
  }

  private appendGathered(): void {
    for (const { report } of this.gathered.splice(0)) this.options.append(report!);
  }

  private warnOfMissing(queue: EffectQueue): void {
    if (!this.isComplete || queue.effects.size === 0 || this.warned.has(keyOf(queue))) return;
    this.warned.add(keyOf(queue));
    this.options.logger.warn(
      { effect: queue.name },
      "effects are waiting, because this node has no function for them",
    );
  }
}

/** Removes personal data from the reason of a failure, which goes into the log as it is. */
function redacted(end: AttemptEnd, texts: readonly { readonly text: string }[]): AttemptEnd {
  if (end.status === "succeeded") return end;
  const known = texts.map(({ text }) => text);
  const stack = "stack" in end && end.stack !== undefined ? { stack: redact(end.stack, known) } : {};
  return { ...end, ...stack, reason: redact(end.reason, known) };
}

/** Yields the effects that may begin, the oldest of each ordering key before any that would follow an uncommitted success. */
function* dueEffects(
  queue: EffectQueue,
  runs: ReadonlyMap<number, Run>,
  pipelineMax: number,
  timeUs: number,
): Generator<Effect, undefined> {
  for (let effect = queue.takeDue(timeUs); effect !== undefined; effect = queue.takeDue(timeUs)) {
    // Otherwise it was retried during an attempt, an operator's decision is under way, or it has begun in a pipeline.
    if (!runs.has(effect.id)) yield effect;
  }
  if (pipelineMax === 1) return;
  const hasSucceeded = (effectId: number): boolean => runs.get(effectId)?.hasSucceeded === true;
  for (const orderKey of new Set(runs.values().map(({ effect }) => effect.orderKey))) {
    const effect = queue.dueBehind(orderKey, hasSucceeded, pipelineMax - 1, timeUs);
    if (effect !== undefined && !runs.has(effect.id)) yield effect;
  }
}

const keyOf = ({ schemaId, name }: EffectName): string => `${schemaId} ${name}`;

function policyOf(given: EffectPolicy): Run["policy"] {
  const entries = Object.entries(DEFAULT_POLICY);
  return Object.fromEntries(
    entries.map(([name, value]) => [name, given[name as keyof EffectPolicy] ?? value]),
  ) as Run["policy"];
}
