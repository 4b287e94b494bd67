import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { vi } from "vitest";
import type { BackupSource, HistorySource } from "../backup/backup-source.ts";
import { DAY_MS } from "../backup/bases.ts";
import { ChainKeeper, type ChainKeeperOptions } from "../backup/chain-keeper.ts";
import { LogShipper, type LogShipperOptions } from "../backup/log-shipper.ts";
import type { ObjectStore } from "../backup/object-store.ts";
import { Batch, BATCH_HEADER_BYTES, BatchKind, sealBatch } from "../log/batches/batch.ts";
import { NO_POINT } from "../log/log-store.ts";
import { readBatches } from "../log/stored-log.ts";
import type { RequiredBatch } from "../node/node-state.ts";
import { SILENT_LOGGER } from "../node/ports.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";

/** A member as its backup sees it, under a fake clock. Each batch has one command, so indexes are positions. */
export class BackedUpMember {
  role: "leader" | "follower" = "leader";
  keys: ReturnType<BackupSource["keys"]>;
  readonly options: LogShipperOptions & ChainKeeperOptions;
  readonly shipper: LogShipper;
  readonly chain: ChainKeeper;
  required: RequiredBatch | undefined;
  hasArchive = false;
  private readonly snapshots: SnapshotInfo[] = [];
  private readonly trimmed = { index: 0 };

  /** @param batches the committed log, which the members of one cluster share */
  constructor(
    store: ObjectStore,
    readonly batches: Batch[] = [],
    history?: HistorySource,
  ) {
    const { trimmed } = this;
    const source: BackupSource = {
      clusterId: 1,
      log: {
        get firstIndex() {
          return trimmed.index + 1;
        },
        get lastIndex() {
          return batches.length;
        },
        hashAt: (index) => batches[index - 1].hash,
        termAt: () => 1,
        read: (from, bytesMax, visit, to) =>
          readBatches((index) => batches[index - 1].bytes, from, to!, bytesMax, visit),
      },
      notes: { at: () => undefined },
      snapshots: {
        list: () => this.snapshots,
        read: ({ bytes }) => [new Uint8Array(bytes)],
        take: () => void this.snapshot(),
      },
      openArchive: async () =>
        this.hasArchive ? { ...source.log, firstIndex: 1, async close() {} } : undefined,
      require: (batch) => void (this.required = batch),
      history,
      role: () => this.role,
      applied: () => ({ index: batches.length, position: batches.length }),
      clusterTimeMs: () => Date.now(),
      keys: () => this.keys,
    };
    this.options = {
      store,
      source,
      logger: SILENT_LOGGER,
      retentionMs: 3 * DAY_MS,
      directory: makeDirectory(),
      setup: { application: "test", commit: "", files: {} },
    };
    this.shipper = new LogShipper(this.options);
    this.chain = new ChainKeeper(this.options, this.shipper);
  }

  commit(count: number): this {
    for (let index = this.batches.length + 1, end = index + count; index < end; index++) {
      const bytes = new Uint8Array(BATCH_HEADER_BYTES);
      const place = { index, term: 1, firstPosition: index, previousHash: this.batches.at(-1)?.hash ?? 0 };
      sealBatch(bytes, {
        ...place,
        kind: BatchKind.Commands,
        clusterId: 1,
        count: 1,
        clusterTimeUs: Date.now() * 1_000,
        highWater: NO_POINT,
      });
      this.batches.push(new Batch(bytes));
    }
    return this;
  }

  /** Takes a snapshot as large as ten batches. */
  snapshot(): this {
    const { index, term, hash, clusterTimeUs, length } = this.batches.at(-1)!;
    this.snapshots.unshift({
      index,
      term,
      hash,
      clusterTimeUs,
      position: index,
      logBytes: index * length,
      bytes: 10 * length,
    } as SnapshotInfo);
    return this;
  }

  trim(): this {
    this.trimmed.index = this.snapshots[0].index;
    return this;
  }

  async round(afterMs = 1_000): Promise<void> {
    vi.advanceTimersByTime(afterMs);
    try {
      await this.shipper.work(false);
    } finally {
      await this.chain.work(false);
    }
  }
}
