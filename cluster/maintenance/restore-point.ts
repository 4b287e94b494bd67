import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { Batch } from "../log/batches/batch.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { skipsIn } from "../state-machine/replay.ts";
import { batchAt, indexOf, type PastLog } from "../time-travel/past.ts";
import type { ContinuedLog } from "./continued-log.ts";

const READ_BYTES = 1_048_576;

/** Last command to restore, by its position or its cluster time. A time in whole milliseconds includes that millisecond. */
export type RestoreTarget = { readonly position: number } | { readonly timeUs: number };

/** Place in a log, after a command. The position may lie within the batch. */
export interface RestorePoint {
  readonly index: number;
  readonly position: number;
  readonly clusterTimeUs: number;
}

/** Part of a log from which a cluster is made. */
export interface RestoreRange {
  /** The newest from which its end is reached; `undefined` when it begins with the first command. */
  readonly snapshot: SnapshotInfo | undefined;
  readonly end: RestorePoint;
  /** Commands in it that it skips later. */
  readonly skips: readonly Skip[];
}

interface Skip {
  readonly position: number;
  /** Index of the batch with the SkipCommand, and that batch's last position. */
  readonly byIndex: number;
  readonly byPosition: number;
}

/**
 * Finds the snapshot and the batches that give the state at the target; without one, at the end of the log.
 *
 * @param snapshots those behind which the log has no gap, newest first; none if the log begins with the first command
 * @throws CodedError RESTORE_TARGET
 */
export function restoreRangeOf(
  log: ContinuedLog,
  snapshots: readonly SnapshotInfo[],
  target: RestoreTarget | undefined,
): RestoreRange {
  const end = endFor(log, snapshots, target);
  const all = skipsOf(log);
  const open = all.find(isOpenAt(end.position));
  if (open !== undefined) {
    throw refusal(
      `the cluster skipped position ${open.position} later, at position ${open.byPosition}, and a log that ends at ` +
        `${end.position} would apply it: restore to position ${open.position - 1} or ${open.byPosition}`,
    );
  }
  const skips = all.filter(({ byIndex }) => byIndex <= end.index);
  const earlier = snapshots.filter(({ index, position }) => index <= end.index && position <= end.position);
  const snapshot = earlier.find(({ position }) => !skips.some(isOpenAt(position)));
  if (snapshot === undefined && earlier.length > 0) {
    const { position } = skips.find(isOpenAt(earlier[0].position))!;
    throw refusal(
      `the snapshot contains position ${position}, which the cluster skipped later: use a backup from before or after that`,
    );
  }
  return { snapshot, end, skips };
}

/** True if a snapshot has a state that the range passes through. */
export function isWithin({ end, skips }: RestoreRange, { index, position }: SnapshotInfo): boolean {
  return index <= end.index && position <= end.position && !skips.some(isOpenAt(position));
}

const isOpenAt = (position: number) => (skip: Skip) =>
  skip.position <= position && position < skip.byPosition;

/** Returns the end of a batch. @param snapshots one of them stands for the batch, if the log begins behind it */
export function pointAt(log: PastLog, snapshots: readonly SnapshotInfo[], index: number): RestorePoint {
  if (index >= log.firstIndex) {
    const { firstPosition, count, clusterTimeUs } = batchAt(log, index);
    return { index, position: firstPosition + count - 1, clusterTimeUs };
  }
  const { position = 0, clusterTimeUs = 0 } = snapshots.find((each) => each.index === index) ?? {};
  return { index, position, clusterTimeUs };
}

export function pointText({ position, clusterTimeUs }: Omit<RestorePoint, "index">): string {
  return `position ${position} (${timeText(clusterTimeUs)})`;
}

function endFor(
  log: ContinuedLog,
  snapshots: readonly SnapshotInfo[],
  target: RestoreTarget | undefined,
): RestorePoint {
  const last = pointAt(log, snapshots, log.lastIndex);
  const { obstacle } = log;
  const broken = (): CodedError =>
    refusal(`${obstacle}. The log is complete up to ${pointText(last)}: --to ${last.position} restores that`);
  if (target === undefined) {
    if (obstacle !== undefined) throw broken();
    return last;
  }
  const isPosition = "position" in target;
  const name = isPosition ? `position ${target.position}` : timeText(target.timeUs);
  if (isPosition ? target.position > last.position : target.timeUs > last.clusterTimeUs) {
    if (obstacle !== undefined) throw broken();
    throw refusal(
      `the log ends at ${pointText(last)}, before ${name}: add later segments with --archive, or omit the target`,
    );
  }
  const oldest = snapshots.at(-1);
  const firstIndex = oldest?.index ?? indexOf(log, 1);
  const index = isPosition
    ? Math.max(firstIndex, indexOfPosition(log, target.position))
    : indexOfTime(log, snapshots, firstIndex, target.timeUs);
  if (index === undefined || (isPosition && target.position < (oldest?.position ?? 0))) {
    throw refusal(
      oldest === undefined
        ? `${name} is before the cluster's first command, at ${timeText(batchAt(log, firstIndex).clusterTimeUs)}`
        : `${name} is before the backup's snapshot, at ${pointText(oldest)}: use an older backup`,
    );
  }
  const point = pointAt(log, snapshots, index);
  return isPosition ? { ...point, position: target.position } : point;
}

/** Returns the index of the batch with the position; 0 if the log begins behind it. */
function indexOfPosition(log: PastLog, position: number): number {
  if (log.lastIndex < log.firstIndex) return 0;
  const index = indexOf(log, position);
  return batchAt(log, index).firstPosition <= position ? index : 0;
}

/** Finds the last batch that is not after the time; `undefined` if the first one is. */
function indexOfTime(
  log: PastLog,
  snapshots: readonly SnapshotInfo[],
  firstIndex: number,
  timeUs: number,
): number | undefined {
  // Tools print times in milliseconds, and a printed time must include the command that it was printed for.
  const throughUs = timeUs % 1_000 === 0 ? timeUs + 999 : timeUs;
  let [low, high] = [firstIndex - 1, log.lastIndex];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (pointAt(log, snapshots, middle).clusterTimeUs <= throughUs) low = middle;
    else high = middle - 1;
  }
  return low < firstIndex ? undefined : low;
}

function skipsOf(log: PastLog): Skip[] {
  const skips: Skip[] = [];
  const batch = new Batch();
  for (let next = log.firstIndex; next <= log.lastIndex;) {
    next = log.read(next, READ_BYTES, (bytes, byIndex) => {
      for (const { position } of skipsIn(batch.wrap(bytes))) {
        skips.push({ position, byIndex, byPosition: batch.firstPosition + batch.count - 1 });
      }
    });
  }
  return skips;
}

const timeText = (timeUs: number): string => new Date(Math.floor(timeUs / 1_000)).toISOString();

const refusal = (message: string): CodedError => new CodedError("RESTORE_TARGET", message);
