import type { EventCursor } from "@lockstep/gateway/cluster-port";
import type { Gap } from "@lockstep/gateway/events/channel-follower";
import { ChannelReader } from "@lockstep/gateway/events/channel-reader";
import type { DecodedEvent } from "@lockstep/gateway/events/decoded-event";
import type { EventHub } from "@lockstep/gateway/events/event-hub";
import { type JsonSchema, type MessageShape, RETRY_MS, TIME_SCHEMA } from "@lockstep/gateway/feed/feed";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import { type Listing, type Listings, unitsOf } from "./listings.ts";

export type ListingGap = Pick<Gap, "isOtherLog">;

/**
 * Called when the symbol is delisted or listed again. It is never called within `follow`, and not again before the next.
 *
 * @param gap set if the changes before this one are not known
 */
export type ListingListener = (listing: Listing, gap?: ListingGap) => void;

/**
 * Follows a symbol from market to market. It reads the listings and delistings from the log, as trades are read, so a client
 * that resumes passes through the same markets as one that stayed.
 */
export class SymbolFollower {
  #listing!: Listing;
  /** The first one reads the log of the listing's market. */
  #readers: ChannelReader[] = [];
  /** Counts the waits, so that the look-ups of an earlier one are ignored. */
  #waitNumber = 0;

  /** @param onSkip called when the listing is in doubt, so that nothing is written in its units until `onChange` */
  constructor(
    private readonly listings: Listings,
    private readonly onChange: ListingListener,
    private readonly onSkip?: () => void,
  ) {}

  /** Cursor up to which the listing has not changed. */
  get reached(): EventCursor {
    return this.#readers.at(0)?.reached ?? this.#listing.cursor;
  }

  /** Waits for the next change after a listing. */
  follow(listing: Listing): void {
    this.close();
    this.#listing = listing;
    const { symbol, marketId, market, cursor } = listing;
    const own = this.listings.hubOf(marketId);
    if (market !== undefined) {
      // Before version 4, a change of the rules may be one of the units.
      const isEnd = ({ event, body }: DecodedEvent): boolean =>
        body["marketId"] === marketId &&
        (event === "market-delisted" || unitsOf(body) !== unitsOf(market.terms));
      const delisted = async (event: DecodedEvent): Promise<Listing> => ({
        ...listing,
        ...placeOf(event, own),
        market: undefined,
        lastTradeId: 0,
      });
      const onEnd = (event: DecodedEvent): void => {
        if (event.event === "market-delisted") this.#lookUp(() => delisted(event), this.onChange);
        else this.skip({ isOtherLog: false });
      };
      this.#watch(own, "exchange.market-rules", isEnd, onEnd).resume(cursor);
      return;
    }
    const isNext = ({ event, body }: DecodedEvent): boolean =>
      event === "market-added" && body["symbol"] === symbol;
    const others = this.listings.hubs.filter((hub) => hub !== own);
    const [first, ...rest] = [own, ...others].map((hub) =>
      this.#watch(hub, "exchange.markets", isNext, (event) => this.#onListed(event, hub)),
    );
    for (const reader of rest) reader.goOn(reader.reached);
    if (others.length > 0) this.#lookInOtherLogs(own);
    first.resume(cursor);
  }

  /** Gives up the changes so far, and reports what the symbol means now. */
  skip(gap: ListingGap, last: Listing = this.#listing): void {
    this.#listing = last;
    this.#pause();
    this.onSkip?.();
    this.#lookUp(
      () => this.listings.locate(last.symbol, last),
      (listing) => this.onChange(listing, gap),
    );
  }

  close(): void {
    this.#waitNumber++;
    for (const reader of this.#readers.splice(0)) reader.close();
  }

  #watch(
    hub: EventHub,
    path: string,
    isWanted: (event: DecodedEvent) => boolean,
    onFound: (event: DecodedEvent) => void,
  ): ChannelReader {
    const reader = new ChannelReader(hub, this.listings.setup.cluster.catalog.channel(path)!, "", {
      isPrompt: true,
      isReady: true,
      take: (events, after) => {
        const found = events.after(after).find(isWanted);
        if (found === undefined) return events.newest!;
        this.#pause();
        onFound(found);
        return after;
      },
      onGap: (isOtherLog) => this.skip({ isOtherLog }),
    });
    this.#readers.push(reader);
    return reader;
  }

  /** Holds the readers, so that `reached` stays before the change. */
  #pause(): void {
    this.#waitNumber++;
    for (const reader of this.#readers) reader.hold();
  }

  #onListed(event: DecodedEvent, hub: EventHub): void {
    const { symbol } = this.#listing;
    const marketId = event.body["marketId"] as number;
    this.#lookUp(
      () => this.listings.load(marketId),
      (market) => {
        if (market === undefined) this.skip({ isOtherLog: false });
        else this.onChange({ symbol, marketId, market, ...placeOf(event, hub), lastTradeId: 0 });
      },
    );
  }

  /** The cursor is of one partition, and the symbol may have passed to another one already. */
  #lookInOtherLogs(own: EventHub): void {
    const last = this.#listing;
    this.#lookUp(
      () => this.listings.locate(last.symbol, last),
      (listing) => {
        if (this.listings.hubOf(listing.marketId) === own || listing.market === undefined) return;
        this.#pause();
        this.onChange(listing, listing.lastTradeId === 0 ? undefined : { isOtherLog: false });
      },
    );
  }

  /** Repeats a look-up until the cluster answers. */
  #lookUp<Found>(find: () => Promise<Found>, onFound: (found: Found) => void): void {
    const waitNumber = this.#waitNumber;
    const { logger } = this.listings.setup;
    const attempt = async (isFirst: boolean): Promise<void> => {
      if (this.#waitNumber !== waitNumber) return;
      let found: Found;
      try {
        found = await find();
      } catch (error) {
        const { code } = toProblem(error, logger);
        if (isFirst) {
          logger.warn({ code, symbol: this.#listing.symbol }, "a stream of the feed waits for its market");
        }
        return void setTimeout(() => void attempt(false), RETRY_MS).unref();
      }
      if (this.#waitNumber === waitNumber) onFound(found);
    };
    void attempt(true);
  }
}

function placeOf(
  { position, step, timeUs }: DecodedEvent,
  hub: EventHub,
): Pick<Listing, "cursor" | "timeUs"> {
  return { cursor: { position, step }, timeUs: timeUs ?? hub.timeUs };
}

const MARKET_ID_SCHEMA: JsonSchema = {
  type: "integer",
  description: "changes when the symbol is listed again",
};

/** Members with which each snapshot of a market begins. */
export function marketMembers(market: NonNullable<Listing["market"]>): Fields {
  return { marketId: market.marketId, priceStep: market.price(1), quantityStep: market.quantity(1) };
}

export const MARKET_PROPERTIES: MessageShape["properties"] = {
  marketId: MARKET_ID_SCHEMA,
  priceStep: { type: "string", description: "every price is a multiple of it" },
  quantityStep: { type: "string", description: "every quantity is a multiple of it" },
};

export function delistedMembers({ marketId, timeUs }: Listing): Fields {
  const detail =
    "The market is delisted and its orders are cancelled. Drop its data. If the symbol is listed again, a snapshot follows, " +
    "possibly with other steps; unsubscribe if you do not want it.";
  return { marketId, timeUs, detail };
}

export const DELISTED_SHAPE: MessageShape = {
  doc: "The market is delisted. The subscription stays, and gets a snapshot if the symbol is listed again.",
  properties: { marketId: MARKET_ID_SCHEMA, timeUs: TIME_SCHEMA, detail: { type: "string" } },
};
