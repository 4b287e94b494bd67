import type { exchange, LockstepClient } from "../client/index.ts";
import type { Chance } from "@lockstep/host/features/demo/chance";

interface Quotes {
  readonly marketId: number;
  readonly accountId: number;
  /** Initial price, to which the market tends to return. */
  readonly homeTicks: number;
}

/** Best prices of the market maker. */
export interface Quote {
  readonly bidTicks: number;
  readonly offerTicks: number;
  /** True if the price has risen recently. */
  readonly isRising: boolean;
}

type OwnOrder = exchange.OpenOrderList["orders"][number];

/** Orders behind the quote on each side. */
const ORDERS_PER_SIDE = 22;
/** Greatest number of new orders at once on each side, unless the side is empty. */
const CHANGES_MAX = 2;
/** Distances of the orders from the price, in steps of a ten-thousandth of it. */
const DISTANCE = { quote: 0.6, first: 2, last: 60, tooFar: 80 };

/**
 * Quotes both sides of a market around a wandering price, with deeper orders behind. It keeps no state of its own: each
 * step reads its open orders, so it continues after a restart, a lost leader or a visitor that buys everything.
 */
export class MarketMaker {
  readonly #client: LockstepClient;
  readonly #chance: Chance;
  readonly #quotes: Quotes;
  readonly #stepTicks: number;
  /** Estimate of the fair price. */
  #fairTicks: number;
  /** A price that has risen keeps rising for a while. */
  #trendTicks = 0;
  /** Orders of the last quote, which the next one replaces. */
  #quoted: readonly (string | undefined)[] = [];

  constructor(client: LockstepClient, chance: Chance, quotes: Quotes, lastTicks: number) {
    this.#client = client;
    this.#chance = chance;
    this.#quotes = quotes;
    this.#stepTicks = quotes.homeTicks / 10_000;
    this.#fairTicks = lastTicks === 0 ? quotes.homeTicks : lastTicks;
  }

  async act(): Promise<void> {
    const { accountId, marketId } = this.#quotes;
    const { orders } = await this.#client.query(
      "exchange.open-orders",
      { accountId },
      { consistency: "local" },
    );
    const deeper = orders.filter(
      (order) => order.marketId === marketId && !this.#quoted.includes(order.orderId),
    );
    const quote = this.wander();
    await Promise.all([
      ...this.#withdraw(deeper),
      this.quote(quote),
      ...this.#fillUp("buy", deeper),
      ...this.#fillUp("sell", deeper),
    ]);
  }

  /** Moves the price a little. @returns the quote around it */
  wander(): Quote {
    const { homeTicks } = this.#quotes;
    const step = this.#stepTicks;
    this.#trendTicks = 0.8 * this.#trendTicks + 0.9 * step * this.#chance.swing();
    this.#fairTicks += this.#trendTicks + (homeTicks - this.#fairTicks) / 400;
    const away = step * (DISTANCE.quote + this.#chance.next());
    return {
      bidTicks: Math.floor(this.#fairTicks - away),
      offerTicks: Math.ceil(this.#fairTicks + away),
      isRising: this.#trendTicks > 0,
    };
  }

  async quote({ bidTicks, offerTicks }: Quote): Promise<void> {
    const { accountId, marketId } = this.#quotes;
    const placed = await this.#client.command("exchange.place-quote", {
      accountId,
      marketId,
      bidPriceTicks: bidTicks,
      bidQuantityLots: this.#chance.between(20, 90),
      offerPriceTicks: offerTicks,
      offerQuantityLots: this.#chance.between(20, 90),
    });
    this.#quoted = [placed.bidOrderId, placed.offerOrderId];
  }

  /** Cancels orders that the price has come too close to, or moved too far away from. */
  #withdraw(deeper: readonly OwnOrder[]): Promise<unknown>[] {
    const { accountId } = this.#quotes;
    const isKept = (ticks: number): boolean =>
      ticks > DISTANCE.first * this.#stepTicks && ticks < DISTANCE.tooFar * this.#stepTicks;
    return deeper
      .filter((order) => !isKept(this.#distanceOf(order)))
      .map(({ orderId }) => this.#client.command("exchange.cancel-order", { accountId, orderId }));
  }

  #distanceOf({ side, priceTicks }: OwnOrder): number {
    return side === "buy" ? this.#fairTicks - priceTicks! : priceTicks! - this.#fairTicks;
  }

  #fillUp(side: exchange.Side, deeper: readonly OwnOrder[]): Promise<unknown>[] {
    const { accountId, marketId } = this.#quotes;
    const count = deeper.filter((order) => order.side === side).length;
    const missing = Math.min(count === 0 ? ORDERS_PER_SIDE : CHANGES_MAX, ORDERS_PER_SIDE - count);
    const direction = side === "buy" ? -1 : 1;
    return Array.from({ length: Math.max(0, missing) }, () => {
      const steps = DISTANCE.first + 1 + (DISTANCE.last - DISTANCE.first) * this.#chance.next() ** 1.5;
      return this.#client.command("exchange.place-order", {
        accountId,
        marketId,
        side,
        type: "limit",
        timeInForce: "goodTillCancelled",
        selfTradePrevention: "cancelNewest",
        postOnly: true,
        priceTicks: Math.round(this.#fairTicks + direction * steps * this.#stepTicks),
        quantityLots: this.#chance.between(4, 12) * this.#chance.between(2, 9),
      });
    });
  }
}
