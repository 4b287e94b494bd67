import { randomBytes } from "node:crypto";
import { NO_POINT } from "../log/log-store.ts";
import type { Logger } from "../node/ports.ts";
import { snapshotDirectory, snapshotPath } from "../snapshots/snapshot-file.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { encodeRecord } from "./backup-records.ts";
import type { BackupSource, SourceFile } from "./backup-source.ts";
import {
  type Base,
  baseId,
  type BaseManifest,
  DAY_MS,
  expire,
  listBases,
  manifestName,
  partName,
  readManifest,
} from "./bases.ts";
import type { LogShipper } from "./log-shipper.ts";
import type { ObjectStore } from "./object-store.ts";
import { TurnShare } from "./turn-share.ts";

/** Far below S3's 5 GB for one request, so that no multipart upload is needed, or left unfinished. */
const PART_BYTES = 8_388_608;
/** Most that is read at once. */
const SLICE_BYTES = 262_144;
const EXPIRE_MS = 3_600_000;
/** Least time between two copies of the history, which is also the pause after a failed one. */
const COPY_PAUSE_MS = 60_000;
/** Time for which a backup that cannot be restored yet waits for the history. */
const HISTORY_WAIT_MS = 10_000;

export interface BaseShipperOptions {
  readonly store: ObjectStore;
  readonly source: BackupSource;
  readonly retentionMs: number;
  readonly logger: Logger;
}

interface KnownBase extends Base {
  readonly manifest: BaseManifest;
}

/**
 * Sends bases from the leader, and deletes expired ones. A snapshot becomes a base if the last one is a day old, or smaller
 * than the log since. So a restore replays little, and a large history is copied only once a day.
 */
export class BaseShipper {
  /** The backup and chain that `newest` and `unpublished` belong to. */
  private chain: string | undefined;
  private newest: KnownBase | undefined;
  /** Has all its parts in the store, and waits for the log to reach its history. */
  private unpublished: KnownBase | undefined;
  private lackingSinceMs: number | undefined;
  private copiedMs = -Infinity;
  private copyFailure: Error | undefined;
  private expiredMs = -Infinity;

  constructor(
    private readonly options: BaseShipperOptions,
    private readonly log: Pick<LogShipper, "end" | "backupId">,
  ) {}

  /** Time for which the log in the backup has had no base, without which it cannot be restored. */
  get lagMs(): number {
    return this.lackingSinceMs === undefined ? 0 : performance.now() - this.lackingSinceMs;
  }

  /** Does what is due. Calls must not overlap. */
  async work(): Promise<void> {
    const { store, source, retentionMs } = this.options;
    const { end, backupId } = this.log;
    if (source.role() !== "leader" || end === undefined) {
      this.chain = this.lackingSinceMs = undefined;
      return;
    }
    const chain = `${backupId} ${end.chainStart}`;
    if (chain !== this.chain) {
      this.lackingSinceMs ??= performance.now();
      const base = (await listBases(store)).find(({ chainStart }) => chainStart === end.chainStart);
      this.newest = base && { ...base, manifest: await readManifest(store, base) };
      if (base !== undefined) this.lackingSinceMs = undefined;
      this.unpublished = undefined;
      this.chain = chain;
    }
    this.unpublished ??= await this.sendIfDue(end.chainStart);
    await this.publish();
    if (performance.now() - this.expiredMs < EXPIRE_MS) return;
    await expire(store, source.clusterTimeMs(), retentionMs);
    this.expiredMs = performance.now();
  }

  /** Gives a backup without any base that of a log from the first command on. It has no files, so any member may. */
  async sendFirstIfLacking(): Promise<void> {
    const { store } = this.options;
    if (this.newest !== undefined || this.log.end?.chainStart !== 0) return;
    if ((await listBases(store)).length > 0) return;
    await store.put(manifestName(FIRST_BASE.id), encodeRecord(FIRST_BASE.manifest));
  }

  private async sendIfDue(chainStart: number): Promise<KnownBase | undefined> {
    const { history, snapshots } = this.options.source;
    if (this.newest === undefined && chainStart === 0) return FIRST_BASE;
    const due = (snapshots?.list ?? []).filter((each) => each.index >= chainStart && this.isDue(each));
    if (due.length === 0) return undefined;
    if (history === undefined || this.lagMs > HISTORY_WAIT_MS) return this.send(due[0], chainStart, []);
    // A restore continues the history by replaying the log from the snapshot, so the history must not be behind that.
    const snapshot = due.find(({ position }) => position <= history.position());
    if (snapshot === undefined || performance.now() - this.copiedMs < COPY_PAUSE_MS) {
      if (this.copyFailure !== undefined) throw this.copyFailure;
      return undefined;
    }
    this.copiedMs = performance.now();
    this.copyFailure = undefined;
    try {
      const copy = await history.copy();
      return await this.send(snapshot, chainStart, copy.files).finally(() => copy.close());
    } catch (error) {
      throw (this.copyFailure = new Error(`the last snapshot was not sent: ${(error as Error).message}`));
    }
  }

  private isDue({ index, logBytes }: SnapshotInfo): boolean {
    const { source } = this.options;
    const { newest } = this;
    if (newest === undefined) return true;
    if (source.history !== undefined && !newest.hasHistory) return index >= newest.index;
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
    for (const { path, content } of [own, ...history]) {
      const file = { path, bytes: 0, parts: 0 };
      for await (const part of inParts(content)) {
        file.bytes += part.length;
        await store.put(partName(id, files.length, file.parts++), part);
      }
      files.push(file);
    }
    return {
      ...base,
      id,
      manifest: { point: { index, term, hash, position, clusterTimeUs }, logBytes, files },
    };
  }

  private async *read(snapshot: SnapshotInfo): AsyncGenerator<Uint8Array> {
    const share = new TurnShare();
    for (let offset = 0; offset < snapshot.bytes; await share.yieldIfUsed()) {
      const slice = this.options.source.snapshots!.read(snapshot, offset, SLICE_BYTES);
      if (slice === undefined || slice.length === 0) {
        throw new Error(
          `the snapshot at position ${snapshot.position} was replaced or damaged while it was being sent`,
        );
      }
      offset += slice.length;
      yield slice;
    }
  }

  private async publish(): Promise<void> {
    const {
      unpublished: base,
      log: { end },
    } = this;
    if (base === undefined || end === undefined || end.index < base.index || end.position < base.position) {
      return;
    }
    const { store, source, logger } = this.options;
    // After a day, another leader may have taken its parts for abandoned.
    if (base.index === 0 || source.clusterTimeMs() - base.timeMs < DAY_MS) {
      await store.put(manifestName(base.id), encodeRecord(base.manifest));
      logger.info(
        { position: base.manifest.point.position, hasHistory: base.hasHistory },
        "the backup has a new base",
      );
      this.newest = base;
      this.lackingSinceMs = undefined;
    }
    this.unpublished = undefined;
  }
}

const BEGINNING = { timeMs: 0, position: 0, index: 0, chainStart: 0, hasHistory: false };
/** Base of a log from the first command on. */
const FIRST_BASE: KnownBase = {
  ...BEGINNING,
  id: baseId(BEGINNING, "0"),
  manifest: { point: { ...NO_POINT, position: 0, clusterTimeUs: 0 }, logBytes: 0, files: [] },
};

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
