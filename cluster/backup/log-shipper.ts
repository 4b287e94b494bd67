import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { Batch } from "../log/batches/batch.ts";
import { BackupClaim } from "./backup-claim.ts";
import { type BackupOwner, type BackupSetup, encodeRecord, readOwner, SETUP } from "./backup-records.ts";
import type { BackupSource } from "./backup-source.ts";
import { sendKeyring } from "./keyring-copy.ts";
import { ChunkBuilder, type ChunkEnd, chunkName, firstIndexOf, LOG_FOLDER } from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";

/** Interval at which a follower looks how far the backup is, if its own log has grown, and an idle leader whether it is still there. */
const FOLLOW_MS = 10_000;
/** Lag from which a follower sends, because the leader cannot: it may be cut off from the store, or lack old log. */
const HELP_MS = 5_000;
/** Time for which a node that lacks the next batch waits for a member that has it. */
const GAP_MS = 15_000;
/** Interval at which a node checks what it believes of the store, and the leader deletes late copies of erased keys. */
const RECHECK_MS = 60_000;
const NO_GLANCE = { atMs: -Infinity, index: 0, position: 0 };

/** Codes of the errors which say that the store is not this log's backup. */
const REFUSALS = ["BACKUP_TAKEN", "BACKUP_AHEAD", "BACKUP_KEY", "BACKUP_UNMOUNTED"];

export interface LogShipperOptions {
  readonly store: ObjectStore;
  readonly source: BackupSource;
  /** The node's directory. */
  readonly directory: string;
  readonly setup: BackupSetup;
}

/** Sends a node's applied log and its keyring to the backup. The store is the only record of how far they are. */
export class LogShipper {
  /** End of the backup's log, as far as this node knows. */
  end: (ChunkEnd & { readonly name: string }) | undefined;
  /** End of the unbroken chain. A survey sets it, and each confirmed chunk that continues it moves it on. */
  restorable: Pick<ChunkEnd, "index" | "position"> | undefined;
  /** Counts the signs that the store has lost something. Each voids what was known of it. */
  doubts = 0;
  private owner: BackupOwner | undefined;
  /** Index after which this node has itself sent and confirmed every chunk up to `end`. */
  private sentAfterIndex = 0;
  private confirmedMs = -Infinity;
  private readonly claim: BackupClaim;
  private readonly chunks: ChunkBuilder;
  /** When the store last confirmed `end`; -Infinity after anything unexpected. */
  private provenMs = -Infinity;
  /** When a follower last saw, by a name alone, that the leader keeps up, and how far. */
  private glance = NO_GLANCE;
  /** When the backup last had all that this node had applied. */
  private completeMs = performance.now();
  private gapSinceMs: number | undefined;
  private wasSending = false;
  private isSetupSent = false;
  private sentKeys: string | undefined;

  constructor(private readonly options: LogShipperOptions) {
    this.claim = new BackupClaim(options.store, options.source, options.directory);
    this.chunks = new ChunkBuilder(options.source.log, options.source.notes);
  }

  /** Age of the oldest change that may be missing. On a follower, that includes what the leader has sent since its last look. */
  get lagMs(): number {
    return Math.max(0, performance.now() - this.completeMs);
  }

  /** Position up to which the backup is known to have the log. */
  get position(): number {
    return this.end === undefined ? 0 : Math.max(this.end.position, this.glance.position);
  }

  /** Undefined until the backup is proven to be this cluster's. Changes if somebody empties the store, and the backup begins again. */
  get backupId(): string | undefined {
    return this.owner?.id;
  }

  /** Takes the result of a survey, during which more may have been sent. */
  restoresThrough(surveyed: ChunkEnd): void {
    this.restorable = surveyed.index >= this.sentAfterIndex ? this.end : surveyed;
  }

  /** Forgets what the store had. Nothing is reported or written until it is proven again. */
  doubt(): void {
    this.doubts++;
    this.end = this.restorable = undefined;
    this.provenMs = -Infinity;
    this.glance = NO_GLANCE;
  }

  /** Checks that the store is still the same backup. */
  async confirmOwner(): Promise<boolean> {
    const isSame = (await readOwner(this.options.store))?.id === this.backupId;
    if (!isSame) this.doubt();
    return isSame;
  }

