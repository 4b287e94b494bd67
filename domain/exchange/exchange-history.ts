import { accountsContract } from "../accounts/accounts-contract.ts";
import { decoders as accountsDecoders } from "../accounts/accounts-messages.ts";
import type { Context } from "../contract/context.ts";
import { findPlace } from "../contract/values/find-place.ts";
import { limitOf, PAGE_ROWS_MAX, readPage, tellGap } from "../contract/history-page.ts";
import {
  answerFor,
  type ChannelEvents,
  type EventCursor,
  type Guard,
  type History,
  type KeptEvent,
  on,
  type OpenProjection,
  type Projection,
  ProjectionHandlers,
} from "../contract/projection.ts";
import { protocol } from "../contract/protocol.ts";
import { DAY_US, MINUTE_US, steadyClock, type WallClock } from "../contract/values/wall-clock.ts";
import { findClosedOrder, readClosedOrders } from "./history/closed-order-rows.ts";
import { exchangeContract } from "./exchange-contract.ts";
import { exchangeHistoryContract } from "./exchange-history-contract.ts";
import {
  type Decoder as ExchangeHistoryDecoder,
  encoders as exchangeHistoryEncoders,
  exchangeHistoryCodecs,
  type ExchangeHistoryHandlers,
  exchangeHistoryService,
  type Message as ExchangeHistoryMessage,
  RejectionCode,
} from "./exchange-history-messages.ts";
import {
  type Decoder,
  decoders,
  encoders,
  type Message,
  RejectionCode as ExchangeRejectionCode,
  SelfTradePrevention,
} from "./exchange-messages.ts";
import { ExchangeRows } from "./history/exchange-rows.ts";
import { onFill } from "./history/fill.ts";
import { answerOrderTerms, answerPreventedTrades } from "./history/order-change-rows.ts";
import { Kind, OrderIndex } from "./history/order-index.ts";
import { readPlacedOrders } from "./history/placed-order-rows.ts";
import { PresentUnits } from "./history/present-units.ts";

/** Allows only an account's owner and operators to ask. */
const OWNER: Guard = { query: "accounts.Account", field: "accountId" };

/** Trades, fills, candles and tickers, made from the events of the exchange. */
export const exchangeHistory: Projection = {
  name: "exchange-history",
  version: 5,
  protocol: protocol(exchangeHistoryContract, exchangeHistoryCodecs),
  // The service remembers only some of the closed orders.
  remembers: [{ query: "exchange.Order", rejection: ExchangeRejectionCode.UnknownOrder }],
  guards: {
    Fills: OWNER,
    ClosedOrders: OWNER,
    PlacedOrders: OWNER,
    OrderTerms: OWNER,
    PreventedTrades: OWNER,
  },
  open(history: History): OpenProjection {
    const rows = new ExchangeRows(history);
    const orders = new OrderIndex(history);
    const order = new decoders.Order();
    return {
      remembering: [
        answerFor(exchangeContract, {
          [decoders.Order.templateId]: (view, offset, context) =>
            answerOrder(orders, order.wrap(view, offset), new PresentUnits(rows.history), context),
        }),
      ],
      writeRows: () => rows.candles.release(),
      forget: (beforeUs, rowsMax) =>
        rows.candles.forget(beforeUs, rowsMax) || orders.forget(beforeUs, rowsMax),
      service: exchangeHistoryService(new ExchangeHistory(history, rows, orders)),
      handlers: [
        ...orders.handlers(),
        on(exchangeContract, decoders.MarketAdded, (market) => {
          rows.knownMarkets.add(market.marketId);
          rows.history.added(market);
        }),
        on(exchangeContract, decoders.MarketRulesChanged, (market, at) => rows.rulesChanged(market, at)),
        on(exchangeContract, decoders.MarketDelisted, (market) => rows.delisted(market)),
        on(accountsContract, accountsDecoders.AssetRemoved, ({ assetId, code, decimals }) =>
          rows.retiredAssets.set([assetId], { code, decimals }),
        ),
        onFill((fill, at) => rows.filled(fill, at)),
        on(exchangeContract, decoders.FillBusted, (fill, at) => rows.busted(fill, at)),
        on(exchangeContract, decoders.TopOfBookChanged, (book) => rows.topOfBookChanged(book)),
      ],
    };
  },
};

