import {
  type exchange,
  type LockstepClient,
  type LockstepError,
  type Market,
  type Markets,
} from "@lockstep/trading/client";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { entriesOf } from "../dictionary/dictionary.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { Handler } from "../session/answers.ts";
import { MarketDirectory } from "./market-directory.ts";
import { MarketFeed, snapshotFields } from "./market-feed.ts";
import { type MarketReader, SymbolWatch } from "./symbol-watch.ts";

export interface MarketRequestsOptions {
  readonly client: LockstepClient;
  /** By default it has one of its own. */
  readonly directory?: MarketDirectory;
  /** Sends a message that the log does not keep: market data is outdated when a client comes back. */
  readonly send: (type: string, fields: readonly Field[]) => void;
  readonly nowMs: () => number;
  readonly onFailed: (error: Error) => void;
}

/** Values of SubscriptionRequestType. */
const SNAPSHOT = "0";
const UNSUBSCRIBE = "2";
/** Price levels of each side that a client gets when it asks for the whole book. */
const DEPTH_MAX = 1_000;
/** Markets that a session may follow, those of several requests together: each takes two of a connection's 64 subscriptions. */
const FEEDS_MAX = 29;
const SECURITIES_PER_MESSAGE = 100;

const TRADING_STATUS: Readonly<Record<exchange.MarketPhase, string>> = {
  open: "17",
  limitOnly: "17",
  postOnly: "17",
  closed: "18",
  halted: "2",
  preOpen: "21",
  openingAuction: "22",
  closingAuction: "22",
  auction: "22",
};

interface Closeable {
  close(): void;
}

/** Answers questions about markets, and sends their changes while a client wants them. */
export class MarketRequests {
  /** Handlers by message type. */
  readonly handlers: Readonly<Record<string, Handler>>;
  readonly #options: MarketRequestsOptions;
  /** Open subscriptions, by type and id of the request. */
  readonly #open = new Map<string, readonly Closeable[]>();
  readonly #directory: MarketDirectory;
  readonly #symbols: SymbolWatch;

