import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { Batch } from "../log/batches/batch.ts";
import type { Logger } from "../node/ports.ts";
import { BackupClaim } from "./backup-claim.ts";
import { type BackupSetup, encodeRecord, SETUP } from "./backup-records.ts";
import type { BackupSource } from "./backup-source.ts";
import { sendKeyring } from "./keyring-copy.ts";
import {
  type AppliedPoint,
  ChunkBuilder,
  type ChunkEnd,
  chunkName,
  firstIndexOf,
  LOG_FOLDER,
} from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";

/** Interval at which a follower looks how far the backup is, if its own log has grown. */
const FOLLOW_MS = 10_000;
/** Lag from which a follower sends, because the leader cannot: it may be cut off from the store, or lack old log. */
const HELP_MS = 5_000;
/** Time for which a node that lacks the next batch waits for a member that has it. */
const GAP_MS = 15_000;
/** Interval at which a node checks what it believes of the store, and the leader deletes late copies of erased keys. */
const RECHECK_MS = 60_000;

export interface LogShipperOptions {
  readonly store: ObjectStore;
  readonly source: BackupSource;
  /** The node's directory. */
  readonly directory: string;
  readonly setup: BackupSetup;
  readonly logger: Logger;
}

/** Sends a node's applied log and its keyring to the backup. The store is the only record of how far they are. */
export class LogShipper {
  /** End of the backup's log, as far as this node knows. */
  end: ChunkEnd | undefined;
  /** Undefined until the backup is proven to be this cluster's. Changes if somebody empties the store, and the backup begins again. */
  backupId: string | undefined;
  private readonly claim: BackupClaim;
  private readonly chunks: ChunkBuilder;
  /** When the store last confirmed `end`; -Infinity after anything unexpected. */
  private provenMs = -Infinity;
  /** When a follower last saw, by a name alone, that the leader keeps up, and up to which position. */
  private glance = { atMs: -Infinity, position: 0 };
  /** When the backup last had all that this node had applied. */
  private completeMs = performance.now();
  private gapSinceMs: number | undefined;
  private wasSending = false;
  private isSetupSent = false;
  private sentKeys: string | undefined;

  constructor(private readonly options: LogShipperOptions) {
    this.claim = new BackupClaim(options.store, options.source, options.directory);
    this.chunks = new ChunkBuilder(options.source.log);
  }

  /** Age of the oldest change that may be missing. A follower counts from when its next look is due. */
  get lagMs(): number {
    return Math.max(0, performance.now() - this.completeMs);
  }

  /** Position up to which the backup is known to have the log. */
  get position(): number {
    return this.end === undefined ? 0 : Math.max(this.end.position, this.glance.position);
  }

  /**
   * Does what is due. Calls must not overlap.
   *
   * @param isLast true if the node stops: the whole cluster may be stopping, so any node sends what it has
   */
  async work(isLast: boolean): Promise<void> {
    const role = this.options.source.role();
    try {
      if (role === "unfit") this.completeMs = performance.now(); // The other members report the lag.
      else if (role === "leader" || isLast) await this.lead();
      else await this.follow();
      this.wasSending = role === "leader";
    } catch (error) {
      this.provenMs = -Infinity;
      if (error instanceof CodedError && error.code === "BACKUP_TAKEN") this.end = this.backupId = undefined;
      throw error;
    }
  }

  private async lead(): Promise<void> {
    const isKnown = this.wasSending && performance.now() - this.provenMs < RECHECK_MS;
    if (isKnown || (await this.prove())) await this.send();
  }

  private async follow(): Promise<void> {
    const isIdle = this.provenMs > -Infinity && this.unsentMs() === 0;
    const isDue = performance.now() - Math.max(this.provenMs, this.glance.atMs) >= FOLLOW_MS;
    if (!isIdle && isDue && !(await this.seesRecentChunk())) {
      // A follower that cannot tell, because it is behind the backup, has nothing that the backup lacks.
      if (!(await this.prove())) this.provenMs = performance.now();
      else if (this.end !== undefined && this.unsentMs() > HELP_MS) return this.send();
    }
    this.completeMs = performance.now();
  }

