import { compareCursors, laterCursor } from "@lockstep/domain/contract/history/cursor-order";
import type { EventCursor } from "@lockstep/gateway/cluster-port";
import { ChannelReader, type EventConsumer } from "@lockstep/gateway/events/channel-reader";
import type { DecodedEvent } from "@lockstep/gateway/events/decoded-event";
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
import { type Listing, type Listings, unitsOf } from "./listings.ts";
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
  const bustShape = decimalShape(listings.setup.cluster.catalog.channel("exchange.corrections")!.events[0]);
  const messages = new WeakMap<DecodedEvent, TextBytes>();
  const cursor = CURSOR_SCHEMA;
  return {
    name: "trades",
    doc: "Every trade and bust of a symbol, exactly once. Trade ids count up by one in each market.",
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
      bust: {
        doc: "An operator has reversed an earlier trade. Take it off your tape; its id is not used again.",
        properties: { cursor, ...bustShape.properties },
      },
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
        start: (reader) =>
          new TradeStream({ listings, shape, bustShape, messages, address, reader }, beginning),
      };
    },
  };
}

/**
 * Writes a cursor with the market that had the symbol there: `7:…`, or `-7:…` after its delisting. While units can change,
 * it has those too: `7/5x100:…`.
 */
function tradeCursor(listings: Listings, { marketId, market }: Listing, cursor: EventCursor): string {
  const units = market === undefined || listings.hasFixedUnits ? "" : `/${unitsOf(market.terms)}`;
  return `${market === undefined ? -marketId : marketId}${units}:${cursorText([listings.hubOf(marketId)], [cursor])}`;
}

