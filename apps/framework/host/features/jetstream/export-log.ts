import { Batch } from "@lockstep/cluster/log/batches/batch";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import { configurationAt } from "@lockstep/cluster/members/membership";
import { allVoters } from "@lockstep/cluster/raft/configuration";
import { snapshotDirectory, snapshotPath } from "@lockstep/cluster/snapshots/snapshot-file";
import { StoredSnapshots } from "@lockstep/cluster/snapshots/stored-snapshots";
import type { JetStreamLog } from "./jetstream-log.ts";
import { type LogAddress } from "./log-address.ts";
import { OtherLogError } from "./node-directory.ts";
import { openLog } from "./node-log.ts";
import type { SnapshotCopies } from "./snapshot-copies.ts";

const READ_BYTES = 1_048_576;

/** Result of an export. */
export interface ExportReport {
  readonly copied: number;
  readonly lastIndex: number;
}

/**
 * Copies a stopped node's log to NATS servers, so that its cluster can continue there. Batches that the servers already
 * have are skipped, so an interrupted export can be repeated.
 *
 * @throws OtherLogError when another log is there
 */
export async function exportLog(directory: string, address: LogAddress): Promise<ExportReport> {
  const source = await LogReader.open(directory);
  const { log, copies } = await openLog(address);
  try {
    const held = await log.bounds();
    if (held.lastIndex > 0) await checkSameLog(source, log, held.lastIndex);
    await copySnapshot(directory, source, copies);
    const firstIndex = Math.max(held.lastIndex + 1, source.firstIndex);
    for (let next = firstIndex; next <= source.lastIndex;) {
      const batches: Uint8Array[] = [];
      const first = next;
      next = source.read(next, READ_BYTES, (bytes) => batches.push(new Uint8Array(bytes)));
      for (const [at, bytes] of batches.entries()) {
        const isAppended = await log.append(first + at, bytes);
        if (!isAppended) throw new OtherLogError("another program wrote to that log during the export");
      }
    }
    await saveLease(directory, source, log);
    return { copied: Math.max(0, source.lastIndex + 1 - firstIndex), lastIndex: source.lastIndex };
  } finally {
    await log.close();
    await source.close();
  }
}

async function checkSameLog(source: LogReader, log: JetStreamLog, lastIndex: number): Promise<void> {
  const bytes = await log.read(lastIndex);
  const isHeld = lastIndex >= source.firstIndex && lastIndex <= source.lastIndex;
  if (bytes !== undefined && isHeld && new Batch(bytes).hash === source.hashAt(lastIndex)) return;
  throw new OtherLogError(
    `there is another log, up to index ${lastIndex}: choose another name, nats://host:4222/name`,
  );
}

/** Copies the newest snapshot. A trimmed log needs one, and other logs start faster with it. */
async function copySnapshot(directory: string, source: LogReader, copies: SnapshotCopies): Promise<void> {
  const [newest] = new StoredSnapshots(directory, () => {}).list;
  if (newest === undefined) {
    if (source.firstIndex === 1) return;
    throw new OtherLogError(
      `the log begins at index ${source.firstIndex}, and no snapshot covers the entries before it`,
    );
  }
  if ((await copies.list()).includes(newest.index)) return;
  await copies.save(newest.index, snapshotPath(snapshotDirectory(directory), newest.index));
}

/** Records the cluster's identity beside the log, so that its nodes find their places even with empty disks. */
async function saveLease(directory: string, source: LogReader, log: JetStreamLog): Promise<void> {
  if ((await log.readLease()) !== undefined) return;
  const { state, lastIndex } = source;
  const snapshot = new StoredSnapshots(directory, () => {}).list.find(({ index }) => index <= lastIndex);
  const { configuration } = configurationAt(source, lastIndex, state, [], snapshot);
  const lease = {
    clusterId: state.clusterId,
    term: state.hardState.term,
    holder: 0,
    commitIndex: lastIndex,
    founders: state.founders,
    members: [...allVoters(configuration), ...configuration.learners],
  };
  await log.replaceLease(lease, 0);
}
