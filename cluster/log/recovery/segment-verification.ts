import { statSync } from "node:fs";
import { Batch, verifyBatch } from "../batches/batch.ts";
import { type LogPoint, NO_POINT } from "../log-store.ts";
import {
  SEGMENT_BYTES_MIN,
  SEGMENT_HEADER_KEY,
  type Segment,
  type SegmentHeader,
  closeSegment,
  decodeSegmentHeader,
  openSegment,
  readRecord,
  segmentFormatOf,
  segmentPath,
} from "../segment.ts";

/** Segments to verify; the newest first, because it marks where older ones end. */
export interface VerificationRequest {
  directory: string;
  clusterId: number;
  /** `undefined` accepts the segments of any node. */
  nodeId: number | undefined;
  /** Numbers of the segments, falling. */
  numbers: number[];
  /** Highest index that counts: a segment verified earlier has replaced the batches after it. */
  lastIndexMax: number;
  highWaterIndex: number;
  /** Keys at which reading killed an earlier verifier: this one does not read them. */
  deadly: Record<number, { key: number; reason: string }>;
  /** True to report each key before it is read, so that the last report names the one that ended the process. */
  careful: boolean;
}

export interface SegmentVerdict {
  number: number;
  /** `undefined` when the segment is empty, or its first record is bad. */
  header: SegmentHeader | undefined;
  /** Last good batch that is not void; the header's `previous` when there is none. */
  last: LogPoint;
  /** Positions of the first command in it, and of the first one after `last`; `undefined` without a good batch. */
  firstPosition: number | undefined;
  nextPosition: number | undefined;
  /** Pairs of first index and term of the good batches. */
  terms: [number, number][];
  /** Hash of the batch at highWaterIndex, when it is one of the good ones. */
  highWaterHash: number | undefined;
  /** Highest acknowledged point that any valid record names, also one behind a bad one. */
  proven: LogPoint;
  bad: BadRecord | undefined;
  /** Format of a segment that is whole, but that this build cannot read. */
  otherFormat?: number;
  /** True if the whole file could be read. */
  isReadThrough: boolean;
  /** Valid batches behind the bad one, in runs that are chained in themselves. */
  islands: Stretch[];
  /** Batches of it that only the write-ahead tail has. The other fields include them (tail-recovery.ts). */
  tail?: SegmentTail;
}

/** End of a segment that is not in its file yet. */
export interface SegmentTail {
  /** Last valid batch in the file. */
  readonly previous: LogPoint;
  /** Position of the last command before the first bad record of the file, or its end. */
  readonly previousPosition: number;
  readonly batches: ReadonlyMap<number, Uint8Array>;
}

/** Consecutive valid batches in a segment, each chained to the one before. */
export interface Stretch {
  number: number;
  /** Key and index of the first batch. */
  key: number;
  first: number;
  /** Hash of the batch before the first. */
  previousHash: number;
  last: LogPoint;
}

export interface BadRecord {
  key: number;
  part: "file" | "header" | "payload" | "identity" | "chain" | "missing" | "frame";
  reason: string;
}

/** Reports to the parent process, so that it can blame the end of this one on a record. */
export interface VerificationProgress {
  begin(number: number, bytes: number, bytesNeeded: number): void;
  key(key: number): void;
}

/** Verifies the segments of a request, in its order. Each ends where the one before it begins. */
export async function* verifySegments(
  request: VerificationRequest,
  progress: VerificationProgress,
): AsyncGenerator<SegmentVerdict> {
  let { lastIndexMax } = request;
  for (const number of request.numbers) {
    const verdict = await verifySegment({ ...request, lastIndexMax }, number, progress);
    yield verdict;
    lastIndexMax = Math.min(lastIndexMax, beginningOf(verdict) ?? Infinity);
  }
}

/**
 * Reads every record of a segment and checks checksums, identity, contiguity and chain. Runs in a process of its own:
 * LMDB's pages have no checksum, and a rotten or truncated one may kill the reader.
 */
export async function verifySegment(
  request: VerificationRequest,
  number: number,
  progress: VerificationProgress,
): Promise<SegmentVerdict> {
  const path = segmentPath(request.directory, number);
  const verdict = newVerdict(number);
  const bytes = statSync(path).size;
  progress.begin(number, bytes, SEGMENT_BYTES_MIN);
  const deadly = request.deadly[number];
  if (bytes < SEGMENT_BYTES_MIN) {
    // Opening it would crash the process or, for an empty file, create a new one.
    verdict.bad = { key: 0, part: "file", reason: `the file has ${bytes} bytes, too few for an LMDB file` };
    return verdict;
  }
  if (deadly?.key === SEGMENT_HEADER_KEY) {
    verdict.bad = { key: 0, part: "file", reason: deadly.reason };
    return verdict;
  }
  let segment: Segment | undefined;
  try {
    segment = openSegment(path, true);
    const stats = segment.getStats() as { entryCount: number; lastPageNumber: number; pageSize: number };
    progress.begin(number, bytes, (stats.lastPageNumber + 1) * stats.pageSize);
    verifyRecords(request, segment, stats.entryCount, progress, verdict);
  } catch (error) {
    verdict.bad ??= { key: 0, part: "file", reason: `LMDB cannot open it: ${(error as Error).message}` };
  }
  if (segment !== undefined) await closeSegment(segment); // The next request may find another file in its place.
  return verdict;
}

