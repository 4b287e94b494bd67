import { compareCursors, laterCursor } from "@lockstep/domain/contract/history/cursor-order";
import type { Catalog, ChannelEntry } from "../catalog.ts";
import type { ClusterPort, EventCursor, EventListener, Subscription } from "../cluster-port.ts";
import { STEP_MAX } from "../requests/request-options.ts";
import type { CatchUpListener } from "./catch-up.ts";
import { decodeEvent } from "./decoded-event.ts";
import type { EventStream } from "./event-stream.ts";

/** One reader's need of the events of one key. */
export interface CatchUp {
  readonly stream: EventStream;
  readonly channel: ChannelEntry;
  readonly key: string;
  readonly listener: CatchUpListener;
  /** It has everything up to this cursor, and up to that of its scan. */
  from: EventCursor;
  /** Place in the order in which catch-ups were queued. */
  queuedNumber: number;
  scan: EventScan | undefined;
  isOver: boolean;
}

export interface ScanOwner {
  /** Called before the first delivery, which shows that the node has the events. Members may be added from now on. */
  onProven(): void;
  /** Called when the last member has left. */
  onEmpty(): void;
  /** Gives back a member that needs another scan. */
  onLeftBehind(catchUp: CatchUp): void;
  /** Gives back a member whose events the node no longer has. */
  onGone(catchUp: CatchUp): void;
  /** Called after members were given back. */
  onSettled(): void;
}

/**
 * One pass over a contract's events at the node, for any number of catch-ups. An event costs a look-up, and nothing for the
 * members that it does not concern.
 */
export class EventScan implements EventListener {
  readonly isDated = true;
  readonly stream: EventStream;
  readonly members: Set<CatchUp> = new Set();
  /** Cursor of the last event, or else of the beginning. */
  reached: EventCursor;
  isProven = false;
  /** True if the node has answered that it lacks the scan's events. */
  hasFailed = false;
  /** True once the node has sent all that it had stored. It says so only once, so nobody may join later. */
  hasReachedEnd = false;
  /** True while it gives members back. */
  isSettling = false;
  readonly #catalog: Catalog;
  readonly #owner: ScanOwner;
  readonly #first: CatchUp;
  readonly #queuedCount: number;
  readonly #streamCursorAtStart: EventCursor;
  readonly #byKey = new Map<ChannelEntry, Map<string, Set<CatchUp>>>();
  /** Members with events of the command that is being read. */
  readonly #touched = new Set<CatchUp>();
  /** No member has an earlier `lastPosition`. */
  #nextLastPosition = Infinity;
  #subscription: Subscription | undefined;
  #isOver = false;

  /** @param queuedCount number of the last catch-up that was queued before the node is asked */
  constructor(catalog: Catalog, first: CatchUp, queuedCount: number, owner: ScanOwner) {
    this.#catalog = catalog;
    this.#owner = owner;
    this.#first = first;
    this.#queuedCount = queuedCount;
    this.stream = first.stream;
    this.#streamCursorAtStart = first.stream.cursor;
    this.reached = first.from;
    this.add(first);
  }

