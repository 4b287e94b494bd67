import type { Context } from "../contract/context.ts";
import {
  type CancelReason,
  type Decoder,
  type Encoder,
  encoders,
  type OrderStatus,
  type OrderType,
  RejectionCode,
  type SelfTradePrevention,
  type Side,
  type TimeInForce,
} from "./exchange-messages.ts";
import { bookChecksum } from "./markets/book-checksum.ts";
import { BOOK_LEVELS_MAX } from "./exchange-limits.ts";
import { toldRules } from "./markets/market-rules.ts";
import { BUY, SELL } from "./markets/order-book.ts";
import type { OrderChanges } from "./commands/order-changes.ts";
import type { Trading } from "./trading/trading.ts";
import { writeConditions } from "./orders/order-conditions.ts";
import {
  hasTerms,
  isPostOnly,
  selfTradePreventionOf,
  sideOf,
  statusOf,
  timeInForceOf,
  typeOf,
} from "./orders/order-flags.ts";
import type { OrderFields } from "./orders/order-fields.ts";
import { NO_BID, NO_OFFER } from "./markets/price-ladder.ts";
import { pageOfIds } from "../contract/values/id-pages.ts";

/** Single orders of each side in a snapshot of a book. */
const BOOK_SNAPSHOT_ORDERS_MAX = 10_000;

/** Answers queries; changes no state. Cold. */
export class ExchangeQueries {
  constructor(
    private readonly trading: Trading,
    private readonly changes: OrderChanges,
  ) {}

  onOrder(query: Decoder<"Order">, context: Context): void {
    const slot = this.changes.find(query, context);
    if (slot === 0) return;
    const { closed } = this.trading.orders;
    const reply = new encoders.OrderState().reply(context);
    if (slot > 0) return writeOpenOrder(reply, this.trading, slot);
    writeOrder(reply, closed.records, -slot);
    const reason = closed.records.closeReason(-slot);
    if (reason > 0) reply.reason = (reason - 1) as CancelReason;
  }

  onOpenOrders(query: Decoder<"OpenOrders">, context: Context): void {
    const { accounts, orders } = this.trading;
    const { accountId } = query;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const reply = new encoders.OpenOrderList().reply(context);
    reply.accountId = accountId;
    const list = reply.orders;
    for (let slot = orders.firstOpenOf(accountId); slot !== 0;) {
      writeOpenOrder(list.add(), this.trading, slot);
      slot = orders.pool.accountNext(slot);
    }
  }

  onOrderFields(_query: Decoder<"OrderFields">, context: Context): void {
    new encoders.OrderFieldList().reply(context).set(this.trading.hooks.declared.list());
  }

  onBook(query: Decoder<"Book">, context: Context): void {
    const market = this.trading.markets.find(query.marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, query.marketId);
    const { book } = market;
    const reply = new encoders.BookImage().reply(context);
    reply.marketId = market.id;
    reply.sequence = market.sequence;
    const { bids } = reply;
    let bid = book.bestBid;
    while (bid !== NO_BID && bids.count < BOOK_LEVELS_MAX) {
      const level = bids.add();
      level.priceTicks = bid;
      level.quantityLots = book.quantityAt(BUY, bid);
      level.orderCount = book.countAt(BUY, bid);
      bid = book.behind(BUY, bid);
    }
    const { offers } = reply;
    let offer = book.bestOffer;
    while (offer !== NO_OFFER && offers.count < BOOK_LEVELS_MAX) {
      const level = offers.add();
      level.priceTicks = offer;
      level.quantityLots = book.quantityAt(SELL, offer);
      level.orderCount = book.countAt(SELL, offer);
      offer = book.behind(SELL, offer);
    }
    reply.isCut = bid !== NO_BID || offer !== NO_OFFER;
    reply.checksum = bookChecksum(book);
  }

