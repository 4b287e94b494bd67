import { rmSync } from "node:fs";
import type { Batch } from "../log/batches/batch.ts";
import { archiveBreakOf, type ArchiveBreak, inspectLog } from "../log/log-inspection.ts";
import { SegmentRebuild } from "../log/recovery/segment-rebuild.ts";
import { segmentPath } from "../log/segment.ts";

/** Reads committed batches from another copy of the log, as far as it has them. */
export type BatchSource = (
  afterIndex: number,
  lastIndex: number,
) => AsyncIterable<{ readonly batches: readonly Batch[] }>;

/** Well within a segment's map. A longer gap is no damage: the node was away, and resumed from a snapshot. */
const BYTES_MAX = 2 ** 32;

/**
 * Verifies a node's archive, and writes damaged and missing segments anew.
 *
 * @returns the damage that is left
 */
export async function repairArchive(
  directory: string,
  source: BatchSource | undefined,
  notice: (message: string) => void,
): Promise<string | undefined> {
  for (let rebuiltNumber = Infinity; ;) {
    const inspection = await inspectLog(directory);
    const found = archiveBreakOf(inspection);
    if (found === undefined || found.number >= rebuiltNumber) return found?.damage;
    rebuiltNumber = found.number;
    if (source === undefined || !(await rebuild(found, inspection.state, source))) return found.damage;
    notice(`${segmentPath(found.directory, found.number)} was rebuilt from the backup`);
  }
}

/** The hash chain proves the batches: they must lead to the segment that follows. */
async function rebuild(
  { directory, number, afterIndex, previous, next }: ArchiveBreak,
  { clusterId, nodeId }: { readonly clusterId: number; readonly nodeId: number },
  source: BatchSource,
): Promise<boolean> {
  let segment: SegmentRebuild | undefined;
  let [lastHash, bytes] = [previous?.hash, 0];
  try {
    for await (const { batches } of source(afterIndex, next.index)) {
      for (const { index, term, hash, previousHash, bytes: batch } of batches) {
        bytes += batch.length;
        if (previousHash !== (lastHash ?? previousHash) || bytes > BYTES_MAX) return false;
        const before = previous ?? { index: index - 1, term: index === 1 ? 0 : term, hash: previousHash };
        segment ??= new SegmentRebuild(directory, { clusterId, nodeId, number, previous: before });
        await segment.append(batch);
        lastHash = hash;
      }
    }
    if (segment === undefined || lastHash !== next.hash) return false;
    await segment.finish([]);
    segment = undefined;
    rmSync(`${segmentPath(directory, number)}-lock`, { force: true }); // It describes the old file.
    return true;
  } finally {
    await segment?.abandon();
  }
}
