import {
  type AnswerListener,
  type Caller,
  type EventListener,
  type EventCursor,
  Outcome,
  type QueryOptions,
  type Subscription,
} from "@lockstep/domain/contract/cluster-port";
import { compareCursorParts } from "@lockstep/domain/contract/history/cursor-order";
import { readU53, writeU53 } from "@lockstep/domain/contract/values/integers";
import { encodeDatedSubscribe, encodeQuery, frames } from "../client-protocol/frame-codec.ts";
import {
  Consistency,
  DATED_EVENTS_OFFSET,
  EVENTS_OFFSET,
  FRAME_HEADER_BYTES,
  FrameType,
  QUERY_REPLY_OFFSET,
} from "../client-protocol/frame.ts";
import {
  RECORD_HEADER_BYTES,
  recordLength,
  recordPosition,
  recordStep,
} from "../state-machine/tables/outputs.ts";
import { type LinkOptions, NodeLink } from "./node-link.ts";

/** Time after the deadline in which a node may still report that it has passed. */
const NODE_GRACE_MS = 150;

export interface ReadChannelOptions extends LinkOptions {
  readonly requestFlush: () => void;
  readonly onOtherFrame: (type: number, view: DataView, offset: number, length: number) => void;
  readonly onReady: () => void;
}

interface PendingQuery {
  readonly frame: Uint8Array;
  readonly listener: AnswerListener;
  readonly tag: number;
  readonly deadlineMs: number;
  wasSent: boolean;
}

interface EventStream {
  readonly listener: EventListener;
  readonly schemaId: number;
  /**
   * Last event received, or the cursor that the node reported to have passed; `undefined` until the node has sent where
   * the stream begins.
   */
  cursor: EventCursor | undefined;
  /** The cursor is of another cluster's log: the stream begins anew in this one. */
  isOfOtherLog: boolean;
}

/**
 * Sends queries and receives events, with any node. When one fails, the next node gets the queries again and resumes
 * the events.
 */
export class ReadChannel {
  readonly link: NodeLink;
  private readonly queries = new Map<number, PendingQuery>();
  private readonly streams = new Map<number, EventStream>();
  private lastId = 0;
  /** Id of the cluster whose log the cursors belong to; 0 before the first connection. */
  private clusterId = 0;

  constructor(private readonly options: ReadChannelOptions) {
    this.link = new NodeLink(options, {
      onReady: () => this.onReady(),
      onLost: () => options.requestFlush(),
      onFrame: (type, bytes, view, offset, length) => this.onFrame(type, bytes, view, offset, length),
    });
  }

  get isWaiting(): boolean {
    return this.queries.size > 0;
  }

  query(
    caller: Caller,
    message: Uint8Array,
    options: QueryOptions,
    listener: AnswerListener,
    tag: number,
  ): void {
    const queryId = ++this.lastId;
    const frame = encodeQuery(
      {
        queryId,
        minPosition: options.minPosition ?? 0,
        deadlineMs: 0,
        consistency: options.consistency === "local" ? Consistency.Local : Consistency.Linearizable,
        roles: caller.roles,
        principalId: caller.principalId,
      },
      message,
    );
    const deadlineMs = this.options.nowMs() + options.timeoutMs;
    const query = { frame, listener, tag, deadlineMs, wasSent: false };
    this.queries.set(queryId, query);
    this.send(query);
    this.options.requestFlush();
  }

  subscribe(from: EventCursor | undefined, listener: EventListener, schemaId: number): Subscription {
    const subscriptionId = ++this.lastId;
    const stream = { listener, schemaId, cursor: from, isOfOtherLog: false };
    this.streams.set(subscriptionId, stream);
    this.sendSubscribe(subscriptionId, stream);
    this.options.requestFlush();
    return {
      close: () => {
        if (!this.streams.delete(subscriptionId)) return;
        this.link.send(frames.Unsubscribe.encode({ subscriptionId }));
        this.options.requestFlush();
      },
    };
  }

  flush(): void {
    if (!this.link.isReady) this.link.tick();
    this.link.flush();
  }

  tick(): void {
    this.link.tick();
    const nowMs = this.options.nowMs();
    for (const [queryId, query] of this.queries) {
      // A node that has the query reports by itself why it has no answer.
      if (query.deadlineMs + (query.wasSent ? NODE_GRACE_MS : 0) >= nowMs) continue;
      this.queries.delete(queryId);
      const outcome = query.wasSent ? Outcome.Overloaded : Outcome.NoLeader;
      query.listener.onAnswer(query.tag, outcome, query.wasSent ? unanswered : unconnected, 0);
    }
  }

  stop(): void {
    this.link.stop();
    const queries = [...this.queries.values()];
    this.queries.clear();
    this.streams.clear();
    for (const query of queries) query.listener.onAnswer(query.tag, Outcome.NoLeader, stopped, 0);
  }

