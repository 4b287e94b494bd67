import { BUY, OrderBook } from "@lockstep/domain/exchange/markets/order-book";
import { NO_BID, NO_OFFER } from "@lockstep/domain/exchange/markets/price-ladder";
import { OrderPool } from "@lockstep/domain/exchange/orders/order-pool";
import { xorshift } from "../../bench/xorshift.ts";

/** Plain orders are of the first three kinds. The last two end in a rejection. */
export const OrderKind = {
  Add: 0,
  Cancel: 1,
  Take: 2,
  Amend: 3,
  Stop: 4,
  Iceberg: 5,
  CrossingAdd: 6,
  LateCancel: 7,
} as const;

/** Percentages that add up to 100. */
export interface PlainShares {
  readonly adds: number;
  readonly cancels: number;
  readonly takers: number;
}

export const PLAIN_SHARES: PlainShares = { adds: 60, cancels: 30, takers: 10 };
export const REFERENCE_PRICE_TICKS = 1_000_000;
export const QUANTITY_LOTS_MAX = 100;

/** Orders of one market, one after the other, the same every time. All arrays are by command. */
export interface MarketOrders {
  /** Number of adds at the beginning. About as many orders rest from then on. */
  readonly liveOrders: number;
  /** True if ids are texts, and orders that may rest are post-only. */
  readonly isRealistic: boolean;
  readonly kinds: Uint8Array;
  readonly sides: Uint8Array;
  /** Of a stop, its trigger price. */
  readonly prices: Int32Array;
  readonly quantities: Int32Array;
  /** Cancel or amendment: index of the command that placed the order. */
  readonly targets: Int32Array;
  /** Plain cancel: slot of the order in a pool of its own. */
  readonly slots: Int32Array;
  count: number;
  fills: number;
}

/** Plain orders from an empty book to an empty book, so that they can be repeated: `drawOrders`, and a cancel for each order that is left. */
export function drawLap(liveOrders: number, commands: number, mix: PlainShares = PLAIN_SHARES): MarketOrders {
  return drawOrders(liveOrders, commands, mix, true);
}

/**
 * Draws `liveOrders` adds, then `commands` of the mix. Cancels name a random resting order. Takers keep the number of
 * resting orders steady, and the middle price walks. A book of its own knows which
 * orders rest, so no cancel comes too late.
 */
export function drawOrders(
  liveOrders: number,
  commands: number,
  mix: PlainShares = PLAIN_SHARES,
  endsEmpty = false,
): MarketOrders {
  const drawn = liveOrders + commands;
  const orders = emptyOrders(liveOrders, endsEmpty ? 2 * drawn : drawn, false);
  orders.count = drawn;
  const random = xorshift(0x9e3779b9);
  const spreadTicks = spreadOf(liveOrders);
  /** Orders that a taker has to take on average. */
  const average = Math.max(1, (mix.adds - mix.cancels) / mix.takers);
  const pool = new OrderPool();
  const book = new OrderBook(pool);
  const live: number[] = []; // Slots of the live orders.
  const placeOf: number[] = []; // Index in `live` by slot.
  const addOf: number[] = []; // Command that added the order, by slot.
  let middle = REFERENCE_PRICE_TICKS;

  const forget = (slot: number): void => {
    const last = live.pop()!;
    if (last !== slot) {
      live[placeOf[slot]] = last;
      placeOf[last] = placeOf[slot];
    }
    pool.give(slot);
  };

  const cancel = (n: number): void => {
    const slot = live[random() % live.length];
    orders.kinds[n] = OrderKind.Cancel;
    orders.targets[n] = addOf[slot];
    orders.slots[n] = slot;
    book.remove(slot);
    forget(slot);
  };

  for (let n = 0; n < drawn; n++) {
    const dice = n < liveOrders ? 0 : random() % 100;
    const side = random() & 1;
    orders.sides[n] = side;
    if (live.length === 0 || dice < mix.adds) {
      if ((random() & 63) === 0) middle += (random() % 3) - 1;
      const price = restingPrice(book, side, middle, spreadTicks, random());
      const quantity = 1 + (random() % QUANTITY_LOTS_MAX);
      const slot = pool.take();
      pool.place(slot, 0, 1, side, price, quantity, 0, 0);
      book.add(slot);
      placeOf[slot] = live.push(slot) - 1;
      addOf[slot] = n;
      orders.prices[n] = price;
      orders.quantities[n] = quantity;
    } else if (dice < mix.adds + mix.cancels) {
      cancel(n);
    } else {
      orders.kinds[n] = OrderKind.Take;
      const bestOffer = book.bestOffer === NO_OFFER ? middle : book.bestOffer;
      const bestBid = book.bestBid === NO_BID ? middle : book.bestBid;
      const limit = side === BUY ? bestOffer + spreadTicks : Math.max(1, bestBid - spreadTicks);
      const quantityMax = Math.round(average * (live.length > liveOrders ? 460 / 3 : 50));
      const quantity = 1 + (random() % quantityMax);
      orders.prices[n] = limit;
      orders.quantities[n] = quantity;
      let left = quantity;
      for (let maker = book.bestAgainst(side, limit); maker !== 0; maker = book.bestAgainst(side, limit)) {
        const available = pool.remaining(maker);
        const lots = Math.min(left, available);
        book.fill(maker, lots);
        if (lots === available) forget(maker);
        orders.fills++;
        left -= lots;
        if (left === 0) break;
      }
    }
  }
  while (endsEmpty && live.length > 0) cancel(orders.count++);
  return orders;
}

export function emptyOrders(liveOrders: number, count: number, isRealistic: boolean): MarketOrders {
  return {
    liveOrders,
    isRealistic,
    kinds: new Uint8Array(count),
    sides: new Uint8Array(count),
    prices: new Int32Array(count),
    quantities: new Int32Array(count),
    targets: new Int32Array(count),
    slots: new Int32Array(count),
    count,
    fills: 0,
  };
}

/** Returns the greatest distance of a resting order from the middle price, in ticks. */
export function spreadOf(liveOrders: number): number {
  return liveOrders < 10_000 ? 200 : 2_000;
}

/** Draws a price whose distance from the middle falls off quadratically. One that would cross is put just behind the other side. */
export function restingPrice(
  { bestBid, bestOffer }: Pick<OrderBook, "bestBid" | "bestOffer">,
  side: number,
  middle: number,
  spreadTicks: number,
  dice: number,
): number {
  const distance = 1 + Math.floor((dice % spreadTicks) ** 2 / spreadTicks);
  return side === BUY ? Math.min(middle - distance, bestOffer - 1) : Math.max(middle + distance, bestBid + 1);
}

/** Counts the commands of a kind, from a command on. */
export function countOf({ kinds, count }: MarketOrders, kind: number, from = 0): number {
  return kinds.subarray(from, count).reduce((sum, each) => (each === kind ? sum + 1 : sum), 0);
}
