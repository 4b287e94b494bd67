import type { Context } from "@lockstep/domain/contract/context";
import type { EffectName, EffectQueues } from "@lockstep/domain/contract/services/effects/effect-types";
import { checksum } from "../checksum.ts";
import { type Effect, EffectQueue } from "./effect-queue.ts";

/** Ids follow the position, so that a replay with a changed handler, as under `dev`, gives other commands' effects the same. */
const IDS_PER_POSITION = 100;

export interface EffectLimits {
  effectsMax: number;
  effectBytesMax: number;
}

/** Effects that have not ended: part of the replicated state. Cold path. */
export class EffectTable implements EffectQueues {
  lastId = 0;
  /** Random number of the last restore, which makes idempotency keys unique; 0 before the first. */
  epoch = 0;
  /** True from a restore until an operator declares the cluster the successor. */
  isPaused = false;
  /** Queues of the kinds that were used. */
  readonly queues: EffectQueue[] = [];
  /** Queue of each effect, in the order of the ids. */
  private readonly queueById = new Map<number, EffectQueue>();
  /** Size of all their messages. */
  bytes = 0;
  /** Sum of the hashes of all their messages. */
  digest = 0;

  constructor(private readonly limits: EffectLimits) {}

  get count(): number {
    return this.queueById.size;
  }

  get isFull(): boolean {
    return this.exceeds(1);
  }

  get(effectId: number): Effect | undefined {
    return this.queueById.get(effectId)?.effects.get(effectId);
  }

  /** Iterates in the order of the ids. */
  *[Symbol.iterator](): Generator<Effect> {
    for (const [effectId, queue] of this.queueById) yield queue.effects.get(effectId)!;
  }

  countOf(kind: EffectName): number {
    return this.find(kind)?.effects.size ?? 0;
  }

  start(kind: EffectName, message: Uint8Array, orderKey: string, context: Context): number {
    const { schemaId, name } = kind;
    // Timers and outcomes cannot be rejected, so they have as much room again.
    if (this.exceeds(2)) {
      context.report?.(new RangeError(`${this.count} effects are waiting, so this one is dropped`), name);
      return 0;
    }
    const { now, position } = context;
    const id = Math.max(this.lastId + 1, position * IDS_PER_POSITION);
    this.lastId = id;
    this.add({
      id,
      schemaId,
      name,
      message,
      orderKey,
      epoch: this.epoch,
      startedUs: now,
      dueUs: now,
      attempts: 0,
      reports: 0,
      isUnknown: false,
      reason: "",
    });
    return id;
  }

  cancel(kind: EffectName, effectId: number): boolean {
    const effect = this.find(kind)?.effects.get(effectId);
    if (effect !== undefined) this.remove(effect);
    return effect !== undefined;
  }

  retry(kind: EffectName, effectId: number, { now }: Pick<Context, "now">): boolean {
    const queue = this.find(kind);
    const effect = queue?.effects.get(effectId);
    if (effect === undefined) return false;
    queue!.heldUntilUs = 0;
    queue!.replace({ ...effect, dueUs: now, attempts: 0, isUnknown: false });
    return true;
  }

  /** Adds an effect whose id is above all others. */
  add(effect: Effect): void {
    const queue = this.queueOf(effect);
    queue.add(effect);
    this.queueById.set(effect.id, queue);
    this.bytes += effect.message.length;
    this.digest = (this.digest + hashOf(effect)) | 0;
  }

  remove(effect: Effect): void {
    this.queueOf(effect).remove(effect.id);
    this.queueById.delete(effect.id);
    this.bytes -= effect.message.length;
    this.digest = (this.digest - hashOf(effect)) | 0;
  }

  removeAllOf(schemaId: number): void {
    for (const effect of this) if (effect.schemaId === schemaId) this.remove(effect);
  }

  /** Returns the queue of a kind, which it creates at first use. */
  queueOf(kind: EffectName): EffectQueue {
    const known = this.find(kind);
    if (known !== undefined) return known;
    const queue = new EffectQueue(kind.schemaId, kind.name);
    this.queues.push(queue);
    return queue;
  }

  find({ schemaId, name }: EffectName): EffectQueue | undefined {
    return this.queues.find((queue) => queue.schemaId === schemaId && queue.name === name);
  }

  private exceeds(factor: number): boolean {
    return this.count >= factor * this.limits.effectsMax || this.bytes >= factor * this.limits.effectBytesMax;
  }
}

function hashOf({ id, message }: Effect): number {
  return checksum(message, id >>> 0);
}
