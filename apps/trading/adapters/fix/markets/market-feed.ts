import {
  type exchange,
  type LockstepClient,
  type Market,
  OrderBook,
  type PriceLevel,
} from "@lockstep/trading/client";
import { writeTime } from "../codec/fix-time.ts";
import type { Field } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import { levelChanges } from "./book-changes.ts";

/** Entry types of market data. */
const BID = "0";
const OFFER = "1";
const TRADE = "2";

export interface FeedOptions {
  readonly client: LockstepClient;
  readonly market: Market;
  /** MDReqID of the request. */
  readonly requestId: string;
  /** Wanted values of MDEntryType. */
  readonly types: ReadonlySet<string>;
  /** Price levels of each side. */
  readonly depth: number;
  /** True to send all levels with each change. */
  readonly isFull: boolean;
  /** Place after which trades are sent; by default the present one. */
  readonly from?: string | undefined;
  readonly send: (type: string, fields: readonly Field[]) => void;
  readonly onError: (error: Error) => void;
}

interface Sides {
  readonly bids: readonly PriceLevel[];
  readonly offers: readonly PriceLevel[];
}

/** Market data of one market for one request: a snapshot, then every change of the wanted levels, and trades. */
export class MarketFeed {
  readonly #options: FeedOptions;
  readonly #close: (() => void)[] = [];
  /** Levels as they were last sent; undefined before the snapshot. */
  #sent: Sides | undefined;

  constructor(options: FeedOptions) {
    const { client, market, types, from, onError } = options;
    this.#options = options;
    const { marketId } = market;
    if (types.has(BID) || types.has(OFFER)) {
      const onChange = (): void => void (book.state === "inSync" && this.#tellBook(book));
      const book: OrderBook = new OrderBook(client, { marketId, onChange, onError });
      book.synced.catch(() => undefined); // `onError` has it.
      this.#close.push(() => book.close());
    }
    if (types.has(TRADE)) {
      const onEvent = ({ body }: { readonly body: exchange.TradeExecuted }): void => this.#tellTrade(body);
      const trades = client.subscribe(
        { channel: "exchange.trades", key: marketId, from },
        { onEvent, onError },
      );
      this.#close.push(() => trades.close());
    }
  }

  close(): void {
    for (const close of this.#close) close();
  }

  onDelisted(): void {
    if (this.#sent !== undefined) this.#tellBook({ bids: [], offers: [] });
  }

  #tellBook(book: Sides): void {
    const { types, depth, isFull } = this.#options;
    const before = this.#sent;
    const after = {
      bids: types.has(BID) ? book.bids.slice(0, depth) : [],
      offers: types.has(OFFER) ? book.offers.slice(0, depth) : [],
    };
    this.#sent = after;
    const entries = [
      ...levelChanges(before?.bids ?? [], after.bids, -1).map((change) => ({ ...change, type: BID })),
      ...levelChanges(before?.offers ?? [], after.offers, 1).map((change) => ({ ...change, type: OFFER })),
    ];
    if (before !== undefined && entries.length === 0) return;
    const { requestId, market, send } = this.#options;
    if (before === undefined || isFull) {
      return send(MsgType.MarketDataSnapshotFullRefresh, snapshotFields(requestId, market, after));
    }
    const fields = entries.map(({ action, type, priceTicks, quantityLots }): Field[] => [
      [Tag.MDUpdateAction, action],
      [Tag.MDEntryType, type],
      [Tag.Symbol, market.terms.symbol],
      [Tag.MDEntryPx, market.price(priceTicks)],
      [Tag.MDEntrySize, market.quantity(quantityLots)],
    ]);
    send(MsgType.MarketDataIncrementalRefresh, [
      [Tag.MDReqID, requestId],
      [Tag.NoMDEntries, String(entries.length)],
      ...fields.flat(),
    ]);
  }

  #tellTrade({ priceTicks, quantityLots, tradeId, timeUs }: exchange.TradeExecuted): void {
    const { requestId, market, send } = this.#options;
    const [date, time] = writeTime(timeUs / 1_000).split("-") as [string, string];
    send(MsgType.MarketDataIncrementalRefresh, [
      [Tag.MDReqID, requestId],
      [Tag.NoMDEntries, "1"],
      [Tag.MDUpdateAction, "0"],
      [Tag.MDEntryType, TRADE],
      [Tag.MDEntryID, tradeId],
      [Tag.Symbol, market.terms.symbol],
      [Tag.MDEntryPx, market.price(priceTicks)],
      [Tag.MDEntrySize, market.quantity(quantityLots)],
      [Tag.MDEntryDate, date],
      [Tag.MDEntryTime, time],
    ]);
  }
}

/** Fields of a snapshot with all wanted levels. */
export function snapshotFields(requestId: string, market: Market, { bids, offers }: Sides): Field[] {
  const entry =
    (type: string) =>
    ({ priceTicks, quantityLots }: PriceLevel): Field[] => [
      [Tag.MDEntryType, type],
      [Tag.MDEntryPx, market.price(priceTicks)],
      [Tag.MDEntrySize, market.quantity(quantityLots)],
    ];
  return [
    [Tag.MDReqID, requestId],
    [Tag.Symbol, market.terms.symbol],
    [Tag.NoMDEntries, String(bids.length + offers.length)],
    ...bids.flatMap(entry(BID)),
    ...offers.flatMap(entry(OFFER)),
  ];
}
