import type { ChannelFollower } from "@lockstep/gateway/events/channel-follower";
import { decimalSchema, type FeedChannel, type Fields, TIME_SCHEMA } from "@lockstep/gateway/feed/feed";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { Market } from "../client/market.ts";
import { type DecimalShape, decimalShape } from "./decimal-shape.ts";
import type { Listings } from "./listings.ts";
import { type MarketView, viewChannel, type ViewOutput } from "./market-broadcasts.ts";
import { followMarket, type PartListener } from "./market-follower.ts";

/** Fields of the rules that the snapshot has in another form, that trades move without an event, or that are not a trader's concern. */
const OMITTED = [
  "symbol",
  "baseAssetId",
  "quoteAssetId",
  "lotSize",
  "tickSize",
  "referencePriceTicks",
  "feeAccountId",
];
const NO_AUCTION: Fields = { priceTicks: 0 };
const AUCTIONS: readonly unknown[] = ["openingAuction", "closingAuction", "auction"];

/** The feed's channel `markets`. */
export function marketsChannel(listings: Listings): FeedChannel {
  const { cluster } = listings.setup;
  const { events } = cluster.catalog.channel("exchange.market-rules")!;
  const changed = events.find(({ name }) => name === "MarketRulesChanged")!;
  const rules = decimalShape(changed, OMITTED);
  const auction = {
    type: ["object", "null"],
    description: "result of the auction if it ended now; null outside auctions, and if nothing would trade",
    properties: {
      price: decimalSchema("indicative price"),
      quantity: decimalSchema("quantity that would trade"),
      imbalance: decimalSchema(
        "quantity that would be left at this price: positive to buy, negative to sell",
      ),
    },
  };
  const shape = {
    properties: {
      timeUs: TIME_SCHEMA,
      base: { type: "string", description: "code of the asset that is traded", examples: ["BTC"] },
      quote: { type: "string", description: "code of the asset in which prices are paid", examples: ["USD"] },
      phase: listings.phaseSchema,
      auction,
      ...rules.properties,
    },
    optional: rules.optional,
  };
  return viewChannel(listings, {
    name: "markets",
    doc: "Steps, limits, fees and phase of a market, and the indicative price of its auction.",
    messages: () => ({
      snapshot: { doc: "The market.", ...shape },
      update: { doc: "The whole market but its id and steps, after a change.", ...shape },
    }),
    openView: ({ market }, output) => new StatusView(cluster, market, rules, output),
  });
}

/** Sends every change of phase, however short. */
class StatusView implements MarketView {
  readonly #followers: ChannelFollower[] = [];
  #phase: unknown;
  #rules: Fields | undefined;
  #auction: Fields | undefined;
  #timeUs = 0;
  /** The last message, without its time. */
  #sent: Fields | undefined;

  constructor(
    cluster: GatewayCluster,
    private readonly market: Market,
    private readonly shape: DecimalShape,
    private readonly output: ViewOutput,
  ) {
    const follow = (part: Parameters<typeof followMarket>[2], keep: (state: Fields) => void): void => {
      const listener: PartListener = {
        onState: (state, timeUs) => {
          keep(state);
          this.#publish(timeUs);
        },
        onFailed(problem) {
          // Version 1 has neither auctions nor their query.
          if (part === "auction" && problem.code === "UNSUPPORTED") listener.onState(NO_AUCTION, 0, 0);
          else output.fail(problem);
        },
      };
      this.#followers.push(followMarket(cluster, market.marketId, part, listener));
    };
    follow("auction", (state) => (this.#auction = state));
    follow("rules", (state) => (this.#rules = state));
    follow("phase", ({ phase }) => {
      const isNew = this.#phase !== undefined && this.#phase !== phase;
      this.#phase = phase;
      if (!isNew) return;
      // No event withdraws an indicative price, or gives the first one for orders that were collected before.
      this.#auction &&= NO_AUCTION;
      if (AUCTIONS.includes(phase)) this.#followers[0].start();
    });
  }

  snapshot(): Fields | undefined {
    return this.#sent && { timeUs: this.#timeUs, ...this.#sent };
  }

  close(): void {
    for (const follower of this.#followers) follower.close();
  }

  #publish(timeUs: number): void {
    const { market, shape, output } = this;
    if (this.#phase === undefined || this.#rules === undefined || this.#auction === undefined) return;
    const before = this.#sent;
    this.#sent = {
      base: market.base.code,
      quote: market.quote.code,
      phase: this.#phase,
      auction: AUCTIONS.includes(this.#phase) ? auctionOf(this.#auction, market) : null,
      ...shape.write(this.#rules, market),
    };
    if (JSON.stringify(before) === JSON.stringify(this.#sent)) return;
    this.#timeUs = Math.max(this.#timeUs, timeUs);
    if (before === undefined) output.restart();
    else output.update(this.snapshot()!, true);
  }
}

function auctionOf(state: Fields, market: Market): Fields | null {
  const { priceTicks, quantityLots, surplusLots } = state as Readonly<Record<string, number>>;
  if (priceTicks === 0) return null;
  return {
    price: market.price(priceTicks),
    quantity: market.quantity(quantityLots),
    imbalance: `${surplusLots < 0 ? "-" : ""}${market.quantity(Math.abs(surplusLots))}`,
  };
}