/** @throws Problem or RejectedError */
async function resumed(listings: Listings, name: string, from: string): Promise<Beginning> {
  const [, minus, id, units, rest] = /^(-?)([1-9]\d{0,8})(?:\/(\w+))?:(.*)$/.exec(from) ?? [];
  if (id === undefined) throw invalidCursor(from);
  const marketId = Number(id);
  const [cursor] = readCursor([listings.hubOf(marketId)], rest) ?? [];
  const market = cursor && (await listings.load(marketId));
  const now = await listings.locate(name, market?.symbol === name ? market : undefined);
  const hasSameUnits = market !== undefined && (units === undefined || units === unitsOf(market.terms));
  if (cursor === undefined || (!hasSameUnits && minus === "")) {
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
  readonly bustShape: DecimalShape;
  /** Messages of trades and busts, which all subscribers share. */
  readonly messages: WeakMap<DecodedEvent, TextBytes>;
  readonly address: StreamAddress;
  readonly reader: StreamReader;
}

/**
 * The trades of a symbol for one subscriber: those of each market, to its last, before any of the next.
 *
 * Busts are in another channel of the log, and one cursor must cover both. So a trade waits until all busts before it are
 * known, and a bust until the trades before it are sent.
 */
class TradeStream implements FeedStream, EventConsumer {
  readonly isPrompt = true;
  readonly #options: TradeStreamOptions;
  readonly #follower: SymbolFollower;
  #listing: Listing;
  /** Undefined while the symbol is delisted. */
  #trades: ChannelReader | undefined;
  #busts: ChannelReader | undefined;
  /** Busts that were read and not sent. */
  #dueBusts: DecodedEvent[] = [];
  /** Cursor of the last trade or bust that was sent, or else of the listing. */
  #lastTrade: EventCursor;

  constructor(options: TradeStreamOptions, { listing, isResumed, gap }: Beginning) {
    this.#options = options;
    this.#listing = listing;
    this.#lastTrade = listing.cursor;
    this.#follower = new SymbolFollower(
      options.listings,
      (next, missed) => this.#onChange(next, missed),
      () => this.#hold(),
    );
    if (!isResumed) this.#announce(listing, gap);
    this.#enter(listing);
  }

  get isReady(): boolean {
    return this.#options.reader.isReady;
  }

  /** The market had the symbol at its last trade, and up to the follower's cursor, but perhaps not beyond both. */
  get cursor(): string {
    const listed = laterCursor(this.#follower.reached, this.#lastTrade);
    const complete =
      this.#dueBusts.length > 0 ? [this.#lastTrade] : [this.#trades?.reached, this.#busts?.reached];
    const earliest = complete.reduce<EventCursor>(
      (one, other) => (other === undefined || compareCursors(one, other) < 0 ? one : other),
      listed,
    );
    return tradeCursor(this.#options.listings, this.#listing, earliest);
  }

  flush(): void {
    this.#trades?.read();
    if (this.#dueBusts.length > 0) this.onCaughtUp();
  }

  close(): void {
    this.#follower.close();
    this.#trades?.close();
    this.#busts?.close();
  }

  take(events: RecentEvents, after: EventCursor): EventCursor {
    const { reader } = this.#options;
    const known = this.#busts!.reached;
    let last = after;
    for (const event of events.after(after)) {
      if (compareCursors(event, known) > 0) break;
      this.#sendBusts(event);
      reader.send(this.#messageOf(event));
      last = this.#lastTrade = event;
      if (!reader.isReady) break;
    }
    return last;
  }

  onCaughtUp(): void {
    if (this.isReady && this.#trades !== undefined) this.#sendBusts(this.#trades.reached);
  }

  onGap(isOtherLog: boolean): void {
    this.#follower.skip({ isOtherLog }, this.#listing);
  }

  #hold(): void {
    this.#trades?.hold();
    this.#busts?.hold();
  }

  #onChange(next: Listing, gap: ListingGap | undefined): void {
    const goOn = (): void => {
      this.#announce(next, gap && { ...gap, after: this.cursor });
      this.#enter(next);
    };
    if (gap !== undefined || this.#trades === undefined) goOn();
    else {
      const { position } = next.cursor;
      const afterTrades = (): void => {
        this.#sendBusts(next.cursor);
        goOn();
      };
      this.#busts!.readThrough(position, () => this.#trades!.readThrough(position, afterTrades));
    }
  }

  #sendBusts(upTo: EventCursor): void {
    const due = this.#dueBusts;
    while (due.length > 0 && compareCursors(due[0], upTo) <= 0) {
      this.#options.reader.send(this.#messageOf(due[0]));
      this.#lastTrade = due.shift()!;
    }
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
    const read = (path: string, consumer: EventConsumer): ChannelReader | undefined => {
      if (market === undefined) return undefined;
      const channel = listings.setup.cluster.catalog.channel(path)!;
      const reader = new ChannelReader(listings.hubOf(marketId), channel, String(marketId), consumer);
      reader.hold(cursor);
      return reader;
    };
    this.#trades?.close();
    this.#busts?.close();
    this.#listing = listing;
    this.#lastTrade = cursor;
    this.#dueBusts = [];
    this.#trades = read("exchange.trades", this);
    this.#busts = read("exchange.corrections", {
      isPrompt: true,
      isReady: true,
      take: (events, after) => {
        this.#dueBusts.push(...events.after(after));
        this.onCaughtUp();
        return events.newest!;
      },
      onGap: (isOtherLog) => this.onGap(isOtherLog),
      onCaughtUp: () => this.flush(),
    });
    this.#follower.follow(listing);
    this.#busts?.resume(cursor);
    this.#trades?.resume(cursor);
  }

  #messageOf(event: DecodedEvent): TextBytes {
    const { listings, messages, shape, bustShape, address } = this.#options;
    let message = messages.get(event);
    if (message === undefined) {
      const cursor = tradeCursor(listings, this.#listing, event);
      const [type, ofEvent] = event.event === "trade-busted" ? ["bust", bustShape] : ["update", shape];
      message = sharedText(
        messageText(type, address, { cursor, ...ofEvent.write(event.body, this.#listing.market!) }),
      );
      messages.set(event, message);
    }
    return message;
  }
}
