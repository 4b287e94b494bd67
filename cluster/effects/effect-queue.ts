import type { EffectName } from "@lockstep/domain/contract/services/effects/effect-types";
import { Timers } from "../state-machine/tables/timers.ts";

/** An effect that has not ended. A change replaces it, so the runner keeps the one that it began with. */
export interface Effect extends EffectName {
  readonly id: number;
  /** Its fields, encoded. */
  readonly message: Uint8Array;
  /** Empty if it waits for no other effect. */
  readonly orderKey: string;
  /** Epoch of the table at its start. */
  readonly epoch: number;
  readonly startedUs: number;
  /** Cluster time before which it does not run. */
  readonly dueUs: number;
  /** Attempts that count, since its start or the last retry by an operator. */
  readonly attempts: number;
  /** Number of applied reports. A report names it, so that none is applied twice. */
  readonly reports: number;
  /** True if it waits for an operator. */
  readonly isUnknown: boolean;
  /** Cause of the last failure; empty before the first. */
  readonly reason: string;
}

/** Returns the key that all attempts of an effect share, and no other effect has, also in another restore of the log. */
export function idempotencyKeyOf({ epoch, startedUs, id }: Effect): string {
  return `${startedUs.toString(36)}-${epoch.toString(36)}-${id}`;
}

/** Effects of one kind, with an index of those that may run next. */
export class EffectQueue implements EffectName {
  /** Effects in the order of their ids. */
  readonly effects: Map<number, Effect> = new Map();
  /** Cluster time before which none of them runs. */
  heldUntilUs = 0;
  unknownCount = 0;
  /** Ids by ordering key; only the first of each may run, and those that `dueBehind` returns. */
  private readonly lines = new Map<string, Set<number>>();
  /** Deadlines of the effects that may run. No part of the state: the leader takes those that it runs. */
  private readonly due = new Timers(Infinity);

  constructor(
    readonly schemaId: number,
    readonly name: string,
  ) {}

  add(effect: Effect): void {
    const { id, orderKey } = effect;
    if (orderKey !== "") this.lines.set(orderKey, (this.lines.get(orderKey) ?? new Set<number>()).add(id));
    this.replace(effect);
  }

  replace(effect: Effect): void {
    this.unknownCount += Number(effect.isUnknown) - Number(this.effects.get(effect.id)?.isUnknown ?? false);
    this.effects.set(effect.id, effect);
    this.schedule(effect.id);
  }

  remove(effectId: number): void {
    const { orderKey, isUnknown } = this.effects.get(effectId)!;
    this.effects.delete(effectId);
    this.unknownCount -= Number(isUnknown);
    this.due.cancel(0, 0, effectId);
    const line = this.lines.get(orderKey);
    if (line === undefined) return;
    line.delete(effectId);
    const [next] = line;
    if (next === undefined) this.lines.delete(orderKey);
    else this.schedule(next);
  }

  /** True if an earlier effect with the same ordering key has not ended. */
  isBlocked({ id, orderKey }: Effect): boolean {
    const [first = id] = this.lines.get(orderKey) ?? [];
    return first !== id;
  }

  /** Takes the effect that has been due for longest out of the index, until it changes or `schedule` puts it back. */
  takeDue(nowUs: number): Effect | undefined {
    if (nowUs < this.heldUntilUs || !this.due.take(nowUs)) return undefined;
    return this.effects.get(this.due.takenKey);
  }

  /**
   * Returns the first effect of an ordering key that is not done, if it is due.
   *
   * @param isDone true for an effect whose success the log does not have yet
   * @param doneMax most such effects that may be ahead of it
   */
  dueBehind(
    orderKey: string,
    isDone: (effectId: number) => boolean,
    doneMax: number,
    nowUs: number,
  ): Effect | undefined {
    const line = this.lines.get(orderKey)?.values();
    const effectId = line?.take(doneMax + 1).find((id) => !isDone(id));
    const effect = effectId === undefined ? undefined : this.effects.get(effectId)!;
    return effect?.isUnknown === false && nowUs >= Math.max(effect.dueUs, this.heldUntilUs)
      ? effect
      : undefined;
  }

  schedule(effectId: number): void {
    const effect = this.effects.get(effectId);
    if (effect === undefined || effect.isUnknown || this.isBlocked(effect)) this.due.cancel(0, 0, effectId);
    else this.due.schedule(effect.dueUs, 0, 0, effectId);
  }
}
