import { randomUUID } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { LogPoint } from "../log/log-store.ts";
import { BackupDamagedError, type BackupOwner, encodeRecord, OWNER, readRecord } from "./backup-records.ts";
import type { BackupSource } from "./backup-source.ts";
import { listBases } from "./bases.ts";
import { type ChunkEnd, LOG_FOLDER, readLogEnd } from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";

export class BackupTakenError extends CodedError {
  constructor(reason: string) {
    super(
      "BACKUP_TAKEN",
      `the backup belongs to another cluster (${reason}): give --backup a new prefix or directory`,
    );
  }
}

/** @throws BackupTakenError */
export function checkClusterId(owner: BackupOwner, clusterId: number): void {
  if (owner.clusterId !== clusterId) {
    throw new BackupTakenError(`its id is ${owner.clusterId}, not ${clusterId}`);
  }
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
   * @throws BackupTakenError, CodedError BACKUP_STORE, and the store's errors
   */
  async prove(): Promise<{ readonly id: string; readonly end: ChunkEnd | undefined } | undefined> {
    const { store, source } = this;
    const found = await readRecord<BackupOwner>(store, OWNER);
    const last = await readLogEnd(store);
    const owner = found ?? (await this.claim(last));
    const end = found && last;
    if (owner === undefined) return undefined;
    checkClusterId(owner, source.clusterId);
    if (!this.hasBatch(end ?? owner.origin, owner.id)) return undefined;
    if (!this.isStoreTested && (await store.create(OWNER, encodeRecord(owner)))) {
      throw new CodedError(
        "BACKUP_STORE",
        "the store ignores If-None-Match, so a failover could damage the backup: use one with conditional writes",
      );
    }
    this.isStoreTested = true;
    return { id: owner.id, end };
  }

  private async claim(end: ChunkEnd | undefined): Promise<BackupOwner | undefined> {
    const { clusterId, log } = this.source;
    const { index } = this.source.applied();
    if (this.source.role() !== "leader" || index < log.firstIndex) return undefined;
    if (end !== undefined) {
      // Somebody has emptied the store, and this cluster has added log since, of which no restore can be made.
      const isOwn =
        end.index >= log.firstIndex - 1 && end.index <= index && log.hashAt(end.index) === end.hash;
      if (!isOwn || (await listBases(this.store)).length > 0) {
        throw new BackupDamagedError(`${OWNER} is missing: give --backup a new prefix or directory`);
      }
      await this.store.remove(await this.store.list(LOG_FOLDER));
    }
    const owner = {
      id: randomUUID(),
      clusterId,
      origin: { index, term: log.termAt(index), hash: log.hashAt(index) },
    };
    return (await this.store.create(OWNER, encodeRecord(owner))) ? owner : undefined;
  }

  private hasBatch({ index, hash }: LogPoint, id: string): boolean {
    const { source, notePath } = this;
    const { log } = source;
    const isNoted = existsSync(notePath) && readFileSync(notePath, "utf8") === id;
    if (index >= log.firstIndex - 1 && index <= source.applied().index) {
      if (log.hashAt(index) !== hash) {
        rmSync(notePath, { force: true });
        throw new BackupTakenError(`its log differs at index ${index}`);
      }
      if (!isNoted) writeFileSync(notePath, id);
      return true;
    }
    const isTrimmed = index < log.firstIndex;
    if (source.role() === "leader" && !isNoted && (isTrimmed || index > log.lastIndex)) {
      throw new CodedError(
        "BACKUP_TAKEN",
        `the backup ends at index ${index}, which is not in this node's log. If it belongs to another cluster, give --backup a new prefix or directory`,
      );
    }
    return isTrimmed && isNoted;
  }
}
