import type { ChannelEvents, EventCursor, History, KeptEvent, Table } from "../../contract/projection.ts";
import { decoders } from "./statement-messages.ts";

/** Lines of an account after which a block ends. A query reads at most about this many for each line that it wants. */
export const BLOCK_LINES = 256;
/** Asset id of the row that spans all blocks of an account. */
const ALL_ASSETS = 0;

/** The oldest and the newest event of some lines. */
interface Span {
  readonly first: EventCursor;
  readonly last: EventCursor;
}

/**
 * Finds an account's statement lines in one asset without reading those of its other assets. Its lines are divided into blocks,
 * and each asset has a row for each block in which it occurs. Most accounts never fill one.
 *
 * Invariant: only lines within the span of all blocks are ever skipped. The newer ones, and older ones from before the index, are read.
 */
export class AssetLines {
  /** By account, asset and, unless that is `ALL_ASSETS`, the position and step of `first`. */
  private readonly spans: Table<Span>;
  private readonly line = new decoders.StatementLine();

  constructor(
    history: History,
    private readonly lines: ChannelEvents,
  ) {
    this.spans = history.table("statement-spans");
  }

  /**
   * Makes a block of an account's last lines, before a line of this event is appended.
   *
   * @returns false if the event has a line already: a cursor cannot tell its lines apart, so they belong to one block
   */
  endBlock(accountId: number, lineCount: number, at: EventCursor): boolean {
    const spans = new Map<number, Span>();
    let readCount = 0;
    for (const { view, offset, position, step } of this.lines.taken(accountId)) {
      const first = { position, step };
      if (!isBefore(first, at)) return false;
      for (const assetId of [this.line.wrap(view, offset).assetId, ALL_ASSETS]) {
        spans.set(assetId, { first, last: spans.get(assetId)?.last ?? first });
      }
      if (++readCount === lineCount) break;
    }
    for (const [assetId, { first, last }] of spans) {
      const key =
        assetId === ALL_ASSETS ? [accountId, assetId] : [accountId, assetId, first.position, first.step];
      this.spans.set(key, { first: this.spans.get(key)?.first ?? first, last });
    }
    return true;
  }

  /** Returns the lines of accounts, without most of those in other assets. For queries only. */
  of(assetId: number): ChannelEvents {
    const { lines } = this;
    return {
      newest: (accountId, before) => this.newest(accountId, assetId, before),
      oldest: (accountId, after) => lines.oldest(accountId, after),
      taken: (accountId) => lines.taken(accountId),
    };
  }

  private *newest(accountId: number, assetId: number, before: EventCursor = END): Iterable<KeptEvent> {
    const all = this.spans.get([accountId, ALL_ASSETS]);
    if (all === undefined) return yield* this.lines.newest(accountId, before);
    yield* this.between(accountId, next(all.last), before);
    const range = { from: [accountId, assetId, 0], to: [accountId, assetId, before.position, before.step] };
    for (const { value } of this.spans.range({ ...range, isReverse: true })) {
      yield* this.between(accountId, value.first, earlierOf(before, next(value.last)));
    }
    yield* this.lines.newest(accountId, earlierOf(before, all.first));
  }

  private *between(accountId: number, first: EventCursor, before: EventCursor): Iterable<KeptEvent> {
    for (const event of this.lines.newest(accountId, before)) {
      if (isBefore(event, first)) return;
      yield event;
    }
  }
}

const END: EventCursor = { position: Number.MAX_SAFE_INTEGER, step: 0 };

const isBefore = (one: EventCursor, other: EventCursor): boolean =>
  one.position < other.position || (one.position === other.position && one.step < other.step);
const earlierOf = (one: EventCursor, other: EventCursor): EventCursor => (isBefore(one, other) ? one : other);
const next = ({ position, step }: EventCursor): EventCursor => ({ position, step: step + 1 });
