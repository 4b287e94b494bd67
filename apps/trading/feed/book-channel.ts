import { crc32 } from "node:zlib";
import {
  decimalSchema,
  type FeedChannel,
  type Fields,
  type JsonSchema,
  TIME_SCHEMA,
} from "@lockstep/gateway/feed/feed";
import type { ProblemBody } from "@lockstep/gateway/problem";
import type { BookSide } from "../client/book-side.ts";
import type { Market } from "../client/market.ts";
import type { Listings } from "./listings.ts";
import { type BookListener, DEPTH_MAX, type Level, LiveBook } from "./live-book.ts";
import { type MarketView, viewChannel, type ViewOutput, type ViewSubject } from "./market-broadcasts.ts";

const CHECKSUM_LEVELS = 10;

const levelsSchema = (description: string): JsonSchema => ({
  type: "array",
  description,
  items: {
    type: "array",
    items: [decimalSchema("price"), decimalSchema("quantity")],
    minItems: 2,
    maxItems: 2,
  },
});

const COMMON = {
  timeUs: TIME_SCHEMA,
  sequence: {
    type: "integer",
    description: "number of the market's last book change that the message includes",
  },
  checksum: {
    type: "integer",
    description:
      'Unsigned CRC-32 of the book after this message: the best ten bids, then the best ten asks, each as "price:quantity" ' +
      "with the strings as received, all joined by commas. 0 for an empty book",
  },
};

/** The feed's channel `book`. */
export function bookChannel(listings: Listings): FeedChannel {
  const common = { ...COMMON, phase: listings.phaseSchema };
  return viewChannel(listings, {
    name: "book",
    doc: "The best price levels of a market: a snapshot, then one update for each command or interval that changes them.",
    // Each combination costs the gateway work for every command, so clients choose among a few.
    options: {
      depth: { doc: "levels of each side", values: [1, 5, 10, 20, 25, 50, 100, 500, DEPTH_MAX], default: 10 },
      intervalMs: {
        doc: "shortest time between updates; 0 for one per command",
        values: [0, 50, 100, 250, 500, 1_000],
        default: 0,
      },
    },
    messages: () => ({
      snapshot: {
        doc: "The book to the chosen depth. It replaces your copy. A reader that falls behind gets a new one.",
        properties: { ...common, bids: levelsSchema("best first"), asks: levelsSchema("best first") },
      },
      update: {
        doc: 'New quantities of levels. "0" removes a level, also one that has only left the chosen depth. A new phase may come without levels.',
        properties: {
          ...common,
          previousSequence: { type: "integer", description: "sequence of the message before" },
          bids: levelsSchema("changed bids, best first"),
          asks: levelsSchema("changed asks, best first"),
        },
      },
    }),
    openView: (subject, output) =>
      new BookView(LiveBook.of(listings.setup.cluster, subject.market.marketId), subject, output),
  });
}

/** The best levels of a book as its subscribers have them. */
class BookView implements MarketView, BookListener {
  readonly #market: Market;
  readonly #depth: number;
  readonly #intervalMs: number;
  #bids: readonly Level[] = [];
  #asks: readonly Level[] = [];
  #sequence: number | undefined;
  #phase: unknown;
  #timeUs = 0;
  /** Time for which the last update was planned. */
  #dueMs = -Infinity;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly book: LiveBook,
    { market, options }: ViewSubject,
    private readonly output: ViewOutput,
  ) {
    this.#market = market;
    this.#depth = options["depth"] as number;
    this.#intervalMs = options["intervalMs"] as number;
    book.join(this);
    this.#copy();
  }

  snapshot(): Fields | undefined {
    if (this.#sequence === undefined) return undefined;
    const [bids, asks] = [this.#bids, this.#asks].map((levels) =>
      levels.map((level) => this.#decimalsOf(level)),
    );
    const state = { timeUs: this.#timeUs, phase: this.#phase, sequence: this.#sequence };
    return { ...state, checksum: this.#checksum(), bids, asks };
  }

  close(): void {
    clearTimeout(this.#timer);
    this.book.leave(this);
  }

  onLoaded(): void {
    this.#copy();
    this.output.restart();
  }

  onChange(): void {
    if (this.#intervalMs === 0) return this.#publish();
    if (this.#timer !== undefined) return;
    // Counted from the last plan, so that a late timer does not delay all later ones.
    const nowMs = performance.now();
    this.#dueMs = Math.max(nowMs, this.#dueMs + this.#intervalMs);
    this.#timer = setTimeout(() => this.#publish(), this.#dueMs - nowMs).unref();
  }

  onFailed(problem: ProblemBody): void {
    this.output.fail(problem);
  }

  #publish(): void {
    this.#timer = undefined;
    const { book } = this;
    if (!book.isLoaded) return; // It is being loaded again.
    const bids = this.#changesOf(this.#bids, book.bids);
    const asks = this.#changesOf(this.#asks, book.asks);
    if (bids.length + asks.length === 0 && book.phase === this.#phase) return;
    const previousSequence = this.#sequence;
    this.#copy();
    const members = {
      timeUs: this.#timeUs,
      phase: this.#phase,
      sequence: this.#sequence,
      previousSequence,
      checksum: this.#checksum(),
      bids,
      asks,
    };
    this.output.update(members, this.#intervalMs === 0);
  }

  #copy(): void {
    const { bids, asks, sequence, phase, timeUs, isLoaded } = this.book;
    this.#bids = bids.levels.slice(0, this.#depth);
    this.#asks = asks.levels.slice(0, this.#depth);
    this.#sequence = isLoaded ? sequence : undefined;
    this.#phase = phase;
    this.#timeUs = timeUs;
  }

  /** Merges the levels that were sent with the present ones; both are sorted from the best. */
  #changesOf(sent: readonly Level[], { levels, direction }: BookSide<Level>): (readonly string[])[] {
    const changes: (readonly string[])[] = [];
    const count = Math.min(levels.length, this.#depth);
    for (let old = 0, now = 0; old < sent.length || now < count;) {
      const order =
        old === sent.length
          ? 1
          : now === count
            ? -1
            : (sent[old].priceTicks - levels[now].priceTicks) * direction;
      if (order < 0) changes.push([this.#decimalsOf(sent[old++])[0], "0"]);
      else if (order > 0) changes.push(this.#decimalsOf(levels[now++]));
      else if (sent[old++].quantityLots !== levels[now++].quantityLots) {
        changes.push(this.#decimalsOf(levels[now - 1]));
      }
    }
    return changes;
  }

  #checksum(): number {
    const levels = [...this.#bids.slice(0, CHECKSUM_LEVELS), ...this.#asks.slice(0, CHECKSUM_LEVELS)];
    return crc32(levels.map((level) => this.#decimalsOf(level).join(":")).join(","));
  }

  #decimalsOf(level: Level): readonly [string, string] {
    return (level.decimals ??= [
      this.#market.price(level.priceTicks),
      this.#market.quantity(level.quantityLots),
    ]);
  }
}
