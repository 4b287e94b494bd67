/*
 * A replay stands for what has happened, but it is computed by today's code with today's settings. A forgotten version, or a rate
 * from the environment, makes it pay other amounts than were paid.
 *
 * Invariant: whatever replays the log compares its result with what was recorded, here, and neither stores nor serves what differs.
 */
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Batch } from "../log/batches/batch.ts";
import type { LoadableSnapshots, SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { findSkips, replay, type ReplayLog, type ReplayOptions } from "../state-machine/replay.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import { type CommandOutputs, commandOutputs, isSameOutput } from "../time-travel/command-outputs.ts";
import { AnswerComparison, type AnswerDifference } from "./answer-comparison.ts";
import type { NoteSource } from "./answer-notes.ts";
import { compareWithSnapshot, type SnapshotVerdict } from "./snapshot-comparison.ts";

/** A log, and what was recorded when it was first applied. */
export interface Recording {
  readonly log: ReplayLog;
  /** Each has a digest of all replies and events up to it, and a hash of the state. */
  readonly snapshots?: LoadableSnapshots | undefined;
  /** Digests of each batch's replies, events and writes. A crash loses the last ones, and earlier releases sent them to no backup. */
  readonly notes?: NoteSource | undefined;
  /** All that a backup of an earlier release has in place of notes. */
  readonly outputsThrough?: OutputsDigest | undefined;
  /** Returns the whole outputs of a command, which a capture has. */
  readonly outputsAt?: ((position: number) => CommandOutputs | undefined) | undefined;
}

/** Digest of all replies and events up to the end of a batch. */
export interface OutputsDigest {
  readonly index: number;
  readonly outputDigest: string;
}

/** By the kind of record. `position` is the first that may differ, and `lastPosition` the last. */
export type ReplayDifference = { readonly position: number; readonly lastPosition: number } & (
  | { readonly kind: "note"; readonly answer: AnswerDifference }
  | { readonly kind: "outputs"; readonly was: CommandOutputs; readonly is: CommandOutputs }
  | { readonly kind: "digest" }
  | ({ readonly kind: "snapshot" } & PassedSnapshot)
);

export interface PositionSpan {
  readonly first: number;
  readonly last: number;
}

export interface PassedSnapshot {
  readonly snapshot: SnapshotInfo;
  readonly name: string;
  /** Undefined if only the outputs were compared. */
  readonly verdict: SnapshotVerdict | undefined;
}

export interface ComparedReplayOptions extends Omit<ReplayOptions, "log"> {
  /** Lets the replay go on, for a tool that reports differences. By default the first one is thrown, before `onOutputs` sees it. */
  readonly onDifference?: ((difference: ReplayDifference) => void) | undefined;
}

const NONE: readonly ReplayDifference[] = [];

/** Compares the batches of one replay, in their order, with a recording. */
export class ReplayComparison {
  /** Snapshots that the replay has passed without a difference. */
  readonly agreed: PassedSnapshot[] = [];
  private readonly answers: AnswerComparison | undefined;
  /** First and last position of the batches without a complete note; `undefined` if all had one. */
  unnoted: PositionSpan | undefined;
  private comparedWhole = 0;
  /** Position of the first command of the replay. */
  private firstPosition = 0;
  /** First batch since the last snapshot that nothing has vouched for; 0 if there is none. */
  private unverifiedIndex = 0;

  /** @param makeMachine makes an empty machine, to compare states with snapshots; a reader of events has no need to */
  constructor(
    private readonly recording: Recording,
    private readonly makeMachine?: () => StateMachine,
  ) {
    this.answers = recording.notes && new AnswerComparison(recording.notes, recording.log);
  }

  /** Number of commands that had a note or recorded outputs. */
  get compared(): number {
    return this.recording.outputsAt === undefined ? (this.answers?.compared ?? 0) : this.comparedWhole;
  }

  /** Index of the last batch whose note had all that this build would note. */
  get completeIndex(): number {
    return this.answers?.completeIndex ?? 0;
  }

  /** The snapshot that a replay must still reach, because only that can vouch for batches without notes. */
  get verifyingSnapshot(): SnapshotInfo | undefined {
    const { log, snapshots } = this.recording;
    if (this.unverifiedIndex === 0) return undefined;
    return snapshots?.list.findLast(({ index }) => index >= this.unverifiedIndex && index <= log.lastIndex);
  }

  /** Applies the log to a machine. @throws DifferenceError */
  replay({ onOutputs, onDifference = throwDifference, ...range }: ComparedReplayOptions): void {
    replay({
      ...range,
      log: this.recording.log,
      onOutputs: (outputs, batch) => {
        for (const difference of this.compare(range.machine, outputs, batch)) onDifference(difference);
        onOutputs?.(outputs, batch);
      },
    });
  }

  /** Compares the batch that a machine has just applied. Hot path of a rebuild: one lookup for each batch. */
  compare(machine: StateMachine, outputs: Outputs, batch: Batch): readonly ReplayDifference[] {
    const { compared } = this;
    const { index } = batch;
    const { firstPosition } = batch;
    this.firstPosition ||= firstPosition;
    let found = this.compareWhole(outputs, batch);
    if (found.length === 0) found = this.compareNote(outputs, batch);
    if (found.length === 0) found = this.compareDigest(machine);
    if (outputs.runCount > 0 && this.completeIndex !== index) {
      this.unnoted = { first: this.unnoted?.first ?? firstPosition, last: outputs.position };
    }
    if (outputs.runCount > 0 && this.compared === compared) this.unverifiedIndex ||= index;
    const snapshot = this.recording.snapshots?.list.find((each) => each.index === index);
    if (snapshot?.position !== machine.appliedPosition) return found;
    this.unverifiedIndex = 0;
    return [...found, ...this.compareSnapshot(machine, snapshot, batch)];
  }

  private compareNote(outputs: Outputs, batch: Batch): readonly ReplayDifference[] {
    const answer = this.answers?.compare(batch, outputs);
    if (answer === undefined) return NONE;
    return [{ kind: "note", position: answer.position, lastPosition: answer.lastPosition, answer }];
  }

  private compareDigest({ outputs, stoppedWithinBatch }: StateMachine): readonly ReplayDifference[] {
    const recorded = this.recording.outputsThrough;
    if (recorded?.index !== outputs.index || stoppedWithinBatch || recorded.outputDigest === outputs.digest) {
      return NONE;
    }
    return [{ kind: "digest", position: this.firstPosition, lastPosition: outputs.position }];
  }

  private compareWhole(outputs: Outputs, batch: Batch): readonly ReplayDifference[] {
    const { outputsAt } = this.recording;
    if (outputsAt === undefined) return NONE;
    return commandOutputs(outputs, batch).flatMap((is): ReplayDifference[] => {
      const { position } = is;
      const was = outputsAt(position);
      if (was === undefined) return [];
      this.comparedWhole++;
      return isSameOutput(was, is) ? [] : [{ kind: "outputs", position, lastPosition: position, was, is }];
    });
  }

  private compareSnapshot(
    machine: StateMachine,
    snapshot: SnapshotInfo,
    batch: Batch,
  ): readonly ReplayDifference[] {
    const { log, snapshots } = this.recording;
    const verdict = this.makeMachine && compareWithSnapshot(machine, snapshot, snapshots!, this.makeMachine);
    const passed = { snapshot, name: snapshots!.nameOf(snapshot), verdict };
    if (machine.outputs.digest === snapshot.outputDigest && verdict?.hasSameState !== false) {
      this.agreed.push(passed);
      return NONE;
    }
    batch.wrap(Uint8Array.from(batch.bytes)); // Reading further in the log may overwrite the caller's bytes.
    // A snapshot has the effects of a command that the log has skipped since.
    if (findSkips(log, log.lastIndex, snapshot.index + 1).firstPosition <= snapshot.position) return NONE;
    const position = (this.agreed.at(-1)?.snapshot.position ?? 0) + 1;
    return [{ kind: "snapshot", position, lastPosition: snapshot.position, ...passed }];
  }
}

function throwDifference(difference: ReplayDifference): never {
  throw new DifferenceError(difference);
}

/** Describes a difference without the contracts. */
export function differenceReason(difference: ReplayDifference): string {
  const { position, lastPosition } = difference;
  const writes = difference.kind === "note" ? difference.answer.writes : undefined;
  const place =
    position === lastPosition
      ? `position ${position}`
      : `one of the positions ${position} to ${lastPosition}`;
  return `this build does not reproduce what was recorded for ${place}${writes === undefined ? "" : ` (${writes.join(", ")} would differ)`}`;
}

/** Stops a replay whose result would be taken for what has happened. */
export class DifferenceError extends CodedError {
  constructor(
    readonly difference: ReplayDifference,
    advice: string = "use the build that ran it. lockstep replay shows what differs",
  ) {
    super("ANSWERS_DIFFER", `${differenceReason(difference)}: ${advice}`);
  }
}
