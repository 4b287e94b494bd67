import { ReplayComparison } from "@lockstep/cluster/consistency/replay-comparison";
import type { Batch } from "@lockstep/cluster/log/batches/batch";
import { CommandCursor } from "@lockstep/cluster/log/batches/command-cursor";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Outputs } from "@lockstep/cluster/state-machine/tables/outputs";
import {
  type CommandOutputs,
  commandOutputs,
  messageOf,
} from "@lockstep/cluster/time-travel/command-outputs";
import type { PastLog } from "@lockstep/cluster/time-travel/past";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { type DecodedMessage, decodedMessageAt } from "../../node/decoded-message.ts";
import { type Answer, type MessageChange, messageChanges, rejectionText } from "../changes/answer-changes.ts";
import { CommandChanges } from "../changes/command-changes.ts";
import { withDates } from "../changes/with-dates.ts";

/**
 * Collects the answers that a draft gives otherwise.
 *
 * Commands name what earlier replies have numbered: orders, holds, vouchers. Once a draft numbers these otherwise, the recorded
 * commands name other things than their senders meant, and no amount that follows is the draft's.
 */
export class ChangedAnswers {
  /** Differences up to the shift. */
  readonly commands: CommandChanges;
  /** Commands after the shift that only one replay rejects. */
  readonly reversed: CommandChanges;
  /** First command after which ids may differ. */
  shiftPosition: number = Infinity;

  constructor(
    private readonly log: PastLog,
    private readonly protocols: readonly Protocol[],
  ) {
    this.commands = new CommandChanges(protocols);
    this.reversed = new CommandChanges(protocols);
  }

  /** @param draft has just applied the batch */
  add(batch: Batch, was: Outputs, draft: StateMachine): void {
    const { log, protocols } = this;
    const recorded = commandOutputs(was, batch);
    const comparison = new ReplayComparison({
      log,
      outputsAt: (position) => recorded[position - batch.firstPosition],
    });
    const decode = (view: DataView, offset = 0): DecodedMessage =>
      withDates(decodedMessageAt(view, offset, protocols), protocols);
    const cursor = new CommandCursor(batch);
    for (const difference of comparison.compare(draft, draft.outputs, batch)) {
      if (difference.kind !== "outputs") continue;
      while (cursor.position < difference.position) cursor.next();
      const command = decode(batch.view, cursor.messageOffset);
      const isOwn = command.service === "cluster"; // Its reply differs if it activates a version that the draft has passed.
      const answerOf = ({ reply, events }: CommandOutputs): Answer => ({
        reply: isOwn ? command : decode(messageOf(reply)),
        events: events.map((event) => decode(messageOf(event))),
      });
      const subject = isOwn ? "timers and effects" : `${command.service}.${command.name}`;
      this.note(subject, difference.position, answerOf(difference.was), answerOf(difference.is));
    }
  }

  private note(subject: string, position: number, was: Answer, is: Answer): void {
    const ofReply = messageChanges({ ...was, events: [] }, { ...is, events: [] });
    if (position > this.shiftPosition) {
      return this.reversed.add(subject, position, ofReply.filter(isReversed));
    }
    this.commands.add(subject, position, messageChanges(was, is));
    if (ofReply.some((change) => isReversed(change) || hasOtherId(change, this.protocols))) {
      this.shiftPosition = position;
    }
  }
}

/** True if one reply is a rejection and the other is not. Only one side may then have used up a number, seen or not. */
function isReversed({ was, is }: MessageChange): boolean {
  return was !== undefined && is !== undefined && isRejection(was) !== isRejection(is);
}

/**
 * True if a reply has another value in a field that may be an id. Contracts need not mark ids, so that is any field that a command
 * of the service takes too, except amounts. A wrong guess only shortens the report.
 */
function hasOtherId({ was, fields }: MessageChange, protocols: readonly Protocol[]): boolean {
  const protocol = protocols.find(({ contract }) => contract.name === was?.service);
  const commands = Object.values(protocol?.contract.commands ?? {});
  const isTaken = (name: string): boolean => commands.some((command) => name in command.fields);
  const mayBeId = (name: string): boolean =>
    /^id$|Id$/.test(name) || (isTaken(name) && !/amount|price|quantity/i.test(name));
  return was !== undefined && !isRejection(was) && fields.some(mayBeId);
}

const isRejection = (reply: DecodedMessage): boolean => rejectionText(reply) !== undefined;
