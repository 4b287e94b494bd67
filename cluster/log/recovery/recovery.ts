import { BATCH_FORMAT } from "../batches/batch.ts";
import { countingOf } from "./damage.ts";
import { syncDirectory, syncFile } from "../disk/directory.ts";
import { LogCorruptError } from "../log-errors.ts";
import { OtherBuildError } from "../../maintenance/other-build-error.ts";
import type { LogPoint } from "../log-store.ts";
import {
  type SegmentTail,
  type SegmentVerdict,
  type VerificationRequest,
  beginningOf,
} from "./segment-verification.ts";
import { listSegments, makeLockFile, segmentPath } from "../segment.ts";
import type { StoredNodeState } from "../disk/state-file.ts";
import { readTail, tailPath } from "../tail/tail-format.ts";
import { continueWithTail } from "./tail-recovery.ts";
import { runVerifier } from "./verifier-process.ts";
import { isPresent } from "../../optional-file.ts";

/**
 * Verdict on a log directory at start, by the table in docs (durability). "clean": all of it is good. "torn": good up
 * to `last`, and nothing after it was acknowledged. "corrupt": a batch at or below the high-water mark is bad or
 * missing; `segments` and `last` are the good prefix.
 */
export interface Recovery {
  /** Verdicts on the segments from the log's first on, rising. */
  verdicts: readonly SegmentVerdict[];
  verdict: "clean" | "torn" | "corrupt";
  /** Good prefix: segments with at least one batch that counts, rising and without a gap. */
  segments: RecoveredSegment[];
  /** Point before the first batch. */
  base: LogPoint;
  last: LogPoint;
  /** Position of the next command; `undefined` when no batch has it. */
  nextPosition: number | undefined;
  /** Pairs of first index and term, of all segments. */
  terms: [number, number][];
  firstBad: FirstBad | undefined;
  /** Verdicts on the segments that count, oldest first. */
  counting: readonly SegmentVerdict[];
  /** Numbers of segments without a batch that counts; they may go once a newer one is durable. */
  voidNumbers: number[];
  /** Numbers of segments from before the log's first: trimmed, and not yet moved or unlinked. */
  givenUpNumbers: number[];
  highestNumber: number;
  /** True if the state file names a write-ahead tail that is missing or truncated. */
  isTailLost: boolean;
}

export interface RecoveredSegment {
  number: number;
  /** Point before its first batch. */
  previous: LogPoint;
  lastIndex: number;
  tail?: SegmentTail;
}

/** First batch that cannot be used, and the reason. */
export interface FirstBad {
  file: string;
  key: number | undefined;
  index: number;
  /** Position of its first command; `undefined` when it is not the batch after the good prefix. */
  position: number | undefined;
  reason: string;
}

/** Verifies all of a log directory, without changing it. */
export async function recoverLog(directory: string, state: StoredNodeState): Promise<Recovery> {
  const { clusterId, highWater, tailId } = state;
  const tail = tailId === undefined ? undefined : readTail(directory, tailId);
  const all = listSegments(directory);
  const numbers = all.filter((number) => number >= state.firstSegment);
  // The last bytes of a killed process may be in the cache only: they are synced before they are trusted.
  for (const number of numbers) syncFile(segmentPath(directory, number));
  if (isPresent(directory)) syncDirectory(directory);
  const verdicts = await verifySegments(directory, numbers, state, Number.MAX_SAFE_INTEGER);
  const newest = verdicts.findLast((verdict) => beginningOf(verdict) !== undefined);
  if (newest !== undefined) continueWithTail(newest, tail, { clusterId, highWaterIndex: highWater.index });
  const isTailLost = tailId !== undefined && tail === undefined;
  return judge(directory, verdicts, all.slice(0, all.length - numbers.length), state, isTailLost);
}

