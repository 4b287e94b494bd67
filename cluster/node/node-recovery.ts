import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { EventRing } from "../client-protocol/event-ring.ts";
import type { Batch } from "../log/batches/batch.ts";
import type { LogStore } from "../log/log-store.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import { findSkips, replay, type ReplayLog } from "../state-machine/replay.ts";
import type { Skips } from "../state-machine/tables/skips.ts";
import type { LoadableSnapshots, SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { StateFormatError } from "../state-machine/state-bytes.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { VersionUnsupportedError } from "../state-machine/version-unsupported-error.ts";

const SLICE_BATCHES = 64;
/** Commands that a replay takes some seconds for. */
const NEAR_COMMANDS = 1_000_000;

export interface RecoveryOptions extends RestoreOptions {
  log: LogStore;
  /** Ring that is refilled with the newest events, so that returning subscribers can resume. */
  events: EventRing;
  /** Index of a batch that is committed although the high-water mark may not say so. */
  committedIndex?: number | undefined;
  /** Called with each replayed batch; an error that it throws ends the recovery. */
  onBatch?: ((machine: StateMachine, outputs: Outputs, batch: Batch) => void) | undefined;
}

export interface RestoreOptions {
  log: ReplayLog & Pick<LogStore, "hashAt">;
  /** Makes a new machine before the first batch. */
  makeMachine: (skips: Skips) => StateMachine;
  /** `undefined` if there are none, and the whole log is replayed. */
  snapshots?: LoadableSnapshots | undefined;
  /**
   * True to begin with the oldest snapshot, or before the first batch when that is not far, in order to compare the
   * results of the replay. Default false.
   */
  fromAfar?: boolean | undefined;
  /** Called with the reason why a snapshot is not used. */
  notice?: ((message: string) => void) | undefined;
}

export interface RecoveryProgress {
  /** Index of the last replayed batch; `toIndex` is that of the last batch known to be committed. */
  readonly appliedIndex: number;
  readonly toIndex: number;
  readonly position: number;
}

/**
 * Builds the state from the newest snapshot that loads and the log behind it, as far as that is known to be committed;
 * the rest follows when a leader has committed it. It works in slices, so that the caller can show progress and do
 * other work.
 *
 * @throws NoSnapshotError, VersionUnsupportedError
 */
export function* recover(options: RecoveryOptions): Generator<RecoveryProgress, StateMachine> {
  const { log, events, onBatch } = options;
  const toIndex = Math.max(log.highWater.index, options.committedIndex ?? 0);
  const machine = restore(options, toIndex);
  if (machine.appliedPosition > 0) events.startAfter(machine.appliedPosition);
  yield { appliedIndex: machine.appliedIndex, toIndex, position: machine.appliedPosition };
  while (machine.appliedIndex < toIndex && machine.halt === undefined) {
    replay({
      log,
      machine,
      toIndex: Math.min(toIndex, machine.appliedIndex + SLICE_BATCHES),
      onOutputs: (outputs, batch) => {
        onBatch?.(machine, outputs, batch);
        events.appendBatch(outputs);
      },
    });
    yield { appliedIndex: machine.appliedIndex, toIndex, position: machine.appliedPosition };
  }
  if (machine.halt?.kind === "version") throw machine.halt.error;
  return machine;
}

/**
 * Makes a machine to replay the log on: filled from the newest snapshot that loads, behind which this log has no gap,
 * and which contains no command that the log, up to `toIndex`, skips. Otherwise a new one, if the log is complete.
 *
 * @throws NoSnapshotError, VersionUnsupportedError
 */
export function restore(options: RestoreOptions, toIndex: number): StateMachine {
  const { log, makeMachine, snapshots, notice, fromAfar = false } = options;
  const reasons: string[] = [];
  const foreign: SnapshotInfo[] = [];
  const newestFirst = snapshots?.list ?? [];
  const isBeginningNear = log.firstIndex === 1 && (newestFirst.at(-1)?.position ?? 0) <= NEAR_COMMANDS;
  if (fromAfar && isBeginningNear) {
    const skips = findSkips(log, toIndex);
    const machine = makeMachine(skips);
    if (!lacksService(machine, skips)) return machine;
  }
  for (const snapshot of fromAfar ? newestFirst.toReversed() : newestFirst) {
    const reason = tryToUse(snapshot);
    if (typeof reason !== "string") return reason;
    reasons.push(`${snapshots!.nameOf(snapshot)} is not used: ${reason}`);
    notice?.(reasons.at(-1)!);
  }
  if (log.firstIndex > 1) {
    foreign.sort((one, other) => other.index - one.index);
    throw new NoSnapshotError(log.firstIndex, reasons, foreign);
  }
  return makeMachine(findSkips(log, toIndex));

  function tryToUse(snapshot: SnapshotInfo): StateMachine | string {
    const { index, position, hash } = snapshot;
    if (index + 1 < log.firstIndex || index > log.lastIndex) {
      return `it ends at index ${index}, and the log goes from ${log.firstIndex} to ${log.lastIndex}`;
    }
    if (log.hashAt(index) !== hash) return `the log has another batch at index ${index}`;
    const skips = findSkips(log, toIndex, index + 1);
    if (skips.firstPosition <= position) {
      snapshots!.reject(snapshot);
      return `position ${skips.firstPosition} is in it, which was skipped later`;
    }
    const machine = makeMachine(skips);
    if (fromAfar && snapshot !== newestFirst[0] && lacksService(machine, skips)) {
      return "the log after it needs an extension that this build lacks";
    }
    try {
      snapshots!.load(snapshot, machine);
    } catch (error) {
      if (error instanceof VersionUnsupportedError) throw error; // Another build can use it.
      if (error instanceof StateFormatError) foreign.push(snapshot);
      snapshots!.reject(snapshot);
      return (error as Error).message;
    }
    return machine;
  }
}

/** True if the log adds, changes or removes a service that the machine lacks: a later snapshot may do without it. */
function lacksService({ services }: StateMachine, { statedVersions }: Skips): boolean {
  return [...statedVersions.keys()].some((schemaId) => services.find(schemaId) === undefined);
}

/** Thrown when the log does not begin at the beginning, and no snapshot stands for the missing part. */
export class NoSnapshotError extends CodedError {
  /** Message without the advice. */
  readonly reason: string;
  /** Snapshots that are whole, but written by a build that stores its state in another form; newest first. */
  readonly foreign: readonly SnapshotInfo[];

  constructor(firstIndex: number, reasons: readonly string[], foreign: readonly SnapshotInfo[] = []) {
    const reason =
      `the log begins at index ${firstIndex}, and no snapshot covers the earlier entries. ` +
      (reasons.length === 0 ? "There is none" : reasons.join("; "));
    super("NO_SNAPSHOT", `${reason}. Restore a snapshot's file, or the data directory, from a copy`);
    this.reason = reason;
    this.foreign = foreign;
  }
}
