import { type Broadcast, Broadcasts, type BroadcastState } from "@lockstep/gateway/feed/broadcast";
import {
  type FeedChannel,
  type Fields,
  type MessageShape,
  messageText,
  type StreamAddress,
  type StreamRequest,
} from "@lockstep/gateway/feed/feed";
import type { ProblemBody } from "@lockstep/gateway/problem";
import type { Market } from "../client/market.ts";
import type { Listing, Listings } from "./listings.ts";
import {
  DELISTED_SHAPE,
  delistedMembers,
  MARKET_PROPERTIES,
  marketMembers,
  SymbolFollower,
} from "./symbol-follower.ts";

/** A conflated view of one market, such as its best levels. */
export interface MarketView {
  /** Returns the members of a snapshot as of the last update; undefined while the view loads. */
  snapshot(): Fields | undefined;
  close(): void;
}

/** Where a view reports to. */
export interface ViewOutput {
  /** @param isPrompt true if its readers have asked for each command's update at once */
  update(members: Fields, isPrompt?: boolean): void;
  /** Called when the view has loaded, or has changed in a way that no update tells. */
  restart(): void;
  fail(problem: ProblemBody): void;
}

export interface ViewSubject {
  readonly market: Market;
  /** Position at which the market is known to exist. */
  readonly position: number;
  readonly options: StreamRequest["options"];
}

export interface ViewChannel extends Pick<FeedChannel, "name" | "doc" | "options"> {
  messages(): Readonly<Record<"snapshot" | "update", MessageShape>>;
  openView(subject: ViewSubject, output: ViewOutput): MarketView;
}

/** Makes a conflated channel by symbol. All subscribers with the same symbol and options share one view. */
export function viewChannel(listings: Listings, channel: ViewChannel): FeedChannel {
  const broadcasts = new Broadcasts();
  return {
    ...channel,
    subject: "symbols",
    messages() {
      const { snapshot, update } = channel.messages();
      const properties = { ...MARKET_PROPERTIES, ...snapshot.properties };
      return { snapshot: { ...snapshot, properties }, update, delisted: DELISTED_SHAPE };
    },
    async open({ key, options }) {
      const listing = await listings.locate(key);
      const selecting = Object.entries(options).filter(([name]) => channel.options![name].selectsStream);
      const address = { channel: channel.name, symbol: listing.symbol, ...Object.fromEntries(selecting) };
      const openView = (market: Market, position: number, output: ViewOutput): MarketView =>
        channel.openView({ market, position, options }, output);
      const open = (broadcast: Broadcast): BroadcastState =>
        new SymbolState(listings, listing, address, broadcast, openView);
      return {
        address,
        start: (reader) => broadcasts.join(JSON.stringify([listing.symbol, options]), reader, open),
      };
    },
  };
}

/** The view of whichever market has a symbol. */
class SymbolState implements BroadcastState {
  readonly #follower: SymbolFollower;
  #listing: Listing;
  #view: MarketView | undefined;

  constructor(
    listings: Listings,
    listing: Listing,
    private readonly address: StreamAddress,
    private readonly broadcast: Broadcast,
    private readonly openView: (market: Market, position: number, output: ViewOutput) => MarketView,
  ) {
    this.#listing = listing;
    this.#follower = new SymbolFollower(
      listings,
      (next) => this.#enter(next),
      () => this.#leave(),
    );
    this.#enter(listing);
  }

  snapshotText(): string | undefined {
    const { market } = this.#listing;
    if (market === undefined) return messageText("delisted", this.address, delistedMembers(this.#listing));
    const members = this.#view?.snapshot();
    return members && messageText("snapshot", this.address, { ...marketMembers(market), ...members });
  }

  close(): void {
    this.#follower.close();
    this.#view?.close();
  }

  #leave(): void {
    this.#view?.close();
    this.#view = undefined;
  }

  #enter(listing: Listing): void {
    const { broadcast, address } = this;
    this.#leave();
    this.#listing = listing;
    if (listing.market !== undefined) {
      this.#view = this.openView(listing.market, listing.cursor.position, {
        update: (members, isPrompt = false) =>
          broadcast.update(messageText("update", address, members), !isPrompt),
        restart: () => broadcast.restart(),
        // The follower reports a delisting, also one that a query has seen first.
        fail: (problem) => void (problem.code === "UNKNOWN_MARKET" || broadcast.fail(problem)),
      });
    }
    broadcast.restart();
    this.#follower.follow(listing);
  }
}