/** Trimmed segment and its location. */
export interface GivenUpSegment {
  directory: string;
  verdict: SegmentVerdict;
  /** True if it is part of the log that ended where the present one begins; others were dropped, or are bad. */
  isJoined: boolean;
}

/**
 * Verifies the segments from before `base`, which may be in the archive or on their way there.
 *
 * @param directories directories, each with the numbers of the trimmed segments in it
 * @returns segments, oldest first; the joined ones have no gap and end at `base`
 */
export async function recoverGivenUp(
  directories: readonly { directory: string; numbers: readonly number[] }[],
  state: StoredNodeState,
  base: LogPoint,
): Promise<GivenUpSegment[]> {
  const segments: GivenUpSegment[] = [];
  for (const { directory, numbers } of directories) {
    const verdicts = await verifySegments(directory, numbers, state, base.index);
    segments.push(...verdicts.map((verdict) => ({ directory, verdict, isJoined: false })));
  }
  segments.sort((a, b) => a.verdict.number - b.verdict.number);
  let next = base;
  for (const segment of segments.toReversed()) {
    const { header, last } = segment.verdict;
    if (header === undefined || last.index === header.previous.index) continue;
    segment.isJoined = last.index === next.index && last.hash === next.hash;
    if (segment.isJoined) next = header.previous;
  }
  return segments;
}

/** Makes the error for a corrupt log of a single voter: there is no other member to repair it from. */
export function refuse(firstBad: FirstBad, highWaterIndex: number): LogCorruptError {
  return new LogCorruptError({
    ...firstBad,
    reason: `${firstBad.reason}; batches up to index ${highWaterIndex} were acknowledged`,
    advice:
      "This node does not start, because it would lose acknowledged data: " +
      "restore the data directory from a copy, and look for the cause on the disk",
  });
}

/**
 * Verifies each segment.
 *
 * @param state without a node's id, segments of any node of the cluster are valid
 * @returns the verdicts, oldest first
 */
export async function verifySegments(
  directory: string,
  numbers: readonly number[],
  state: Pick<StoredNodeState, "clusterId"> & Partial<StoredNodeState>,
  lastIndexMax: number,
): Promise<SegmentVerdict[]> {
  const request: VerificationRequest = {
    directory,
    clusterId: state.clusterId,
    nodeId: state.nodeId,
    numbers: numbers.toReversed(),
    lastIndexMax,
    highWaterIndex: state.highWater?.index ?? 0,
    deadly: {},
    careful: false,
  };
  // Made here, because the verifier would blame a full disk on the segment.
  for (const number of numbers) makeLockFile(segmentPath(directory, number), true);
  const verdicts: SegmentVerdict[] = [];
  while (request.numbers.length > 0) {
    const run = await runVerifier(request);
    for (const verdict of run.verdicts) {
      const { number, otherFormat } = verdict;
      if (otherFormat !== undefined) {
        throw OtherBuildError.ofFormat(segmentPath(directory, number), otherFormat, BATCH_FORMAT);
      }
      verdicts.push(verdict);
      request.lastIndexMax = Math.min(request.lastIndexMax, beginningOf(verdict) ?? Infinity);
    }
    request.numbers.splice(0, run.verdicts.length);
    if (request.numbers.length === 0) break;
    // The verifier died. Run it again to learn at which record; then once more without that record.
    if (request.careful) {
      const again = request.deadly[request.numbers[0]] !== undefined;
      request.deadly[request.numbers[0]] = { key: again ? 0 : run.key, reason: run.reason };
    }
    request.careful = !request.careful;
  }
  return verdicts.toReversed();
}

