import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { LogPoint } from "../log/log-store.ts";
import type { RequiredBatch } from "../node/node-state.ts";
import {
  BackupDamagedError,
  type BackupOwner,
  encodeRecord,
  OWNER,
  readOwner,
  unlessDamage,
} from "./backup-records.ts";
import type { BackupSource } from "./backup-source.ts";
import {
  batchesOf,
  type ChunkEnd,
  chunkWith,
  firstIndexOf,
  LOG_FOLDER,
  type LogEnd,
  readChunk,
  readLogEnd,
} from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";
import { textIfPresent } from "../optional-file.ts";

export class BackupTakenError extends CodedError {
  constructor(reason: string, advice = "") {
    super(
      "BACKUP_TAKEN",
      `the backup belongs to another cluster (${reason}): give --backup a new prefix or directory${advice}`,
    );
  }
}

/** @throws BackupTakenError */
export function checkClusterId(owner: BackupOwner, clusterId: number): void {
  if (owner.clusterId !== clusterId) {
    throw new BackupTakenError(
      `its id is ${owner.clusterId}, not ${clusterId}`,
      `. If this node has lost its disk and is a member of that cluster, start it with --cluster ${owner.clusterId} instead`,
    );
  }
}

/** Only committed batches are sent, so a leader that lacks the backup's last one has lost acknowledged commands. */
export function requiredBatchOf({ index, hash, position }: ChunkEnd): RequiredBatch {
  const text =
    `BACKUP_AHEAD: the backup has commands up to position ${position} that this node lacks, so it takes no commands. ` +
    "Stop it and run lockstep restore, but keep its directory: the backup has none of the commands that it has taken since it fell behind. " +
    "For the other choice, see docs/operating/restore.md#a-node-behind-its-backup";
  return { index, hash, text };
}

/**
 * Keeps two clusters out of one backup. Ids and secrets may be equal, so the proof is the hash chain: a node writes only if
 * its own log has the backup's last batch. It notes the proof in its directory, for when its log no longer goes back that far.
 */
export class BackupClaim {
  private readonly notePath: string;
  private isStoreTested = false;

  constructor(
    private readonly store: ObjectStore,
    private readonly source: BackupSource,
    nodeDirectory: string,
  ) {
    this.notePath = join(nodeDirectory, "backup-id");
  }

  /**
   * Proves that the backup is this cluster's. A leader claims an empty one.
   *
   * @returns undefined if this node cannot tell yet
   * @throws BackupTakenError, CodedError BACKUP_AHEAD, and the store's errors
   */
  async prove(): Promise<{ readonly owner: BackupOwner; readonly end: LogEnd | undefined } | undefined> {
    const { store, source } = this;
    const found = await readOwner(store);
    if (found !== undefined) checkClusterId(found, source.clusterId);
    const end = await readLogEnd(store);
    const point = end ?? found?.origin;
    const isNoted = found !== undefined && this.notedId() === found.id;
    const verdict = point === undefined ? "has" : this.compare(point, isNoted);
    if (verdict === "unknown") return undefined;
    if (verdict === "lacks") throw await this.refusal(point!, end, isNoted);
    const damaged = end?.damaged ?? (await store.list(LOG_FOLDER));
    if (found === undefined && end === undefined && damaged.length > 0) {
      throw new BackupDamagedError(OWNER, "is missing: give --backup a new prefix or directory");
    }
    if (damaged.length > 0 && !(await this.dropDamaged(damaged))) return undefined;
    const owner = found ?? (await this.claim(end));
    if (owner === undefined) return undefined;
    if (!isNoted) writeFileSync(this.notePath, owner.id);
    return { owner, end };
  }

  /** Call it before the first chunk. It is a write, so a full store fails it. @throws CodedError BACKUP_STORE */
  async testStore(owner: BackupOwner): Promise<void> {
    const overwrites = (): Promise<boolean> => this.store.create(OWNER, encodeRecord(owner));
    // Twice, because the record may just have been lost.
    if (!this.isStoreTested && (await overwrites()) && (await overwrites())) {
      throw new CodedError(
        "BACKUP_STORE",
        "the store ignores If-None-Match, so a failover could damage the backup: use one with conditional writes",
      );
    }
    this.isStoreTested = true;
  }

  /** Writes the owner of an empty backup, or of this cluster's that has lost that record. */
  private async claim(end: LogEnd | undefined): Promise<BackupOwner | undefined> {
    const { store, source } = this;
    const { clusterId, log } = source;
    const { index } = source.applied();
    if (source.role() !== "leader" || index < log.firstIndex) return undefined;
    const owner = {
      id: (end && this.notedId()) ?? randomUUID(),
      clusterId,
      origin: { index, term: log.termAt(index), hash: log.hashAt(index) },
    };
    if (await store.create(OWNER, encodeRecord(owner))) return owner;
    if ((await readOwner(store)) !== undefined) return undefined;
    await store.put(OWNER, encodeRecord(owner));
    return owner;
  }

  /** Deletes the damaged chunks at the end, whose names the log must take again. @returns false if this node may not */
  private async dropDamaged(names: readonly string[]): Promise<boolean> {
    const { store, source } = this;
    if (source.role() !== "leader") return false;
    if (firstIndexOf(names[0]) > source.log.lastIndex) {
      throw new BackupDamagedError(names[0], "is damaged, and has log that this node lacks");
    }
    for (const name of names) {
      // Another member may have written it since.
      if ((await readChunk(store, name).catch(unlessDamage)) !== undefined) return false;
      await store.remove([name]);
    }
    return true;
  }

  private compare({ index, hash }: LogPoint, isNoted: boolean): "has" | "lacks" | "unknown" {
    const { source } = this;
    const { log } = source;
    if (index >= log.firstIndex - 1 && index <= source.applied().index) {
      return log.hashAt(index) !== hash ? "lacks" : "has";
    }
    const isTrimmed = index < log.firstIndex;
    if (isTrimmed && isNoted) return "has";
    return source.role() === "leader" && (isTrimmed || index > log.lastIndex) ? "lacks" : "unknown";
  }

  /** Tells a cluster that has gone back in time, and must stop, from another one, which only must not write. */
  private async refusal({ index }: LogPoint, end: LogEnd | undefined, isNoted: boolean): Promise<Error> {
    const isOwn = end !== undefined && (isNoted || (await this.sharesPast(end)));
    const required = isOwn ? requiredBatchOf(end) : undefined;
    this.source.require(required);
    return required === undefined
      ? new BackupTakenError(`its batch at index ${index} is not in this node's log`)
      : new CodedError("BACKUP_AHEAD", required.text);
  }

  /** Compares the oldest commands that both logs should have. The empty batches that begin a log are equal in all clusters. */
  private async sharesPast({ chainStart }: LogEnd): Promise<boolean> {
    const { store } = this;
    const { log } = this.source;
    for (let next = Math.max(log.firstIndex, chainStart + 1); ;) {
      const name = await chunkWith(store, next);
      const chunk = name === undefined ? undefined : await readChunk(store, name).catch(unlessDamage);
      if (chunk === undefined || chunk.end.index < next) return false;
      const batch = [...batchesOf(chunk)].find(({ index, count }) => index >= log.firstIndex && count > 0);
      if (batch !== undefined) return batch.index <= log.lastIndex && log.hashAt(batch.index) === batch.hash;
      next = chunk.end.index + 1;
    }
  }

  private notedId(): string | undefined {
    return textIfPresent(this.notePath);
  }
}
