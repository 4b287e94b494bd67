import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Service } from "@lockstep/domain/contract/context";
import { type Recording, ReplayComparison } from "../consistency/replay-comparison.ts";
import { Batch } from "../log/batches/batch.ts";
import { seedOf } from "../members/cluster-id.ts";
import { CommandCursor } from "../log/batches/command-cursor.ts";
import type { LogReader } from "../log/log-reader.ts";
import { restore } from "../node/node-recovery.ts";
import type { ReplayOptions } from "../state-machine/replay.ts";
import type { HandlerFailure } from "../state-machine/services/service-context.ts";
import type { SupportedVersion } from "../state-machine/services/service-versions.ts";
import { Skips } from "../state-machine/tables/skips.ts";
import type { LoadableSnapshots } from "../snapshots/snapshot-store.ts";
import { StateMachine } from "../state-machine/state-machine.ts";
import type { SkipCommand } from "../state-machine/system-messages.ts";

/** Past of a cluster, in a node's directory or in a captured file. */
export interface Past extends Recording {
  /** Location, for messages. */
  readonly name: string;
  readonly clusterId: number;
  readonly log: PastLog;
  readonly snapshots: LoadableSnapshots;
  /** Commands to skip by log that is not here. */
  readonly skips: readonly SkipCommand[];
  close(): Promise<void>;
}

export type PastLog = Pick<LogReader, "firstIndex" | "lastIndex" | "read" | "hashAt">;

/** Services to replay the log with: an application, or one whose services are watched. */
export interface Replayable {
  /** Makes new, empty services. */
  services(): readonly Service[];
  /** Highest version that it supports, of any service. */
  readonly version: number;
  /** Highest version that it supports, by service. */
  readonly versions?: readonly SupportedVersion[];
  /** Gets the exceptions that the services survive. */
  readonly onHandlerError?: (failure: HandlerFailure) => void;
}

/** Makes the state before the first command, as a node of that cluster does. */
export function newMachine(past: Past, application: Replayable, skips: Skips): StateMachine {
  for (const skip of past.skips) skips.add(skip);
  const { clusterId } = past;
  return new StateMachine({
    services: () => application.services(),
    versionMax: application.version,
    versions: application.versions ?? [],
    clusterId,
    seed: seedOf(clusterId),
    skips,
    replaysBeforeUs: Infinity,
    onHandlerError: application.onHandlerError,
  });
}

/**
 * Makes a state from which to replay the log to a position: from the nearest snapshot at this position or before it, or
 * without commands when log and archive are complete.
 *
 * @throws PositionError when the past does not go back that far; NoSnapshotError
 */
export function machineBefore(past: Past, application: Replayable, position: number): StateMachine {
  const { log, snapshots } = past;
  const oldest = snapshots.list.at(-1)?.position ?? 0;
  if (log.firstIndex > 1 && position < oldest) throw new PositionError(past, position, oldest);
  const earlier: LoadableSnapshots = {
    list: snapshots.list.filter((snapshot) => snapshot.position <= position),
    nameOf: (snapshot) => snapshots.nameOf(snapshot),
    load: (snapshot, machine) => snapshots.load(snapshot, machine),
    reject: () => {}, // A snapshot that does not load stays listed: this is no start of a node.
  };
  const makeMachine = (skips: Skips): StateMachine => newMachine(past, application, skips);
  return restore({ log, snapshots: earlier, makeMachine }, log.lastIndex);
}

/** Makes the comparison for one replay of a past, which includes the state at each snapshot. */
export function comparisonFor(past: Past, application: Replayable): ReplayComparison {
  return new ReplayComparison(past, () => newMachine(past, application, new Skips()));
}

/**
 * Makes the state exactly after a position.
 *
 * @throws PositionError when the log does not have it; HaltedError; NoSnapshotError; DifferenceError
 */
