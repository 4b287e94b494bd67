import type { Market } from "./markets/market.ts";
import { BUY, SELL } from "./markets/order-book.ts";
import type { Trading } from "./trading/trading.ts";
import { MarketPhase, OrderStatus } from "./exchange-messages.ts";
import { sideOf, statusOf } from "./orders/order-flags.ts";

import { NO_BID, NO_OFFER } from "./markets/price-ladder.ts";

/** Amounts that an account holds for its open orders, in minor units by asset. */
export function heldForOrders(trading: Trading, accountId: number): Map<number, number> {
  const { markets, orders } = trading;
  const { pool } = orders;
  const held = new Map<number, number>();
  for (let slot = orders.firstOpenOf(accountId); slot !== 0;) {
    const rules = markets.find(pool.market(slot))!.rules;
    const assetId = sideOf(pool.flags(slot)) === BUY ? rules.quoteAssetId : rules.baseAssetId;
    held.set(assetId, (held.get(assetId) ?? 0) + pool.held(slot));
    slot = pool.accountNext(slot);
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
    if (trading.orders.pool.find(orderId) === 0) {
      found.push(`order ${orderId}: is closed, and has custom fields`);
    }
  }
  return found;
}

/** @returns number of orders on the side */
function checkSide(trading: Trading, market: Market, side: number, found: string[]): number {
  const { pool } = trading.orders;
  const { book } = market;
  let orders = 0;
  let price = side === BUY ? book.bestBid : book.bestOffer;
  while (price !== (side === BUY ? NO_BID : NO_OFFER)) {
    let lots = 0;
    let count = 0;
    let previous = 0;
    for (let slot = book.firstAt(side, price); slot !== 0;) {
      const where = `market ${market.id}, order ${pool.idOf(slot)}`;
      if (sideOf(pool.flags(slot)) !== side) found.push(`${where}: is on the wrong side`);
      if (pool.price(slot) !== price) found.push(`${where}: price ${pool.price(slot)} in level ${price}`);
      if (pool.previous(slot) !== previous) found.push(`${where}: not linked to the previous order`);
      if (pool.remaining(slot) < 1) found.push(`${where}: rests with ${pool.remaining(slot)} lots`);
      if (pool.quantity(slot) !== pool.executed(slot) + pool.openLots(slot)) {
        found.push(`${where}: quantity differs from executed and open lots`);
      }
      lots += pool.remaining(slot);
      count++;
      previous = slot;
      slot = pool.next(slot);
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
  const { accounts, markets, orders, settlement } = trading;
  const { pool } = orders;
  let open = 0;
  let dated = 0;
  for (let accountId = 1; accountId < orders.accountsEnd; accountId++) {
    let count = 0;
    for (let slot = orders.firstOpenOf(accountId); slot !== 0; slot = pool.accountNext(slot)) {
      count++;
      if (pool.expiresAt(slot) !== 0) dated++;
      const market = markets.find(pool.market(slot))!;
      const held = pool.held(slot);
      const side = sideOf(pool.flags(slot));
      const lots = pool.openLots(slot);
      const notional = market.notionalOf(pool.price(slot), lots);
      // An earlier fee may have used one unit of the largest hold that the rest can need, because it was
      // rounded up.
      const least = settlement.needOf(accountId, market, side, notional, lots) - (side === BUY ? 1 : 0);
      // A waiting order holds the amount for its trigger price, or nothing while another order holds it.
      const isWaiting = statusOf(pool.flags(slot)) === OrderStatus.Waiting;
      if (held < least && !isWaiting) found.push(`order ${pool.idOf(slot)}: holds ${held}, needs ${least}`);
      if (pool.account(slot) !== accountId) found.push(`order ${pool.idOf(slot)}: is in the wrong list`);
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