  constructor(options: MarketRequestsOptions) {
    this.#options = options;
    this.#directory = options.directory ?? new MarketDirectory(options.client);
    this.#symbols = new SymbolWatch(options.client, this.#directory, options.onFailed);
    this.handlers = {
      [MsgType.MarketDataRequest]: (request, markets) =>
        this.#tellMarketData(request.message, markets).then(() => request.answer()),
      [MsgType.SecurityListRequest]: async (request, markets) =>
        request.answer(() => this.#listSecurities(request.message, markets)),
      [MsgType.SecurityStatusRequest]: (request, markets) =>
        this.#tellStatus(request.message, markets).then(() => request.answer()),
    };
  }

  close(): void {
    for (const each of [...this.#open.values()].flat()) each.close();
    this.#symbols.close();
    if (this.#options.directory === undefined) this.#directory.close();
  }

  async #tellMarketData(message: FixMessage, known: Markets): Promise<void> {
    const { client, send, onFailed } = this.#options;
    const requestId = message.get(Tag.MDReqID)!;
    const refuse = (reason: string, text: string): void =>
      send(MsgType.MarketDataRequestReject, [
        [Tag.MDReqID, requestId],
        [Tag.MDReqRejReason, reason],
        [Tag.Text, text],
      ]);
    const key = `V ${requestId}`;
    const type = message.get(Tag.SubscriptionRequestType);
    if (type === UNSUBSCRIBE) return this.#end(key);
    if (this.#open.has(key)) return refuse("1", `the request ${requestId} is open already`);
    if (Number(message.get(Tag.MarketDepth)) < 0) {
      return refuse("5", "MarketDepth is 0 for the whole book, or more");
    }
    const symbols = new Set(entriesOf(message, Tag.NoRelatedSym).map((entry) => entry.get(Tag.Symbol)!));
    let wanted: Market[];
    try {
      wanted = Array.from(symbols, (symbol) => known.market(symbol));
    } catch (error) {
      return refuse("0", (error as LockstepError).message);
    }
    const types = new Set(entriesOf(message, Tag.NoMDEntryTypes).map((entry) => entry.get(Tag.MDEntryType)!));
    if (!["0", "1", "2"].some((each) => types.has(each))) {
      return refuse("8", "MDEntryType takes 0 (bid), 1 (offer) and 2 (trade)");
    }
    const depth = Math.min(Number(message.get(Tag.MarketDepth)) || DEPTH_MAX, DEPTH_MAX);
    if (type === SNAPSHOT) {
      for (const market of wanted) {
        const { bids, offers } = await client.query("exchange.book", { marketId: market.marketId });
        const sides = { bids: types.has("0") ? bids : [], offers: types.has("1") ? offers : [] };
        const cut = { bids: sides.bids.slice(0, depth), offers: sides.offers.slice(0, depth) };
        send(MsgType.MarketDataSnapshotFullRefresh, snapshotFields(requestId, market, cut));
      }
      return;
    }
    const openCount = [...this.#open].flatMap(([name, feeds]) => (name.startsWith("V ") ? feeds : [])).length;
    if (openCount + wanted.length > FEEDS_MAX) {
      return refuse("4", `a session may follow at most ${FEEDS_MAX} markets`);
    }
    const isFull = message.get(Tag.MDUpdateType) === "0";
    const shared = { client, requestId, types, depth, isFull, send, onError: onFailed };
    this.#open.set(
      key,
      wanted.map((first) =>
        this.#symbols.follow(first, (market, from) => new MarketFeed({ ...shared, market, from })),
      ),
    );
  }

  #listSecurities(message: FixMessage, { all }: Markets): void {
    const { send } = this.#options;
    const symbol = message.get(Tag.Symbol);
    const found = symbol === undefined ? all : all.filter(({ terms }) => terms.symbol === symbol);
    const requestId = message.get(Tag.SecurityReqID)!;
    const head = (result: string, isLast: boolean): Field[] => [
      [Tag.SecurityReqID, requestId],
      [Tag.SecurityResponseID, requestId],
      [Tag.SecurityRequestResult, result],
      [Tag.LastFragment, isLast ? "Y" : "N"],
    ];
    if (!["0", "4"].includes(message.get(Tag.SecurityListRequestType)!)) {
      return send(MsgType.SecurityList, head("1", true));
    }
    if (found.length === 0) return send(MsgType.SecurityList, head("2", true));
    for (let at = 0; at < found.length; at += SECURITIES_PER_MESSAGE) {
      const part = found.slice(at, at + SECURITIES_PER_MESSAGE);
      send(MsgType.SecurityList, [
        ...head("0", at + part.length === found.length),
        [Tag.NoRelatedSym, String(part.length)],
        ...part.flatMap(securityFields),
      ]);
    }
  }

  async #tellStatus(message: FixMessage, { all }: Markets): Promise<void> {
    const { client } = this.#options;
    const requestId = message.get(Tag.SecurityStatusReqID)!;
    const key = `e ${requestId}`;
    const type = message.get(Tag.SubscriptionRequestType);
    this.#end(key);
    if (type === UNSUBSCRIBE) return;
    const market = all.find(({ terms }) => terms.symbol === message.get(Tag.Symbol));
    if (market === undefined) {
      return this.#sendStatus(requestId, message.get(Tag.Symbol)!, "20", "unknown symbol");
    }
    const { marketId } = market;
    const { phase, lastPriceTicks } = await client.query("exchange.market", { marketId });
    const last: Field[] = lastPriceTicks === 0 ? [] : [[Tag.LastPx, market.price(lastPriceTicks)]];
    const { symbol } = market.terms;
    this.#sendStatus(requestId, symbol, TRADING_STATUS[phase], phase, last);
    if (type === SNAPSHOT) return;
    const follow = (each: Market): MarketReader =>
      this.#followPhase(requestId, each, each === market ? phase : undefined);
    this.#open.set(key, [this.#symbols.follow(market, follow)]);
  }

  /** @param toldPhase the phase that the client has of this market */
  #followPhase(
    requestId: string,
    { marketId, symbol }: Market,
    toldPhase: exchange.MarketPhase | undefined,
  ): MarketReader {
    const { client, onFailed } = this.#options;
    let eventCount = 0;
    const tell = (present: exchange.MarketPhase): void => {
      if (present !== toldPhase) this.#sendStatus(requestId, symbol, TRADING_STATUS[present], present);
      toldPhase = present;
    };
    const subscription = client.subscribe(
      { channel: "exchange.markets" },
      {
        // The phase may have changed before the subscription began, or in a gap of its events.
        onImage: () => {
          const count = eventCount;
          const tellUnlessOutdated = (state: exchange.MarketState): void => {
            if (count === eventCount) tell(state.phase);
          };
          const unlessDelisted = (error: LockstepError): void =>
            void (error.code === "UNKNOWN_MARKET" || onFailed(error));
          client.query("exchange.market", { marketId }).then(tellUnlessOutdated, unlessDelisted);
        },
        onEvent: ({ event, body }) => {
          if (event !== "market-phase-changed" || body.marketId !== marketId) return;
          eventCount++;
          toldPhase = undefined;
          tell(body.phase);
        },
        onError: onFailed,
      },
    );
    return {
      onDelisted: () => this.#sendStatus(requestId, symbol, TRADING_STATUS.closed, "delisted"),
      close() {
        eventCount++; // The answer to a query is outdated too.
        subscription.close();
      },
    };
  }

  #sendStatus(id: string, symbol: string, status: string, text: string, more: readonly Field[] = []): void {
    const { send, nowMs } = this.#options;
    send(MsgType.SecurityStatus, [
      [Tag.SecurityStatusReqID, id],
      [Tag.Symbol, symbol],
      [Tag.SecurityTradingStatus, status],
      ...more,
      [Tag.TransactTime, writeTime(nowMs())],
      [Tag.Text, text],
    ]);
  }

  #end(key: string): void {
    for (const each of this.#open.get(key) ?? []) each.close();
    this.#open.delete(key);
  }
}

/** Describes a market. FIX 4.4 has no field for the tick size, so it is a text. */
function securityFields(market: Market): Field[] {
  const { symbol, minimumQuantityLots } = market.terms;
  return [
    [Tag.Symbol, symbol],
    [Tag.Currency, market.quote.code],
    [Tag.RoundLot, market.quantity(1)],
    [Tag.MinTradeVol, market.quantity(minimumQuantityLots)],
    [Tag.Text, `MinPriceIncrement=${market.price(1)}`],
  ];
}
