import { AnswerNotes } from "../consistency/answer-notes.ts";
import { EMPTY_CONFIGURATION } from "../raft/configuration.ts";
import { findSkips, skipsIn } from "../state-machine/replay.ts";
import { SnapshotImage } from "../snapshots/snapshot-image.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { SkipCommand } from "../state-machine/system-messages.ts";
import { Batch } from "../log/batches/batch.ts";
import type { CaptureManifest, CaptureParts } from "./capture-file.ts";
import { type CommandOutputs, commandOutputs } from "./command-outputs.ts";
import {
  batchAt,
  comparisonFor,
  HaltedError,
  indexOf,
  machineBefore,
  type Past,
  PositionError,
  positionsOf,
  type Replayable,
} from "./past.ts";

export interface CaptureOptions {
  readonly past: Past;
  readonly application: Replayable;
  readonly around: number;
  /** Fewest commands to capture on each side, where the log has them. Batches are captured whole. */
  readonly before: number;
  readonly after: number;
  /** Called with the state after the last command. */
  readonly onEnd?: (machine: StateMachine) => void;
  readonly facts: Pick<CaptureManifest, "application" | "nodeId" | "capturedAt" | "build" | "builds">;
}

/**
 * Captures the commands around a position, with all that a replay of them needs: the state before them, made by a
 * replay from the nearest snapshot, so that no earlier log is included; and their answers.
 *
 * @throws PositionError, NoSnapshotError; HaltedError when a handler fails before the first of them; DifferenceError
 */
export function capture(options: CaptureOptions): CaptureParts {
  const { past, application, around } = options;
  const { log } = past;
  const there = positionsOf(log);
  if (around < there.first || around > there.last) throw new PositionError(past, around);
  const first = Math.max(there.first, around - options.before);
  // The first batches of a log have no commands. With them, the capture needs no state, and any build can replay it.
  const firstIndex = first === 1 && log.firstIndex === 1 ? 1 : indexOf(log, first);
  const lastIndex = indexOf(log, Math.min(there.last, around + options.after));
  const machine = machineBefore(past, application, batchAt(log, firstIndex).firstPosition - 1);
  const comparison = comparisonFor(past, application);
  if (firstIndex > log.firstIndex) comparison.replay({ machine, toIndex: firstIndex - 1 });
  if (machine.halt !== undefined) throw new HaltedError(machine);
  const snapshot = machine.appliedIndex === 0 ? undefined : imageOf(past, machine);

  const batches: Uint8Array[] = [];
  for (let index = firstIndex; index <= lastIndex; index++) batches.push(batchAt(log, index).bytes);
  const outputs: CommandOutputs[] = [];
  const notes = new AnswerNotes();
  comparison.replay({
    machine,
    toIndex: lastIndex,
    onOutputs(each, batch) {
      outputs.push(...commandOutputs(each, batch));
      notes.add(batch, each);
    },
  });
  options.onEnd?.(machine);
  const halt = haltOf(machine);
  const { verifyingSnapshot } = comparison;
  if (verifyingSnapshot !== undefined) comparison.replay({ machine, toIndex: verifyingSnapshot.index });
  const { statedVersions } = findSkips(log, log.lastIndex, firstIndex);
  const manifest = {
    ...options.facts,
    clusterId: past.clusterId,
    around,
    skips: [...past.skips, ...skipsFrom(past, firstIndex)],
    jointVersions: (application.versions ?? []).map(({ schemaId, version, jointVersion = version }) => ({
      schemaId,
      version: statedVersions.get(schemaId) ?? jointVersion,
    })),
    notes: Buffer.from(notes.bytes.subarray(0, notes.end)).toString("base64"),
    halt,
  };
  return { manifest, snapshot, batches, outputs };
}

const haltOf = ({ halt }: StateMachine): string | undefined => halt?.text;

/** A replay needs no members, and a capture does not disclose their addresses. */
const NO_MEMBERS = { index: 0, configuration: EMPTY_CONFIGURATION, members: [] };

/** Makes a snapshot for replays, of a machine at the end of a batch. */
export function imageOf({ log, snapshots }: Past, machine: StateMachine): SnapshotImage {
  const index = machine.appliedIndex;
  const term =
    index >= log.firstIndex
      ? batchAt(log, index).term
      : snapshots.list.find((snapshot) => snapshot.index === index)!.term;
  return SnapshotImage.of(machine, { term, hash: log.hashAt(index), membership: NO_MEMBERS });
}

/** Finds the skip commands in the slice or after it. Earlier ones are in the state. */
function skipsFrom({ log }: Past, firstIndex: number): SkipCommand[] {
  const { firstPosition } = batchAt(log, firstIndex);
  const skips: SkipCommand[] = [];
  const batch = new Batch();
  for (let next = firstIndex; next <= log.lastIndex;) {
    next = log.read(next, READ_BYTES, (bytes) => {
      skips.push(...skipsIn(batch.wrap(bytes)).filter(({ position }) => position >= firstPosition));
    });
  }
  return skips;
}

const READ_BYTES = 1_048_576;