  /** The port may deliver everything before this returns. */
  start(port: ClusterPort): void {
    const subscription = port.subscribe(this.reached, this, this.#first.channel.schemaId);
    if (this.#isOver) subscription.close();
    else this.#subscription = subscription;
  }

  /** @param catchUp its cursor is not before `reached` */
  add(catchUp: CatchUp): void {
    const { channel, key, listener } = catchUp;
    const keys = this.#byKey.get(channel) ?? new Map<string, Set<CatchUp>>();
    this.#byKey.set(channel, keys.set(key, (keys.get(key) ?? new Set()).add(catchUp)));
    this.members.add(catchUp);
    catchUp.scan = this;
    this.#nextLastPosition = Math.min(this.#nextLastPosition, listener.lastPosition ?? Infinity);
  }

  remove(catchUp: CatchUp): void {
    if (!this.members.delete(catchUp)) return;
    const keys = this.#byKey.get(catchUp.channel)!;
    const ofKey = keys.get(catchUp.key)!;
    ofKey.delete(catchUp);
    if (ofKey.size === 0) keys.delete(catchUp.key);
    this.#touched.delete(catchUp);
    catchUp.scan = undefined;
    catchUp.from = laterCursor(catchUp.from, this.reached);
    if (this.members.size > 0) return;
    this.#isOver = true;
    this.#subscription?.close();
    this.#owner.onEmpty();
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
    if (this.#isOver) return;
    this.#prove();
    if (position > this.#nextLastPosition) this.#finishUpTo(position - 1);
    const reached = (this.reached = { position, step });
    const entry = this.#catalog.eventAt(view, offset);
    const readers = entry && this.#byKey.get(entry.channel)?.get(entry.readKey(view, offset));
    for (const catchUp of readers ?? NOBODY) {
      if (compareCursors(reached, catchUp.from) <= 0) continue;
      this.#touched.add(catchUp);
      // Each gets a copy, because an event is a link in its reader's list.
      catchUp.listener.onEvent(decodeEvent(entry!, view, offset, position, step, timeUs));
    }
    if (hasMore === true) return;
    for (const catchUp of this.#touched) {
      this.#touched.delete(catchUp);
      catchUp.listener.onReached?.(reached);
    }
    if (compareCursors(reached, this.stream.cursor) < 0) return;
    for (const catchUp of Array.from(this.members)) {
      const isThere =
        catchUp.listener.lastPosition === undefined && compareCursors(reached, catchUp.from) >= 0;
      if (isThere) this.#finish(catchUp, reached);
    }
  }

  onCaughtUp(cursor: EventCursor): void {
    if (this.#isOver) return;
    this.#prove();
    this.hasReachedEnd = this.isSettling = true;
    this.#finishUpTo(cursor.position);
    this.reached = laterCursor(this.reached, cursor);
    // The stream may have passed this end without an event, and then no event would tell the scan so.
    const hasStreamMoved = compareCursors(this.stream.cursor, this.#streamCursorAtStart) > 0;
    for (const catchUp of Array.from(this.members)) {
      const { lastPosition } = catchUp.listener;
      // The node may have reported this end before it applied what a later member waits for.
      const isLate = catchUp.queuedNumber > this.#queuedCount;
      const isBeyond = catchUp !== this.#first && compareCursors(catchUp.from, cursor) > 0;
      const isThere =
        lastPosition === undefined
          ? compareCursors(cursor, this.stream.cursor) >= 0
          : lastPosition === Infinity && !isLate;
      if (isThere && !isBeyond) this.#finish(catchUp, cursor);
      else if (isLate || isBeyond || (lastPosition === undefined && hasStreamMoved)) {
        this.#leaveBehind(catchUp);
      }
    }
    this.isSettling = false;
    this.#owner.onSettled();
  }

  onResync(cursor: EventCursor): void {
    this.hasReachedEnd = this.hasFailed = this.isSettling = true;
    for (const catchUp of Array.from(this.members)) {
      if (catchUp.scan !== this) continue;
      const { listener } = catchUp;
      const order = compareCursors(catchUp.from, this.reached);
      if (compareCursors(cursor, laterCursor(catchUp.from, this.reached)) < 0) {
        catchUp.isOver = true;
        this.remove(catchUp);
        if (listener.onOtherLog === undefined) listener.onGap();
        else listener.onOtherLog();
      } else if (order > 0) this.#leaveBehind(catchUp);
      else {
        this.remove(catchUp);
        if (!catchUp.isOver) this.#owner.onGone(catchUp);
      }
    }
    this.isSettling = false;
    this.#owner.onSettled();
  }

  #prove(): void {
    if (this.isProven) return;
    this.isProven = true;
    this.#owner.onProven();
  }

  #finishUpTo(position: number): void {
    this.#nextLastPosition = Infinity;
    // Also visits those that a listener adds meanwhile.
    for (const catchUp of this.members) {
      const { lastPosition = Infinity } = catchUp.listener;
      if (lastPosition <= position) this.#finish(catchUp, { position: lastPosition, step: STEP_MAX });
      else this.#nextLastPosition = Math.min(this.#nextLastPosition, lastPosition);
    }
  }

  #finish(catchUp: CatchUp, cursor: EventCursor): void {
    if (catchUp.scan === this) catchUp.listener.onReached?.(cursor);
    if (catchUp.scan !== this) return; // A listener has closed it.
    catchUp.isOver = true;
    this.remove(catchUp);
    catchUp.listener.onCaughtUp();
  }

  #leaveBehind(catchUp: CatchUp): void {
    if (catchUp.scan !== this) return;
    this.remove(catchUp);
    if (!catchUp.isOver) this.#owner.onLeftBehind(catchUp);
  }
}

const NOBODY: ReadonlySet<CatchUp> = new Set();
