import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { readU53 } from "@lockstep/domain/contract/values/integers";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import { Batch, BATCH_HEADER_BYTES, BatchKind } from "../log/batches/batch.ts";
import { CommandCursor } from "../log/batches/command-cursor.ts";
import type { BatchVisitor, LogStore } from "../log/log-store.ts";
import type { Outputs } from "./tables/outputs.ts";
import type { VersionStep } from "./services/service-versions.ts";
import { Skips } from "./tables/skips.ts";
import type { StateMachine } from "./state-machine.ts";
import {
  decodeActivateVersion,
  decodeSkipCommand,
  schemaIdOf,
  type SkipCommand,
  SystemTemplate,
  templateIdOf,
} from "./system-messages.ts";

/**
 * Replays the log: at the start of a node, after a halt, and in tools that show past states.
 *
 * A SkipCommand lies behind the command that it skips in the log, so a replay takes two passes: `findSkips` over all
 * committed batches, then `replay` with a machine that knows the skips. The log decides alone: whether the handler
 * would fail in this build does not matter, so that every replay by every build answers the same.
 *
 *     const skips = findSkips(log, commitIndex);
 *     const machine = new StateMachine({ services, seed, clusterId, skips });
 *     replay({ log, machine, toIndex: commitIndex });
 *
 * After a halt a node does the same with `toIndex: halt.index - 1`, and then applies the batch in which it halted and
 * those after it as usual, with their outputs sent.
 */
export function replay(options: ReplayOptions): void {
  const { log, machine, onOutputs } = options;
  const toIndex = options.toIndex ?? log.lastIndex;
  const toPosition = options.toPosition ?? Infinity;
  if (log.firstIndex > machine.nextIndex) throw new ReplayGapError(machine.nextIndex, log.firstIndex);
  const batch = new Batch();
  const isDone = (index: number): boolean =>
    index > toIndex || machine.halt !== undefined || machine.appliedPosition >= toPosition;
  const apply: BatchVisitor = (bytes, index) => {
    if (isDone(index)) return;
    const outputs = machine.apply(batch.wrap(bytes), toPosition);
    if (outputs !== undefined) onOutputs?.(outputs, batch);
  };
  for (let next = machine.nextIndex; !isDone(next);) next = log.read(next, READ_BYTES, apply, toIndex);
}

export interface ReplayOptions {
  log: ReplayLog;
  /** New machine, or one loaded from saved state: it continues after the command that it has applied. */
  machine: StateMachine;
  /** The last batch to apply; by default the log's last. */
  toIndex?: number;
  /** Stops exactly after this position, also within a batch. */
  toPosition?: number;
  /** Called after each batch; outputs and batch are valid during the call. */
  onOutputs?: (outputs: Outputs, batch: Batch) => void;
}

export type ReplayLog = Pick<LogStore, "firstIndex" | "lastIndex" | "read">;

/**
 * Finds the statements of batches up to `toIndex` about earlier ones: SkipCommands, and versions of services.
 *
 * @param fromIndex a snapshot covers the batches before it
 */
export function findSkips(log: ReplayLog, toIndex: number, fromIndex: number = log.firstIndex): Skips {
  const skips = new Skips();
  const batch = new Batch();
  let next = fromIndex;
  while (next <= toIndex) {
    next = log.read(next, READ_BYTES, (bytes, index) => {
      if (index > toIndex) return;
      for (const skip of skipsIn(batch.wrap(bytes))) skips.add(skip);
      for (const { schemaId, from } of versionStepsIn(batch)) {
        if (!skips.statedVersions.has(schemaId)) skips.statedVersions.set(schemaId, from);
      }
    });
  }
  return skips;
}

/** Lists the valid SkipCommands of one batch. A halted node looks for them in each committed batch. */
export function skipsIn(batch: Batch): SkipCommand[] {
  const skips: SkipCommand[] = [];
  for (const { messageOffset, position } of ownCommands(batch, SystemTemplate.SkipCommand)) {
    const skip = decodeSkipCommand(batch.view, messageOffset);
    if (skip.position < position) skips.push(skip);
  }
  return skips;
}

/**
 * Finds the highest version that batches from `fromIndex` on activate, by schema id; 0 is that of all services
 * together.
 */
export function versionsActivatedFrom(log: ReplayLog, fromIndex: number): Map<number, number> {
  const versions = new Map<number, number>();
  const batch = new Batch();
  for (let next = fromIndex; next <= log.lastIndex;) {
    next = log.read(next, READ_BYTES, (bytes) => {
      for (const { messageOffset } of ownCommands(batch.wrap(bytes), SystemTemplate.ActivateVersion)) {
        const { schemaId, version } = decodeActivateVersion(batch.view, messageOffset);
        versions.set(schemaId, Math.max(version, versions.get(schemaId) ?? 0));
      }
    });
  }
  return versions;
}

/** Lists the steps of single services in one batch. */
export function* versionStepsIn(batch: Batch): Iterable<VersionStep> {
  for (const { messageOffset } of ownCommands(batch, SystemTemplate.ActivateVersion)) {
    const step = decodeActivateVersion(batch.view, messageOffset);
    if (step.schemaId !== SYSTEM_SCHEMA_ID) yield step;
  }
}

/** Lists the commands of one kind that a leader itself put into the batch. */
function* ownCommands(batch: Batch, templateId: number): Iterable<CommandCursor> {
  if (!hasOwnRun(batch)) return;
  const { view } = batch;
  const command = new CommandCursor(batch);
  while (command.next()) {
    const { sessionId, messageOffset } = command;
    const isOwn = sessionId === 0 && schemaIdOf(view, messageOffset) === SYSTEM_SCHEMA_ID;
    if (isOwn && templateIdOf(view, messageOffset) === templateId) yield command;
  }
}

/** True if the leader itself put commands into the batch. Looks at each run, not at each command. */
function hasOwnRun({ view, kind, length }: Batch): boolean {
  if (kind !== BatchKind.Commands) return false;
  for (let offset = BATCH_HEADER_BYTES; offset < length; offset += view.getUint32(offset, true)) {
    if (readU53(view, offset + 8) === 0) return true;
  }
  return false;
}

const READ_BYTES = 1_048_576;

/** Thrown when the log does not reach back to the index that the machine has applied. */
export class ReplayGapError extends CodedError {
  constructor(wantedIndex: number, firstIndex: number) {
    super(
      "REPLAY_GAP",
      `the state continues at index ${wantedIndex}, but the log begins at ${firstIndex}: ` +
        `load a snapshot taken at index ${firstIndex - 1} or later`,
    );
  }
}
