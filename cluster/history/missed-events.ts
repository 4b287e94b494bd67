import { LogReader } from "../log/log-reader.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { StoredSnapshots } from "../snapshots/stored-snapshots.ts";
import { findSkips, replay } from "../state-machine/replay.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { machineBefore, type Past, type Replayable } from "../time-travel/past.ts";
import type { EventTaker } from "./event-taker.ts";
import { LAST_STEP, wholePosition } from "./history.ts";

/** Batches in a slice. The caller does other work between two slices. */
const SLICE_BATCHES = 16;

export interface MissedEventsOptions {
  /** Directory of the node. */
  readonly directory: string;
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
  /** State machine of the call before, which continues where it stopped. */
  readonly machine?: StateMachine | undefined;
  /** Positions up to here are left out when not even the archive has them. When more is missing, nothing is taken. */
  readonly leaveOutThrough: number;
}

/**
 * Makes missed events anew: the services run on the log again, from the nearest snapshot.
 *
 * @returns the machine, for the next call; `undefined` when something is missing that may not be left out
 */
export async function takeMissedEvents(options: MissedEventsOptions): Promise<StateMachine | undefined> {
  const { taker, throughPosition } = options;
  const past = await openPast(options);
  try {
    await options.onProgress();
    const machine = usableMachine(past, options) ?? makeMachine(past, options);
    while (machine !== undefined && machine.appliedPosition < throughPosition && machine.halt === undefined) {
      let after = { position: machine.appliedPosition, step: LAST_STEP };
      replay({
        log: past.log,
        machine,
        toIndex: machine.appliedIndex + SLICE_BATCHES,
        toPosition: throughPosition,
        onOutputs: ({ events, position: last, clusterTimeUs }) => {
          const through = { position: last, step: LAST_STEP };
          const records = events.bytes.subarray(0, events.end);
          taker.take({ after, records, times: [last, clusterTimeUs], through });
          after = through;
        },
      });
      await options.onProgress(machine.appliedPosition);
    }
    return machine;
  } finally {
    await past.close();
  }
}

/** Opens the log, with the archive only if that has a missed event: everything that is read is verified first. */
async function openPast(options: MissedEventsOptions): Promise<Past> {
  const { directory, notice } = options;
  const snapshots = new StoredSnapshots(directory, notice);
  const pastOf = (log: LogReader): Past => ({
    name: directory,
    clusterId: log.state.clusterId,
    log,
    snapshots,
    skips: [],
    close: () => log.close(),
  });
  const recent = pastOf(await LogReader.open(directory, { archive: false }));
  if (usableMachine(recent, options) !== undefined || leadsOn(recent, options)) return recent;
  await recent.close();
  return pastOf(await LogReader.open(directory));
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
function leadsOn({ log, snapshots }: Past, { taker }: MissedEventsOptions): boolean {
  const position = wholePosition(taker.cursor);
  return (
    log.firstIndex === 1 ||
    snapshots.list.some((each) => isContinuedByLog(each, log) && each.position <= position)
  );
}

function isContinuedByLog({ index }: SnapshotInfo, log: LogReader | Past["log"]): boolean {
  return index + 1 >= log.firstIndex;
}

function makeMachine(past: Past, options: MissedEventsOptions): StateMachine | undefined {
  const { application, taker, notice, leaveOutThrough } = options;
  if (leadsOn(past, options)) return machineBefore(past, application, wholePosition(taker.cursor));
  const usable = past.snapshots.list.filter((each) => isContinuedByLog(each, past.log));
  const oldest = Math.min(...usable.map(({ position }) => position));
  if (oldest > leaveOutThrough) return undefined;
  const machine = machineBefore(past, application, oldest);
  const { appliedPosition, clusterTimeUs } = machine;
  notice(
    `the history is rebuilt from the snapshot at position ${appliedPosition}, because this log begins there: ` +
      "statements and other queries for the past will lack the events up to that position",
  );
  taker.beginAfter(appliedPosition, clusterTimeUs);
  return machine;
}
