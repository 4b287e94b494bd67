import { join } from "node:path";
import type { EventTime } from "@lockstep/domain/contract/projection";
import { ANSWERS_NAME, StoredAnswers } from "../consistency/answer-files.ts";
import {
  differenceReason,
  type Recording,
  ReplayComparison,
  type ReplayDifference,
} from "../consistency/replay-comparison.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { StoredSnapshots } from "../snapshots/stored-snapshots.ts";
import { findSkips } from "../state-machine/replay.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { VersionRetiredError, VersionUnsupportedError } from "../state-machine/version-unsupported-error.ts";
import { machineBefore, type Past, type Replayable } from "../time-travel/past.ts";
import { StoredPast } from "../time-travel/stored-past.ts";
import type { EventTaker } from "./event-taker.ts";
import { LAST_STEP, wholePosition } from "./history.ts";
import { withCheckpoints } from "./replay-checkpoints.ts";
import { stretchOf } from "./stretch-events.ts";

/** Batches in a slice. The caller does other work between two slices. */
const SLICE_BATCHES = 16;

export interface MissedEventsOptions {
  /** Directory of the node, or of a copy of its log. */
  readonly directory: string;
  /** Directory of the node, if the log is a copy: the replay is compared with its records too. */
  readonly nodeDirectory?: string;
  /** Directory with states that earlier replays have left (replay-checkpoints.ts). */
  readonly checkpoints?: string | undefined;
  readonly application: Replayable;
  readonly taker: EventTaker;
  /** Last position to take events of; committed, and in the log. */
  readonly throughPosition: number;
  /**
   * Called before the first slice and after each: commits, answers queries. Never settles when the taker takes no more.
   *
   * @param replayed position of the replay after a slice, which may still be before the taker's place
   */
  readonly onProgress: (replayed?: number) => Promise<void>;
  readonly notice: (message: string) => void;
  /** Called with the reason if this build cannot reproduce the next events. */
  readonly onUnreproduced?: (reason: string) => void;
  /** State machine of the call before, which continues where it stopped. */
  readonly machine?: StateMachine | undefined;
  /**
   * Positions up to here are left out when not even the archive has them, or this build cannot reproduce their events. When more is
   * missing, the taker gets no further.
   */
  readonly leaveOutThrough: number;
  /** True if the taker cannot get events later, and so waits for another build, unless this one has given up their versions. */
  readonly isLossless?: boolean;
  /**
   * Decides on each gap within `leaveOutThrough`, and reports it in its own words. By default it is left out, with a notice.
   *
   * @param end position and cluster time at which the gap ends
   */
  readonly acceptsGap?: ((end: GapEnd, cause: string) => boolean) | undefined;
}

export type GapEnd = Pick<EventTime, "position" | "timeUs">;

/** Place where a replay has stopped to agree with what was recorded. */
interface Unreproduced {
  readonly reason: string;
  /** A replay can continue only from a snapshot at this position or later. */
  readonly lastPosition: number;
  /** The machine, if it has halted there. */
  readonly halted: StateMachine | undefined;
}

/**
 * Makes missed events anew: the services run on the log again, from the nearest snapshot. The taker gets only events that agree
 * with what was recorded.
 *
 * @returns the machine, for the next call; `undefined` when something is missing that may not be left out
 */
export async function takeMissedEvents(options: MissedEventsOptions): Promise<StateMachine | undefined> {
  const { application, taker, onUnreproduced } = options;
  const past = await openPast(options);
  try {
    await options.onProgress();
    const recording = recordingOf(past, options);
    const nearest = (): StateMachine => machineBefore(past, application, wholePosition(taker.cursor));
    let machine =
      usableMachine(past, options) ??
      (leadsOn(past, options)
        ? nearest()
        : leaveOut(past, options, 0, "this log no longer has the earlier commands"));
    let verifiedIndex = 0;
    while (machine !== undefined) {
      const { unverified, found: early } = await takeFrom(machine, recording, verifiedIndex, options);
      const found =
        unverified === undefined ? early : await verify(nearest(), recording, unverified, options);
      if (found === undefined) {
        if (unverified === undefined) return machine;
        verifiedIndex = unverified.index;
        machine = nearest();
      } else if (found.halted !== undefined && !canGoOnAfter(past, application, found.lastPosition)) {
        return found.halted;
      } else {
        onUnreproduced?.(found.reason);
        const waits = options.isLossless === true && found.halted === undefined;
        machine = waits ? undefined : leaveOut(past, options, found.lastPosition, found.reason);
      }
    }
    return undefined;
  } finally {
    await past.close();
  }
}