  private send(query: PendingQuery): void {
    if (!this.link.isReady) return;
    query.wasSent = true;
    const nodeDeadlineMs = Math.max(1, Math.floor(query.deadlineMs + this.link.clockOffsetMs));
    writeU53(new DataView(query.frame.buffer), 24, nodeDeadlineMs);
    this.link.send(query.frame);
  }

  private sendSubscribe(
    subscriptionId: number,
    { listener, schemaId, cursor, isOfOtherLog }: EventStream,
  ): void {
    const encode = listener.isDated === true ? encodeDatedSubscribe : frames.Subscribe.encode;
    this.link.send(encode({ subscriptionId, schemaId, from: isOfOtherLog ? undefined : cursor }));
  }

  private onReady(): void {
    for (const query of this.queries.values()) this.send(query);
    this.checkLog();
    for (const [subscriptionId, stream] of this.streams) this.sendSubscribe(subscriptionId, stream);
    this.options.onReady();
    this.link.flush();
  }

  /** A cluster that was restored from a backup has other events at the same cursors. */
  private checkLog(): void {
    const { clusterId } = this.link;
    const isOther = this.clusterId !== 0 && clusterId !== this.clusterId;
    this.clusterId = clusterId;
    if (!isOther) return;
    for (const stream of this.streams.values()) stream.isOfOtherLog = stream.cursor !== undefined;
  }

  private onFrame(type: number, bytes: Uint8Array, view: DataView, offset: number, length: number): void {
    switch (type) {
      case FrameType.QueryReply:
        this.onQueryReply(bytes, view, offset);
        return;
      case FrameType.Events:
      case FrameType.DatedEvents:
        this.onEvents(view, offset, length, type === FrameType.DatedEvents);
        return;
      case FrameType.CaughtUp:
      case FrameType.Resync:
        this.onCursor(type, view, offset, length);
        return;
      case FrameType.KeepAlive:
        return;
    }
    this.options.onOtherFrame(type, view, offset, length);
  }

  /** Handles a Resync or CaughtUp, whose fields are the same. */
  private onCursor(type: number, view: DataView, offset: number, length: number): void {
    const { subscriptionId, ...cursor } = frames.CaughtUp.decode(view, offset, length)!; // Its length was checked.
    const stream = this.streams.get(subscriptionId);
    if (stream === undefined) return;
    // After a change of the log, the stream begins anew at this cursor.
    const isNew = type === FrameType.Resync || stream.isOfOtherLog;
    stream.isOfOtherLog = false;
    stream.cursor = cursor;
    if (isNew) stream.listener.onResync(cursor);
    else stream.listener.onCaughtUp?.(cursor);
  }

  private onQueryReply(bytes: Uint8Array, view: DataView, offset: number): void {
    const queryId = readU53(view, offset + 8);
    const query = this.queries.get(queryId);
    if (query === undefined) return;
    this.queries.delete(queryId);
    const position = readU53(view, offset + 16);
    const outcome = view.getUint8(offset + 24) as Outcome;
    const from = offset + QUERY_REPLY_OFFSET;
    const body = bytes.subarray(from, from + view.getUint32(offset + 28, true));
    query.listener.onAnswer(query.tag, outcome, body, position);
  }

  /** Reads the events of one frame. Hot path: a loop over its records. */
  private onEvents(view: DataView, offset: number, length: number, isDated: boolean): void {
    const subscriptionId = view.getUint32(offset + FRAME_HEADER_BYTES, true);
    const stream = this.streams.get(subscriptionId);
    if (stream === undefined) return;
    const end = offset + length;
    const timeUs = isDated ? readU53(view, offset + 16) : undefined;
    const isCut = isDated && view.getUint32(offset + 12, true) === 1;
    let seenPosition = stream.cursor?.position ?? 0;
    let seenStep = stream.cursor?.step ?? 0;
    for (let record = offset + (isDated ? DATED_EVENTS_OFFSET : EVENTS_OFFSET); record < end;) {
      const recordBytes = recordLength(view, record);
      const position = recordPosition(view, record);
      const step = recordStep(view, record);
      if (compareCursorParts(position, step, seenPosition, seenStep) > 0) {
        seenPosition = position;
        seenStep = step;
        const message = record + RECORD_HEADER_BYTES;
        const next = record + recordBytes;
        const hasMore = next < end ? recordPosition(view, next) === position : isCut;
        stream.listener.onEvent(view, message, next - message, position, step, timeUs, hasMore);
        if (!this.streams.has(subscriptionId)) return; // The listener closed the stream.
      }
      record += recordBytes;
    }
    stream.cursor = { position: seenPosition, step: seenStep };
  }
}

const utf8 = new TextEncoder();
const unanswered = utf8.encode("the node did not answer the query in time");
const unconnected = utf8.encode("no node could be reached in time");
const stopped = utf8.encode("the client was stopped");
