import { compareCursors } from "@lockstep/domain/contract/history/cursor-order";
import type { ChannelEntry } from "../catalog.ts";
import type { EventCursor } from "../cluster-port.ts";
import { sharedText } from "../websocket/text-frames.ts";
import type { DecodedEvent } from "./decoded-event.ts";

export interface EventReader {
  /** Cursor up to which the reader needs no event; `undefined` if it needs none of the present ones. */
  readonly cursor: EventCursor | undefined;
}

/** Message with all events after a cursor up to another, in UTF-8. */
export interface EventsMessage {
  readonly after: EventCursor;
  /** Sequence number of the event at that cursor, when it is known. */
  readonly sequenceBefore: number | undefined;
  /** Channel and key, as members of the message. */
  readonly address: string;
  readonly last: DecodedEvent;
  readonly bytes: Uint8Array;
}

/** Most messages kept. Readers that are served at the same time have read up to as many cursors. */
const MESSAGES_MAX = 4;
/** Number of events from which it is worth checking what the readers need. */
const TRIM_MIN = 4;

/**
 * Newest events of one key of a channel; of those that replace each other (a price level, a seat) only the last.
 * Nothing is queued for a reader: it knows the cursor up to which it has read, and reads on from there. So an event
 * costs the same with one reader and with a thousand. `isGone` shows a reader that it needs events that are no longer
 * kept.
 */
export class RecentEvents {
  newest: DecodedEvent | undefined;
  /** Sequence number of the last event that arrived, kept or not. */
  lastSequence: number | undefined;
  /** First event that arrived: there was none between it and `gone`. */
  #first: DecodedEvent | undefined;
  readonly #readers: ReadonlySet<EventReader>;
  readonly #eventsMax: number;
  #oldest: DecodedEvent | undefined;
  readonly #latest = new Map<string, DecodedEvent>();
  /** Messages made last. */
  readonly #messages: EventsMessage[] = [];
  /** Events of a command that has more to come. */
  #staged: DecodedEvent[] = [];
  #count = 0;
  #trimAt = 0;
  /** Cursor up to which events may be missing. */
  #gone!: EventCursor;

  /** @param gone cursor after which it begins */
  constructor(readers: ReadonlySet<EventReader>, eventsMax: number, gone: EventCursor) {
    this.#readers = readers;
    this.#eventsMax = eventsMax;
    this.clear(gone);
  }

  /** Drops everything, because events up to this cursor are missing. */
  clear(gone: EventCursor): void {
    this.newest = this.#oldest = this.#first = undefined;
    this.lastSequence = undefined;
    this.#latest.clear();
    this.#messages.length = 0;
    this.#staged = [];
    this.#count = 0;
    this.#trimAt = Math.min(TRIM_MIN, this.#eventsMax);
    this.#gone = gone;
  }

