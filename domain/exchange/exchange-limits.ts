/**
 * Bounds of the exchange that no command changes. They decide which commands are rejected, so they are equal
 * on every node, and changing one needs a new version of the service. Tests use smaller ones.
 */
export interface ExchangeLimits {
  /** Markets at a time: fewer than `MARKET_SLOTS`. */
  readonly marketsMax: number;
  /** Open orders: an order id has 24 bits for the slot of its order. */
  readonly ordersMax: number;
  /**
   * Open orders that expire. Each has a timer, and a cluster without room for another timer accepts no
   * command. A market may have a timer too, so each one beyond `FIRST_MARKETS` counts as such an order.
   */
  readonly datedOrdersMax: number;
  /** Open orders with custom fields. */
  readonly customOrdersMax: number;
  /** Resting orders that one command may match: the output of a command is bounded at 65,536 records. */
  readonly matchesMax: number;
  /** Triggered orders that one command admits. The others follow after later commands, and at the start of each batch. */
  readonly triggeredMax: number;
  /** Work, in matches, after which a market admits no more triggered orders in the same batch of the log. */
  readonly triggeredWorkMax: number;
  /** Orders of a market whose trigger price follows the last price. Every trade visits all of them. */
  readonly trailingOrdersMax: number;
  /** Pages with orders in one book: a page has 1,024 ticks and takes up to 32 KiB. */
  readonly pagesMax: number;
  /** Pages that one account may open with orders far from all others, in all books together. */
  readonly pagesOfAccountMax: number;
  /**
   * Closed orders with a client order id that the exchange remembers for each account in any case: the last
   * ones. Version 1 remembers no more.
   */
  readonly closedOrdersMax: number;
  /**
   * Time for which a closed order with a client order id is remembered, in microseconds of cluster time, so
   * that a client that repeats its command gets the first result. If an account closes more than
   * `rememberedOfAccountMax` orders in that time, the last ones are remembered, and all that have traded.
   */
  readonly rememberedUs: number;
  readonly rememberedOfAccountMax: number;
  /**
   * Remembered closed orders of all accounts. From this number on, each new one replaces the oldest one of
   * its account. Twice the default no longer fits into the CPU cache, and costs a fifth of the throughput.
   */
  readonly rememberedMax: number;
  /** Orders of all accounts that are remembered besides, because they have traded. Accounts share them by `isWithinShare`. */
  readonly tradedOrdersMax: number;
  /**
   * Interval at whose multiples the count of orders without a trade begins anew, in microseconds of cluster
   * time.
   */
  readonly unfilledUs: number;
  /**
   * Time for which trades must stay away from the middle of a price band before the band follows them, in
   * microseconds of cluster time.
   */
  readonly bandRestsUs: number;
  /**
   * Interval at which the price of an auction is published while orders gather, in microseconds of cluster
   * time.
   */
  readonly indicativeUs: number;
  /** Trades of all markets that an operator can still bust. */
  readonly tradesMax: number;
  /**
   * Algo orders (TWAP, ladder), which the exchange divides into child orders, ended ones included. Each may have a
   * timer.
   */
  readonly workedOrdersMax: number;
  /** Shortest time between two child orders of a TWAP, in microseconds. */
  readonly childIntervalUsMin: number;
  /** Future trading hours of each market: as many as one reply can list. */
  readonly hoursMax: number;
}

export const exchangeLimits: ExchangeLimits = {
  marketsMax: 65_000,
  ordersMax: 2 ** 24 - 1,
  datedOrdersMax: 900_000,
  customOrdersMax: 1_000_000,
  matchesMax: 8_192,
  triggeredMax: 100,
  triggeredWorkMax: 1_000,
  trailingOrdersMax: 1_000,
  pagesMax: 2_048,
  pagesOfAccountMax: 128,
  closedOrdersMax: 32,
  rememberedUs: 600_000_000,
  rememberedOfAccountMax: 1_024,
  rememberedMax: 32_768,
  tradedOrdersMax: 2 ** 24,
  unfilledUs: 10_000_000,
  bandRestsUs: 60_000_000,
  indicativeUs: 100_000,
  tradesMax: 8_192,
  workedOrdersMax: 10_000,
  childIntervalUsMin: 1_000_000,
  hoursMax: 1_000,
};

/** Price levels of each side in a snapshot of a book. */
export const BOOK_LEVELS_MAX = 20_000;

/** Markets for whose timers a cluster always has room; before version 5, all that an exchange may ever have. */
export const FIRST_MARKETS = 1_000;
