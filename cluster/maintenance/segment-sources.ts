import { basename, join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { ARCHIVE_NAME } from "../log/disk/archive.ts";
import { StateFile } from "../log/disk/state-file.ts";
import type { LogPoint } from "../log/log-store.ts";
import { stretchesOf } from "../log/recovery/damage.ts";
import { verifySegments } from "../log/recovery/recovery.ts";
import { beginningOf, type Stretch } from "../log/recovery/segment-verification.ts";
import type { ReadableSegment } from "../log/segment-readers.ts";
import { continueWithTail } from "../log/recovery/tail-recovery.ts";
import { readTail } from "../log/tail/tail-format.ts";
import { listSegments, segmentPath } from "../log/segment.ts";
import { isDirectory, isPresent } from "../optional-file.ts";

/** Verified segments of one node, which may continue a backup. */
export interface SegmentSource {
  readonly pieces: readonly LogPiece[];
  readonly damages: readonly SegmentDamage[];
  /** Batches that the node knew to be committed. */
  readonly committed: readonly LogPoint[];
}

/** Valid, chained batches in one file. */
export interface LogPiece extends Stretch {
  readonly file: ReadableSegment;
}

export interface SegmentDamage {
  readonly text: string;
  /** Range of the indexes that it may have destroyed. */
  readonly from: number;
  readonly through: number;
}

/**
 * Verifies the segments in a folder, or those of a node's directory, back to the one that contains `afterIndex`. A
 * node may run meanwhile.
 *
 * @throws CodedError RESTORE_SOURCE; OtherBuildError; LogCorruptError when a node's state file is bad
 */
export async function readSegmentSource(
  directory: string,
  clusterId: number,
  afterIndex: number,
): Promise<SegmentSource> {
  if (!isDirectory(directory)) {
    throw unusable(`${directory} is not a directory: name the folder that contains the log segments`);
  }
  const statePath = join(directory, "state");
  const state = isPresent(statePath) ? StateFile.read(statePath) : undefined;
  const pieces: LogPiece[] = [];
  const damages: SegmentDamage[] = [];
  const committed = state === undefined ? [] : [state.highWater];
  let nodeId: number | undefined;
  // A segment with a higher number replaces the batches of older ones from its first index on.
  let lastIndexMax = Number.MAX_SAFE_INTEGER;
  const tail = readTail(join(directory, "log"), state?.tailId) ?? readTail(directory);
  for (const { folder, number } of segmentsNewestFirst(directory)) {
    const path = segmentPath(folder, number);
    const [verdict] = await verifySegments(folder, [number], { clusterId }, lastIndexMax);
    const isNewest = lastIndexMax === Number.MAX_SAFE_INTEGER;
    if (isNewest) continueWithTail(verdict, tail, { clusterId, highWaterIndex: 0 });
    const { header, bad, last, proven } = verdict;
    if (bad?.part === "identity") throw unusable(`${path} cannot continue this backup: ${bad.reason}`);
    nodeId ??= header?.nodeId;
    if (header !== undefined && header.nodeId !== nodeId) {
      throw unusable(
        `${directory} mixes segments of nodes ${header.nodeId} and ${nodeId}: give each node's segments a folder of their own`,
      );
    }
    committed.push(proven);
    for (const stretch of stretchesOf(verdict)) {
      pieces.push({ ...stretch, file: { ...fileOf(path, stretch), tail: verdict.tail } });
    }
    if (bad !== undefined) {
      // A crash may tear the end of a node's log. Only what it had acknowledged is a loss.
      const isEnd = state !== undefined && isNewest;
      const through = isEnd ? Math.max(state.highWater.index, proven.index) : lastIndexMax;
      damages.push({ text: `${path} is damaged: ${bad.reason}`, from: last.index + 1, through });
    }
    lastIndexMax = Math.min(lastIndexMax, beginningOf(verdict) ?? Infinity);
    if (lastIndexMax <= afterIndex) break;
  }
  return { pieces, damages, committed };
}

/** Returns the present path of a file: a running node may have archived it since it was verified. */
export function presentPathOf({ path }: ReadableSegment): string {
  const archived = join(path, "..", "..", ARCHIVE_NAME, basename(path));
  return isPresent(path) || !isPresent(archived) ? path : archived;
}

function segmentsNewestFirst(directory: string): { folder: string; number: number }[] {
  const segments = [directory, join(directory, "log"), join(directory, ARCHIVE_NAME)].flatMap((folder) =>
    listSegments(folder).map((number) => ({ folder, number })),
  );
  if (segments.length === 0) {
    throw unusable(`${directory} has no log segments, which are files with names like 000000000001.lmdb`);
  }
  return segments.toSorted((one, other) => other.number - one.number);
}

function fileOf(path: string, { first, key, last }: Stretch): ReadableSegment {
  const previous = { index: first - key, term: 0, hash: 0 }; // Readers use only the index.
  return { path, previous, lastIndex: last.index, segment: undefined, writes: 0 };
}

const unusable = (message: string): CodedError => new CodedError("RESTORE_SOURCE", message);
