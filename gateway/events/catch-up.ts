import type { Catalog, ChannelEntry } from "../catalog.ts";
import type { ClusterPort, EventListener, EventCursor, Subscription } from "../cluster-port.ts";
import { compareCursors, type DecodedEvent, decodeEvent } from "./decoded-event.ts";
import type { EventStream } from "./event-stream.ts";
import { STEP_MAX } from "../requests/request-options.ts";
import type { PastEvents } from "./past-events.ts";

/** Subscriber that gets the events that it missed, and then joins the stream that the others read already. */
export interface CatchUpListener {
  /** Position after which no event is needed, wherever the stream is. Infinity: all that the node has now. */
  readonly lastPosition?: number | undefined;
  onEvent(event: DecodedEvent): void;
  /** Called when it has every event up to the cursor, and no command is incomplete unless it came from the history. */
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
 * Delivers missed events to clients that come back with the cursor of their last event: the node keeps recent events,
 * and each client gets a subscription of its own until it has caught up with the stream.
 */
export class CatchUps {
  readonly #port: ClusterPort & Partial<PastEvents>;
  readonly #catalog: Catalog;
  readonly #runningMax: number;
  readonly #running = new Set<CatchUp>();
  readonly #waiting = new Set<CatchUp>();

  /**
   * @param runningMax most catch-ups at a time; further ones wait: a node serves a limited number of subscriptions of
   *   one connection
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
    const end = (): void => this.#end(catchUp);
    const readPast = (after: EventCursor): boolean => this.#readPast(catchUp, key, after);
    const catalog = this.#catalog;
    const catchUp = new CatchUp({ catalog, stream, channel, key, from, listener, end, readPast });
    this.#waiting.add(catchUp);
    this.#startWaiting();
    return { close: end };
  }

  close(): void {
    this.#waiting.clear();
    for (const catchUp of this.#running) this.#end(catchUp);
  }

  #end(catchUp: CatchUp): void {
    catchUp.isOver = true;
    catchUp.subscription?.close();
    this.#waiting.delete(catchUp);
    if (this.#running.delete(catchUp)) this.#startWaiting();
  }

  #startWaiting(): void {
    for (const catchUp of this.#waiting) {
      if (this.#running.size >= this.#runningMax) return;
      this.#waiting.delete(catchUp);
      this.#running.add(catchUp);
      this.#subscribe(catchUp, catchUp.options.from);
    }
  }

  #subscribe(catchUp: CatchUp, from: EventCursor): void {
    const subscription = this.#port.subscribe(from, catchUp, catchUp.options.channel.schemaId);
    if (catchUp.isOver) subscription.close();
    else catchUp.subscription = subscription;
  }

  /** @returns false when the history lacks events that the node no longer has */
  #readPast(catchUp: CatchUp, key: string, after: EventCursor): boolean {
    const { channel } = catchUp.options;
    if (this.#port.readPast === undefined || channel.identity !== undefined) return false;
    catchUp.subscription?.close();
    this.#port.readPast(channel, key, after, {
      get isOver() {
        return catchUp.isOver;
      },
      onEvent: (message, position, step, timeUs) => catchUp.onPastEvent(message, position, step, timeUs),
      onEnd: (cursor) => {
        if (!catchUp.isOver) this.#subscribe(catchUp, cursor);
      },
      onGap: () => catchUp.giveUp(),
    });
    return true;
  }
}

interface CatchUpOptions {
  readonly catalog: Catalog;
  readonly stream: EventStream;
  readonly channel: ChannelEntry;
  readonly key: string;
  readonly from: EventCursor;
  readonly listener: CatchUpListener;
  readonly end: () => void;
  readonly readPast: (after: EventCursor) => boolean;
}

class CatchUp implements EventListener {
  readonly isDated = true;
  subscription: Subscription | undefined;
  isOver = false;
  /** Cursor up to which the client has everything. */
  #reached: EventCursor;

  constructor(readonly options: CatchUpOptions) {
    this.#reached = options.from;
  }

  onPastEvent(message: DataView, position: number, step: number, timeUs: number | undefined): void {
    // The contract may no longer have this form of the event.
    if (this.options.catalog.eventAt(message, 0) === undefined) return this.giveUp();
    if (this.#take(message, 0, position, step, timeUs)) this.options.listener.onReached?.(this.#reached);
  }

  onEvent(
    view: DataView,
    offset: number,
    _length: number,
    position: number,
    step: number,
    timeUs?: number,
    hasMore?: boolean,
  ): void {
    if (!this.#take(view, offset, position, step, timeUs) || hasMore === true) return;
    const { listener, stream } = this.options;
    listener.onReached?.(this.#reached);
    if (listener.lastPosition === undefined && compareCursors(this.#reached, stream.cursor) >= 0) {
      this.#finish();
    }
  }

  onCaughtUp(cursor: EventCursor): void {
    if (this.isOver) return;
    const { listener, stream } = this.options;
    const { lastPosition } = listener;
    if (lastPosition !== undefined && cursor.position >= lastPosition) return this.#finishAt(lastPosition);
    this.#reached = cursor;
    listener.onReached?.(cursor);
    const isThere =
      lastPosition === undefined ? compareCursors(cursor, stream.cursor) >= 0 : lastPosition === Infinity;
    if (isThere) this.#finish();
  }

  onResync(cursor: EventCursor): void {
    if (this.isOver) return;
    if (compareCursors(cursor, this.#reached) < 0) {
      this.options.end();
      if (this.options.listener.onOtherLog === undefined) this.options.listener.onGap();
      else this.options.listener.onOtherLog();
    } else if (!this.options.readPast(this.#reached)) this.giveUp();
  }

  giveUp(): void {
    if (this.isOver) return;
    this.options.end();
    this.options.listener.onGap();
  }

  /** @returns false if the catch-up is over */
  #take(view: DataView, offset: number, position: number, step: number, timeUs: number | undefined): boolean {
    const { catalog, channel, key, listener } = this.options;
    if (position > (listener.lastPosition ?? Infinity)) this.#finishAt(listener.lastPosition!);
    if (this.isOver) return false;
    this.#reached = { position, step };
    const entry = catalog.eventAt(view, offset);
    if (entry?.channel === channel && entry.readKey(view, offset) === key) {
      listener.onEvent(decodeEvent(entry, view, offset, position, step, timeUs));
    }
    return !this.isOver;
  }

  #finishAt(position: number): void {
    if (!this.isOver) this.options.listener.onReached?.({ position, step: STEP_MAX });
    this.#finish();
  }

  #finish(): void {
    if (this.isOver) return;
    this.options.end();
    this.options.listener.onCaughtUp();
  }
}
