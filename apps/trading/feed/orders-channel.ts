import { WHOLE_TERMS } from "@lockstep/domain/exchange/exchange-versions";
import { evolve, isClosed, type OrderEvent } from "@lockstep/domain/exchange/order-life";
import type { Principal } from "@lockstep/gateway/access/authenticator";
import type { EventCursor } from "@lockstep/gateway/cluster-port";
import {
  ChannelFollower,
  type FollowedLog,
  type FollowerListener,
  type Snapshot,
} from "@lockstep/gateway/events/channel-follower";
import type { DecodedEvent } from "@lockstep/gateway/events/decoded-event";
import type { EventHub } from "@lockstep/gateway/events/event-hub";
import type { RecentEvents } from "@lockstep/gateway/events/recent-events";
import {
  type FeedChannel,
  type FeedStream,
  type Fields,
  RETRY_MS,
  type StreamAddress,
  type StreamReader,
  TIME_SCHEMA,
} from "@lockstep/gateway/feed/feed";
import {
  CURSOR_SCHEMA,
  cursorText,
  GAP_SHAPE,
  gapText,
  readCursor,
} from "@lockstep/gateway/feed/feed-cursor";
import { Problem, type ProblemBody } from "@lockstep/gateway/problem";
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import { channelOf, followedLogs } from "@lockstep/gateway/websocket/channel-snapshot";
import type { Listings } from "./listings.ts";
import { type FollowedOrder, OrderMessages } from "./order-messages.ts";
import { completedBust, lacksOrder } from "./forgotten-orders.ts";

/** The feed's channel `orders`. */
export function ordersChannel(listings: Listings): FeedChannel {
  const { cluster } = listings.setup;
  const messages = new OrderMessages(cluster.catalog);
  const common = { cursor: CURSOR_SCHEMA, timeUs: TIME_SCHEMA };
  return {
    name: "orders",
    doc: "Every event of an account's orders, exactly once.",
    subject: "accountId",
    resumes: true,
    messages: () => ({
      snapshot: {
        doc: "The open orders. They replace yours, and all later events follow. A client that resumes gets none.",
        properties: { ...common, orders: { type: "array", items: messages.openOrderSchema } },
      },
      update: {
        ...messages.updateShape,
        doc: "One event. Merge `order` into your copy, and drop that when it is filled, cancelled or expired.",
        properties: { ...common, ...messages.updateShape.properties },
      },
      gap: GAP_SHAPE,
    }),
    async open({ key, from, principal }) {
      await listings.checkFixedUnits();
      // An account's earlier events would get wrong decimals.
      // @before exchange 4
      if (!listings.hasFixedUnits) {
        throw new Problem(
          "UNKNOWN_CHANNEL",
          "This channel needs version 4 of the exchange or a later one; activate it.",
        );
      }
      const address = { channel: "orders", accountId: Number(key) };
      const channel = channelOf(cluster.catalog, { channel: "exchange.orders", key }, principal!);
      await cluster.query(principal, "accounts.account", { accountId: address.accountId });
      const logs = followedLogs(cluster, channel, key, principal!);
      const hubs = logs.map(({ hub }) => hub);
      const cursors = from === undefined ? undefined : readCursor(hubs, from);
      return {
        address,
        start(reader) {
          const follow = (stream: OrderStream): ChannelFollower =>
            new ChannelFollower(
              logs.map((log) => withMarkets(log, listings)),
              channel,
              key,
              stream,
            );
          const stream = new OrderStream({ listings, messages, address, reader, hubs, principal }, follow);
          stream.start(from, cursors);
          return stream;
        },
      };
    },
  };
}

const ordersIn = (body: Fields): readonly Fields[] => body["orders"] as readonly Fields[];

/** Loads the markets of a snapshot's orders before it counts as fetched. */
function withMarkets({ hub, fetchSnapshot }: FollowedLog, listings: Listings): FollowedLog {
  const loadAll = async (body: Fields): Promise<void> => {
    for (const marketId of new Set(ordersIn(body).map((order) => order["marketId"] as number))) {
      // The next snapshot has no orders of a market that was delisted meanwhile.
      if ((await listings.load(marketId)) === undefined) {
        throw new Problem("OVERLOADED", "A market was just delisted.");
      }
    }
  };
  return {
    hub,
    fetchSnapshot(channel, key, minPosition, onSnapshot, onProblem) {
      const onBody = (body: Fields, position: number): void =>
        void loadAll(body).then(
          () => onSnapshot(body, position),
          (error: unknown) => onProblem(toProblem(error, listings.setup.logger)),
        );
      fetchSnapshot(channel, key, minPosition, onBody, onProblem);
    },
  };
}

interface OrderStreamOptions {
  readonly listings: Listings;
  readonly messages: OrderMessages;
  readonly address: StreamAddress;
  readonly reader: StreamReader;
  readonly hubs: readonly EventHub[];
  readonly principal: Principal | undefined;
}

