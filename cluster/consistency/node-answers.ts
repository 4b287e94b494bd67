import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { join } from "node:path";
import { ARCHIVE_NAME } from "../log/disk/archive.ts";
import type { Batch } from "../log/batches/batch.ts";
import type { LogStore } from "../log/log-store.ts";
import { oldestIndexIn } from "../log/batches/oldest-batch.ts";
import type { Logger } from "../node/ports.ts";
import type { LoadableSnapshots, SnapshotInfo } from "../snapshots/snapshot-store.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import type { HandlerFailure } from "../state-machine/services/service-context.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { AnswersDifferError } from "./answer-comparison.ts";
import { ANSWERS_NAME, StoredAnswers } from "./answer-files.ts";
import type { AnswerKeeper, AnswerNote, NoteSource } from "./answer-notes.ts";
import { AnswerWriter } from "./answer-writer.ts";
import { ReplayComparison } from "./replay-comparison.ts";

interface NodeAnswersOptions {
  /** Directory of the node. */
  readonly directory: string;
  readonly log: Pick<LogStore, "firstIndex" | "lastIndex" | "read" | "hashAt">;
  /** `undefined` if the node takes no snapshots. */
  readonly snapshots: LoadableSnapshots | undefined;
  /** Makes a new, empty state machine. */
  readonly makeMachine: () => StateMachine;
  readonly logger: Logger;
}

/**
 * Notes of a node's answers, over all restarts. At start the node compares the answers of the replay with the notes;
 * later it notes new answers.
 */
export class NodeAnswers implements AnswerKeeper, NoteSource {
  private readonly comparison: ReplayComparison;
  private readonly writer: AnswerWriter;
  /** Index of the last batch that this node is known to have applied. After a crash, it may lie beyond the high-water mark. */
  readonly notedIndex: number;
  /** Last exception of a handler. */
  failure: HandlerFailure | undefined;
  private isNoting = false;
  /** Reader of the present files; `undefined` once another has begun. */
  private present: StoredAnswers | undefined;

  constructor(private readonly options: NodeAnswersOptions) {
    const { directory, log, logger, makeMachine, snapshots } = options;
    const answers = join(directory, ANSWERS_NAME);
    const stored = new StoredAnswers(answers);
    this.comparison = new ReplayComparison({ log, snapshots, notes: stored }, makeMachine);
    const last = Math.min(stored.lastIndex, log.lastIndex);
    this.notedIndex = last >= log.firstIndex && stored.at(last, log.hashAt(last)) !== undefined ? last : 0;
    this.writer = new AnswerWriter({
      directory: answers,
      number: stored.highestNumber + 1,
      isProvisional: true,
      notice: (message) => logger.warn({}, message),
      onNewFile: () => {
        this.present = undefined;
        void this.removeOld(answers);
      },
    });
  }

  /** Number of replayed commands whose answers were compared. */
  get compared(): number {
    return this.comparison.compared;
  }

  /** Why new answers are not noted. */
  get problem(): string | undefined {
    return this.writer.problem;
  }

  /** Checks a replayed batch. @throws AnswersDifferError, StateDiffersError */
  check(machine: StateMachine, outputs: Outputs, batch: Batch): void {
    const [difference] = this.comparison.compare(machine, outputs, batch);
    if (difference?.kind === "note") {
      const failure = (this.failure?.position ?? 0) >= difference.position ? this.failure : undefined;
      throw new AnswersDifferError({ ...difference.answer, failure });
    }
    if (difference?.kind === "snapshot") {
      const { name, snapshot, position, verdict } = difference;
      throw new StateDiffersError(name, snapshot, position - 1, verdict!.hasSameOutputs);
    }
    // A crash or an earlier release has left no complete note. A new file voids all later notes, so it has those, too.
    this.isNoting ||= outputs.runCount > 0 && this.comparison.completeIndex !== batch.index;
    if (this.isNoting) this.writer.add(batch, outputs);
  }

  /** Ends the replay: the build is not refused, so its notes count. */
  accept(): void {
    this.writer.confirm();
  }

  add(batch: Batch, outputs: Outputs): void {
    this.writer.add(batch, outputs);
  }

  at(index: number, hash: number): AnswerNote | undefined {
    this.writer.flushThrough(index);
    this.present ??= new StoredAnswers(join(this.options.directory, ANSWERS_NAME));
    return this.present.at(index, hash);
  }

  close(): Promise<void> {
    return this.writer.close();
  }

  /** Removes notes whose batches are neither in the log nor in the archive. */
  private async removeOld(answers: string): Promise<void> {
    const { directory, log, logger } = this.options;
    try {
      const archived = await oldestIndexIn(join(directory, ARCHIVE_NAME));
      new StoredAnswers(answers).removeBefore(archived ?? log.firstIndex);
    } catch (error) {
      logger.warn({ error: String(error) }, "could not remove the reply digests of trimmed log segments");
    }
  }
}

/**
 * Stops a start: the replay led to another state than the node had, so this build would sooner or later answer
 * otherwise.
 */
export class StateDiffersError extends CodedError {
  readonly index: number;
  /** Position of the first command that may have another effect. */
  readonly position: number;

  constructor(path: string, snapshot: SnapshotInfo, agreedPosition: number, hasSameOutputs: boolean) {
    const what = hasSameOutputs ? "another state, with the same answers," : "another state and other answers";
    super(
      "STATE_DIFFERS",
      `position ${snapshot.position} DIFFERS: this build comes to ${what} than the one that took ${path}`,
    );
    this.index = snapshot.index;
    this.position = agreedPosition + 1;
  }
}