  add(event: DecodedEvent): void {
    this.#dropReplaced(event);
    if (this.#count >= this.#trimAt) this.#trim();
    this.#append(event);
  }

  /**
   * Holds back an event of a conflated channel until `commit`. Such events describe a state, and the state within a command
   * never existed for any query.
   *
   * @returns true for the command's first one
   */
  stage(event: DecodedEvent, { identity }: Pick<ChannelEntry, "identity">): boolean {
    const isFirst = this.#staged.length === 0;
    const isWholeState = identity?.length === 0;
    if (isWholeState) this.#staged = this.#staged.filter((each) => each.identity !== event.identity);
    this.#staged.push(event);
    return isFirst;
  }

  /** Adds the staged events. @param onAdded called before any is dropped, so that a reader can take each of them */
  commit(onAdded: () => void): void {
    const staged = this.#staged;
    this.#staged = [];
    for (const event of staged) this.#append(event);
    onAdded();
    for (const event of staged) this.#dropReplaced(event);
    if (this.#count > this.#trimAt) this.#trim();
  }

  hasAfter(cursor: EventCursor): boolean {
    return this.newest !== undefined && compareCursors(this.newest, cursor) > 0;
  }

  isGone(cursor: EventCursor): boolean {
    return compareCursors(cursor, this.#gone) < 0;
  }

  /**
   * Returns the sequence number before the events that arrived after the cursor, some of which may have been replaced.
   * There must be one.
   */
  sequenceBefore(cursor: EventCursor): number | undefined {
    const isFirst = this.#first !== undefined && compareCursors(this.#first, cursor) > 0;
    const sequence = isFirst ? this.#first!.sequence : this.after(cursor)[0].sequence;
    return sequence === undefined ? undefined : sequence - 1;
  }

  /** Lists the events after the cursor that were not replaced, in order. */
  after(cursor: EventCursor): DecodedEvent[] {
    // A prompt reader lacks only the newest one, and a list that grows takes room for 17.
    const { newest } = this;
    const isOnly = newest?.older !== undefined && compareCursors(newest.older, cursor) <= 0;
    if (isOnly && compareCursors(newest, cursor) > 0) return [newest];
    const found: DecodedEvent[] = [];
    for (
      let event = this.newest;
      event !== undefined && compareCursors(event, cursor) > 0;
      event = event.older
    ) {
      found.push(event);
    }
    return found.reverse();
  }

  /**
   * Returns the next message for readers that have read up to the cursor. It is made once for all of them: a later
   * reader may get some newer events a second time.
   *
   * @param sequence sequence number of the last event that was sent, when it is known
   * @param address channel and key, as members of the message
   */
  next(cursor: EventCursor, sequence: number | undefined, address: string): EventsMessage {
    const made = this.#messages.find(
      (each) =>
        compareCursors(each.after, cursor) === 0 &&
        each.sequenceBefore === sequence &&
        each.address === address,
    );
    if (made !== undefined) return made;
    const events = this.after(cursor);
    const last = events.at(-1)!;
    const sequences =
      sequence === undefined ? "" : `"firstSequence":${sequence + 1},"lastSequence":${last.sequence},`;
    const time = last.timeUs === undefined ? "" : `"timeUs":${last.timeUs},`;
    const contents = events.map(({ content }) => `{${content}}`).join(",");
    const bytes = sharedText(`{"type":"events",${address},${sequences}${time}"events":[${contents}]}`);
    const message = { after: cursor, sequenceBefore: sequence, address, last, bytes };
    if (this.#messages.push(message) > MESSAGES_MAX) this.#messages.shift();
    return message;
  }

  #append(event: DecodedEvent): void {
    this.#first ??= event;
    this.lastSequence = event.sequence;
    event.older = this.newest;
    if (this.newest === undefined) this.#oldest = event;
    else this.newest.newer = event;
    this.newest = event;
    this.#count++;
  }

  #dropReplaced(event: DecodedEvent): void {
    if (event.identity === undefined) return;
    const replaced = this.#latest.get(event.identity);
    if (replaced !== undefined) this.#remove(replaced);
    this.#latest.set(event.identity, event);
  }

  /** Drops the events that no reader needs, and then those above the limit. */
  #trim(): void {
    let needed: EventCursor | undefined;
    for (const { cursor } of this.#readers) {
      if (cursor !== undefined && (needed === undefined || compareCursors(cursor, needed) < 0)) {
        needed = cursor;
      }
    }
    // A quarter at once, so that the next trim is not due with the next event.
    const kept = this.#count < this.#eventsMax ? this.#count : Math.floor(0.75 * this.#eventsMax);
    while (this.#oldest !== undefined) {
      const isNeeded = needed !== undefined && compareCursors(this.#oldest, needed) > 0;
      if (isNeeded && this.#count <= kept) break;
      const { position, step, identity } = this.#oldest;
      this.#gone = { position, step };
      if (identity !== undefined) this.#latest.delete(identity);
      this.#remove(this.#oldest);
    }
    this.#trimAt = Math.min(Math.max(TRIM_MIN, 2 * this.#count, this.#readers.size), this.#eventsMax);
  }

  #remove(event: DecodedEvent): void {
    const { older, newer } = event;
    if (older === undefined) this.#oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.newest = older;
    else newer.older = older;
    event.older = event.newer = undefined;
    this.#count--;
  }
}