/**
 * Gives the taker each batch that agrees with its note. One without a note must wait for the next snapshot, unless there is none:
 * then the running node has just applied it.
 *
 * @param verifiedIndex a snapshot has vouched for the batches up to here
 * @returns why it has stopped early: a difference, or the snapshot that must be reached first
 */
async function takeFrom(
  machine: StateMachine,
  recording: Recording,
  verifiedIndex: number,
  { taker, throughPosition, onProgress }: MissedEventsOptions,
): Promise<{ found?: Unreproduced | undefined; unverified?: SnapshotInfo | undefined }> {
  const comparison = new ReplayComparison(recording);
  let found: Unreproduced | undefined;
  let unverified: SnapshotInfo | undefined;
  while ((found ?? unverified) === undefined && machine.appliedPosition < throughPosition) {
    let after = { position: machine.appliedPosition, step: LAST_STEP };
    comparison.replay({
      machine,
      toIndex: machine.appliedIndex + SLICE_BATCHES,
      toPosition: throughPosition,
      onDifference: (difference) => void (found ??= unreproducedAt(difference)),
      onOutputs(outputs) {
        if (found === undefined && outputs.index > verifiedIndex) unverified ??= comparison.verifyingSnapshot;
        if ((found ?? unverified) !== undefined) return;
        taker.take(stretchOf(outputs, after));
        after = { position: outputs.position, step: LAST_STEP };
      },
    });
    found ??= haltOf(machine);
    await onProgress(machine.appliedPosition);
  }
  return { found, unverified };
}

/** Replays up to a snapshot, only to compare. */
async function verify(
  machine: StateMachine,
  recording: Recording,
  { index }: SnapshotInfo,
  { onProgress }: MissedEventsOptions,
): Promise<Unreproduced | undefined> {
  const comparison = new ReplayComparison(recording);
  let found: Unreproduced | undefined;
  while (found === undefined && machine.appliedIndex < index) {
    comparison.replay({
      machine,
      toIndex: Math.min(machine.appliedIndex + SLICE_BATCHES, index),
      onDifference: (difference) => void (found ??= unreproducedAt(difference)),
    });
    found ??= haltOf(machine);
    await onProgress(machine.appliedPosition);
  }
  return found;
}

function unreproducedAt(difference: ReplayDifference): Unreproduced {
  return { reason: differenceReason(difference), lastPosition: difference.lastPosition, halted: undefined };
}

function haltOf(machine: StateMachine): Unreproduced | undefined {
  const { halt } = machine;
  return (
    halt && {
      reason: `this build cannot replay the log (${halt.text})`,
      lastPosition: halt.position,
      halted: machine,
    }
  );
}

/** Opens the log, with the archive only if that has a missed event. */
async function openPast(options: MissedEventsOptions): Promise<Past> {
  const { directory, checkpoints, notice } = options;
  if (checkpoints !== undefined) {
    return withCheckpoints(await StoredPast.open(directory, notice), checkpoints, notice);
  }
  const recent = await StoredPast.open(directory, notice, false);
  if (usableMachine(recent, options) !== undefined || leadsOn(recent, options)) return recent;
  await recent.close();
  return StoredPast.open(directory, () => {});
}

