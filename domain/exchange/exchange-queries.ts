import type { Context } from "../contract/context.ts";
import { reject, Rejection } from "../contract/rejection.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "./exchange-messages.ts";
import { bookChecksum } from "./markets/book-checksum.ts";
import { BOOK_LEVELS_MAX } from "./exchange-limits.ts";
import { toldRules } from "./markets/market-rules.ts";
import { BUY, SELL } from "./markets/order-book.ts";
import type { Trading } from "./trading/trading.ts";
import { NO_BID, NO_OFFER } from "./markets/price-ladder.ts";
import { pageOfIds } from "../contract/values/id-pages.ts";
import { findOrder, referenceOf } from "./commands/order-lookup.ts";
import { type KnownOrder, Order } from "./orders/order.ts";
import { termsOf } from "./orders/requested-terms.ts";

/** Single orders of each side in a snapshot of a book. */
const BOOK_SNAPSHOT_ORDERS_MAX = 10_000;

/** Answers queries; changes no state. Cold. */
export class ExchangeQueries {
  constructor(private readonly trading: Trading) {}

  onOrder(query: Decoder<"Order">, context: Context): void {
    const order = findOrder(this.trading, referenceOf(query), context);
    if (order instanceof Rejection) return reject(order, context);
    new encoders.OrderState().reply(context).set(stateOf(this.trading, order));
  }

  onOpenOrders(query: Decoder<"OpenOrders">, context: Context): void {
    const { accounts, orders } = this.trading;
    const { accountId } = query;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const reply = new encoders.OpenOrderList().reply(context);
    reply.accountId = accountId;
    for (const order of orders.openOf(accountId)) reply.orders.add().set(stateOf(this.trading, order));
  }

  onOrderFields(_query: Decoder<"OrderFields">, context: Context): void {
    new encoders.OrderFieldList().reply(context).set(this.trading.hooks.declared.list());
  }

  onBook(query: Decoder<"Book">, context: Context): void {
    const market = this.trading.markets.find(query.marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, query.marketId);
    const book = market.book.shown;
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
    const book = market.book.shown;
    const reply = new encoders.BookOrderList().reply(context);
    reply.marketId = marketId;
    if (!market.rules.showsOrders) return;
    for (const side of [BUY, SELL] as const) {
      let count = 0;
      let price = side === BUY ? book.bestBid : book.bestOffer;
      while (price !== NO_BID && price !== NO_OFFER && count < BOOK_SNAPSHOT_ORDERS_MAX) {
        for (const order of book.ordersAt(side, price)) {
          if (count++ === BOOK_SNAPSHOT_ORDERS_MAX) break;
          reply.orders
            .add()
            .set({ orderId: order.id, priceTicks: price, quantityLots: order.remaining, side });
        }
        price = book.behind(side, price);
      }
    }
  }

  onTopOfBook(query: Decoder<"TopOfBook">, context: Context): void {
    const market = this.trading.markets.find(query.marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, query.marketId);
    const { bestBid, bestOffer } = market.book.shown;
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

function stateOf({ hooks }: Trading, order: KnownOrder): Message<"OrderState"> {
  const isOpen = order instanceof Order;
  return {
    orderId: order.id,
    accountId: order.accountId,
    marketId: order.marketId,
    clientOrderId: order.clientOrderId || undefined,
    clientOrderName: order.clientOrderName,
    side: order.side,
    type: order.type,
    timeInForce: order.timeInForce,
    selfTradePrevention: order.selfTradePrevention,
    postOnly: order.postOnly,
    status: order.status,
    reason: isOpen ? undefined : order.cancelReason,
    priceTicks: order.price || undefined,
    quantityLots: order.quantity,
    executedLots: order.executed,
    remainingLots: isOpen ? order.openLots : 0,
    quoteAmount: order.notional,
    feeAmount: order.fee,
    heldAmount: order.held,
    expiresAtUs: order.expiresAt || undefined,
    placedAtUs: order.placedAt || undefined,
    customFields: isOpen ? hooks.customFields.textOf(order) : "",
    ...(isOpen && termsOf(order)),
  };
}