  async sendSetup(): Promise<void> {
    await this.options.store.put(SETUP, encodeRecord(this.options.setup));
    this.isSetupSent = true;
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
      if (error instanceof CodedError && REFUSALS.includes(error.code)) {
        this.doubt();
        this.owner = undefined;
      }
      throw error;
    }
  }

  private async lead(): Promise<void> {
    const isKnown = this.wasSending && performance.now() - this.provenMs < RECHECK_MS;
    if (isKnown || (await this.prove())) await this.send();
    if (this.end !== undefined && performance.now() - this.confirmedMs >= FOLLOW_MS) {
      await this.confirm([this.end.name]);
    }
  }

  /** A successful write proves little: it may have gone to an empty mount point, or to a store that was rolled back. */
  private async confirm(names: readonly string[]): Promise<void> {
    const found = await Promise.all([
      this.confirmOwner(),
      ...names.map((name) => this.options.store.has(name)),
    ]);
    this.confirmedMs = performance.now();
    if (!found.includes(false)) return;
    this.doubt();
    throw new CodedError("BACKUP_DAMAGED", "the store no longer has what it was sent");
  }

  private async follow(): Promise<void> {
    const isIdle = this.provenMs > -Infinity && this.unsentMs() === 0;
    const isDue = performance.now() - Math.max(this.provenMs, this.glance.atMs) >= FOLLOW_MS;
    if (!isIdle && isDue && !(await this.seesRecentChunk())) {
      // A follower that cannot tell, because it is behind the backup, has nothing that the backup lacks.
      if (!(await this.prove())) this.provenMs = performance.now();
      else if (this.end !== undefined && this.unsentMs() > HELP_MS) return this.send();
    }
    const unsentMs = this.unsentMs(Math.max(this.end?.index ?? 0, this.glance.index));
    // With a trimmed batch, or no end to count from, the lag goes on from the last round that could tell.
    const isKnown = unsentMs === 0 || (this.end !== undefined && unsentMs < Infinity);
    if (isKnown) this.completeMs = performance.now() - unsentMs;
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
    if (index <= (this.end?.index ?? Infinity) || !isInLog) return false;
    const { ageMs, firstPosition } = this.batchAt(index);
    if (ageMs > HELP_MS) return false;
    this.glance = { atMs: performance.now(), index: index - 1, position: firstPosition - 1 };
    return true;
  }

  private async prove(): Promise<boolean> {
    this.provenMs = -Infinity;
    const proof = await this.claim.prove();
    if (proof === undefined) return false;
    const [index, knownIndex] = [proof.end?.index ?? 0, this.end?.index ?? 0];
    const isOther = proof.owner.id !== this.backupId;
    if (isOther || index < knownIndex) this.doubt();
    if (isOther || index !== knownIndex) [this.gapSinceMs, this.sentAfterIndex] = [undefined, index];
    if (isOther || !this.wasSending) this.isSetupSent = false;
    this.owner = proof.owner;
    this.end = proof.end;
    this.confirmedMs = performance.now();
    this.glance = NO_GLANCE;
    this.sentKeys = undefined;
    this.provenMs = performance.now();
    return true;
  }

  private async send(): Promise<void> {
    const { store, source } = this.options;
    const { doubts } = this;
    await this.claim.testStore(this.owner!);
    if (!this.isSetupSent && (source.role() === "leader" || this.end === undefined)) await this.sendSetup();
    const [beganMs, applied, keys] = [performance.now(), source.applied(), source.keys()];
    // Keys go first: a backup that has an erasure in its log must not have the key.
    const areKeysDue = keys !== undefined && keys.stamp !== this.sentKeys;
    if (areKeysDue && keys.keyring !== undefined) {
      await sendKeyring(store, keys.keyring, () => source.role() === "leader");
      this.sentKeys = keys.stamp;
    }
    while ((this.end?.index ?? 0) < applied.index) {
      if (this.doubts === doubts && (await this.sendChunk(applied.index))) continue;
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
  private async sendChunk(appliedIndex: number): Promise<boolean> {
    const { store, source } = this.options;
    const { end, doubts } = this;
    const { firstIndex } = source.log;
    const isGap = end !== undefined && end.index + 1 < firstIndex;
    if (isGap && performance.now() - (this.gapSinceMs ??= performance.now()) < GAP_MS) return false;
    const previous = isGap ? undefined : end;
    const first = previous === undefined ? firstIndex : previous.index + 1;
    if (first > appliedIndex) return false;
    const name = chunkName(first);
    const chunk = await this.chunks.build(first, appliedIndex, previous ?? { chainStart: first - 1 });
    if (chunk === undefined || !(await store.create(name, chunk.bytes))) return false;
    await this.confirm(previous === undefined ? [name] : [name, previous.name]);
    if (this.doubts !== doubts) return false;
    if (previous === undefined) this.sentAfterIndex = first - 1;
    else if (this.restorable?.index === previous.index) this.restorable = chunk.end;
    this.end = { ...chunk.end, name };
    this.gapSinceMs = undefined;
    return true;
  }

  /** Returns the age of the first applied batch after an index: 0 without one, Infinity if it is trimmed. */
  private unsentMs(afterIndex: number = this.end?.index ?? 0): number {
    const { source } = this.options;
    const next = afterIndex + 1;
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
