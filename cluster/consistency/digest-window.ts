import type { Outputs } from "../state-machine/tables/outputs.ts";

/** Digest of a node's results up to a batch: 32 bits each of all replies, all events, and what the services have stored. */
export interface Digest {
  readonly a: number;
  readonly b: number;
  /** See `StateMachine.storedDigest`. Members of earlier releases send none, and the hash of a snapshot has none. */
  readonly stored?: number;
}

export function hasSameOutputs(one: Digest, other: Digest): boolean {
  return one.a === other.a && one.b === other.b;
}

/** Compares as much as both digests have. */
export function isSameDigest(one: Digest, other: Digest): boolean {
  return hasSameOutputs(one, other) && (one.stored ?? other.stored) === (other.stored ?? one.stored);
}

/** Batches that the window holds, a power of two: some seconds of the fastest load. */
const BATCHES = 8_192;

/** The digests of the batches that were applied last, by index. */
export class DigestWindow {
  private readonly replies = new Uint32Array(BATCHES);
  private readonly events = new Uint32Array(BATCHES);
  private readonly stored = new Uint32Array(BATCHES);
  private firstIndex = 0;
  private lastIndex = -1;

  /**
   * Records the digest at `index`, which the machine has applied or had when its state was loaded. Hot path: once per
   * batch.
   */
  record(index: number, outputs: Pick<Outputs, "repliesDigest" | "eventsDigest">, stored: number = 0): void {
    if (index < this.firstIndex) return;
    if (index !== this.lastIndex + 1) this.firstIndex = index;
    this.lastIndex = index;
    this.replies[index & (BATCHES - 1)] = outputs.repliesDigest;
    this.events[index & (BATCHES - 1)] = outputs.eventsDigest;
    this.stored[index & (BATCHES - 1)] = stored;
  }

  /**
   * Drops earlier digests, because the log skips a command that they cover. Digests count again from this index on, at
   * which all nodes have read of the skip in the log.
   */
  beginAgain(index: number): void {
    this.firstIndex = index;
    this.lastIndex = index - 1;
  }

  /** Index of the oldest batch that the window holds. */
  get first(): number {
    return Math.max(this.firstIndex, this.lastIndex - BATCHES + 1);
  }

  /** Returns the digest at an index; `undefined` outside of the window. */
  at(index: number): Digest | undefined {
    if (index < this.first || index > this.lastIndex) return undefined;
    const at = index & (BATCHES - 1);
    return { a: this.replies[at], b: this.events[at], stored: this.stored[at] };
  }
}