function answerOrder(
  orders: OrderIndex,
  query: Decoder<"Order">,
  units: PresentUnits,
  context: Context,
): void {
  const orderId = query.hasOrderId ? query.orderId : undefined;
  const clientOrderId = query.hasClientOrderId ? query.clientOrderId : undefined;
  const found = findClosedOrder(orders, { accountId: query.accountId, orderId, clientOrderId });
  if (found === undefined) {
    return context.reject(ExchangeRejectionCode.UnknownOrder, orderId ?? clientOrderId);
  }
  // The history begins after its acceptance, so it lacks terms that a reply must have.
  if (found.type === undefined) return context.reject(ExchangeRejectionCode.OrderClosed, found.orderId);
  const rest = { accountId: query.accountId, remainingLots: 0, heldAmount: 0 };
  const state = units.row(found, found.marketId, found.position);
  new encoders.OrderState().reply(context).set({ ...UNTOLD, ...state, ...rest } as Message<"OrderState">);
}

/**
 * Adds an event's place to a trade or a fill. It changes the row: after a spread, V8 gives each row a shape of its own, and
 * a page takes twice as long.
 */
function withPlace<Row extends object>(
  row: Row,
  { timeUs, position }: KeptEvent,
  bustedAtUs: number | undefined,
): Row & { timeUs: number; position: number; bustedAtUs: number | undefined } {
  return Object.assign(row, { timeUs, position, bustedAtUs });
}

type PlacedOrder = ExchangeHistoryMessage<"PlacedOrderList">["orders"][number];
/** Terms that events of version 1 lack. */
const UNTOLD = { selfTradePrevention: SelfTradePrevention.None, postOnly: false };

const OFFSET_MINUTES_MAX = 14 * 60;
const TIME_MAX_US = Number.MAX_SAFE_INTEGER / 2;

class ExchangeHistory extends ProjectionHandlers implements ExchangeHistoryHandlers {
  private readonly trades: ChannelEvents;
  private readonly trade = new decoders.TradeExecuted();
  private readonly fill = new decoders.OrderFilled();

  constructor(
    private readonly history: History,
    private readonly rows: ExchangeRows,
    private readonly orders: OrderIndex,
  ) {
    super();
    this.trades = history.events("exchange.trades");
  }

  onTrades(query: ExchangeHistoryDecoder<"Trades">, context: Context): void {
    const { marketId } = query;
    if (!this.isMarket(marketId, context)) return;
    const { history, trades } = this;
    const fromTradeId = query.hasFromTradeId ? query.fromTradeId : 0;
    const isWanted = ({ view, offset }: KeptEvent): boolean =>
      this.trade.wrap(view, offset).tradeId >= fromTradeId;
    const begin = query.hasFromTradeId ? this.placeBeforeTrade(marketId, fromTradeId) : undefined;
    const page = readPage(history, trades, marketId, query, context, isWanted, begin);
    if (page === undefined) return;
    const reply = new exchangeHistoryEncoders.TradeList().reply(context);
    reply.marketId = marketId;
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    const bustOf = this.rows.standing.bustsAmong(page.events, this.trade);
    const units = this.presentUnits();
    for (const event of page.events) {
      const trade = units.trade(this.trade.wrap(event.view, event.offset).toObject(), event.position);
      const bustedAtUs = bustOf(trade.marketId, trade.tradeId);
      reply.trades.add().set(withPlace(trade, event, bustedAtUs));
    }
  }

