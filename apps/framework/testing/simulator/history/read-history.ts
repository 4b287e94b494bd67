import { checksum } from "@lockstep/cluster/checksum";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { QueryOptions } from "@lockstep/domain/contract/cluster-port";
import type { CommandHistory } from "./command-history.ts";
import type { HistoryRecorder, Question } from "./history-recorder.ts";
import { InvariantViolation } from "./violation.ts";
import type { WorkloadCommand } from "../workloads/workload.ts";

/** A query that was sent and is not answered yet. */
export interface AskedQuestion {
  readonly question: WorkloadCommand;
  /** Least position of the state that may answer it. */
  readonly fromPosition: number;
  readonly recorded: Question;
}

/**
 * Checks queries' answers: the state must be as recent as promised, and if the reference machine is at the same
 * position, it must give the same answer.
 */
export class ReadHistory {
  answered = 0;

  constructor(
    private readonly reference: StateMachine,
    private readonly commands: CommandHistory,
    private readonly recorder: HistoryRecorder,
  ) {}

  ask(question: WorkloadCommand, { consistency, minPosition }: QueryOptions): AskedQuestion {
    // A linearizable query sees all earlier answers; a local one sees the position that it names.
    const fromPosition = consistency === "local" ? (minPosition ?? 0) : this.commands.repliedPosition;
    const { caller, message } = question;
    const recorded = this.recorder.asked(caller.principalId, message, consistency === "local");
    return { question, fromPosition, recorded };
  }

  answer({ question, fromPosition, recorded }: AskedQuestion, reply: Uint8Array, position: number): void {
    this.answered++;
    const { reference } = this;
    if (position < fromPosition || position > reference.appliedPosition) {
      throw new InvariantViolation(
        "reads see what was committed",
        `an answer is of position ${position}; ${fromPosition} was asked for, ${reference.appliedPosition} is committed`,
      );
    }
    this.recorder.answered(recorded, position, reply);
    if (position !== reference.appliedPosition) return;
    const { message, caller } = question;
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const expected = reference.query(view, 0, message.byteLength, caller.principalId, caller.roles);
    if (checksum(expected) === checksum(reply.subarray(0, expected.byteLength))) return;
    throw new InvariantViolation(
      "reads see what was committed",
      `an answer of position ${position} is not that of a replay`,
    );
  }
}
