import { assert } from "../assert.ts";
import { Batch } from "../log/batches/batch.ts";
import type { Entry } from "../raft/storage.ts";
import type { SharedLog, SharedLogWorld } from "./shared-log.ts";

const TRY_AGAIN_MS = 100;
/** Most answers with an older end of the log than the known one. After more, the log's servers have lost its end. */
const SHORT_ANSWERS_MAX = 20;
/** Batches on their way at once: the log's servers work while this node applies and answers. */
const UNDER_WAY_MAX = 8;

interface PublisherParts {
  readonly log: SharedLog;
  readonly world: SharedLogWorld;
  readonly isLeader: () => boolean;
  /** Called when all batches up to this index are durable in the shared log. */
  readonly onStored: (index: number) => void;
  /** Called when another writer's batch is in the place of this node's. */
  readonly onFenced: () => void;
  /** Called when stored batches are gone: the next writer appends them again. */
  readonly onLost: () => void;
  /** Called when the servers have refused a batch, or have not acknowledged it in time. */
  readonly onTrouble: (error: unknown) => void;
}

/** Index of the last of this node's batches that the log holds, or the reason why there is none to continue behind. */
type LogEnd = number | "fenced" | "lost" | "unknown";

interface PendingBatch {
  readonly index: number;
  readonly bytes: Uint8Array;
}

/**
 * Appends this node's batches to the shared log while it is the writer, several at once. The log takes each only behind
 * the one before it, so that none fits behind another writer's.
 *
 * If the outcome of an append is unknown, the publisher reads the log: it holds this node's batch, another writer's, or
 * none; in the last case it sends the batch again. A late copy does no harm, because the log takes a batch only at its
 * place.
 */
export class BatchPublisher {
  /** Batches not known to be durable, oldest first. */
  private pending: PendingBatch[] = [];
  /** Changes when this node becomes the writer or no longer is. */
  private round = 0;
  private isWriting = false;
  /** Index of the last batch that was sent. */
  private sentIndex = 0;
  private underWay = 0;
  /** True if an append has failed: nothing more is sent until the end of the log is known. */
  private isInDoubt = false;
  private shortAnswers = 0;
  /** Last index in the log when this node began to write. */
  private firstStoredIndex = 0;
  storedIndex = 0;
  /** Index of the last batch that was added. */
  lastIndex = 0;

  constructor(private readonly parts: PublisherParts) {}

  /** Begins to write, behind the last batch in the log. */
  begin(storedIndex: number): void {
    this.stop();
    this.isWriting = true;
    this.shortAnswers = 0;
    this.firstStoredIndex = storedIndex;
    this.storedIndex = storedIndex;
    this.sentIndex = storedIndex;
    this.lastIndex = storedIndex;
  }

  /** Stops writing. Batches on their way may still arrive, or not. */
  stop(): void {
    this.round++;
    this.isWriting = false;
    this.underWay = 0;
    this.isInDoubt = false;
    this.pending = [];
  }

  /** Adds the new entries. @param entries contiguous, the first at most at lastIndex + 1 */
  add(entries: readonly Entry[]): void {
    if (!this.isWriting) return;
    for (const { index, data } of entries) {
      if (index <= this.lastIndex) continue; // The entry was added before, for another member.
      assert(index === this.lastIndex + 1);
      this.lastIndex = index;
      this.pending.push({ index, bytes: data.slice() });
    }
    this.sendMore();
  }

  private sendMore(): void {
    // The first batch fences the previous writer: the others follow when it is stored.
    const underWayMax = this.storedIndex === this.firstStoredIndex ? 1 : UNDER_WAY_MAX;
    while (!this.isInDoubt && this.underWay < underWayMax && this.sentIndex < this.lastIndex) {
      this.sentIndex++;
      void this.send(this.pending[this.sentIndex - this.pending[0].index]);
    }
  }

  private async send({ index, bytes }: PendingBatch): Promise<void> {
    const { round, parts } = this;
    this.underWay++;
    const isStored = await parts.log.append(index, bytes).catch((error: unknown) => {
      parts.onTrouble(error);
      return false; // The log may have the batch all the same.
    });
    if (round !== this.round) return;
    this.underWay--;
    if (isStored) this.onStored(index);
    else this.isInDoubt = true;
    if (round !== this.round) return;
    if (!parts.isLeader()) this.stop();
    else if (!this.isInDoubt) this.sendMore();
    else if (this.underWay === 0) await this.findEnd();
  }

  /** Continues behind the last of this node's batches that the log holds. */
  private async findEnd(): Promise<void> {
    const { round, parts } = this;
    let held: LogEnd;
    for (;;) {
      // The servers cannot be asked: this repeats until they can, or the node stops leading.
      held = await this.lastHeld().catch(() => "unknown");
      if (round !== this.round) return;
      if (held !== "unknown" || !parts.isLeader()) break;
      await parts.world.wait(TRY_AGAIN_MS);
    }
    if (typeof held === "string") {
      this.stop();
      if (held === "fenced") parts.onFenced();
      if (held === "lost") parts.onLost();
      return;
    }
    this.onStored(held);
    if (round !== this.round) return;
    this.sentIndex = this.storedIndex;
    this.isInDoubt = false;
    this.sendMore();
  }

  private onStored(index: number): void {
    while (this.pending.length > 0 && this.pending[0].index <= index) this.pending.shift();
    if (index <= this.storedIndex) return;
    this.storedIndex = index;
    this.parts.onStored(index);
  }

  private async lastHeld(): Promise<LogEnd> {
    const { log } = this.parts;
    const { lastIndex } = await log.bounds();
    if (lastIndex > this.lastIndex) return "fenced";
    if (lastIndex < this.storedIndex) {
      return ++this.shortAnswers < SHORT_ANSWERS_MAX ? "unknown" : "lost";
    }
    const own = this.pending.find(({ index }) => index === lastIndex);
    if (own === undefined) return lastIndex;
    const bytes = await log.read(lastIndex);
    if (bytes === undefined) return "unknown";
    return new Batch(bytes).hash === new Batch(own.bytes).hash ? lastIndex : "fenced";
  }
}
