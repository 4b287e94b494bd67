import {
  type Batch,
  BATCH_HEADER_BYTES,
  commandHeaderBytes,
  MESSAGE_HEADER_BYTES,
  RUN_HEADER_BYTES,
} from "../../log/batches/batch.ts";
import { SystemTemplate } from "../../state-machine/system-messages.ts";
import {
  type OutputBuffer,
  type Outputs,
  RECORD_HEADER_BYTES,
  RecordFlag,
  REPLIES_FRAME_HEADER_BYTES,
} from "../../state-machine/tables/outputs.ts";

/** Commands of one type, with the rejected ones. */
export class CommandCount {
  count = 0;
  /** By schema id and code. Schema id 0 stands for the cluster's own rejections. */
  readonly rejections: Map<number, RejectionCount> = new Map();
}

export interface RejectionCount {
  readonly schemaId: number;
  readonly code: number;
  count: number;
}

export interface EventCount {
  count: number;
}

/** Reads the number of things for which the event at this offset stands. */
export type AmountReader = (view: DataView, offset: number) => number;

// V8 folds a module's own constants into its code, but loads imported ones each time.
const recordHeaderBytes: number = RECORD_HEADER_BYTES;
const duplicateFlag: number = RecordFlag.Duplicate;
const rejectedTemplateId: number = SystemTemplate.Rejected;

interface WatchedEvent extends EventCount {
  readonly type: number;
  readonly amountOf: AmountReader | undefined;
}

/**
 * Counts the commands of clients, their rejections, and chosen events. Every interface ends in the log, so none is missed.
 *
 * It is given only the batches that this process has sealed. So a replay counts nothing, and the counts of all nodes add up
 * to the cluster's. It reads the finished outputs, and so cannot change the state. Hot path: it allocates only for the
 * first rejection with a code.
 */
export class TrafficCounts {
  /** Commands of a type that `watchCommand` was not given. A client cannot make the table grow. */
  readonly otherCommands: CommandCount = new CommandCount();
  private readonly commands = new Map<number, CommandCount>();
  private readonly events: WatchedEvent[] = [];
  /** 1 at the low byte of each watched event's template id. Most events are not watched, and need no search. */
  private readonly mayBeWatched = new Uint8Array(256);
  /** Commands of one type come in series, which need no look-up. */
  private lastType = 0;
  private lastCommand = this.otherCommands;

  watchCommand(schemaId: number, templateId: number): CommandCount {
    this.lastType = typeOf(schemaId, templateId);
    return (this.lastCommand = this.commands.getOrInsert(this.lastType, new CommandCount()));
  }

  /** @param amountOf by default each event counts once */
  watchEvent(schemaId: number, templateId: number, amountOf?: AmountReader): EventCount {
    const watched = { type: typeOf(schemaId, templateId), amountOf, count: 0 };
    this.events.push(watched);
    this.mayBeWatched[templateId & 0xff] = 1;
    return watched;
  }

  /** @param outputs those of the whole batch */
  add({ view }: Batch, outputs: Outputs): void {
    let run = BATCH_HEADER_BYTES;
    for (let nth = 0; nth < outputs.runCount; nth++, run += view.getUint32(run, true)) {
      if (outputs.runSessionIds[nth] === 0) continue; // The cluster's own commands are no traffic.
      this.addRun(view, run, outputs.replies.view, outputs.runOffsets[nth]!);
    }
    this.addEvents(outputs.events);
  }

  /** Each command of a run has one record in the run's frame of replies, in the same order. */
  private addRun(commands: DataView, run: number, replies: DataView, frame: number): void {
    let command = run + RUN_HEADER_BYTES;
    let record = frame + REPLIES_FRAME_HEADER_BYTES;
    for (let left = commands.getUint32(run + 4, true); left > 0; left--) {
      const isRetry = (replies.getUint16(record + 6, true) & duplicateFlag) !== 0;
      if (!isRetry) {
        const message = command + commandHeaderBytes(commands.getUint8(command + 2));
        this.addCommand(commands.getInt32(message + 2, true), replies, record + recordHeaderBytes);
      }
      command += 8 * commands.getUint16(command, true);
      record += replies.getUint32(record, true);
    }
  }

  private addCommand(type: number, replies: DataView, reply: number): void {
    if (type !== this.lastType) {
      this.lastType = type;
      this.lastCommand = this.commands.get(type) ?? this.otherCommands;
    }
    this.lastCommand.count++;
    if (replies.getUint16(reply + 2, true) !== rejectedTemplateId) return;
    const schemaId = replies.getUint16(reply + 4, true);
    const code = replies.getUint16(reply + MESSAGE_HEADER_BYTES, true);
    const { rejections } = this.lastCommand;
    const known = rejections.get(typeOf(schemaId, code));
    if (known === undefined) rejections.set(typeOf(schemaId, code), { schemaId, code, count: 1 });
    else known.count++;
  }

  private addEvents({ view, bytes, words, end }: OutputBuffer): void {
    const { events, mayBeWatched } = this;
    for (let record = 0; record < end; record += words[record >> 2]!) {
      const message = record + recordHeaderBytes;
      if (mayBeWatched[bytes[message + 2]!] === 0) continue;
      const type = view.getInt32(message + 2, true);
      for (let nth = 0; nth < events.length; nth++) {
        const event = events[nth]!;
        if (event.type !== type) continue;
        event.count += event.amountOf === undefined ? 1 : event.amountOf(view, message);
      }
    }
  }
}

/** Joins the ids as they lie in a message's header. Signed, because larger numbers would be objects on the heap. */
function typeOf(schemaId: number, templateId: number): number {
  return (schemaId << 16) | templateId;
}
