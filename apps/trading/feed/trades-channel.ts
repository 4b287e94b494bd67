import type { EventCursor } from "@lockstep/gateway/cluster-port";
import { ChannelReader, type EventConsumer } from "@lockstep/gateway/events/channel-reader";
import { compareCursors, type DecodedEvent, laterCursor } from "@lockstep/gateway/events/decoded-event";
import type { RecentEvents } from "@lockstep/gateway/events/recent-events";
import {
  type FeedChannel,
  type FeedStream,
  messageText,
  type StreamAddress,
  type StreamReader,
  TIME_SCHEMA,
} from "@lockstep/gateway/feed/feed";
import {
  CURSOR_SCHEMA,
  cursorText,
  GAP_SHAPE,
  gapText,
  invalidCursor,
  readCursor,
} from "@lockstep/gateway/feed/feed-cursor";
import { sharedText, type TextBytes } from "@lockstep/gateway/websocket/text-frames";
import { type DecimalShape, decimalShape } from "./decimal-shape.ts";
import type { Listing, Listings } from "./listings.ts";
import {
  DELISTED_SHAPE,
  delistedMembers,
  type ListingGap,
  MARKET_PROPERTIES,
  marketMembers,
  SymbolFollower,
} from "./symbol-follower.ts";

/** Where a stream begins. */
interface Beginning {
  readonly listing: Listing;
  /** True if the client has everything up to the listing's cursor. */
  readonly isResumed: boolean;
  /** Set if it asked to resume, and cannot. */
  readonly gap?: ListingGap & { readonly after: string };
}

/** The feed's channel `trades`. */
export function tradesChannel(listings: Listings): FeedChannel {
  const shape = decimalShape(listings.setup.cluster.catalog.channel("exchange.trades")!.events[0]);
  const messages = new WeakMap<DecodedEvent, TextBytes>();
  const cursor = CURSOR_SCHEMA;
  return {
    name: "trades",
    doc: "Every trade of a symbol, exactly once. Trade ids count up by one in each market.",
    subject: "symbols",
    resumes: true,
    messages: () => ({
      snapshot: {
        doc: "The market that has the symbol. All of its later trades follow. A client that resumes gets none.",
        properties: {
          ...MARKET_PROPERTIES,
          cursor,
          timeUs: TIME_SCHEMA,
          lastTradeId: { type: "string", description: 'id of the last trade so far; "0" if there is none' },
        },
      },
      update: { doc: "One trade.", properties: { cursor, ...shape.properties } },
      delisted: { ...DELISTED_SHAPE, properties: { cursor, ...DELISTED_SHAPE.properties } },
      gap: GAP_SHAPE,
    }),
    async open({ key, from }) {
      await listings.checkFixedUnits();
      const beginning =
        from === undefined
          ? { listing: await listings.locate(key), isResumed: false }
          : await resumed(listings, key, from);
      const address = { channel: "trades", symbol: beginning.listing.symbol };
      return {
        address,
        start: (reader) => new TradeStream({ listings, shape, messages, address, reader }, beginning),
      };
    },
  };
}

/** Writes a cursor with the market that had the symbol there: `7:…`, or `-7:…` after its delisting. */
function tradeCursor(listings: Listings, { marketId, market }: Listing, cursor: EventCursor): string {
  return `${market === undefined ? -marketId : marketId}:${cursorText([listings.hubOf(marketId)], [cursor])}`;
}

/** @throws Problem or RejectedError */
async function resumed(listings: Listings, name: string, from: string): Promise<Beginning> {
  const [, minus, id, rest] = /^(-?)([1-9]\d{0,8}):(.*)$/.exec(from) ?? [];
  if (id === undefined) throw invalidCursor(from);
  const marketId = Number(id);
  const [cursor] = readCursor([listings.hubOf(marketId)], rest) ?? [];
  const market = cursor && (await listings.load(marketId));
  const now = await listings.locate(name, market?.symbol === name ? market : undefined);
  if (cursor === undefined || (market === undefined && minus === "")) {
    return { listing: now, isResumed: false, gap: { isOtherLog: cursor === undefined, after: from } };
  }
  if (market !== undefined && market.symbol !== now.symbol) throw invalidCursor(from);
  return {
    listing: { ...now, marketId, market: minus === "" ? market : undefined, cursor },
    isResumed: true,
  };
}