/** Adds the node's records to those of a copy of its log. */
function recordingOf(past: Past, { directory, nodeDirectory = directory }: MissedEventsOptions): Recording {
  if (nodeDirectory === directory) return past;
  const { log } = past;
  const [notes, snapshots] = [
    new StoredAnswers(join(nodeDirectory, ANSWERS_NAME)),
    new StoredSnapshots(nodeDirectory, () => {}),
  ];
  const isOfLog = ({ index, hash }: SnapshotInfo): boolean =>
    index >= log.firstIndex && index <= log.lastIndex && log.hashAt(index) === hash;
  snapshots.list = [...snapshots.list.filter(isOfLog), ...past.snapshots.list].sort(
    (one, other) => other.index - one.index,
  );
  return {
    log,
    snapshots,
    notes: { at: (index, hash) => past.notes?.at(index, hash) ?? notes.at(index, hash) },
  };
}

/**
 * Returns the machine of the call before, unless it cannot continue, has passed the taker, or the log was trimmed beyond
 * it or has skipped commands since that it does not know of.
 */
function usableMachine({ log }: Past, { machine, taker }: MissedEventsOptions): StateMachine | undefined {
  if (machine === undefined || machine.halt !== undefined || machine.stoppedWithinBatch) return undefined;
  if (machine.appliedPosition > wholePosition(taker.cursor)) return undefined;
  const next = machine.appliedIndex + 1;
  const isUsable = log.firstIndex <= next && findSkips(log, log.lastIndex, next).firstPosition === Infinity;
  return isUsable ? machine : undefined;
}

/** True if the log has everything behind the last event taken, or behind a snapshot before that. */
function leadsOn(past: Past, { taker }: MissedEventsOptions): boolean {
  const taken = wholePosition(taker.cursor);
  return past.log.firstIndex === 1 || continuedSnapshots(past).some(({ position }) => position <= taken);
}

function continuedSnapshots({ log, snapshots }: Past): SnapshotInfo[] {
  return snapshots.list.filter(({ index }) => index + 1 >= log.firstIndex);
}

/** @param snapshots newest first @throws VersionRetiredError if this build has retired the versions of all */
function oldestUnretired(
  past: Past,
  application: Replayable,
  snapshots: readonly SnapshotInfo[],
): StateMachine | undefined {
  for (const snapshot of snapshots.toReversed()) {
    try {
      return machineBefore(past, application, snapshot.position);
    } catch (error) {
      if (!(error instanceof VersionRetiredError) || snapshot === snapshots[0]) throw error;
    }
  }
  return undefined;
}

/** False if the node has halted at the same command, or has since activated a version that this build lacks. */
function canGoOnAfter(past: Past, application: Replayable, position: number): boolean {
  const [newest] = past.snapshots.list;
  if (newest === undefined || newest.position < position) return false;
  try {
    machineBefore(past, application, newest.position);
    return true;
  } catch (error) {
    if (error instanceof VersionUnsupportedError) return false;
    throw error;
  }
}

/** Lets the taker begin at the oldest snapshot from a position on, if it may lack the events before that. */
function leaveOut(
  past: Past,
  options: MissedEventsOptions,
  from: number,
  cause: string,
): StateMachine | undefined {
  const { application, taker, notice, leaveOutThrough, acceptsGap } = options;
  const allowed = continuedSnapshots(past).filter(
    ({ position }) => position >= from && position <= leaveOutThrough,
  );
  const machine = oldestUnretired(past, application, allowed);
  if (machine === undefined) return undefined;
  const { appliedPosition, clusterTimeUs } = machine;
  if (appliedPosition < from) return undefined; // The snapshot does not load.
  if (acceptsGap === undefined) {
    notice(
      `the history is rebuilt from the snapshot at position ${appliedPosition}, because ${cause}: ` +
        "statements and other queries for the past will lack the events up to that position",
    );
  } else if (!acceptsGap({ position: appliedPosition, timeUs: clusterTimeUs }, cause)) return undefined;
  taker.beginAfter(appliedPosition, clusterTimeUs);
  return machine;
}
