import { type LockstepClient, type LockstepError, type Market, type Markets } from "@lockstep/trading/client";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { entriesOf } from "../dictionary/dictionary.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { Handler } from "../session/answers.ts";
import { DEPTH_MAX, MarketFeed, snapshotFields } from "./market-feed.ts";
import { followStatus, tellStatus } from "./status-feed.ts";

export interface MarketRequestsOptions {
  readonly client: LockstepClient;
  /** Sends a message that the log does not keep: market data is outdated when a client comes back. */
  readonly send: (type: string, fields: readonly Field[]) => void;
  readonly nowMs: () => number;
  readonly onFailed: (error: Error) => void;
}

/** Values of SubscriptionRequestType. */
const SNAPSHOT = "0";
const UNSUBSCRIBE = "2";
/** Value of SecurityTradingStatus. */
const UNKNOWN_STATUS = "20";
/** Markets whose data a session may follow, those of several requests together. */
const FEEDS_MAX = 29;
/** Statuses that it may follow. Each takes one of a connection's 1,024 streams, and a market's data takes two. */
const STATUSES_MAX = 960;
const SECURITIES_PER_MESSAGE = 100;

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

  constructor(options: MarketRequestsOptions) {
    this.#options = options;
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
    if (this.#countOpen("V") + wanted.length > FEEDS_MAX) {
      return refuse("4", `a session may follow at most ${FEEDS_MAX} markets`);
    }
    const isFull = message.get(Tag.MDUpdateType) === "0";
    const shared = { client, requestId, types, depth, isFull, send, onError: onFailed };
    this.#open.set(
      key,
      wanted.map((market) => new MarketFeed({ ...shared, market })),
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
    const { client, nowMs, onFailed: onError } = this.#options;
    const [requestId, symbol] = [message.get(Tag.SecurityStatusReqID)!, message.get(Tag.Symbol)!];
    const send = (status: string, text: string, more: readonly Field[] = []): void =>
      this.#options.send(MsgType.SecurityStatus, [
        [Tag.SecurityStatusReqID, requestId],
        [Tag.Symbol, symbol],
        [Tag.SecurityTradingStatus, status],
        ...more,
        [Tag.TransactTime, writeTime(nowMs())],
        [Tag.Text, text],
      ]);
    const key = `e ${requestId}`;
    const type = message.get(Tag.SubscriptionRequestType);
    this.#end(key);
    if (type === UNSUBSCRIBE) return;
    const market = all.find((each) => each.symbol === symbol);
    if (market === undefined) return send(UNKNOWN_STATUS, "unknown symbol");
    if (type === SNAPSHOT) return tellStatus({ client, market, send, onError });
    if (this.#countOpen("e") >= STATUSES_MAX) {
      return send(UNKNOWN_STATUS, `a session may follow at most ${STATUSES_MAX} statuses`);
    }
    this.#open.set(key, [followStatus({ client, market, send, onError })]);
  }

  #countOpen(type: string): number {
    return [...this.#open].flatMap(([name, streams]) => (name.startsWith(type) ? streams : [])).length;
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
