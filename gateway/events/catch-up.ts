import { compareCursors } from "@lockstep/domain/contract/history/cursor-order";
import type { Catalog, ChannelEntry } from "../catalog.ts";
import type { ClusterPort, EventCursor, Subscription } from "../cluster-port.ts";
import { type DecodedEvent, decodeEvent } from "./decoded-event.ts";
import { type CatchUp, EventScan } from "./event-scan.ts";
import type { EventStream } from "./event-stream.ts";
import { STEP_MAX } from "../requests/request-options.ts";
import type { PastEvents } from "./past-events.ts";

/** Subscriber that gets the events that it missed, and then joins the stream that the others read already. */
export interface CatchUpListener {
  /** Position after which no event is needed, wherever the stream is. Infinity: all that the node has now. */
  readonly lastPosition?: number | undefined;
  onEvent(event: DecodedEvent): void;
  /**
   * Called when the subscriber has every event up to the cursor: after each command with events for it, and before `onCaughtUp`.
   * For events from the history, it is called after each event, so the cursor may be in the middle of a command.
   */
  onReached?(cursor: EventCursor): void;
  /** Called when some of the missed events are gone. */
  onGap(): void;
  /** Called when the log ends before the cursor that the subscriber has seen: it is another log. Default: `onGap`. */
  onOtherLog?(): void;
  /**
   * Called when the subscriber has every event that the stream has delivered: it may become one of the stream's
   * readers.
   */
  onCaughtUp(): void;
}

/**
 * Delivers missed events to clients that come back with the cursor of their last event. The node keeps recent events in log
 * order, so finding those of one key means reading all. One scan therefore serves all catch-ups that wait, whatever their
 * channels and keys. Events that the node no longer has come from the history, which has an index by key.
 */
export class CatchUps {
  readonly #port: ClusterPort & Partial<PastEvents>;
  readonly #catalog: Catalog;
  readonly #runningMax: number;
  readonly #scans = new Set<EventScan>();
  readonly #waiting = new Set<CatchUp>();
  readonly #readingPast = new Set<CatchUp>();
  readonly #waitingForPast = new Set<CatchUp>();
  /** Increases each time that a catch-up is queued. A scan can thus tell which catch-ups were waiting when it began. */
  #queuedCount = 0;
  /** True if the last scan failed, because the node no longer had the events after its cursor. */
  #wasGone = false;

  /**
   * @param runningMax most scans at a time, and most reads of the history; further ones wait: a node serves a limited number of
   *   subscriptions of one connection
   */
  constructor(port: ClusterPort & Partial<PastEvents>, catalog: Catalog, runningMax: number) {
    this.#runningMax = runningMax;
    this.#port = port;
    this.#catalog = catalog;
  }

