import type { Market } from "./markets/market.ts";
import { BUY, SELL } from "./markets/order-book.ts";
import type { Trading } from "./trading/trading.ts";
import { MarketPhase, type Side } from "./exchange-messages.ts";
import { NO_BID, NO_OFFER } from "./markets/price-ladder.ts";

/** Amounts that an account holds for its open orders, in minor units by asset. */
export function heldForOrders(trading: Trading, accountId: number): Map<number, number> {
  const held = new Map<number, number>();
  for (const order of trading.orders.openOf(accountId)) {
    const assetId = trading.marketOf(order).assetPaidBy(order.side);
    held.set(assetId, (held.get(assetId) ?? 0) + order.held);
  }
  return held;
}

/**
 * Lists the broken invariants; empty if all hold. Books are not crossed, levels are the sums of their orders,
 * lists are complete, and holds cover the orders. Cold: it visits every order.
 */
export function violations(trading: Trading): string[] {
  const found: string[] = [];
  let resting = 0;
  for (const market of trading.markets.all()) {
    const { bestBid, bestOffer } = market.book;
    if (bestBid >= bestOffer && !market.book.isCalled) {
      found.push(`market ${market.id}: bid ${bestBid} meets offer ${bestOffer}`);
    }
    const { all: hours, hasCalendar } = market.hours;
    const isOrdered = hours.every(({ opensAtUs }, n) => n === 0 || hours[n - 1].closesAtUs <= opensAtUs);
    if (!isOrdered) found.push(`market ${market.id}: trading hours overlap`);
    if (!hasCalendar && market.plannedPhase !== MarketPhase.Open) {
      found.push(`market ${market.id}: closed without trading hours`);
    }
    const count = checkSide(trading, market, BUY, found) + checkSide(trading, market, SELL, found);
    if (count !== market.book.ordersCount) {
      found.push(`market ${market.id}: ${count} orders in levels, ${market.book.ordersCount} counted`);
    }
    resting += market.openOrdersCount;
  }
  const open = checkAccounts(trading, found);
  if (open !== resting) found.push(`${open} orders are open, ${resting} rest in books or wait`);
  for (const orderId of trading.hooks.customFields.byOrderId.keys()) {
    if (trading.orders.pool.byId(orderId) === undefined) {
      found.push(`order ${orderId}: is closed, and has custom fields`);
    }
  }
  return found;
}

/** @returns number of orders on the side */
function checkSide(trading: Trading, market: Market, side: Side, found: string[]): number {
  const { pool } = trading.orders;
  const { book } = market;
  let orders = 0;
  let price = side === BUY ? book.bestBid : book.bestOffer;
  while (price !== (side === BUY ? NO_BID : NO_OFFER)) {
    let lots = 0;
    let count = 0;
    let previous = 0;
    for (const order of book.ordersAt(side, price)) {
      const where = `market ${market.id}, order ${order.id}`;
      if (order.side !== side) found.push(`${where}: is on the wrong side`);
      if (order.price !== price) found.push(`${where}: price ${order.price} in level ${price}`);
      if (pool.previous(order.slot) !== previous) found.push(`${where}: not linked to the previous order`);
      if (order.remaining < 1) found.push(`${where}: rests with ${order.remaining} lots`);
      if (order.quantity !== order.executed + order.openLots) {
        found.push(`${where}: quantity differs from executed and open lots`);
      }
      lots += order.remaining;
      count++;
      previous = order.slot;
    }
    if (lots !== book.quantityAt(side, price)) {
      found.push(`market ${market.id}, level ${price}: not ${lots} lots`);
    }
    if (count !== book.countAt(side, price)) {
      found.push(`market ${market.id}, level ${price}: not ${count} orders`);
    }
    orders += count;
    price = book.behind(side, price);
  }
  return orders;
}

/** @returns number of open orders of all accounts */
function checkAccounts(trading: Trading, found: string[]): number {
  const { accounts, orders, settlement } = trading;
  let open = 0;
  let dated = 0;
  for (let accountId = 1; accountId < orders.accountsEnd; accountId++) {
    let count = 0;
    for (const order of orders.openOf(accountId)) {
      count++;
      if (order.expiresAt !== 0) dated++;
      const market = trading.marketOf(order);
      const { held, isWaiting, openLots, price, side } = order;
      // An earlier fee may have used one unit of the largest hold that the rest can need, because it was
      // rounded up. A bid may be older than a fee tier, so only the usual rates count.
      const least = settlement.needFor(order, market, openLots, price, undefined) - (side === BUY ? 1 : 0);
      // A waiting order holds the amount for its trigger price, or nothing while another order holds it.
      if (held < least && !isWaiting) found.push(`order ${order.id}: holds ${held}, needs ${least}`);
      if (order.accountId !== accountId) found.push(`order ${order.id}: is in the wrong list`);
    }
    if (count !== orders.openCountOf(accountId)) found.push(`account ${accountId}: ${count} open orders`);
    for (const [assetId, held] of heldForOrders(trading, accountId)) {
      const total = accounts.heldOf(accountId, assetId);
      if (held > total) {
        found.push(`account ${accountId}: orders hold ${held} of asset ${assetId}, all ${total}`);
      }
    }
    open += count;
  }
  if (dated !== orders.datedCount) found.push(`${dated} orders expire, ${orders.datedCount} counted`);
  return open;
}
