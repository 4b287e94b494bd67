import type { Catalog, ChannelEntry } from "../catalog.ts";
import type { ClusterPort, EventListener, EventCursor, Subscription } from "../cluster-port.ts";
import { compareCursors, type DecodedEvent, decodeEvent } from "./decoded-event.ts";
import type { EventStream } from "./event-stream.ts";
import type { PastEvents } from "./past-events.ts";

/** Subscriber that gets the events that it missed, and then joins the stream that the others read already. */
export interface CatchUpListener {
  onEvent(event: DecodedEvent): void;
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
    for (const catchUp of this.#running) catchUp.subscription?.close();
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
      onEvent: (message, position, step) => catchUp.onPastEvent(message, position, step),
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
  subscription: Subscription | undefined;
  isOver = false;
  /** Cursor up to which the client has everything. */
  #reached: EventCursor;

  constructor(readonly options: CatchUpOptions) {
    this.#reached = options.from;
  }

  onPastEvent(message: DataView, position: number, step: number): void {
    const entry = this.options.catalog.eventAt(message, 0);
    if (this.isOver) return;
    if (entry === undefined) return this.giveUp(); // The contract no longer has this form of the event.
    this.#reached = { position, step };
    const { channel, key } = this.options;
    if (!entry.carriers.includes(channel) || entry.readKey(message, 0) !== key) return;
    this.options.listener.onEvent(decodeEvent(entry, message, 0, position, step));
  }

  onEvent(view: DataView, offset: number, _length: number, position: number, step: number): void {
    if (this.isOver) return;
    const entry = this.options.catalog.eventAt(view, offset);
    if (
      entry?.carriers.includes(this.options.channel) === true &&
      entry.readKey(view, offset) === this.options.key
    ) {
      this.options.listener.onEvent(decodeEvent(entry, view, offset, position, step));
    }
    this.onCaughtUp({ position, step });
  }

  onCaughtUp(cursor: EventCursor): void {
    this.#reached = cursor;
    if (this.isOver || compareCursors(cursor, this.options.stream.cursor) < 0) return;
    this.options.end();
    this.options.listener.onCaughtUp();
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
}
