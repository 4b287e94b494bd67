import { compareCursors, laterCursor } from "@lockstep/domain/contract/history/cursor-order";
import type { ChannelEntry } from "../catalog.ts";
import type { EventCursor, Subscription } from "../cluster-port.ts";
import type { EventHub } from "./event-hub.ts";
import type { ChannelListener } from "./event-stream.ts";
import { RecentEvents } from "./recent-events.ts";

/** Takes the events of a reader at its own pace. */
export interface EventConsumer {
  /** True to be offered events as they arrive; otherwise they wait for `read`. */
  readonly isPrompt: boolean;
  /** False while it can take nothing. Its owner calls `read` afterwards. */
  readonly isReady: boolean;
  /**
   * Takes some of the events after a cursor; there is at least one. Of a conflated channel it takes all or none.
   *
   * @returns the cursor of the last event that it took; `after` for none
   */
  take(events: RecentEvents, after: EventCursor): EventCursor;
  /** Called when the events after the reader's cursor are not available. The reader is held from then on. */
  onGap(isOtherLog: boolean): void;
  /** Called when the reader has fetched what it missed, so that its `reached` is that of the others again. */
  onCaughtUp?(): void;
}

/** Events that the other readers of the key have passed already. */
interface Backlog {
  readonly events: RecentEvents;
  /** Cursor up to which they were fetched. */
  reached: EventCursor;
  unreadCount: number;
  /** Undefined while the fetch is paused, and after its end. */
  fetch: Subscription | undefined;
  state: "paused" | "fetching" | "fetched";
  readonly limit: Limit | undefined;
}

interface Limit {
  readonly position: number;
  readonly onReached: () => void;
}

/**
 * Reads one key of a channel in one log: each event after a cursor, once and in order, or else it reports a gap.
 *
 * Nothing is queued for a consumer. The reader is a cursor in the events that all readers of the key share. One that falls
 * behind them fetches a bounded backlog from the node's memory or its history, in the same way as one that resumes. Only in
 * a conflated channel is falling behind a gap, because a snapshot is the shorter way there.
 */
export class ChannelReader implements ChannelListener {
  readonly isPrompt: boolean;
  /** Sequence number of the key's last event when the reader joined the others at the end, if they knew it. */
  joinedSequence: number | undefined;
  readonly #hub: EventHub;
  readonly #channel: ChannelEntry;
  readonly #key: string;
  readonly #consumer: EventConsumer;
  readonly #shared: RecentEvents;
  /** Cursor up to which the consumer has everything. */
  #taken: EventCursor;
  #state: "held" | "reading" | "closed" = "held";
  #backlog: Backlog | undefined;
  /** Id of the log that the cursor belongs to. */
  #logId: string | undefined;
  /** Gap that the consumer has not been told yet. */
  #dueGap: { readonly isOtherLog: boolean } | undefined;

  /** The reader begins held, at the present end of the events. */
  constructor(hub: EventHub, channel: ChannelEntry, key: string, consumer: EventConsumer) {
    this.isPrompt = consumer.isPrompt;
    this.#hub = hub;
    this.#channel = channel;
    this.#key = key;
    this.#consumer = consumer;
    this.#taken = hub.cursorOf(channel);
    this.#logId = hub.logId;
    this.#shared = hub.listen(channel, key, this);
  }