interface TradeStreamOptions {
  readonly listings: Listings;
  readonly shape: DecimalShape;
  /** Messages of trades, which all subscribers share. */
  readonly messages: WeakMap<DecodedEvent, TextBytes>;
  readonly address: StreamAddress;
  readonly reader: StreamReader;
}

/** The trades of a symbol for one subscriber: those of each market, to its last, before any of the next. */
class TradeStream implements FeedStream, EventConsumer {
  readonly isPrompt = true;
  readonly #options: TradeStreamOptions;
  readonly #follower: SymbolFollower;
  #listing: Listing;
  /** Undefined while the symbol is delisted. */
  #trades: ChannelReader | undefined;
  /** Cursor of the last trade that was sent, or else of the listing. */
  #lastTrade: EventCursor;

  constructor(options: TradeStreamOptions, { listing, isResumed, gap }: Beginning) {
    this.#options = options;
    this.#listing = listing;
    this.#lastTrade = listing.cursor;
    this.#follower = new SymbolFollower(options.listings, (next, missed) => this.#onChange(next, missed));
    if (!isResumed) this.#announce(listing, gap);
    this.#enter(listing);
  }

  get isReady(): boolean {
    return this.#options.reader.isReady;
  }

  /** The market had the symbol at its last trade, and up to the follower's cursor, but perhaps not beyond both. */
  get cursor(): string {
    const listed = laterCursor(this.#follower.reached, this.#lastTrade);
    const traded = this.#trades?.reached ?? listed;
    return tradeCursor(
      this.#options.listings,
      this.#listing,
      compareCursors(listed, traded) < 0 ? listed : traded,
    );
  }

  flush(): void {
    this.#trades?.read();
  }

  close(): void {
    this.#follower.close();
    this.#trades?.close();
  }

  take(events: RecentEvents, after: EventCursor): EventCursor {
    const { reader } = this.#options;
    let last = after;
    for (const event of events.after(after)) {
      reader.send(this.#messageOf(event));
      last = this.#lastTrade = event;
      if (!reader.isReady) break;
    }
    return last;
  }

  onGap(isOtherLog: boolean): void {
    this.#follower.skip({ isOtherLog }, this.#listing);
  }

  #onChange(next: Listing, gap: ListingGap | undefined): void {
    const goOn = (): void => {
      this.#announce(next, gap && { ...gap, after: this.cursor });
      this.#enter(next);
    };
    if (gap !== undefined || this.#trades === undefined) goOn();
    else this.#trades.readThrough(next.cursor.position, goOn);
  }

  #announce(listing: Listing, gap: Beginning["gap"]): void {
    const { listings, reader, address } = this.#options;
    const { market, timeUs, lastTradeId } = listing;
    const cursor = tradeCursor(listings, listing, listing.cursor);
    if (gap !== undefined) reader.send(gapText(address, gap, gap.after, cursor));
    if (market === undefined) {
      reader.send(messageText("delisted", address, { cursor, ...delistedMembers(listing) }));
    } else {
      const members = { ...marketMembers(market), cursor, timeUs, lastTradeId: String(lastTradeId) };
      reader.send(messageText("snapshot", address, members));
    }
  }

  #enter(listing: Listing): void {
    const { listings } = this.#options;
    const { marketId, market, cursor } = listing;
    const channel = listings.setup.cluster.catalog.channel("exchange.trades")!;
    this.#trades?.close();
    this.#listing = listing;
    this.#lastTrade = cursor;
    this.#trades = market && new ChannelReader(listings.hubOf(marketId), channel, String(marketId), this);
    this.#trades?.hold(cursor);
    this.#follower.follow(listing);
    this.#trades?.resume(cursor);
  }

  #messageOf(event: DecodedEvent): TextBytes {
    const { listings, messages, shape, address } = this.#options;
    let message = messages.get(event);
    if (message === undefined) {
      const cursor = tradeCursor(listings, this.#listing, event);
      message = sharedText(
        messageText("update", address, { cursor, ...shape.write(event.body, this.#listing.market!) }),
      );
      messages.set(event, message);
    }
    return message;
  }
}
