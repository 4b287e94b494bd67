import { isDeepStrictEqual } from "node:util";
import { access, accounts } from "@lockstep/host/features";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { checkView } from "@lockstep/test-kit/system/checkers/views";
import type { Key, SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import { trading } from "../../feature.ts";
import { AsyncApiCheck } from "../asyncapi-check.ts";
import { BusyMarket } from "../busy-market.ts";
import { BookCopy, type FeedMessage, FeedReader, termsOf } from "../feed-reader.ts";

const WHOLE_STATES = "a subscriber sees only states between two commands";
const EXACTLY_ONCE = "a subscriber gets each event once, or is told what it missed";
const NO_SNAPSHOT = "one update during a full socket costs no snapshot";
const DOCUMENTED = "every message fits the AsyncAPI document";
const SYMBOL = "ONYX-CLP";

/**
 * Bots read the feed while they stall, reconnect and resume, and while their symbol passes from market to market. One operator
 * sends all commands, one at a time, and records the state after each.
 */
export const feedScenario: Actor = defineActor({
  name: "feed",
  features: [accounts, trading, access],
  needsFiles: true,
  mustSee: ["feed: states compared", "feed: trades compared", "feed: fills compared", "feed: resumes"],
  async act(stage) {
    const cluster = await stage.start();
    const { world, operator } = cluster;
    const ownerIds = [1, 2, 3].map(() => cluster.newPrincipalId());
    const market = await BusyMarket.open(operator, world.newRandom(), ownerIds, SYMBOL);
    const record = new Recorder(cluster, market);
    await record.note();
    // Making the document takes as long as the rest of a run, so runs with other actors do without.
    const api = world.features.length === 2 ? await documentOf(cluster) : undefined;
    const bots: Bot[] = [];
    for (const [at, accountId] of market.accountIds.entries()) {
      bots.push(new Bot(cluster, await cluster.addUser(ownerIds[at]!, ["trader"]), accountId, api));
    }
    await checkView({
      name: "the first snapshots",
      kept: () => bots.every(({ isReady }) => isReady),
      fresh: async () => true,
    });

    const random = world.newRandom();
    // More events than a gateway keeps for a reader that is behind. They take long to simulate, so only some runs without other actors have them.
    let burstCount = random.chance(0.3) && world.features.length === 2 ? 1 : 0;
    const act = async (): Promise<void> => {
      await world.sleep(random.exponential(100));
      if (random.chance(0.04)) await market.relist(() => record.note());
      else if (random.chance(0.2)) await market.quote();
      else if (random.chance(0.1) && burstCount-- > 0) {
        const stalls = bots.map(({ reader }) => reader.stall(2_000));
        await market.sweep(6_000, () => record.note());
        await Promise.all(stalls);
        world.count("feed: bursts");
      } else await market.act();
      await record.note();
    };
    const disturbers = bots.map(({ reader }) => {
      const own = world.newRandom();
      return async (): Promise<void> => {
        await world.sleep(own.exponential(2_000));
        await (own.chance(0.5)
          ? reader.stall(own.exponential(1_000))
          : reader.disconnect(own.exponential(1_500)));
      };
    });
    await stage.trouble({ seconds: 12, users: [act, ...disturbers] });

    for (const bot of bots) {
      await bot.awaitLastTrade(market);
      await record.judgeTrades(bot.trades);
      await bot.settle(market);
      await record.judgeBusts(bot);
      // Other actors' work can make a gateway load its book again.
      if (bot === bots.at(-1) && world.features.length === 2) {
        await bot.missOneUpdate(market, () => record.note());
        await resumeTogether(cluster, bot);
      }
      bot.reader.close();
      await record.judge(bot);
      world.count("feed: resumes", bot.reader.resumeCount);
    }
  },
});

async function documentOf({ urls }: SystemCluster): Promise<AsyncApiCheck> {
  const answer = await fetch(`${urls[0]}/docs/asyncapi.json?service=exchange`);
  return new AsyncApiCheck((await answer.json()) as FeedMessage);
}

/** Clients resume at one node at once, the latest cursor first, so that they share scans that begin elsewhere. */
async function resumeTogether({ world, urls }: SystemCluster, { trades, key }: Bot): Promise<void> {
  const random = world.newRandom();
  const url = random.pick(urls);
  const textsOf = (messages: readonly FeedMessage[]): string[] =>
    messages.flatMap(({ type, cursor }) => (type === "update" ? cursor : []));
  const first = Math.max(trades.findLastIndex(({ type }) => type === "gap") + 1, trades.length - 200);
  const starts = Array.from({ length: 8 }, () => first + random.below(trades.length - first));
  const clients = starts
    .toSorted((one, other) => other - one)
    .map((at) => {
      const heard: FeedMessage[] = [];
      const subscriptions = [{ channel: "trades", symbols: [SYMBOL], from: trades[at]!["cursor"] }];
      const reader = new FeedReader({
        urls: [url],
        random,
        key,
        subscriptions,
        onMessage: (each) => heard.push(each),
      });
      return { reader, heard, expected: textsOf(trades.slice(at + 1)) };
    });
  for (const { reader, heard, expected } of clients) {
    const hasGap = (): boolean => heard.some(({ type }) => type === "gap");
    for (let seconds = 0; seconds < 60 && !hasGap() && textsOf(heard).length < expected.length; seconds++) {
      await world.sleep(1_000);
    }
    reader.close();
    if (hasGap()) continue;
    world.check(
      EXACTLY_ONCE,
      isDeepStrictEqual(textsOf(heard).slice(0, expected.length), expected),
      () =>
        `a client that resumed beside others got ${textsOf(heard).length} trades, or others than its ${expected.length}`,
    );
    world.count("feed: joint resumes");
  }
}

/** A reader with its copies, and a list of all that it saw. */
class Bot {
  readonly reader: FeedReader;
  readonly depth: number;
  readonly book = new BookCopy();
  /** Messages of the channels in which each one counts. */
  readonly trades: FeedMessage[] = [];
  /** Market and id of each trade that was withdrawn. */
  readonly busts: string[] = [];
  readonly orderMessages: FeedMessage[] = [];
  readonly books: { readonly marketId: number; readonly sequence: number; readonly levels: Levels }[] = [];
  readonly balanceTexts = new Set<string>();
  readonly #orders = new Map<string, FeedMessage>();
  readonly #balances = new Map<number, FeedMessage>();
  #marketId = 0;
  #bookSnapshotCount = 0;

  constructor(
    private readonly cluster: SystemCluster,
    readonly key: Key,
    readonly accountId: number,
    api: AsyncApiCheck | undefined,
  ) {
    const random = cluster.world.newRandom();
    const symbols = [SYMBOL];
    this.depth = random.pick([1, 5, 100]);
    this.reader = new FeedReader({
      urls: cluster.urls,
      random,
      key,
      subscriptions: [
        { channel: "book", symbols, depth: this.depth, intervalMs: random.pick([0, 0, 100]) },
        { channel: "trades", symbols },
        { channel: "orders", accountId },
        { channel: "balances", accountId },
      ],
      onMessage: (message) => message["type"] === "subscribed" || this.#hear(message),
      onAnyMessage(message) {
        const names = api?.matchesOf(message);
        const describe = (): string => api!.faultIn(message)!;
        cluster.world.check(DOCUMENTED, names === undefined || names.length === 1, describe);
      },
    });
  }

  get isReady(): boolean {
    return this.trades.length > 0 && this.orderMessages.length > 0;
  }

  /** Waits a minute at most. */
  async awaitLastTrade({ marketId }: BusyMarket): Promise<void> {
    const { operator, world } = this.cluster;
    const { tradeCount } = await operator.query("exchange.market", { marketId });
    for (let seconds = 0; seconds < 60; seconds++) {
      const last = this.trades.at(-1)!;
      const listed = this.trades.findLast((each) => each["marketId"] !== undefined)!;
      if (
        listed["marketId"] === marketId &&
        Number(last["tradeId"] ?? last["lastTradeId"]) === Number(tradeCount)
      ) {
        return;
      }
      await world.sleep(1_000);
    }
  }

  /** Lets a quote change the book while its socket is full. */
  async missOneUpdate(market: BusyMarket, afterQuote: () => Promise<void>): Promise<void> {
    const { world } = this.cluster;
    const before = this.#bookSnapshotCount;
    const hasStayed = await this.reader.withFullSocket(() => market.quote().then(afterQuote));
    if (!hasStayed) return;
    world.check(NO_SNAPSHOT, this.#bookSnapshotCount === before, () => "a bot got its whole book again");
    world.count("feed: full sockets");
  }

  /** Waits until its copies equal fresh queries. */
  async settle({ marketId }: BusyMarket): Promise<void> {
    const { accountId, cluster, depth } = this;
    const ask = (path: string, fields: object): Promise<FeedMessage> =>
      cluster.operator.query(path, { ...fields, decimals: true });
    const shown = (orders: readonly FeedMessage[]): unknown[] =>
      orders
        .toSorted((one, other) => Number(one["orderId"]) - Number(other["orderId"]))
        // The last release's events lack the visible quantity.
        .map((order) => termsOf(cluster.world.isUpgrade ? { ...order, visibleQuantity: undefined } : order));
    const views = {
      book: [
        () => [this.#marketId, this.book.bids, this.book.asks],
        async () => [marketId, ...levelsOf(await ask("exchange.book", { marketId }), depth)],
      ],
      balances: [
        () => this.#balanceText(),
        async () => balanceTextOf(await ask("accounts.balances", { accountId })),
      ],
      orders: [() => shown([...this.#orders.values()]), async () => shown(await this.#snapshotOrders())],
    } as const;
    for (const [name, [kept, fresh]] of Object.entries(views)) {
      await checkView({ name: `the feed's ${name} of account ${accountId}`, kept, fresh }, 60_000);
    }
  }

  #snapshotOrders(): Promise<FeedMessage[]> {
    const { urls, world } = this.cluster;
    return new Promise((resolve) => {
      const reader: FeedReader = new FeedReader({
        urls,
        random: world.newRandom(),
        key: this.key,
        subscriptions: [{ channel: "orders", accountId: this.accountId }],
        onMessage({ type, orders }) {
          if (type !== "snapshot") return;
          reader.close();
          resolve(orders);
        },
      });
    });
  }

  #hear(message: FeedMessage): void {
    const { type, channel } = message;
    if (type === "bust") {
      this.busts.push(
        `${this.trades.findLast((each) => "marketId" in each)!["marketId"]} ${message["tradeId"]}`,
      );
    } else if (channel === "trades") this.trades.push(message);
    else if (channel === "orders") this.#hearOrders(message);
    else if (channel === "balances") {
      if (type === "snapshot") this.#balances.clear();
      for (const row of message["balances"]) this.#balances.set(row.assetId, row);
      this.balanceTexts.add(this.#balanceText());
    } else if (type !== "delisted") {
      const { book } = this;
      if (type === "snapshot") this.#bookSnapshotCount++;
      this.#marketId = message["marketId"] ?? this.#marketId;
      this.cluster.world.check(
        WHOLE_STATES,
        book.apply(message),
        () => `a copy does not match ${JSON.stringify(message)}`,
      );
      this.books.push({ marketId: this.#marketId, sequence: book.sequence, levels: [book.bids, book.asks] });
    }
  }

  #hearOrders(message: FeedMessage): void {
    this.orderMessages.push(message);
    const { type, order, orders = [] } = message;
    if (type === "snapshot") this.#orders.clear();
    for (const each of type === "update" ? [order] : orders) {
      if (each.status === undefined) continue; // A bust leaves the order as it is.
      if (["open", "waiting", "partlyFilled"].includes(each.status)) {
        this.#orders.set(each.orderId, { ...this.#orders.get(each.orderId), ...each });
      } else this.#orders.delete(each.orderId);
    }
  }

  #balanceText(): string {
    return balanceText([...this.#balances.values()].map(({ assetId, free, held }) => [assetId, free, held]));
  }
}

type Levels = readonly (readonly (readonly string[])[])[];

function levelsOf({ bids, offers }: FeedMessage, depth: number): Levels {
  return [bids, offers].map((side: FeedMessage[]) =>
    side.slice(0, depth).map(({ price, quantity }) => [price, quantity]),
  );
}

const balanceText = (rows: readonly unknown[][]): string => rows.map(String).toSorted().join(" ");

const balanceTextOf = ({ balances }: FeedMessage): string =>
  balanceText(balances.map((row: FeedMessage) => [row["assetId"], row["freeDecimal"], row["heldDecimal"]]));

/** The states between the operator's commands, against which bots are judged. */
class Recorder {
  /** Books by market and sequence. */
  readonly #books = new Map<string, FeedMessage>();
  readonly #balanceTexts = new Set<string>();
  readonly #marketIds = new Set<number>();

  constructor(
    private readonly cluster: SystemCluster,
    private readonly market: BusyMarket,
  ) {}

  async note(): Promise<void> {
    const { operator } = this.cluster;
    const { marketId, accountIds, isListed } = this.market;
    this.#marketIds.add(marketId);
    if (isListed) {
      const book = await operator.query("exchange.book", { marketId, decimals: true });
      this.#books.set(`${marketId} ${book.sequence}`, book);
    }
    for (const accountId of accountIds) {
      const balances = await operator.query("accounts.balances", { accountId, decimals: true });
      this.#balanceTexts.add(`${accountId} ${balanceTextOf(balances)}`);
    }
  }

  async judge(bot: Bot): Promise<void> {
    const { world } = this.cluster;
    for (const { marketId, sequence, levels } of bot.books) {
      const book = this.#books.get(`${marketId} ${sequence}`);
      // A delisting empties the book, and no query can see that any more.
      const isRight =
        book === undefined
          ? marketId !== this.market.marketId && levels.flat().length === 0
          : isDeepStrictEqual(levels, levelsOf(book, bot.depth));
      world.check(
        WHOLE_STATES,
        isRight,
        () => `market ${marketId} never had ${JSON.stringify(levels)} at ${sequence}`,
      );
    }
    for (const text of bot.balanceTexts) {
      world.check(
        WHOLE_STATES,
        this.#balanceTexts.has(`${bot.accountId} ${text}`),
        () => `account ${bot.accountId} never had ${text}`,
      );
    }
    world.count("feed: states compared", bot.books.length + bot.balanceTexts.size);
    await this.#judgeFills(bot);
  }

  /** Up to each gap, the bot must have had every market from its first trade to its last. */
  async judgeTrades(messages: readonly FeedMessage[]): Promise<void> {
    const { world } = this.cluster;
    const expected: string[] = [];
    for (const marketId of this.#marketIds) {
      const trades = await this.#allRows("exchange.trades", "trades", { marketId, decimals: true });
      if (trades === undefined) return;
      if (expected.length > 0) {
        expected.push(`delisted ${expected.findLast((each) => each.startsWith("listed"))!.slice(7)}`);
      }
      expected.push(
        `listed ${marketId}`,
        ...trades.map(({ tradeId, price, quantity }) => `${marketId} ${tradeId} ${price} ${quantity}`),
      );
    }
    let [at, marketId, isAfterGap] = [0, 0, false];
    for (const { type, tradeId, price, quantity, lastTradeId, ...rest } of messages) {
      marketId = rest["marketId"] ?? marketId;
      const seen =
        type === "update"
          ? `${marketId} ${tradeId} ${price} ${quantity}`
          : `${type === "snapshot" ? "listed" : type} ${marketId}`;
      if (type === "gap") world.count("feed: gaps");
      else if (isAfterGap) at = expected.indexOf(seen) + 1 + Number(lastTradeId ?? 0);
      else {
        world.check(
          EXACTLY_ONCE,
          expected[at++] === seen,
          () => `a bot got "${seen}" in place of "${expected[at - 1]}"`,
        );
      }
      isAfterGap = type === "gap";
    }
    world.check(EXACTLY_ONCE, at === expected.length, () => `a bot never got "${expected[at]}"`);
    world.count("feed: trades compared", at);
  }

  /** Without a gap, the bot must have been told of each bust once. */
  async judgeBusts({ busts, trades }: Bot): Promise<void> {
    if (trades.some(({ type }) => type === "gap")) return;
    const expected: string[] = [];
    for (const marketId of this.#marketIds) {
      const rows = await this.#allRows("exchange.trades", "trades", { marketId });
      if (rows === undefined) return;
      expected.push(
        ...rows.flatMap(({ tradeId, bustedAtUs }) => (bustedAtUs ? `${marketId} ${tradeId}` : [])),
      );
    }
    await checkView({
      name: "the feed's busts",
      kept: () => busts.toSorted(),
      fresh: async () => expected.toSorted(),
    });
    this.cluster.world.count("feed: busts compared", expected.length);
  }

  /** The bot must have had exactly the fills outside of its gaps. */
  async #judgeFills({ accountId, orderMessages }: Bot): Promise<void> {
    const { world } = this.cluster;
    const fills = await this.#allRows("exchange.fills", "fills", { accountId });
    if (fills === undefined) return;
    const positionOf = (cursor: string): number => Number(cursor.split(".")[1]);
    const gaps = orderMessages.filter(({ type }) => type === "gap");
    const isOutside = (position: number): boolean =>
      !gaps.some(({ after, upTo }) => position >= positionOf(after) && position <= positionOf(upTo));
    const expected = fills
      .filter(({ position }) => isOutside(position))
      .map(({ orderId, tradeId }) => `${orderId} ${tradeId}`);
    const seen = orderMessages
      .filter(({ event, cursor }) => event === "order-filled" && isOutside(positionOf(cursor)))
      .map(({ order, fill }) => `${order.orderId} ${fill.tradeId}`);
    world.check(
      EXACTLY_ONCE,
      isDeepStrictEqual(seen, expected),
      () => `account ${accountId} got ${seen.length} fills, or others than its ${expected.length}`,
    );
    const cursors = orderMessages.flatMap(({ type, cursor }) => (type === "update" ? cursor : []));
    world.check(
      EXACTLY_ONCE,
      new Set(cursors).size === cursors.length,
      () => `account ${accountId} got an event twice`,
    );
    world.count("feed: fills compared", seen.length);
    world.count("feed: gaps", gaps.length);
  }

  /** Reads a list of the history, oldest first. @returns undefined if the node that answers lacks its beginning */
  async #allRows(path: string, list: string, fields: object): Promise<FeedMessage[] | undefined> {
    const rows: FeedMessage[] = [];
    let cursor: string | undefined;
    do {
      const page = await this.cluster.operator.query(path, { ...fields, pageSize: 1_000, cursor });
      if (page.completeSinceUs !== undefined) return undefined;
      rows.push(...page[list]);
      cursor = page.cursor;
    } while (cursor !== undefined);
    return rows.reverse();
  }
}