  onFills(query: ExchangeHistoryDecoder<"Fills">, context: Context): void {
    const marketId = query.hasMarketId ? query.marketId : undefined;
    const orderId = query.hasOrderId ? query.orderId : undefined;
    const fromTradeId = query.hasFromTradeId ? query.fromTradeId : 0;
    const isOfMarket = marketId !== undefined || query.hasFromTradeId; // Each market counts its own trades.
    if (isOfMarket && !this.isMarket(marketId ?? 0, context)) return;
    const isWanted = ({ view, offset, templateId }: KeptEvent): boolean => {
      if (templateId !== decoders.OrderFilled.templateId) return false;
      const fill = this.fill.wrap(view, offset);
      return (
        (marketId ?? fill.marketId) === fill.marketId &&
        (orderId ?? fill.orderId) === fill.orderId &&
        fromTradeId <= fill.tradeId
      );
    };
    const { accountId } = query;
    const { history, orders } = this;
    const begin = query.hasFromTradeId ? this.placeBeforeTrade(marketId!, fromTradeId) : undefined;
    const events =
      orderId === undefined
        ? orders.ofKind(accountId, Kind.Fill, marketId)
        : orders.ofOrders(accountId, [orderId], "none");
    const page = readPage(history, events, accountId, query, context, isWanted, begin);
    if (page === undefined) return;
    const reply = new exchangeHistoryEncoders.FillList().reply(context);
    reply.accountId = accountId;
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    const bustOf = this.rows.standing.bustsAmong(page.events, this.fill);
    const units = this.presentUnits();
    for (const event of page.events) {
      const fill = units.trade(this.fill.wrap(event.view, event.offset).toObject(), event.position);
      const bustedAtUs = bustOf(fill.marketId, fill.tradeId);
      reply.fills.add().set(withPlace(fill, event, bustedAtUs));
    }
  }

  onClosedOrders(query: ExchangeHistoryDecoder<"ClosedOrders">, context: Context): void {
    const { accountId } = query;
    const filter = {
      accountId,
      marketId: query.hasMarketId ? query.marketId : undefined,
      orderId: query.hasOrderId ? query.orderId : undefined,
      clientOrderId: query.hasClientOrderId ? query.clientOrderId : undefined,
    };
    if (filter.marketId !== undefined && !this.isMarket(filter.marketId, context)) return;
    const page = readClosedOrders(this.history, this.orders, query, filter, context);
    if (page === undefined) return;
    const reply = new exchangeHistoryEncoders.ClosedOrderList().reply(context);
    reply.accountId = accountId;
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    const units = this.presentUnits();
    for (const order of page.orders) reply.orders.add().set(units.row(order, order.marketId, order.position));
  }

  onPlacedOrders(query: ExchangeHistoryDecoder<"PlacedOrders">, context: Context): void {
    const { accountId, marketId } = query;
    if (!this.isMarket(marketId, context)) return;
    const page = readPlacedOrders(this.history, this.orders, query, context);
    if (page === undefined) return;
    const reply = new exchangeHistoryEncoders.PlacedOrderList().reply(context);
    reply.accountId = accountId;
    reply.marketId = marketId;
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    const units = this.presentUnits();
    for (const order of page.orders) {
      reply.orders.add().set({ ...UNTOLD, ...units.row(order, marketId, order.position) } as PlacedOrder);
    }
  }

  onOrderTerms(query: ExchangeHistoryDecoder<"OrderTerms">, context: Context): void {
    answerOrderTerms(this.history, this.orders, query, this.presentUnits(), context);
  }

  onPreventedTrades(query: ExchangeHistoryDecoder<"PreventedTrades">, context: Context): void {
    if (this.isMarket(query.marketId, context)) {
      answerPreventedTrades(this.history, this.orders, query, this.presentUnits(), context);
    }
  }

