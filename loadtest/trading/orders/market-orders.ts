import { BUY, OrderBook, SELL } from "@lockstep/domain/exchange/markets/order-book";
import { NO_BID, NO_OFFER } from "@lockstep/domain/exchange/markets/price-ladder";
import { OrderPool } from "@lockstep/domain/exchange/orders/order-pool";
import { xorshift } from "../../bench/xorshift.ts";

export const OrderKind = { Add: 0, Cancel: 1, Take: 2 } as const;

/** Percentages that add up to 100. */
export interface Mix {
  readonly adds: number;
  readonly cancels: number;
  readonly takers: number;
}

export const STANDARD_MIX: Mix = { adds: 60, cancels: 30, takers: 10 };
export const REFERENCE_PRICE_TICKS = 1_000_000;
const QUANTITY_LOTS_MAX = 100;

/** Orders of one market, one after the other, the same every time. All arrays are by command. */
export interface MarketOrders {
  /** Number of adds at the beginning. About as many orders rest from then on. */
  readonly liveOrders: number;
  readonly kinds: Uint8Array;
  readonly sides: Uint8Array;
  readonly prices: Int32Array;
  readonly quantities: Int32Array;
  /** Cancel: index of the command that added the cancelled order. */
  readonly targets: Int32Array;
  /** Cancel: slot of the order in a pool of its own. */
  readonly slots: Int32Array;
  count: number;
  fills: number;
}

/** Orders from an empty book to an empty book, so that they can be repeated: `drawOrders`, and a cancel for each order that is left. */
export function drawLap(liveOrders: number, commands: number, mix: Mix = STANDARD_MIX): MarketOrders {
  return drawOrders(liveOrders, commands, mix, true);
}

/**
 * Draws `liveOrders` adds, then `commands` of the mix. Cancels name a random resting order. Takers keep the number of
 * resting orders steady. The middle price walks; distances from it fall off quadratically. A book of its own knows which
 * orders rest, so no cancel comes too late.
 */
export function drawOrders(
  liveOrders: number,
  commands: number,
  mix: Mix = STANDARD_MIX,
  endsEmpty = false,
): MarketOrders {
  const drawn = liveOrders + commands;
  const countMax = endsEmpty ? 2 * drawn : drawn;
  const orders: MarketOrders = {
    liveOrders,
    kinds: new Uint8Array(countMax),
    sides: new Uint8Array(countMax),
    prices: new Int32Array(countMax),
    quantities: new Int32Array(countMax),
    targets: new Int32Array(countMax),
    slots: new Int32Array(countMax),
    count: drawn,
    fills: 0,
  };
  const random = xorshift(0x9e3779b9);
  const spreadTicks = liveOrders < 10_000 ? 200 : 2_000;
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
      const r = random() % spreadTicks;
      const distance = 1 + Math.floor((r * r) / spreadTicks);
      let price = side === BUY ? middle - distance : middle + distance;
      // An add rests: one that would cross is put just behind the other side.
      if (side === BUY && book.bestOffer !== NO_OFFER) price = Math.min(price, book.bestOffer - 1);
      if (side === SELL && book.bestBid !== NO_BID) price = Math.max(price, book.bestBid + 1);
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

/** Counts the commands of a kind, from a command on. */
export function countOf({ kinds, count }: MarketOrders, kind: number, from = 0): number {
  return kinds.subarray(from, count).reduce((sum, each) => (each === kind ? sum + 1 : sum), 0);
}
