import type { FeedChannel, FeedSetup } from "@lockstep/gateway/feed/feed";
import { bookChannel } from "./book-channel.ts";
import { Listings } from "./listings.ts";
import { marketsChannel } from "./markets-channel.ts";
import { ordersChannel } from "./orders-channel.ts";
import { statisticsChannels } from "./statistics-channels.ts";
import { tradesChannel } from "./trades-channel.ts";

/** The exchange's channels of the feed. */
export function tradingFeed(setup: FeedSetup): FeedChannel[] {
  const listings = new Listings(setup);
  return [
    bookChannel(listings),
    tradesChannel(listings),
    ...statisticsChannels(listings),
    marketsChannel(listings),
    ordersChannel(listings),
  ];
}
