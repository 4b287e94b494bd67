import { Batch, BATCH_HEADER_BYTES, BatchKind, sealBatch } from "../log/batches/batch.ts";
import { recoveredClusterId } from "../members/cluster-id.ts";
import { CarriedAnswers } from "./carried-answers.ts";
import type { CarriedData } from "./carried-data.ts";
import { NewDataDirectory } from "./data-directory.ts";
import { noteRestore } from "./restore-note.ts";
import { copyConfirmedSettings } from "../consistency/confirmed-settings.ts";
import { DirectoryLock } from "../log/disk/directory-lock.ts";
import { LogReader } from "../log/log-reader.ts";
import type { LogStore } from "../log/log-store.ts";
import type { KnownConfiguration } from "../members/membership.ts";
import { EMPTY_CONFIGURATION } from "../raft/configuration.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { StoredSnapshots } from "../snapshots/stored-snapshots.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

const READ_BYTES = 1_048_576;
/** Configuration of the new cluster: its founder alone, whatever the old one had become. */
const AS_BOOTSTRAPPED: KnownConfiguration = { index: 0, configuration: EMPTY_CONFIGURATION, members: [] };

/** Content of a disk, for the operator's decision whether to make a cluster of it. */
export interface ForcedRecoveryPlan {
  readonly clusterId: number;
  readonly nodeId: number;
  readonly lastIndex: number;
  readonly lastPosition: number;
  /** Cluster time of the last batch. */
  readonly clusterTimeUs: number;
  /** Index up to which batches were known to be acknowledged; some of those behind it may never have been. */
  readonly acknowledgedIndex: number;
  /** Fault at the end of the log, where an incomplete batch had to be left out. */
  readonly tornTail: string | undefined;
  /** Snapshot that stands for older log, which is not here; `undefined` when the log begins with the first command. */
  readonly beginsBehind: Pick<SnapshotInfo, "position" | "clusterTimeUs"> | undefined;
}

/**
 * Makes a cluster of one disk, after a majority of the disks is gone for good, with everything that is in its log,
 * committed or not. Batches that only the others held are lost.
 *
 * The directory stays as it is. A new one is created beside it, in which every batch is sealed again, for a new cluster
 * id: the new cluster refuses the lost members, should they come back, and other disks of the old one. Changes of
 * members become batches without content; the new cluster begins with one founder.
 */
export class ForcedRecovery {
  readonly plan: ForcedRecoveryPlan;

  private constructor(
    private readonly directory: string,
    private readonly lock: DirectoryLock,
    private readonly reader: LogReader,
    private readonly snapshots: StoredSnapshots,
    /** Snapshot that stands for the log's beginning, if that was trimmed. */
    private readonly snapshot: SnapshotInfo | undefined,
  ) {
    const { clusterId, nodeId, highWater } = reader.state;
    this.plan = {
      clusterId,
      nodeId,
      lastIndex: reader.lastIndex,
      ...endOf(reader, snapshot),
      acknowledgedIndex: highWater.index,
      tornTail: reader.tornTail?.reason,
      beginsBehind: snapshot,
    };
  }

  /**
   * Opens a directory and locks it until `close`, so that no node is started on it meanwhile.
   *
   * @throws DirectoryInUseError, LogCorruptError, ForcedRecoveryError, ENOENT when there is no node's data
   */
  static async open(directory: string): Promise<ForcedRecovery> {
    const lock = await DirectoryLock.acquire(directory);
    let reader: LogReader | undefined;
    try {
      reader = await LogReader.open(directory);
      const reasons: string[] = [];
      const snapshots = new StoredSnapshots(directory, (reason) => reasons.push(reason));
      const snapshot = reader.firstIndex === 1 ? undefined : snapshotFor(reader, snapshots);
      if (reader.firstIndex > 1 && snapshot === undefined) {
        throw new CodedError(
          "FORCED_RECOVERY",
          `the log in ${directory} begins at index ${reader.firstIndex}, its archive does not go back to the first batch, ` +
            `and no snapshot stands for what was before${reasons.map((reason) => `; ${reason}`).join("")}: ` +
            "put the missing segments into its archive folder",
        );
      }
      if (snapshot === undefined && reader.lastIndex < reader.firstIndex) {
        throw new CodedError("FORCED_RECOVERY", `${directory} holds no batch: start an empty node instead`);
      }
      return new ForcedRecovery(directory, lock, reader, snapshots, snapshot);
    } catch (error) {
      await reader?.close();
      await lock.release();
      throw error;
    }
  }

