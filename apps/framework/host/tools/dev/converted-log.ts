import { renameSync, rmSync } from "node:fs";
import {
  Batch,
  BATCH_HEADER_BYTES,
  BatchKind,
  commandHeaderBytes,
  RUN_HEADER_BYTES,
} from "@lockstep/cluster/log/batches/batch";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import { NewDataDirectory } from "@lockstep/cluster/maintenance/data-directory";
import { resealBatch } from "@lockstep/cluster/maintenance/forced-recovery";
import { carryKeyrings } from "@lockstep/cluster/personal/stored-keys";
import type { PastLog } from "@lockstep/cluster/time-travel/past";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";

/** Returns the new bytes of a message; undefined if it stays. */
type Convert = (message: Uint8Array) => Uint8Array | undefined;

const READ_BYTES = 1_048_576;

/** Shows a log with converted messages, for replays. Its checksums are those of the original. */
export function convertedLog(log: PastLog, convert: Convert): PastLog {
  return {
    firstIndex: log.firstIndex,
    lastIndex: log.lastIndex,
    hashAt: (index) => log.hashAt(index),
    read: (from, bytesMax, visit, to) =>
      log.read(from, bytesMax, (bytes, index) => visit(convertedBatch(bytes, convert), index), to),
  };
}

/**
 * Replaces a stopped node's directory with one whose complete log is converted, if a message changes.
 *
 * @param complete adds files to the new directory before it takes the place of the old one
 */
export async function convertDirectory(
  directory: string,
  convert: Convert,
  complete: (directory: string) => void,
): Promise<void> {
  const [converted, replaced] = [`${directory}.converted`, `${directory}.replaced`];
  const log = await LogReader.open(directory);
  try {
    if (!hasChanges(log, convert)) return;
    for (const left of [converted, `${converted}.unfinished`, replaced]) {
      rmSync(left, { recursive: true, force: true });
    }
    const { clusterId, nodeId, hardState, incarnation, founders } = log.state;
    const target = await NewDataDirectory.make(converted, { clusterId, nodeId });
    const source = convertedLog(log, convert);
    for (let next = 1; next <= log.lastIndex; await target.room()) {
      next = source.read(next, READ_BYTES, (bytes) =>
        target.log.append(resealBatch(Uint8Array.from(bytes), target.log, clusterId)),
      );
    }
    carryKeyrings([directory], target.unfinished);
    complete(target.unfinished);
    await target.finish(hardState.term, { incarnation, founders });
  } finally {
    await log.close();
  }
  renameSync(directory, replaced);
  renameSync(converted, directory);
  rmSync(replaced, { recursive: true });
}

function hasChanges(log: PastLog, convert: Convert): boolean {
  let isChanged = false;
  const visit = (bytes: Uint8Array): void =>
    void (isChanged ||= Buffer.compare(bytes, convertedBatch(bytes, convert)) !== 0);
  for (let next = log.firstIndex; !isChanged && next <= log.lastIndex;) {
    next = log.read(next, READ_BYTES, visit);
  }
  return isChanged;
}

function convertedBatch(bytes: Uint8Array, convert: Convert): Uint8Array {
  const { kind, length, view } = new Batch(bytes);
  if (kind !== BatchKind.Commands) return bytes;
  const pieces = [bytes.subarray(0, BATCH_HEADER_BYTES)];
  for (let at = BATCH_HEADER_BYTES; at < length; at += view.getUint32(at, true)) {
    pieces.push(convertedRun(bytes.subarray(at, at + view.getUint32(at, true)), convert));
  }
  const batch = joined(pieces);
  viewOf(batch).setUint32(8, batch.length, true);
  return batch;
}

function convertedRun(bytes: Uint8Array, convert: Convert): Uint8Array {
  const view = viewOf(bytes);
  const pieces = [bytes.subarray(0, RUN_HEADER_BYTES)];
  for (let at = RUN_HEADER_BYTES; at < bytes.length; at += view.getUint16(at, true) * 8) {
    const old = bytes.subarray(at, at + view.getUint16(at, true) * 8);
    const headerBytes = commandHeaderBytes(old[2]!);
    const message = convert(old.subarray(headerBytes));
    const command =
      message && joined([old.subarray(0, headerBytes), message, new Uint8Array(-message.length & 7)]);
    if (command !== undefined) viewOf(command).setUint16(0, command.length / 8, true);
    pieces.push(command ?? old);
  }
  const run = joined(pieces);
  viewOf(run).setUint32(0, run.length, true);
  return run;
}

const joined = (pieces: readonly Uint8Array[]): Uint8Array => new Uint8Array(Buffer.concat(pieces));
