import { compareCursorParts } from "@lockstep/domain/contract/history/cursor-order";
import type { EventCursor } from "@lockstep/domain/contract/projection";
import { writeU53 } from "@lockstep/domain/contract/values/integers";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { BatchBuffer } from "../log/batches/batch-builder.ts";
import { EventFilter } from "./event-filter.ts";
import type { EventRing } from "./event-ring.ts";
import { frames, type Subscribe } from "./frame-codec.ts";
import { DATED_EVENTS_OFFSET, EVENTS_OFFSET, FrameType, writeFrameHeader } from "./frame.ts";
import { limits } from "../limits.ts";
import type { PersonalData } from "../personal/personal-data.ts";
import {
  type Outputs,
  recordLength,
  recordPosition,
  REPLIES_FRAME_HEADER_BYTES,
} from "../state-machine/tables/outputs.ts";
import type { ServedClient, Subscriber } from "./served-client.ts";

/** Most bytes of events in one frame to a subscriber; a longer event has a frame of its own. */
const EVENTS_FRAME_BYTES = 65_536;
/**
 * Bytes of other events after which a subscriber to few gets a CaughtUp; otherwise it would resume at a cursor that is
 * long gone.
 */
const PASSED_BYTES_MAX = 1_048_576;

const NO_RECORDS = new Uint8Array(0);

/**
 * Sends replies to the clients that made the requests, and events to all subscribers. The frames of a turn are gathered
 * per client, and `flush` writes them once. Hot path: a copy per run, none per command.
 */
export class Egress {
  private readonly filter = new EventFilter();
  private readonly eventsHeader = new Uint8Array(EVENTS_OFFSET);
  private readonly eventsHeaderView = new DataView(this.eventsHeader.buffer);
  private readonly datedHeader = new Uint8Array(DATED_EVENTS_OFFSET);
  private readonly datedHeaderView = new DataView(this.datedHeader.buffer);

  /** @param personal undefined if no service has personal fields */
  constructor(
    private readonly events: EventRing,
    private readonly personal?: PersonalData,
  ) {}

  /**
   * Sends the replies of a batch to the connections that its runs came from.
   *
   * @param buffer buffer in which this node made the batch; `undefined` when another member led: no client here sent it
   */
  reply(outputs: Outputs, buffer: BatchBuffer | undefined): void {
    if (buffer === undefined) return;
    for (let run = 0; run < outputs.runCount; run++) {
      const client = buffer.runOrigins[run] as ServedClient | undefined;
      if (client === undefined || client.closed) continue;
      const frame = outputs.replies.bytes.subarray(outputs.runOffsets[run], outputs.runOffsets[run + 1]);
      client.outbox.append(client.hasPersonalData ? this.revealReplies(frame) : frame);
    }
  }

  private revealReplies(frame: Uint8Array): Uint8Array {
    const stored = frame.subarray(REPLIES_FRAME_HEADER_BYTES);
    const records = this.personal!.revealRecords(stored);
    if (records === stored) return frame;
    const revealed = Buffer.concat([frame.subarray(0, REPLIES_FRAME_HEADER_BYTES), records]);
    revealed.writeUInt32LE(revealed.length);
    return revealed;
  }

  /** Keeps the events of a batch for present and later subscribers. */
  publish(outputs: Outputs): void {
    this.events.appendBatch(outputs);
  }

  /**
   * @returns true if the client has seen more than this node: call `checkAhead` when the node has applied everything
   *   that is committed now
   */
  subscribe(client: ServedClient, subscribe: Subscribe, isDated: boolean = false): boolean {
    const { from } = subscribe;
    const { end } = this.events;
    const isAhead =
      from !== undefined && compareCursorParts(from.position, from.step, end.position, end.step) > 0;
    const cursor = from === undefined || isAhead ? this.events.endCursor() : this.events.cursorAfter(from);
    const subscriber: Subscriber = {
      id: subscribe.subscriptionId,
      cursor: cursor ?? this.events.endCursor(),
      ahead: isAhead ? from : undefined,
      schemaId: subscribe.schemaId,
      isDated,
      passedBytes: PASSED_BYTES_MAX,
    };
    if (cursor === undefined) this.resync(client, subscriber);
    else if (from === undefined) this.sendCaughtUp(client, subscriber);
    client.subscribers.set(subscriber.id, subscriber);
    return isAhead;
  }

  /**
   * Resets a subscriber that is still ahead, because it has seen another log: this one was restored from a backup, or
   * belongs to another cluster. The subscriber would otherwise wait until this log is as long, and miss all events
   * before that.
   */
  checkAhead(client: ServedClient, subscriptionId: number): void {
    const subscriber = client.subscribers.get(subscriptionId);
    if (client.closed || subscriber?.ahead === undefined) return;
    const { position, step } = subscriber.ahead;
    const { end } = this.events;
    if (compareCursorParts(position, step, end.position, end.step) > 0) this.resync(client, subscriber);
  }