  onCandles(query: ExchangeHistoryDecoder<"Candles">, context: Context): void {
    if (!this.isMarket(query.marketId, context)) return;
    const pageSize = limitOf(query, context);
    if (pageSize === undefined) return;
    const clock = this.clockOf(query, context);
    if (clock === "rejected") return;
    const { marketId, interval } = query;
    const reply = new exchangeHistoryEncoders.CandleList().reply(context);
    reply.marketId = marketId;
    tellGap(reply, this.history);
    const found = this.rows.candles.list(marketId, {
      interval,
      pageSize,
      clock,
      fromUs: query.hasFromUs ? query.fromUs : 0,
      toUs: query.hasToUs ? query.toUs : TIME_MAX_US,
    });
    const units = this.presentUnits();
    for (const candle of found) Object.assign(reply.candles.add(), units.candle(candle, marketId));
  }

  private presentUnits(): PresentUnits {
    return new PresentUnits(this.rows.history);
  }

  /** Finds the place before a trade: the trade ids of a market increase with the log. */
  private placeBeforeTrade(marketId: number, tradeId: number): EventCursor {
    return findPlace(
      this.trades,
      marketId,
      ({ view, offset }) => this.trade.wrap(view, offset).tradeId < tradeId,
    );
  }

  private isMarket(marketId: number, context: Context): boolean {
    return this.rows.knownMarkets.check(marketId, RejectionCode.UnknownMarket, context);
  }

  private clockOf(
    query: ExchangeHistoryDecoder<"Candles">,
    context: Context,
  ): WallClock | "rejected" | undefined {
    if (query.hasTimeZone) {
      const clock = this.history.clockOf(query.timeZone);
      if (clock !== undefined) return clock;
      context.reject(RejectionCode.BadTimeZone);
      return "rejected";
    }
    const minutes = query.hasUtcOffsetMinutes ? query.utcOffsetMinutes : 0;
    if (minutes === 0) return undefined;
    const isOffset = minutes % 15 === 0 && Math.abs(minutes) <= OFFSET_MINUTES_MAX;
    if (isOffset) return steadyClock(minutes * MINUTE_US);
    context.reject(RejectionCode.BadUtcOffset, minutes);
    return "rejected";
  }

  onFormerMarkets(query: ExchangeHistoryDecoder<"FormerMarkets">, context: Context): void {
    const markets = this.rows.history.former(query.toObject().beforeId);
    const assetIds = new Set(markets.flatMap(({ baseAssetId, quoteAssetId }) => [baseAssetId, quoteAssetId]));
    const retiredAssets = [...assetIds].flatMap((assetId) => {
      const asset = this.rows.retiredAssets.get([assetId]);
      return asset === undefined ? [] : [{ assetId, ...asset }];
    });
    new exchangeHistoryEncoders.FormerMarketList().reply(context).set({ markets, retiredAssets });
  }

  onTickers(query: ExchangeHistoryDecoder<"Tickers">, context: Context): void {
    if (query.hasMarketId && !this.isMarket(query.marketId, context)) return;
    const { candles, formerMarkets } = this.rows;
    const isFormer = query.hasMarketId && formerMarkets.get([query.marketId]) !== undefined;
    const markets = isFormer ? formerMarkets : this.rows.markets;
    const [from, to] = query.hasMarketId
      ? [query.marketId, query.marketId + 1]
      : [query.hasAfterId ? query.afterId + 1 : 0, Number.MAX_SAFE_INTEGER];
    const reply = new exchangeHistoryEncoders.TickerList().reply(context);
    const units = this.presentUnits();
    for (const { key, value: market } of markets.range({ from: [from], to: [to] })) {
      const marketId = key[0] as number;
      if (reply.tickers.count === PAGE_ROWS_MAX) break;

      const day = candles.dayBefore(marketId, context.now);
      const before = candles.closeBefore(marketId, context.now - DAY_US);
      const ofDay = {
        openTicks: before ?? day?.openTicks ?? 0,
        highTicks: day?.highTicks ?? 0,
        lowTicks: day?.lowTicks ?? 0,
        volumeLots: day?.volumeLots ?? 0,
        quoteAmount: day?.quoteAmount ?? 0,
        tradeCount: day?.tradeCount ?? 0,
      };
      Object.assign(reply.tickers.add(), market, { marketId }, units.candle(ofDay, marketId));
    }
  }
}
