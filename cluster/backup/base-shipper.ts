import { randomBytes } from "node:crypto";
import type { Logger } from "../node/ports.ts";
import { snapshotDirectory, snapshotPath } from "../snapshots/snapshot-file.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { encodeRecord } from "./backup-records.ts";
import type { BackupSource, SourceFile } from "./backup-source.ts";
import { baseId, DAY_MS, type KnownBase, manifestName, partName, partsFolder } from "./bases.ts";
import type { LogShipper } from "./log-shipper.ts";
import type { ObjectStore } from "./object-store.ts";
import { TurnShare } from "./turn-share.ts";

/** Far below S3's 5 GB for one request, so that no multipart upload is needed, or left unfinished. */
const PART_BYTES = 8_388_608;
/** Least time between two uploads with the history, and the pause after a failed one. */
const PAUSE_MS = 60_000;
/** The same while the backup would not restore. */
const URGENT_PAUSE_MS = 5_000;
/** Time after which such a backup gets at least the state. It is not reported as complete without the history. */
const HISTORY_WAIT_MS = 10_000;

export interface BaseShipperOptions {
  readonly store: ObjectStore;
  readonly source: BackupSource;
  readonly logger: Logger;
}

/** What the backup has, and needs. */
export interface BaseDemand {
  readonly newest: KnownBase | undefined;
  readonly chainStart: number;
  /** True if only a new base makes the backup whole. */
  readonly isUrgent: boolean;
  readonly brokenMs: number;
  /** Index that the newest base should reach at least, however recent it is. */
  readonly wantedIndex?: number;
}

/**
 * Sends bases. A snapshot becomes a base if the last one is a day old, or smaller than the log since. So a restore replays
 * little, and a large history is copied only once a day.
 */
export class BaseShipper {
  /** Has all its parts in the store, and waits for the log to reach its history. */
  private unpublished: KnownBase | undefined;
  /** Id of an upload that has failed. Its parts may be what fills the store. */
  private abandonedId: string | undefined;
  private pausedMs = -Infinity;
  private failure: Error | undefined;

  constructor(
    private readonly options: BaseShipperOptions,
    private readonly log: Pick<LogShipper, "end">,
  ) {}

  /** Does what is due. Calls must not overlap. @returns true if the backup has a new base */
  async work(demand: BaseDemand): Promise<boolean> {
    const { store } = this.options;
    if (this.abandonedId !== undefined) await store.remove(await store.list(partsFolder(this.abandonedId)));
    this.abandonedId = undefined;
    this.unpublished ??= await this.sendIfDue(demand);
    return this.publish();
  }

  private async sendIfDue(demand: BaseDemand): Promise<KnownBase | undefined> {
    const { history, snapshots } = this.options.source;
    const { newest, chainStart, isUrgent, brokenMs, wantedIndex = 0 } = demand;
    const isWanted = (newest?.index ?? 0) < wantedIndex;
    const due = snapshots.list().filter((each) => this.isDue(each, demand));
    if (due.length === 0) {
      if (isUrgent) snapshots.take();
      return undefined;
    }
    const lacksState = newest === undefined || newest.index < chainStart;
    const isStateOnly = history === undefined || (lacksState && brokenMs > HISTORY_WAIT_MS);
    // A restore continues the history by replaying the log from the snapshot, so the history must not be behind that.
    const snapshot = due.find(({ position }) => isStateOnly || position <= history.position());
    if (
      snapshot === undefined ||
      performance.now() - this.pausedMs < (isUrgent || isWanted ? URGENT_PAUSE_MS : PAUSE_MS)
    ) {
      if (this.failure !== undefined) throw this.failure;
      return undefined;
    }
    try {
      const copy = isStateOnly ? undefined : await history.copy();
      const base = await this.send(snapshot, chainStart, copy?.files ?? []).finally(() => copy?.close());
      if (copy !== undefined) this.pausedMs = performance.now();
      this.failure = undefined;
      return base;
    } catch (error) {
      this.pausedMs = performance.now();
      throw (this.failure = new Error(`the last snapshot was not sent: ${(error as Error).message}`));
    }
  }

  private isDue(
    { index, logBytes }: SnapshotInfo,
    { newest, chainStart, isUrgent, wantedIndex = 0 }: BaseDemand,
  ): boolean {
    const { source } = this.options;
    if (index < Math.max(chainStart, newest?.index ?? 0)) return false;
    if (isUrgent || newest === undefined || (source.history !== undefined && !newest.hasHistory)) return true;
    if (newest.index < wantedIndex) return index >= wantedIndex;
    const baseBytes = newest.manifest.files.reduce((sum, { bytes }) => sum + bytes, 0);
    const isOld = source.clusterTimeMs() - newest.timeMs >= DAY_MS;
    return index > newest.index && (isOld || logBytes - newest.manifest.logBytes >= baseBytes);
  }

  private async send(
    snapshot: SnapshotInfo,
    chainStart: number,
    history: readonly SourceFile[],
  ): Promise<KnownBase> {
    const { store, source } = this.options;
    const { index, term, hash, position, clusterTimeUs, logBytes } = snapshot;
    const hasHistory = history.length > 0;
    const base = {
      timeMs: source.clusterTimeMs(),
      position: hasHistory ? source.applied().position : position,
      index,
      chainStart,
      hasHistory,
    };
    const id = baseId(base, randomBytes(4).toString("hex"));
    const own = { path: snapshotPath(snapshotDirectory(""), index), content: this.read(snapshot) };
    const files = [];
    this.abandonedId = id;
    for (const { path, content } of [own, ...history]) {
      const file = { path, bytes: 0, parts: 0 };
      for await (const part of inParts(content)) {
        file.bytes += part.length;
        await store.put(partName(id, files.length, file.parts++), part);
      }
      files.push(file);
    }
    this.abandonedId = undefined;
    return {
      ...base,
      id,
      manifest: { point: { index, term, hash, position, clusterTimeUs }, logBytes, files },
    };
  }

  private async *read(snapshot: SnapshotInfo): AsyncGenerator<Uint8Array> {
    const share = new TurnShare();
    for (const slice of this.options.source.snapshots.read(snapshot)) {
      yield slice;
      await share.yieldIfUsed();
    }
  }

  private async publish(): Promise<boolean> {
    const { store, source, logger } = this.options;
    const [base, end] = [this.unpublished, this.log.end];
    if (base === undefined || end === undefined || end.index < base.index || end.position < base.position) {
      return false;
    }
    // After a day, another leader may have taken its parts for abandoned.
    const isFresh = source.clusterTimeMs() - base.timeMs < DAY_MS;
    if (isFresh) {
      await store.put(manifestName(base.id), encodeRecord(base.manifest));
      logger.info(
        { position: base.manifest.point.position, hasHistory: base.hasHistory },
        "the backup has a new base",
      );
    }
    this.unpublished = undefined;
    return isFresh;
  }
}

/** Copies each slice as it comes, so that no turn of the node has to copy a whole part. */
async function* inParts(content: SourceFile["content"]): AsyncGenerator<Uint8Array> {
  let [part, length] = [Buffer.allocUnsafeSlow(PART_BYTES), 0];
  for await (const slice of content) {
    for (let at = 0; at < slice.length;) {
      const piece = slice.subarray(at, at + PART_BYTES - length);
      part.set(piece, length);
      at += piece.length;
      length += piece.length;
      if (length < PART_BYTES) continue;
      yield part;
      [part, length] = [Buffer.allocUnsafeSlow(PART_BYTES), 0];
    }
  }
  if (length > 0) yield part.subarray(0, length);
}