  /**
   * @param stream stream of the channel's contract; the listener listens to it already, and reads its events from
   *   `onCaughtUp` on
   */
  begin(
    stream: EventStream,
    channel: ChannelEntry,
    key: string,
    from: EventCursor,
    listener: CatchUpListener,
  ): Subscription {
    const catchUp: CatchUp = {
      stream,
      channel,
      key,
      listener,
      from,
      queuedNumber: 0,
      scan: undefined,
      isOver: false,
    };
    this.#queue(catchUp);
    return { close: () => this.#end(catchUp) };
  }

  close(): void {
    this.#waiting.clear();
    this.#waitingForPast.clear();
    for (const catchUp of this.#readingPast) this.#end(catchUp);
    for (const scan of this.#scans) for (const catchUp of scan.members) this.#end(catchUp);
  }

  #end(catchUp: CatchUp): void {
    catchUp.isOver = true;
    this.#waiting.delete(catchUp);
    this.#waitingForPast.delete(catchUp);
    catchUp.scan?.remove(catchUp);
    if (this.#readingPast.delete(catchUp)) this.#startPastReads();
  }

  #queue(catchUp: CatchUp): void {
    catchUp.queuedNumber = ++this.#queuedCount;
    const scan = this.#scanFor(catchUp);
    if (scan?.isProven === true) return scan.add(catchUp);
    this.#waiting.add(catchUp);
    if (scan === undefined) this.#startScans();
  }

  /** Returns the running scan that will reach the catch-up's cursor first, if any will. */
  #scanFor(catchUp: CatchUp): EventScan | undefined {
    let nearest: EventScan | undefined;
    for (const scan of this.#scans) {
      if (!this.#covers(scan, catchUp)) continue;
      if (nearest === undefined || compareCursors(scan.reached, nearest.reached) > 0) nearest = scan;
    }
    return nearest;
  }

  /**
   * True if a catch-up can join a running scan, which has not passed its cursor yet. A cursor beyond this node's log may come from
   * another log, as after a restore. The node checks that only for the cursor at which a scan begins, so it needs a scan of its own.
   */
  #covers(scan: EventScan, { stream, from }: CatchUp): boolean {
    if (scan.stream !== stream || scan.hasReachedEnd) return false;
    const order = compareCursors(from, scan.reached);
    return order === 0 || (order > 0 && from.position <= this.#port.status().appliedPosition);
  }

  #startScans(): void {
    while (this.#scans.size < this.#runningMax) {
      const first = this.#nextToScan();
      if (first === undefined) return;
      this.#waiting.delete(first);
      const scan: EventScan = new EventScan(this.#catalog, first, this.#queuedCount, {
        onProven: () => this.#onProven(scan),
        onEmpty: () => {
          this.#scans.delete(scan);
          this.#wasGone = scan.hasFailed;
          // A scan that is ending may still put catch-ups back in the queue. The next scan waits for that, so that it includes them.
          if (!scan.isSettling) this.#startScans();
        },
        onLeftBehind: (catchUp) => {
          catchUp.queuedNumber = ++this.#queuedCount;
          this.#waiting.add(catchUp);
        },
        onGone: (catchUp) => this.#onGone(catchUp),
        onSettled: () => this.#startScans(),
      });
      this.#scans.add(scan);
      scan.start(this.#port);
    }
  }

  /**
   * A scan from the earliest cursor serves all. After one that found its events gone, the longest waiting goes first instead,
   * so that a flood of ancient cursors cannot keep the others waiting.
   */
  #nextToScan(): CatchUp | undefined {
    let next: CatchUp | undefined;
    for (const catchUp of this.#waiting) {
      if (
        next !== undefined &&
        (catchUp.stream !== next.stream || compareCursors(catchUp.from, next.from) >= 0)
      ) {
        continue;
      }
      if (this.#scanFor(catchUp) !== undefined) continue;
      next = catchUp;
      if (this.#wasGone) break;
    }
    return next;
  }

  /** Others join a scan only now, because its first cursor may have been gone while theirs are not. */
  #onProven(scan: EventScan): void {
    for (const catchUp of this.#waiting) {
      if (!this.#covers(scan, catchUp)) continue;
      this.#waiting.delete(catchUp);
      scan.add(catchUp);
    }
  }

  #onGone(catchUp: CatchUp): void {
    if (this.#port.readPast === undefined || catchUp.channel.identity !== undefined) {
      return this.#giveUp(catchUp);
    }
    this.#waitingForPast.add(catchUp);
    this.#startPastReads();
  }

  #startPastReads(): void {
    for (const catchUp of this.#waitingForPast) {
      if (this.#readingPast.size >= this.#runningMax) return;
      this.#waitingForPast.delete(catchUp);
      this.#readingPast.add(catchUp);
      this.#port.readPast!(catchUp.channel, catchUp.key, catchUp.from, {
        get isOver() {
          return catchUp.isOver;
        },
        onEvent: (message, position, step, timeUs) =>
          this.#onPastEvent(catchUp, message, { position, step }, timeUs),
        onEnd: (cursor) => {
          if (!this.#readingPast.delete(catchUp)) return;
          catchUp.from = cursor;
          this.#queue(catchUp);
          this.#startPastReads();
        },
        onGap: () => this.#giveUp(catchUp),
      });
    }
  }

  #onPastEvent(catchUp: CatchUp, message: DataView, cursor: EventCursor, timeUs: number | undefined): void {
    if (catchUp.isOver) return;
    const { channel, key, listener } = catchUp;
    const entry = this.#catalog.eventAt(message, 0);
    if (entry === undefined) return this.#giveUp(catchUp); // The contract may no longer have this form of the event.
    const { lastPosition = Infinity } = listener;
    if (cursor.position > lastPosition) {
      listener.onReached?.({ position: lastPosition, step: STEP_MAX });
      if (catchUp.isOver) return;
      this.#end(catchUp);
      return listener.onCaughtUp();
    }
    if (entry.channel === channel && entry.readKey(message, 0) === key) {
      listener.onEvent(decodeEvent(entry, message, 0, cursor.position, cursor.step, timeUs));
    }
    if (!catchUp.isOver) listener.onReached?.(cursor);
  }

  #giveUp(catchUp: CatchUp): void {
    if (catchUp.isOver) return;
    this.#end(catchUp);
    catchUp.listener.onGap();
  }
}