  /** Fills the clients' sockets with the events that they have room for, and writes each client once. */
  flush(clients: Iterable<ServedClient>): void {
    for (const client of clients) {
      if (client.subscribers.size > 0 && !this.events.isWithheld) {
        for (const subscriber of client.subscribers.values()) this.feed(client, subscriber);
      }
      client.outbox.flush();
    }
  }

  /** Resets all subscribers, because the ring was refilled from another point: every cursor is void. */
  resyncAll(clients: Iterable<ServedClient>): void {
    for (const client of clients) {
      for (const subscriber of client.subscribers.values()) this.resync(client, subscriber);
    }
  }

  private feed(client: ServedClient, subscriber: Subscriber): void {
    const { ahead } = subscriber;
    if (ahead !== undefined) {
      const { end } = this.events;
      if (compareCursorParts(ahead.position, ahead.step, end.position, end.step) > 0) return;
      subscriber.ahead = undefined;
      const cursor = this.events.cursorAfter(ahead);
      if (cursor === undefined) this.resync(client, subscriber);
      else subscriber.cursor = cursor;
    }
    if (client.outbox.pendingBytes >= limits.subscriberHighWaterBytes) return;
    if (this.events.isGone(subscriber.cursor)) this.resync(client, subscriber);
    const personal = this.personalFor(subscriber);
    if (personal?.keeper.isLacking === true && personal.keeper.failure === undefined) return;
    while (
      client.outbox.pendingBytes < limits.subscriberHighWaterBytes &&
      this.events.hasMore(subscriber.cursor)
    ) {
      const stored = this.next(subscriber);
      const records = personal === undefined ? stored : personal.revealRecords(stored);
      if (records.byteLength === 0) continue;
      if (subscriber.isDated === true) this.sendDated(client, subscriber, records);
      else this.sendPlain(client, subscriber, records);
    }
    if (subscriber.passedBytes < PASSED_BYTES_MAX || this.events.hasMore(subscriber.cursor)) return;
    this.sendCaughtUp(client, subscriber);
  }

  private sendPlain(client: ServedClient, { id }: Subscriber, records: Uint8Array): void {
    const view = this.eventsHeaderView;
    writeFrameHeader(view, 0, FrameType.Events, EVENTS_OFFSET + records.byteLength);
    view.setUint32(8, id, true);
    client.outbox.append(this.eventsHeader);
    client.outbox.append(records);
  }

  /** Sends the records that were read last, in a frame for each batch: its commands share their time. */
  private sendDated(client: ServedClient, { id, cursor, schemaId }: Subscriber, records: Uint8Array): void {
    const view = viewOf(records);
    const header = this.datedHeaderView;
    for (let from = 0, to = 0; from < records.length; from = to) {
      const { lastPosition, timeUs } = this.events.batchOf(cursor, recordPosition(view, from));
      let last = from;
      for (; to < records.length && recordPosition(view, to) <= lastPosition; to += recordLength(view, to)) {
        last = to;
      }
      const hasMore =
        to === records.length && this.events.continues(cursor, recordPosition(view, last), schemaId);
      writeFrameHeader(header, 0, FrameType.DatedEvents, DATED_EVENTS_OFFSET + to - from);
      header.setUint32(8, id, true);
      header.setUint32(12, Number(hasMore), true);
      writeU53(header, 16, timeUs);
      client.outbox.append(this.datedHeader);
      client.outbox.append(records.subarray(from, to));
    }
  }

  /** @returns undefined unless the subscriber's events may have tokens or secrets */
  private personalFor({ schemaId }: Subscriber): PersonalData | undefined {
    const { personal } = this;
    if (personal?.rewritesOutputs !== true) return undefined;
    return schemaId === 0 || (personal.messages.schemas & (1 << schemaId)) !== 0 ? personal : undefined;
  }

  /** @returns the next records for the subscriber; empty if it has only passed others */
  private next(subscriber: Subscriber): Uint8Array {
    const { cursor, schemaId } = subscriber;
    if (schemaId !== 0) subscriber.passedBytes += this.events.pass(cursor, schemaId);
    const all = this.events.read(cursor, EVENTS_FRAME_BYTES) ?? NO_RECORDS;
    if (schemaId === 0) return all;
    const wanted = this.filter.take(all, schemaId);
    subscriber.passedBytes += all.byteLength - wanted.byteLength;
    return wanted;
  }

  private sendCaughtUp(client: ServedClient, subscriber: Subscriber): void {
    subscriber.passedBytes = 0;
    client.send(frames.CaughtUp.encode({ subscriptionId: subscriber.id, ...this.events.end }));
  }

  /** Moves a subscriber to the end of the stream, because the events in between are gone. */
  private resync(client: ServedClient, subscriber: Subscriber): void {
    subscriber.cursor = this.events.endCursor();
    subscriber.ahead = undefined;
    const eventCursor: EventCursor = this.events.end;
    client.send(frames.Resync.encode({ subscriptionId: subscriber.id, ...eventCursor }));
  }
}
