import type { ChannelEvents, EventCursor, EventTime, History, KeptEvent, Table } from "../projection.ts";
import { isAfter } from "./cursor-order.ts";

/** Numbers of an account's blocks. Block `end` is the tail: the events after `last`. */
export interface Span {
  readonly first: number;
  readonly end: number;
  readonly last: EventCursor;
}

/** Lists the blocks that are worth reading, from `from` up to `to`, which is excluded. */
export type BlockChoice = (from: number, to: number, isReverse: boolean) => Iterable<number>;

export type ChosenEvents = Pick<ChannelEvents, "newest" | "oldest">;

const START: EventCursor = { position: 0, step: 0 };
const NO_BLOCKS: Span = { first: 0, end: 0, last: START };

/** Divides each account's events into numbered blocks, so that a reader can skip those that an index rules out. */
export class EventBlocks {
  private readonly spans: Table<Span>;
  /** Last event of each block, by account and number. */
  private readonly ends: Table<EventTime>;

  /** @param name prefix of its tables */
  constructor(
    history: History,
    name: string,
    readonly events: ChannelEvents,
  ) {
    this.spans = history.table(`${name}-spans`);
    this.ends = history.table(`${name}-blocks`);
  }

  spanOf(accountId: number): Span {
    return this.spans.get([accountId]) ?? NO_BLOCKS;
  }

  /** Makes a block of the tail's events up to this one. */
  add(accountId: number, { position, step, timeUs }: EventTime): void {
    const { first, end } = this.spanOf(accountId);
    this.ends.set([accountId, end], { position, step, timeUs });
    this.spans.set([accountId], { first, end: end + 1, last: { position, step } });
  }

  /** Reads the events of one block, the oldest first. */
  *read(accountId: number, block: number, after: EventCursor = START): Iterable<KeptEvent> {
    const [before, last] = this.boundsOf(accountId, block);
    for (const event of this.events.oldest(accountId, isAfter(after, before) ? after : before)) {
      if (last !== undefined && isAfter(event, last)) return;
      yield event;
    }
  }

  /** Returns an account's events in the chosen blocks and in the tail. */
  chosen(choose: BlockChoice): ChosenEvents {
    return {
      newest: (accountId, before) => this.newest(accountId, choose, before),
      oldest: (accountId, after) => this.oldest(accountId, choose, after),
    };
  }

  /** Lists the accounts whose first block is older than a moment, each with its first block that is not. */
  *outdated(beforeUs: number): Iterable<[accountId: number, first: number]> {
    for (const { key, value } of this.spans.range({ from: [0], to: [Number.MAX_SAFE_INTEGER] })) {
      const accountId = key[0] as number;
      const first = this.firstBlock(accountId, ({ timeUs }) => timeUs >= beforeUs);
      if (first > value.first) yield [accountId, first];
    }
  }

  /** Forgets an account's blocks before `first`. */
  forget(accountId: number, first: number): void {
    const span = this.spanOf(accountId);
    for (let block = span.first; block < first; block++) this.ends.delete([accountId, block]);
    this.spans.set([accountId], { ...span, first });
  }

  private *oldest(accountId: number, choose: BlockChoice, after: EventCursor = START): Iterable<KeptEvent> {
    const { end } = this.spanOf(accountId);
    const from = this.firstBlock(accountId, (last) => isAfter(last, after));
    for (const block of choose(from, end, false)) yield* this.read(accountId, block, after);
    yield* this.read(accountId, end, after);
  }

  private *newest(accountId: number, choose: BlockChoice, before?: EventCursor): Iterable<KeptEvent> {
    const { first, end } = this.spanOf(accountId);
    const newest = before === undefined ? end : this.firstBlock(accountId, (last) => !isAfter(before, last));
    if (newest === end) yield* this.readBack(accountId, end, before);
    for (const block of choose(first, Math.min(newest + 1, end), true)) {
      yield* this.readBack(accountId, block, block === newest ? before : undefined);
    }
  }

  /** @param before a cursor within the block */
  private *readBack(accountId: number, block: number, before: EventCursor | undefined): Iterable<KeptEvent> {
    const [after, last] = this.boundsOf(accountId, block);
    const end = before ?? (last && { position: last.position, step: last.step + 1 });
    for (const event of this.events.newest(accountId, end)) {
      if (!isAfter(event, after)) return;
      yield event;
    }
  }

  /** Returns the cursor before a block, and its last event, which the tail does not have. */
  private boundsOf(accountId: number, block: number): [before: EventCursor, last: EventCursor | undefined] {
    const { end, last } = this.spanOf(accountId);
    if (block === end) return [last, undefined];
    return [this.ends.get([accountId, block - 1]) ?? START, this.ends.get([accountId, block])];
  }

  /** Finds the first block whose last event is late enough; the tail if there is none. */
  private firstBlock(accountId: number, isLate: (last: EventTime) => boolean): number {
    let { first: low, end: high } = this.spanOf(accountId);
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isLate(this.ends.get([accountId, middle])!)) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}
