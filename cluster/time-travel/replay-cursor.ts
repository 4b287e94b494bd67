import { findSkips, type ReplayOptions } from "../state-machine/replay.ts";
import type { StateSection } from "../state-machine/state-machine-snapshot.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import {
  indexOf,
  machineBefore,
  newMachine,
  type Past,
  PositionError,
  type Replayable,
  replayTo,
} from "./past.ts";

/** Distance up to which replaying from a kept state is cheaper than loading a snapshot. */
export const FORWARD_MAX = 100_000;
/** Commands between a checkpoint and the position that it was taken for: so many steps back need no long replay. */
const BACK_COMMANDS = 1_000;
/** A replay gets a checkpoint if it has so many commands, and takes longer than saving the state. */
const CHECKPOINT_COMMANDS_MIN = 5 * BACK_COMMANDS;
const SAVED_BYTES_PER_COMMAND = 256;

/** State at the end of a batch, in memory. */
interface Checkpoint {
  readonly index: number;
  readonly position: number;
  readonly sections: readonly StateSection[];
}

/**
 * Moves a state through the past, for a reader who steps from command to command.
 *
 * A step forward continues the kept state, also within a batch. A step back replays from a checkpoint. Records vouch only for
 * whole batches, so a second state stays ahead of the first, and each batch is verified once.
 */
export class ReplayCursor {
  private machine: StateMachine | undefined;
  /** The second state, and the position after which its replay began. */
  private ahead: { readonly machine: StateMachine; readonly from: number } | undefined;
  private checkpoint: Checkpoint | undefined;

  constructor(private readonly application: Replayable) {}

  /** Position of the kept state; undefined if there is none. */
  get position(): number | undefined {
    return this.machine?.appliedPosition;
  }

  /**
   * Returns the state exactly after a position. It is valid until the next call.
   *
   * @param onOutputs gets the batches on the way. A batch in which the state had stopped has its earlier outputs too
   * @throws PositionError, HaltedError, NoSnapshotError, DifferenceError
   */
  goTo(past: Past, position: number, onOutputs?: ReplayOptions["onOutputs"]): StateMachine {
    if (this.machine?.appliedPosition === position) return this.machine;
    if (this.machine === undefined || this.position! > position || this.isFar(past, this.machine, position)) {
      this.machine = undefined; // Frees its memory before another machine takes as much.
      this.machine = this.machineBefore(past, position);
    }
    const { machine } = this;
    const savedBytes = past.snapshots.list[0]?.bytes ?? 0;
    const commandsMin = Math.max(CHECKPOINT_COMMANDS_MIN, savedBytes / SAVED_BYTES_PER_COMMAND);
    const isLong = position - machine.appliedPosition >= commandsMin;
    const checkpointIndex = isLong ? indexOf(past.log, position - BACK_COMMANDS) - 1 : undefined;
    return this.advance(past, position, (outputs, batch) => {
      if (batch.index === checkpointIndex) this.checkpoint = checkpointOf(machine);
      onOutputs?.(outputs, batch);
    });
  }

  /** Like `goTo`, but applies every command after the kept state, and takes no checkpoint. */
  advance(past: Past, position: number, onOutputs: NonNullable<ReplayOptions["onOutputs"]>): StateMachine {
    const machine = this.machine!;
    try {
      const ahead = (): StateMachine => this.aheadOf(past, machine.appliedPosition);
      replayTo(past, this.application, { machine, toPosition: position, onOutputs, ahead });
    } catch (error) {
      // A state that differs from what happened must not be kept.
      this.machine = this.ahead = this.checkpoint = undefined;
      throw error;
    }
    if (machine.appliedPosition < position) throw new PositionError(past, position);
    return machine;
  }

  private aheadOf(past: Past, position: number): StateMachine {
    const { ahead } = this;
    if (ahead && ahead.from < position && !this.isFar(past, ahead.machine, position - 1)) {
      return ahead.machine;
    }
    this.ahead = undefined;
    const machine = this.machineBefore(past, position - 1);
    this.ahead = { machine, from: machine.appliedPosition };
    return machine;
  }

  /** True if a new machine reaches the position sooner, or the log no longer continues this one. */
  private isFar(past: Past, machine: StateMachine, position: number): boolean {
    const start = this.checkpointFor(past, position)?.position ?? snapshotPositionFor(past, position);
    return start - machine.appliedPosition > FORWARD_MAX || machine.nextIndex < past.log.firstIndex;
  }

  private machineBefore(past: Past, position: number): StateMachine {
    const checkpoint = this.checkpointFor(past, position);
    const skips = checkpoint && findSkips(past.log, past.log.lastIndex, checkpoint.index + 1);
    // As for a snapshot: the log may have skipped one of its commands since.
    if (checkpoint === undefined || skips!.firstPosition <= checkpoint.position) {
      return machineBefore(past, this.application, position);
    }
    const machine = newMachine(past, this.application, skips!);
    machine.load(checkpoint.sections);
    return machine;
  }

  /** Returns the checkpoint if it is the nearest start of a replay to the position. */
  private checkpointFor(past: Past, position: number): Checkpoint | undefined {
    const { checkpoint } = this;
    if (checkpoint === undefined || checkpoint.index + 1 < past.log.firstIndex) return undefined;
    const isNearest =
      checkpoint.position <= position && checkpoint.position > snapshotPositionFor(past, position);
    return isNearest ? checkpoint : undefined;
  }
}

function checkpointOf(machine: StateMachine): Checkpoint {
  const sections: StateSection[] = [];
  machine.save((section) => sections.push(section));
  return { index: machine.appliedIndex, position: machine.appliedPosition, sections };
}

function snapshotPositionFor({ snapshots }: Past, position: number): number {
  return snapshots.list.find((each) => each.position <= position)?.position ?? 0;
}
