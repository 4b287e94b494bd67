import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { join } from "node:path";
import { ARCHIVE_NAME } from "../log/disk/archive.ts";
import type { Batch } from "../log/batches/batch.ts";
import type { LogStore } from "../log/log-store.ts";
import { oldestIndexIn } from "../log/batches/oldest-batch.ts";
import type { Logger } from "../node/ports.ts";
import type { LoadableSnapshots, SnapshotInfo } from "../snapshots/snapshot-store.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { AnswerComparison, AnswersDifferError } from "./answer-comparison.ts";
import { ANSWERS_NAME, StoredAnswers } from "./answer-files.ts";
import type { AnswerKeeper } from "./answer-notes.ts";
import { AnswerWriter } from "./answer-writer.ts";
import { compareWithSnapshot } from "./snapshot-comparison.ts";

interface NodeAnswersOptions {
  /** Directory of the node. */
  readonly directory: string;
  readonly log: LogStore;
  /** `undefined` if the node takes no snapshots. */
  readonly snapshots: LoadableSnapshots | undefined;
  /** True if another build ran before. The node may still refuse this build, so its answers are not noted yet. */
  readonly isOtherBuild: boolean;
  /** Makes a new, empty state machine. */
  readonly makeMachine: () => StateMachine;
  readonly logger: Logger;
}

/**
 * Notes of a node's answers, over all restarts. At start the node compares the answers of the replay with the notes;
 * later it notes new answers.
 */
export class NodeAnswers implements AnswerKeeper {
  private readonly comparison: AnswerComparison;
  private readonly writer: AnswerWriter;
  /** Position of the last snapshot whose state the replay has reproduced; 0 before one. */
  private agreedPosition = 0;
  /** Index up to which batches have a note already. */
  private readonly notedIndex: number;

  constructor(private readonly options: NodeAnswersOptions) {
    const { directory, log, logger } = options;
    const answers = join(directory, ANSWERS_NAME);
    const stored = new StoredAnswers(answers);
    this.comparison = new AnswerComparison(stored, log);
    this.notedIndex = stored.lastIndex;
    this.writer = new AnswerWriter({
      directory: answers,
      number: stored.highestNumber + 1,
      notice: (message) => logger.warn({}, message),
      onNewFile: () => void this.removeOld(answers),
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
    if (batch.index <= this.notedIndex) {
      const difference = this.comparison.compare(batch, outputs);
      if (difference !== undefined) throw new AnswersDifferError(difference);
    } else if (!this.options.isOtherBuild) {
      this.writer.add(batch, outputs); // A crash lost the note of this batch.
    }
    this.checkState(machine);
  }

  add(batch: Batch, outputs: Outputs): void {
    this.writer.add(batch, outputs);
  }

  close(): Promise<void> {
    return this.writer.close();
  }

  /**
   * Compares the state with a snapshot at the same index. A changed state shows in answers later, when no notes are
   * left to compare them with.
   */
  private checkState(machine: StateMachine): void {
    const { snapshots, makeMachine } = this.options;
    const snapshot = snapshots?.list.find(({ index }) => index === machine.appliedIndex);
    if (snapshot === undefined) return;
    const { hasSameOutputs, hasSameState } = compareWithSnapshot(machine, snapshot, snapshots!, makeMachine);
    if (!hasSameOutputs || hasSameState === false) {
      throw new StateDiffersError(snapshots!.nameOf(snapshot), snapshot, this.agreedPosition, hasSameOutputs);
    }
    this.agreedPosition = snapshot.position;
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