export function machineAt(
  past: Past,
  application: Replayable,
  position: number,
  onOutputs?: ReplayOptions["onOutputs"],
): StateMachine {
  const machine = machineBefore(past, application, position);
  replayTo(past, application, { machine, toPosition: position, ...(onOutputs && { onOutputs }) });
  if (machine.appliedPosition < position) throw new PositionError(past, position);
  return machine;
}

/**
 * Brings a machine to a position, or to the end of the log, for a reader who takes it for what has happened.
 *
 * @throws HaltedError; DifferenceError; VersionUnsupportedError
 */
export function replayTo(past: Past, application: Replayable, { ahead, ...options }: ReplayToOptions): void {
  const { machine, toPosition = Infinity } = options;
  if (machine.appliedPosition >= toPosition) return;
  const comparison = comparisonFor(past, application);
  comparison.replay(options);
  if (machine.halt?.kind === "version") throw machine.halt.error;
  if (machine.halt !== undefined) throw new HaltedError(machine);
  if (!machine.stoppedWithinBatch && comparison.verifyingSnapshot === undefined) return;
  // Records cover whole batches, or all since the last snapshot. So a second machine goes on to the next one.
  const second = ahead?.() ?? machineBefore(past, application, machine.appliedPosition - 1);
  const further = comparisonFor(past, application);
  further.replay({ machine: second, toIndex: machine.appliedIndex });
  const snapshot = further.verifyingSnapshot ?? comparison.verifyingSnapshot;
  if (snapshot !== undefined) further.replay({ machine: second, toIndex: snapshot.index });
}

export interface ReplayToOptions extends Pick<
  ReplayOptions,
  "machine" | "toIndex" | "toPosition" | "onOutputs"
> {
  /** Returns the machine that verifies the last batch: one whose replay began before it. By default it is made anew. */
  readonly ahead?: () => StateMachine;
}

/** Returns the positions of the first and the last command; without one, `last` is `first` - 1. */
export function positionsOf(log: PastLog): { first: number; last: number } {
  if (log.lastIndex < log.firstIndex) return { first: 1, last: 0 };
  const last = batchAt(log, log.lastIndex);
  return { first: batchAt(log, log.firstIndex).firstPosition, last: last.firstPosition + last.count - 1 };
}

/** Returns the index of the batch with the position, or of the first one when all lie behind it. */
export function indexOf(log: PastLog, position: number): number {
  let [low, high] = [log.firstIndex, log.lastIndex];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (batchAt(log, middle).firstPosition <= position) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Copies a batch. */
export function batchAt(log: PastLog, index: number): Batch {
  let batch: Batch | undefined;
  log.read(index, 1, (bytes) => {
    batch = new Batch(Uint8Array.from(bytes));
  });
  return batch!;
}

/** Returns a cursor at the command with that position. @throws PositionError */
export function commandAt(past: Past, position: number): CommandCursor {
  const { first, last } = positionsOf(past.log);
  if (position < first || position > last) throw new PositionError(past, position);
  const cursor = new CommandCursor(batchAt(past.log, indexOf(past.log, position)));
  while (cursor.position < position && cursor.next());
  return cursor;
}

/** Thrown when the past does not have a position. */
export class PositionError extends CodedError {
  /** @param oldestState position of the snapshot with which replays begin, if the log lacks its beginning */
  constructor({ name, log }: Past, position: number, oldestState?: number) {
    const { first, last } = positionsOf(log);
    const there = last < first ? "no command" : `the commands at positions ${first} to ${last}`;
    const lacking =
      oldestState === undefined
        ? `not position ${position}`
        : `no state before its oldest snapshot, at position ${oldestState}`;
    super("POSITION", `${name} holds ${there}, but ${lacking}`);
  }
}

/** Thrown when a handler failed during the replay. */
export class HaltedError extends CodedError {
  constructor({ halt }: StateMachine) {
    super("HALTED", `the replay halts before that position: ${halt!.text}`, { cause: halt!.error });
  }
}