function verifyRecords(
  request: VerificationRequest,
  segment: Segment,
  entryCount: number,
  progress: VerificationProgress,
  verdict: SegmentVerdict,
): void {
  const deadly = request.deadly[verdict.number];
  const batch = new Batch();
  for (let key = 0; ; key++) {
    if (verdict.last.index >= request.lastIndexMax && key > 0) break; // The remaining batches are void.
    if (deadly?.key === key) {
      verdict.bad ??= { key, part: "file", reason: deadly.reason };
      return; // The records behind it may kill the process as well.
    }
    if (request.careful) progress.key(key);
    let record: Uint8Array | undefined;
    try {
      record = readRecord(segment, key);
    } catch (error) {
      verdict.bad ??= { key, part: "file", reason: `LMDB cannot read it: ${(error as Error).message}` };
      return;
    }
    if (record === undefined) {
      if (key >= entryCount) break;
      verdict.bad ??= { key, part: "missing", reason: `the record is missing, of ${entryCount} in the file` };
      continue;
    }
    if (key === SEGMENT_HEADER_KEY) {
      verdict.bad = checkHeader(request, record, verdict);
      continue;
    }
    if (!judgeBatch(request, record, key, batch, verdict)) break;
  }
  verdict.isReadThrough = verdict.bad?.part !== "identity" || verdict.bad.key > 0;
}

/** @returns false when this batch, and all behind it, are void */
export function judgeBatch(
  request: Pick<VerificationRequest, "clusterId" | "lastIndexMax" | "highWaterIndex">,
  record: Uint8Array,
  key: number,
  batch: Batch,
  verdict: SegmentVerdict,
): boolean {
  const bad = checkBatch(request, record, key, batch, verdict);
  verdict.bad ??= bad;
  if (bad !== undefined && bad.part !== "chain") return true; // The bytes are not those of a batch of this log.
  if (batch.index > request.lastIndexMax) return false;
  if (batch.highWaterIndex > verdict.proven.index) {
    const { highWaterIndex: index, highWaterTerm: term, highWaterHash: hash } = batch;
    verdict.proven = { index, term, hash };
  }
  if (verdict.bad === undefined) accept(request, batch, verdict);
  else addToIslands(verdict, key, batch);
  return true;
}

/** Makes the verdict on a segment of which nothing is known yet. */
export function newVerdict(number: number): SegmentVerdict {
  return {
    number,
    header: undefined,
    last: { index: 0, term: 0, hash: 0 },
    firstPosition: undefined,
    nextPosition: undefined,
    terms: [],
    highWaterHash: undefined,
    proven: { ...NO_POINT },
    bad: undefined,
    isReadThrough: false,
    islands: [],
  };
}

function checkHeader(
  request: VerificationRequest,
  record: Uint8Array,
  verdict: SegmentVerdict,
): BadRecord | undefined {
  const header = decodeSegmentHeader(record);
  if (header === undefined) {
    const format = segmentFormatOf(record);
    if (format !== undefined) verdict.otherFormat = format;
    return { key: 0, part: "header", reason: "the segment's header does not match its checksum" };
  }
  const foreign = (what: string, stored: number, expected: number): BadRecord => ({
    key: 0,
    part: "identity",
    reason: `the segment belongs to ${what} ${stored}, not ${expected}`,
  });
  if (header.clusterId !== request.clusterId) return foreign("cluster", header.clusterId, request.clusterId);
  const { nodeId = header.nodeId } = request;
  if (header.nodeId !== nodeId) return foreign("node", header.nodeId, nodeId);
  if (header.number !== verdict.number) return foreign("file number", header.number, verdict.number);
  verdict.header = header;
  verdict.last = header.previous;
  return undefined;
}

/** Checks a record. Leaves `batch` wrapped around it when its bytes are whole. */
function checkBatch(
  request: Pick<VerificationRequest, "clusterId">,
  record: Uint8Array,
  key: number,
  batch: Batch,
  verdict: SegmentVerdict,
): BadRecord | undefined {
  const part = verifyBatch(record);
  if (part !== "valid") return { key, part, reason: `the batch's ${part} does not match its checksum` };
  batch.wrap(record);
  if (batch.clusterId !== request.clusterId) {
    return {
      key,
      part: "identity",
      reason: `the batch belongs to cluster ${batch.clusterId}, not ${request.clusterId}`,
    };
  }
  const expected = (verdict.header?.previous.index ?? 0) + key;
  if (verdict.header !== undefined && batch.index !== expected) {
    return { key, part: "identity", reason: `the batch has index ${batch.index}, not ${expected}` };
  }
  if (batch.previousHash !== verdict.last.hash || batch.term < verdict.last.term) {
    return { key, part: "chain", reason: "the batch does not follow the one before it" };
  }
  return undefined;
}

function addToIslands({ number, islands }: SegmentVerdict, key: number, batch: Batch): void {
  const { index, term, hash, previousHash } = batch;
  const island = islands.at(-1);
  const follows =
    island !== undefined &&
    island.last.index + 1 === index &&
    island.key + index - island.first === key &&
    island.last.hash === previousHash;
  if (follows) island.last = { index, term, hash };
  else islands.push({ number, key, first: index, previousHash, last: { index, term, hash } });
}

/**
 * Returns the index before the segment's first batch, from its header or, when that is bad, from a batch; `undefined`
 * when both are.
 */
export function beginningOf({ header, islands }: SegmentVerdict): number | undefined {
  if (header !== undefined) return header.previous.index;
  return islands.length === 0 ? undefined : islands[0].first - islands[0].key;
}

function accept(
  request: Pick<VerificationRequest, "highWaterIndex">,
  batch: Batch,
  verdict: SegmentVerdict,
): void {
  const newTerm = verdict.terms.length === 0 || batch.term !== verdict.last.term;
  if (newTerm) verdict.terms.push([batch.index, batch.term]);
  verdict.last = { index: batch.index, term: batch.term, hash: batch.hash };
  verdict.firstPosition ??= batch.firstPosition;
  verdict.nextPosition = batch.firstPosition + batch.count;
  if (batch.index === request.highWaterIndex) verdict.highWaterHash = batch.hash;
}