  /**
   * Tells from the newest chunk's name whether the leader keeps up. A proof would download and decompress that chunk, which
   * under load has megabytes. Nothing is ever written on this evidence.
   */
  private async seesRecentChunk(): Promise<boolean> {
    const { store, source } = this.options;
    if (this.end === undefined || performance.now() - this.provenMs >= RECHECK_MS) return false;
    const [newest] = await store.list(LOG_FOLDER, { limit: 1 });
    const index = newest === undefined ? 0 : firstIndexOf(newest);
    const isInLog = index >= source.log.firstIndex && index <= source.applied().index;
    if (index <= this.end.index || !isInLog) return false;
    const { ageMs, firstPosition } = this.batchAt(index);
    if (ageMs > HELP_MS) return false;
    this.glance = { atMs: performance.now(), position: firstPosition - 1 };
    return true;
  }

  private async prove(): Promise<boolean> {
    this.provenMs = -Infinity;
    const proof = await this.claim.prove();
    if (proof === undefined) return false;
    if (proof.end?.index !== this.end?.index) this.gapSinceMs = undefined;
    if (proof.id !== this.backupId || !this.wasSending) this.isSetupSent = false;
    this.backupId = proof.id;
    this.end = proof.end;
    this.glance = { atMs: -Infinity, position: 0 };
    this.sentKeys = undefined;
    this.provenMs = performance.now();
    return true;
  }

  private async send(): Promise<void> {
    const { store, source, setup } = this.options;
    if (!this.isSetupSent && (source.role() === "leader" || this.end === undefined)) {
      await store.put(SETUP, encodeRecord(setup));
      this.isSetupSent = true;
    }
    const [beganMs, applied, keys] = [performance.now(), source.applied(), source.keys()];
    // Keys go first: a backup that has an erasure in its log must not have the key.
    const areKeysDue = keys !== undefined && keys.stamp !== this.sentKeys;
    if (areKeysDue && keys.keyring !== undefined) {
      await sendKeyring(store, keys.keyring, () => source.role() === "leader");
      this.sentKeys = keys.stamp;
    }
    while ((this.end?.index ?? 0) < applied.index) {
      if (await this.sendChunk(applied)) continue;
      this.provenMs = -Infinity;
      return;
    }
    // A damaged keyring does not hold up the log, but it counts as lag.
    if (areKeysDue && keys.keyring === undefined) {
      throw new CodedError(
        "BACKUP_KEYRING",
        "this node's keyring is damaged, so erasures do not reach the backup",
      );
    }
    this.completeMs = beganMs;
  }

  /** @returns false if this node has to look again where the backup ends */
  private async sendChunk(applied: AppliedPoint): Promise<boolean> {
    const { store, source, logger } = this.options;
    const { end } = this;
    const { firstIndex } = source.log;
    const isGap = end !== undefined && end.index + 1 < firstIndex;
    if (isGap && performance.now() - (this.gapSinceMs ??= performance.now()) < GAP_MS) return false;
    const [first, chainStart] =
      end === undefined || isGap ? [firstIndex, firstIndex - 1] : [end.index + 1, end.chainStart];
    const chunk = first > applied.index ? undefined : await this.chunks.build(first, applied, chainStart);
    if (chunk === undefined || !(await store.create(chunkName(first), chunk.bytes))) return false;
    if (isGap) {
      logger.error(
        { afterPosition: end.position },
        "the backup has a gap, because log was dropped before it was sent; it continues from a snapshot",
      );
    }
    this.end = chunk.end;
    this.gapSinceMs = undefined;
    return true;
  }

  /** Returns the age of the first applied batch after `end`: 0 without one, Infinity if it is trimmed. */
  private unsentMs(): number {
    const { source } = this.options;
    const next = (this.end?.index ?? 0) + 1;
    if (next > source.applied().index) return 0;
    if (next < source.log.firstIndex) return Infinity;
    return Math.max(1, this.batchAt(next).ageMs);
  }

  private batchAt(index: number): { ageMs: number; firstPosition: number } {
    const { source } = this.options;
    let found = { ageMs: 0, firstPosition: 0 };
    const visit = (bytes: Uint8Array): void => {
      const { clusterTimeUs, firstPosition } = new Batch(bytes);
      found = { ageMs: source.clusterTimeMs() - clusterTimeUs / 1_000, firstPosition };
    };
    source.log.read(index, 1, visit, index);
    return found;
  }
}