  /** Lists the single orders of a book; none if the market does not show them. */
  onBookOrders({ marketId }: Decoder<"BookOrders">, context: Context): void {
    const market = this.trading.markets.find(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    const { pool } = this.trading.orders;
    const { book } = market;
    const reply = new encoders.BookOrderList().reply(context);
    reply.marketId = marketId;
    if (!market.rules.showsOrders) return;
    for (const side of [BUY, SELL]) {
      let count = 0;
      let price = side === BUY ? book.bestBid : book.bestOffer;
      while (price !== NO_BID && price !== NO_OFFER && count < BOOK_SNAPSHOT_ORDERS_MAX) {
        for (let slot = book.firstAt(side, price); slot !== 0 && count++ < BOOK_SNAPSHOT_ORDERS_MAX;) {
          const order = reply.orders.add();
          order.orderId = pool.idOf(slot);
          order.priceTicks = price;
          order.quantityLots = pool.remaining(slot);
          order.side = side as Side;
          slot = pool.next(slot);
        }
        price = book.behind(side, price);
      }
    }
  }

  onTopOfBook(query: Decoder<"TopOfBook">, context: Context): void {
    const market = this.trading.markets.find(query.marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, query.marketId);
    const { bestBid, bestOffer } = market.book;
    const reply = new encoders.TopOfBookState().reply(context);
    reply.marketId = market.id;
    reply.sequence = market.sequence;
    reply.bidPriceTicks = bestBid === NO_BID ? 0 : bestBid;
    reply.offerPriceTicks = bestOffer === NO_OFFER ? 0 : bestOffer;
    reply.bidQuantityLots = market.topBidQuantity;
    reply.offerQuantityLots = market.topOfferQuantity;
  }

  onMarkets(query: Decoder<"Markets">, context: Context): void {
    const ids = this.trading.markets.all().map(({ id }) => id);
    const { markets } = new encoders.MarketList().reply(context);
    for (const id of pageOfIds(ids, query.toObject())) {
      const market = this.trading.markets.find(id)!;
      const entry = markets.add();
      entry.marketId = market.id;
      Object.assign(entry, toldRules(market.rules));
    }
  }

  onMarket(query: Decoder<"Market">, context: Context): void {
    const market = this.trading.markets.find(query.marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, query.marketId);
    const reply = new encoders.MarketState().reply(context);
    reply.marketId = market.id;
    Object.assign(reply, toldRules(market.rules));
    reply.lastPriceTicks = market.lastPrice;
    reply.tradeCount = market.tradeId - this.trading.markets.skippedTradeIds;
    reply.openOrderCount = market.openOrdersCount;
    reply.phase = market.phase;
  }
}

function writeOpenOrder(
  order: Encoder<"OrderState"> | Encoder<"OpenOrderList">["orders"],
  { hooks, orders: { pool } }: Trading,
  slot: number,
): void {
  writeOrder(order, pool, slot);
  if (hasTerms(pool.flags(slot))) {
    order.remainingLots = pool.openLots(slot);
    writeConditions(order, pool, slot);
  }
  order.customFields = hooks.customFields.textOf(slot);
}

function writeOrder(
  order: Encoder<"OrderState"> | Encoder<"OpenOrderList">["orders"],
  pool: OrderFields,
  slot: number,
): void {
  const flags = pool.flags(slot);
  order.orderId = pool.idOf(slot);
  order.accountId = pool.account(slot);
  order.marketId = pool.market(slot);
  order.side = sideOf(flags) as Side;
  order.type = typeOf(flags) as OrderType;
  order.timeInForce = timeInForceOf(flags) as TimeInForce;
  order.selfTradePrevention = selfTradePreventionOf(flags) as SelfTradePrevention;
  order.postOnly = isPostOnly(flags);
  order.status = statusOf(flags) as OrderStatus;
  if (pool.clientOrderId(slot) !== 0) order.clientOrderId = pool.clientOrderId(slot);
  if (pool.price(slot) !== 0) order.priceTicks = pool.price(slot);
  order.quantityLots = pool.quantity(slot);
  order.executedLots = pool.executed(slot);
  order.remainingLots = pool.remaining(slot);
  order.quoteAmount = pool.notional(slot);
  order.feeAmount = pool.fee(slot);
  order.heldAmount = pool.held(slot);
  if (pool.expiresAt(slot) !== 0) order.expiresAtUs = pool.expiresAt(slot);
  if (pool.placedAt(slot) !== 0) order.placedAtUs = pool.placedAt(slot);
}