  /** Cursor after which it needs the shared events. */
  get cursor(): EventCursor | undefined {
    if (this.#backlog === undefined) return this.#taken;
    return this.#backlog.state === "fetched" ? this.#backlog.reached : undefined;
  }

  /** Latest cursor from which the consumer could resume. It advances while the key has no events. */
  get reached(): EventCursor {
    const isIdle = this.#state === "reading" && this.#backlog === undefined && this.#dueGap === undefined;
    if (!isIdle || this.#shared.isGone(this.#taken) || this.#shared.hasAfter(this.#taken)) return this.#taken;
    return laterCursor(this.#taken, this.#hub.cursorOf(this.#channel));
  }

  /** Stops offering events. @param taken cursor up to which the consumer has everything */
  hold(taken: EventCursor = this.reached): void {
    this.#taken = taken;
    this.#dropBacklog();
    if (this.#state === "reading") this.#state = "held";
  }

  /** False if `goOn` at this cursor would be a gap at once. */
  canGoOn(cursor: EventCursor): boolean {
    return this.#channel.identity === undefined || !this.#shared.isGone(cursor);
  }

  /** Reads the events after a cursor that this gateway's node has given, such as a snapshot's. */
  goOn(after: EventCursor): void {
    this.#begin(after, undefined);
  }

  /** Reads the events after a client's cursor, which may be from long ago, from a node that is ahead, or of another log. */
  resume(after: EventCursor): void {
    const order = compareCursors(after, this.#hub.cursorOf(this.#channel));
    // The shared events of a conflated channel lack those that were replaced.
    const isBehind = order < 0 && this.#channel.identity !== undefined;
    const isAhead = order > 0 && this.#hub.isAhead(after);
    this.#begin(after, isBehind || isAhead ? this.#backlogAfter(after) : undefined);
  }

  /**
   * Offers the remaining events up to a position, and no later one. The reader is then held.
   *
   * @param position one that the node has applied; Infinity for all that it has now
   */
  readThrough(position: number, onReached: () => void): void {
    const after = this.reached;
    this.#begin(after, this.#backlogAfter(after, { position, onReached }));
  }

  /** Offers the consumer what it has not taken yet. */
  read(): void {
    if (this.#state !== "reading" || !this.#consumer.isReady) return;
    if (this.#dueGap !== undefined) return this.#reportGap(this.#dueGap.isOtherLog);
    if (this.#backlog !== undefined) return this.#readBacklog(this.#backlog);
    if (!this.#shared.isGone(this.#taken)) this.#offer(this.#shared);
    else if (this.#channel.identity !== undefined) this.#reportGap(false);
    else this.#readBacklog((this.#backlog = this.#backlogAfter(this.#taken)));
  }

  close(): void {
    this.#state = "closed";
    this.#dropBacklog();
    this.#hub.unlisten(this.#channel, this.#key, this);
  }

  onEvent(): void {
    if (this.#backlog === undefined) this.read();
  }

  onGap(): void {
    const { logId } = this.#hub;
    if (this.#logId !== undefined && logId !== undefined && logId !== this.#logId) {
      this.#dueGap = { isOtherLog: true };
    } else if (this.#channel.identity !== undefined) this.#dueGap ??= { isOtherLog: false };
    this.#logId = logId;
    this.read();
  }

  #begin(after: EventCursor, backlog: Backlog | undefined): void {
    if (this.#state === "closed") return;
    this.#dropBacklog();
    this.#state = "reading";
    this.#taken = after;
    this.#backlog = backlog;
    this.#noteJoined();
    if (this.isPrompt || backlog !== undefined) this.read();
  }

  #noteJoined(): void {
    const isAtEnd = compareCursors(this.#taken, this.#hub.cursorOf(this.#channel)) === 0;
    this.joinedSequence = isAtEnd ? this.#shared.lastSequence : undefined;
  }

  /** @returns true if the consumer has taken all */
  #offer(events: RecentEvents): boolean {
    const after = this.#taken;
    if (!events.hasAfter(after)) return true;
    const { position, step } = this.#consumer.take(events, after);
    // The consumer may have moved the reader.
    if (this.#taken === after) this.#taken = { position, step };
    return !events.hasAfter(this.#taken);
  }

  #backlogAfter(reached: EventCursor, limit?: Limit): Backlog {
    const taken = (): EventCursor => this.#taken;
    const reader = {
      get cursor() {
        return taken();
      },
    };
    const events = new RecentEvents(new Set([reader]), Infinity, reached);
    return { events, reached, unreadCount: 0, fetch: undefined, state: "paused", limit };
  }

  #readBacklog(backlog: Backlog): void {
    if (!this.#offer(backlog.events) || this.#backlog !== backlog) return;
    backlog.unreadCount = 0;
    if (backlog.state === "paused") return this.#fetch(backlog);
    if (backlog.state === "fetching") return;
    this.#backlog = undefined;
    this.#taken = laterCursor(this.#taken, backlog.reached);
    this.#noteJoined();
    if (backlog.limit === undefined) {
      this.read();
      return this.#consumer.onCaughtUp?.();
    }
    this.#state = "held";
    backlog.limit.onReached();
  }

  #fetch(backlog: Backlog): void {
    const channel = this.#channel;
    const unreadMax = Math.ceil(this.#hub.eventsMax / 2);
    let isPaused = false;
    const isCurrent = (): boolean => this.#backlog === backlog && !isPaused;
    const offer = (): void => {
      if (this.isPrompt || backlog.unreadCount >= unreadMax) this.read();
    };
    backlog.state = "fetching";
    // The port may call back before it returns.
    const fetch = this.#hub.catchUp(channel, this.#key, backlog.reached, {
      lastPosition: backlog.limit?.position,
      onEvent: (event) => {
        if (!isCurrent()) return;
        backlog.unreadCount++;
        if (channel.identity === undefined) backlog.events.add(event);
        else backlog.events.stage(event, channel);
      },
      onReached: (cursor) => {
        if (!isCurrent()) return;
        backlog.reached = cursor;
        if (backlog.unreadCount > 0) backlog.events.commit(offer);
        if (backlog.unreadCount < unreadMax || !isCurrent()) return;
        isPaused = true;
        backlog.state = "paused";
        backlog.fetch?.close();
        backlog.fetch = undefined;
      },
      onCaughtUp: () => {
        if (!isCurrent()) return;
        backlog.state = "fetched";
        this.read();
      },
      onGap: () => isCurrent() && this.#reportGap(false),
      onOtherLog: () => isCurrent() && this.#reportGap(true),
    });
    if (isCurrent()) backlog.fetch = fetch;
    else fetch.close();
  }

  #dropBacklog(): void {
    const fetch = this.#backlog?.fetch;
    this.#backlog = undefined;
    fetch?.close();
  }

  #reportGap(isOtherLog: boolean): void {
    this.hold(this.#taken);
    this.#dueGap = undefined;
    this.#consumer.onGap(isOtherLog);
  }
}