  /**
   * @param into directory to create; it appears when everything in it is durable
   * @param random returns an integer in [0, bound)
   * @param makeMachine makes a machine of the same services, for a snapshot of the new cluster
   * @returns the id of the new cluster
   * @throws DirectoryTakenError, LogWriteError, SnapshotCorruptError
   */
  async run(
    into: string,
    random: (bound: number) => number,
    makeMachine: (clusterId: number) => StateMachine,
    carried?: CarriedData,
  ): Promise<number> {
    const { reader, snapshot, snapshots, directory, plan } = this;
    const { nodeId, hardState } = reader.state;
    const clusterId = recoveredClusterId(reader.state.clusterId, random);
    const target = await NewDataDirectory.make(into, { clusterId, nodeId });
    try {
      if (snapshot !== undefined) {
        const machine = makeMachine(clusterId);
        snapshots.load(snapshot, machine);
        target.begin(machine, { term: snapshot.term, hash: snapshot.hash, membership: AS_BOOTSTRAPPED });
      }
      const { log } = target;
      const answers = new CarriedAnswers(directory, target.unfinished);
      for (let next = log.lastIndex + 1; next <= reader.lastIndex;) {
        next = reader.read(next, READ_BYTES, (bytes, index) => {
          log.append(sealedAnew(bytes, log, clusterId));
          answers.add(index, new Batch(bytes).hash, log.lastHash);
        });
        await target.room();
      }
      answers.finish();
      copyConfirmedSettings(directory, target.unfinished);
      noteRestore(target.unfinished, plan.lastPosition);
      await target.finish(hardState.term, { incarnation: 1, founders: [nodeId] }, async () => {
        await carried?.copy(directory, target.unfinished);
        await carried?.complete(directory, target.unfinished, plan.lastPosition);
      });
    } catch (error) {
      await target.abandon();
      throw error;
    }
    return clusterId;
  }

  async close(): Promise<void> {
    await this.reader.close();
    await this.lock.release();
  }
}

/** Finds the newest snapshot behind which the log has no gap. */
function snapshotFor(reader: LogReader, { list }: StoredSnapshots): SnapshotInfo | undefined {
  return list.find(
    ({ index, hash }) =>
      index >= reader.firstIndex - 1 && index <= reader.lastIndex && reader.hashAt(index) === hash,
  );
}

/** Reads the position and time of the last batch; of the snapshot, when there is no batch behind it. */
function endOf(
  reader: LogReader,
  snapshot: SnapshotInfo | undefined,
): { lastPosition: number; clusterTimeUs: number } {
  if (snapshot?.index === reader.lastIndex) {
    return { lastPosition: snapshot.position, clusterTimeUs: snapshot.clusterTimeUs };
  }
  const last = new Batch();
  reader.read(reader.lastIndex, 1, (bytes) => last.wrap(bytes.slice()));
  return { lastPosition: last.firstPosition + last.count - 1, clusterTimeUs: last.clusterTimeUs };
}

/** Seals the batch again as the next one of another cluster's log. */
export function sealedAnew(bytes: Uint8Array, log: LogStore, clusterId: number): Uint8Array {
  const before = new Batch(bytes);
  const isCommands = before.kind === BatchKind.Commands;
  const after = bytes.slice(0, isCommands ? undefined : BATCH_HEADER_BYTES);
  // Batches before the new log's beginning have no hash in it.
  const highWaterIndex = before.highWaterIndex < log.firstIndex ? 0 : before.highWaterIndex;
  const highWater = { index: highWaterIndex, term: 0, hash: 0 };
  if (highWaterIndex > 0) {
    highWater.term = before.highWaterTerm;
    highWater.hash = log.hashAt(highWaterIndex);
  }
  sealBatch(after, {
    kind: isCommands ? BatchKind.Commands : BatchKind.Empty,
    clusterId,
    index: before.index,
    term: before.term,
    firstPosition: before.firstPosition,
    count: before.count,
    previousHash: log.lastHash,
    clusterTimeUs: before.clusterTimeUs,
    highWater,
  });
  return after;
}