/** Joins the segments' verdicts into one log and applies the table. */
function judge(
  directory: string,
  verdicts: readonly SegmentVerdict[],
  givenUpNumbers: number[],
  state: StoredNodeState,
  isTailLost: boolean,
): Recovery {
  const { base, highWater } = state;
  const counting = countingOf(verdicts);
  const recovery: Recovery = {
    verdicts,
    verdict: "clean",
    counting,
    segments: [],
    base,
    last: base,
    nextPosition: base.index === 0 ? 1 : undefined,
    terms: [],
    firstBad: undefined,
    voidNumbers: verdicts.filter((verdict) => !counting.includes(verdict)).map(({ number }) => number),
    givenUpNumbers,
    highestNumber: Math.max(0, state.firstSegment - 1, ...verdicts.map(({ number }) => number)),
    isTailLost,
  };
  let removed = false;
  const blame = (file: number | "tail", key: number | undefined, reason: string, index?: number): void => {
    recovery.firstBad ??= {
      file: file === "tail" ? tailPath(directory) : segmentPath(directory, file),
      key,
      index: index ?? recovery.last.index + 1,
      position: index === undefined ? recovery.nextPosition : undefined,
      reason,
    };
  };

  const begin = counting[0]?.header?.previous ?? base;
  if (begin.index > base.index) {
    const reason = `the log begins at index ${begin.index + 1}: the batches before it, from ${base.index + 1} on, are gone`;
    blame(counting[0].number, undefined, reason, base.index + 1);
    removed = true;
  }
  counting.forEach((verdict, at) => {
    if (recovery.firstBad !== undefined) return;
    const { number, header, bad } = verdict;
    const { last } = recovery;
    if (header === undefined) {
      // A newer segment that follows the good part proves that the bad part held nothing that counts.
      const bridged = counting.slice(at + 1).some((newer) => newer.header?.previous.hash === last.hash);
      if (!bridged) blame(number, bad?.key, bad?.reason ?? "");
    } else if (header.previous.index !== last.index) {
      blame(
        number,
        undefined,
        `the log ends at index ${last.index} and continues at ${header.previous.index + 1}`,
      );
    } else if (header.previous.hash !== last.hash) {
      blame(number, 1, "the segment does not follow the one before it");
    } else {
      join(recovery, verdict, header.previous);
      if (bad?.part === "frame") blame("tail", undefined, bad.reason);
      else if (bad !== undefined) blame(number, bad.key, bad.reason);
    }
  });

  const highWaterHash =
    highWater.index === base.index
      ? base.hash
      : counting.find((verdict) => verdict.highWaterHash !== undefined)?.highWaterHash;
  if (state.activeSegment > recovery.highestNumber) {
    blame(state.activeSegment, undefined, "the file is missing");
    removed = true;
  } else if (isTailLost) {
    blame("tail", undefined, "the file is missing or truncated");
    removed = true;
  } else if (highWater.index > recovery.last.index) {
    blame(
      state.tailId === undefined ? recovery.highestNumber : "tail",
      undefined,
      `the log ends at index ${recovery.last.index}`,
    );
  } else if (highWater.index >= base.index && highWaterHash !== highWater.hash) {
    const reason = `the batch at index ${highWater.index} is not the one that was acknowledged`;
    blame(recovery.highestNumber, undefined, reason, highWater.index);
  }
  if (recovery.firstBad !== undefined) {
    const acknowledged = Math.max(highWater.index, ...counting.map(({ proven }) => proven.index));
    // No crash removes a file whose name was made durable: a missing file is never a torn tail.
    recovery.verdict = removed || recovery.firstBad.index <= acknowledged ? "corrupt" : "torn";
  }
  return recovery;
}

function join(recovery: Recovery, verdict: SegmentVerdict, previous: LogPoint): void {
  if (verdict.last.index === previous.index) return; // Its first batch is bad.
  const { number, last, tail } = verdict;
  const hasTail = tail !== undefined && last.index > tail.previous.index;
  recovery.segments.push({ number, previous, lastIndex: last.index, ...(hasTail && { tail }) });
  recovery.last = verdict.last;
  recovery.nextPosition = verdict.nextPosition ?? recovery.nextPosition;
  recovery.terms.push(...verdict.terms);
}
