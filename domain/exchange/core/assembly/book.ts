// Books: lists of orders at each price, in pages of 1,024 ticks; see level-pages.ts.
import { closePage, nextPrice, openBlock } from "./exchange";
import { orderAt, places, slotOf } from "./memory";
import { isBuy, marketOf } from "./orders";
import { Order } from "./order-records";
import { Level, Market } from "./records";

export const NO_BID = 0;
export const NO_OFFER = 0x7fff_ffff;

/** Marks of the used levels of a page, as words of bits. */
@unmanaged
class PageBits {
  // 32 words before it have a bit for each tick.
  /** A bit for each word that is not 0. */
  @inline get words(): i32 {
    return load<i32>(changetype<usize>(this), 128);
  }
  @inline set words(bits: i32) {
    store<i32>(changetype<usize>(this), bits, 128);
  }
  /** Number of used levels. */
  @inline get count(): i32 {
    return load<i32>(changetype<usize>(this), 132);
  }
  @inline set count(count: i32) {
    store<i32>(changetype<usize>(this), count, 132);
  }
  @inline ticks(word: i32): i32 {
    return load<i32>(changetype<usize>(this) + (word << 2));
  }
  /** Block with the 32 levels of a word; 0, whose levels stay empty, if it has none. */
  @inline block(word: i32): i32 {
    return load<i32>(changetype<usize>(this) + (word << 2), 256);
  }
  @inline setTicks(word: i32, bits: i32): void {
    store<i32>(changetype<usize>(this) + (word << 2), bits);
  }
}

/** True if orders rest near this price, which may be any price. */
export function isNearOthers(market: Market, price: i32): bool {
  return price >>> 10 < market.directoryLength && hasPageAt(market, price);
}

function pageOf(market: Market, price: i32): i32 {
  return load<i32>(market.directory + ((price >>> 10) << 2)) - 1;
}

function bitsOf(page: i32): PageBits {
  return changetype<PageBits>(places.levelBits + (page << 9));
}

function levelIn(page: PageBits, price: i32): Level {
  return changetype<Level>(places.levels + (((page.block((price >>> 5) & 31) << 5) | (price & 31)) << 5));
}

/** Returns the level of a price whose page is in use. */
export function levelAt(market: Market, price: i32): Level {
  return levelIn(bitsOf(pageOf(market, price)), price);
}

/** Begins to fetch a level from memory: the processor does not wait for a write, as it does for a read. */
export function fetchLevel(market: Market, price: i32): void {
  levelAt(market, price).unused = 0;
}

/** Reads a level whose page is in use, and the marks that change when it opens or closes. */
export function readLevel(market: Market, price: i32): i32 {
  const page = bitsOf(pageOf(market, price));
  return levelIn(page, price).first ^ page.ticks((price >>> 5) & 31) ^ page.words;
}

/** True if the page of a price is in use. */
export function hasPageAt(market: Market, price: i32): bool {
  return pageOf(market, price) >= 0;
}

/** Puts an order behind the others of its price. The page of the price is in use. */
export function addToBook(order: Order, market: Market): void {
  const price = order.price;
  const page = bitsOf(pageOf(market, price));
  const word = (price >>> 5) & 31;
  if (page.block(word) == 0) openBlock(marketOf(order), price);
  const level = levelIn(page, price);
  const slot = slotOf(order);
  const last = level.last;
  order.previous = last;
  order.next = 0;
  level.last = slot;
  level.count++;
  level.quantity += order.remaining;
  market.ordersCount++;
  if (last != 0) {
    orderAt(last).next = slot;
    return;
  }
  level.first = slot;
  page.setTicks(word, page.ticks(word) | (1 << (price & 31)));
  page.words |= 1 << word;
  page.count++;
  market.bestBid = max(market.bestBid, select(price, NO_BID, isBuy(order)));
  market.bestOffer = min(market.bestOffer, select(NO_OFFER, price, isBuy(order)));
}

/** Removes an order and its remaining lots. */
export function removeFromBook(order: Order, market: Market): void {
  const price = order.price;
  const level = levelAt(market, price);
  const next = order.next;
  const previous = order.previous;
  if (previous == 0) level.first = next;
  else orderAt(previous).next = next;
  if (next == 0) level.last = previous;
  else orderAt(next).previous = previous;
  level.quantity -= order.remaining;
  level.count--;
  market.ordersCount--;
  if (level.count == 0) closeLevel(order, market, price);
}

function closeLevel(order: Order, market: Market, price: i32): void {
  const page = bitsOf(pageOf(market, price));
  const word = (price >>> 5) & 31;
  const ticks = page.ticks(word) & ~(1 << (price & 31));
  const marketId = marketOf(order);
  page.setTicks(word, ticks);
  if (ticks == 0) page.words &= ~(1 << word);
  if (--page.count == 0) closePage(marketId, price);
  if (isBuy(order)) {
    if (price == market.bestBid) market.bestBid = below(market, marketId, price);
  } else if (price == market.bestOffer) market.bestOffer = above(market, marketId, price);
}

/** Returns the highest used price below this one; NO_BID for none. */
export function below(market: Market, marketId: i32, price: i32): i32 {
  if (hasPageAt(market, price)) {
    const page = bitsOf(pageOf(market, price));
    const word = (price >>> 5) & 31;
    const ticks = page.ticks(word) & ~(-1 << (price & 31));
    if (ticks != 0) return (price & ~31) | highest(ticks);
    const words = page.words & ~(-1 << word);
    if (words != 0) return (price & ~1_023) | (highest(words) << 5) | highest(page.ticks(highest(words)));
  }
  return nextPrice(marketId, 0, price);
}

/** Returns the lowest used price above this one; NO_OFFER for none. */
export function above(market: Market, marketId: i32, price: i32): i32 {
  if (hasPageAt(market, price)) {
    const page = bitsOf(pageOf(market, price));
    const word = (price >>> 5) & 31;
    const ticks = page.ticks(word) & ((-1 << (price & 31)) << 1);
    if (ticks != 0) return (price & ~31) | ctz(ticks);
    const words = page.words & ((-1 << word) << 1);
    if (words != 0) return (price & ~1_023) | (ctz(words) << 5) | ctz(page.ticks(ctz(words)));
  }
  return nextPrice(marketId, 1, price);
}

function highest(bits: i32): i32 {
  return 31 - clz(bits);
}

/** Returns the lots at the best price of a side. */
export function quantityAt(market: Market, price: i32): f64 {
  return levelAt(market, price).quantity;
}