/** The order events of an account for one subscriber. */
class OrderStream implements FeedStream, FollowerListener {
  readonly isPrompt = true;
  readonly retryMs: number = RETRY_MS;
  readonly #options: OrderStreamOptions;
  readonly #follower: ChannelFollower;
  /** Last cursor that the client has; undefined before its first snapshot. */
  #lastCursor: string | undefined;
  /** False until the follower's cursors are those of the client. */
  #isFollowing = false;
  #isLoading = false;
  #isClosed = false;
  /** Open orders by id, as far as their messages may depend on earlier events. */
  readonly #orders = new Map<unknown, FollowedOrder>();
  /** The bust that is sent next, once its order was looked up. */
  #bust: DecodedEvent | undefined;

  constructor(options: OrderStreamOptions, follow: (stream: OrderStream) => ChannelFollower) {
    this.#options = options;
    this.#follower = follow(this);
  }

  get isReady(): boolean {
    return !this.#isLoading && this.#options.reader.isReady;
  }

  get cursor(): string | undefined {
    if (this.#isFollowing && !this.#follower.hasGap) {
      this.#lastCursor = cursorText(this.#options.hubs, this.#follower.reached);
    }
    return this.#lastCursor;
  }

  /** @param cursors those of `from`; undefined if it is of other logs */
  start(from: string | undefined, cursors: readonly EventCursor[] | undefined): void {
    this.#lastCursor = from;
    this.#isFollowing = cursors !== undefined;
    if (cursors !== undefined) this.#follower.resume(cursors);
    else if (from === undefined) this.#follower.start();
    else this.#follower.skip(true);
  }

  flush(): void {
    this.#follower.read();
  }

  close(): void {
    this.#isClosed = true;
    this.#follower.close();
  }

  onSnapshot({ bodies, cursors, gap }: Snapshot): void {
    const { listings, messages, address, reader, hubs } = this.#options;
    const cursor = cursorText(hubs, cursors);
    if (gap !== undefined) reader.send(gapText(address, gap, this.#lastCursor!, cursor));
    const open = bodies.flatMap(ordersIn);
    this.#orders.clear();
    for (const order of open) this.#orders.set(order["orderId"], order as FollowedOrder);
    const orders = open.map((order) =>
      messages.openOrder(order, listings.known(order["marketId"] as number)!),
    );
    this.#send("snapshot", cursor, hubs[0].timeUs, `"orders":[${orders.join(",")}]`);
    this.#lastCursor = cursor;
    this.#isFollowing = true;
  }

  take(events: RecentEvents, after: EventCursor, log: number): EventCursor {
    const { listings, messages, reader, hubs } = this.#options;
    const cursors = [...this.#follower.reached];
    let last = after;
    for (const event of events.after(after)) {
      const { body, timeUs = hubs[log].timeUs } = event;
      const market = listings.known(body["marketId"] as number);
      if (market === undefined) {
        void this.#load(body["marketId"] as number);
        break;
      }
      const told = lacksOrder(event) ? this.#completed(event) : event;
      if (told === undefined) break;
      const before = this.#orders.get(body["orderId"]);
      const order = this.#follow(before, told);
      last = cursors[log] = event;
      const cursor = (this.#lastCursor = cursorText(hubs, cursors));
      this.#send("update", cursor, timeUs, messages.update(told as OrderEvent, before, order, market));
      if (!reader.isReady) break;
    }
    return last;
  }

  onFailed(problem: ProblemBody): void {
    this.#options.reader.fail(problem);
  }

  /** A new order is followed if it waits, and so can lose a term, or if its fills will lack their running amount. */
  #follow(before: FollowedOrder | undefined, event: DecodedEvent): FollowedOrder | undefined {
    const { orderId, status } = event.body;
    if (before === undefined && status !== "waiting" && event.version >= WHOLE_TERMS) return undefined;
    const order = evolve(before, event as OrderEvent);
    if (order === undefined || isClosed(order)) this.#orders.delete(orderId);
    else this.#orders.set(orderId, order);
    return order;
  }

  /** @param members as JSON */
  #send(type: string, cursor: string, timeUs: number, members: string): void {
    const { address, reader } = this.#options;
    const stream = `"channel":"${address.channel}","accountId":${address["accountId"]}`;
    reader.send(`{"type":"${type}",${stream},"cursor":"${cursor}","timeUs":${timeUs},${members}}`);
  }

  /** @returns undefined while the order of the bust is being looked up */
  #completed(bust: DecodedEvent): DecodedEvent | undefined {
    const { listings, principal } = this.#options;
    if (this.#bust?.place === bust.place) return this.#bust;
    void this.#waitFor("an order's state", async () => {
      this.#bust = await completedBust(listings.setup, principal, bust);
    });
    return undefined;
  }

  #load(marketId: number): Promise<void> {
    return this.#waitFor("its market", async () => {
      const market = await this.#options.listings.load(marketId);
      if (market === undefined && !this.#isClosed) this.#follower.skip();
    });
  }

  /** Holds the events back during a look-up. After a failure, the next read repeats it. */
  async #waitFor(what: string, load: () => Promise<void>): Promise<void> {
    const { logger } = this.#options.listings.setup;
    this.#isLoading = true;
    try {
      await load();
    } catch (error) {
      const { code } = toProblem(error, logger);
      logger.warn({ code, ...this.#options.address }, `a stream of the feed waits for ${what}`);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS).unref());
    }
    this.#isLoading = false;
    this.#follower.read();
  }
}
