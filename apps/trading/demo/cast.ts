/**
 * Actors of the demo: markets and accounts that only the traders use, so that the other markets stay
 * as a visitor leaves them.
 */
export interface LivelyMarket {
  readonly symbol: string;
  readonly baseCode: string;
  /** One lot in minor units of the base asset, which has 8 decimals. */
  readonly lotSize: number;
  /** Initial price, to which the market tends to return. */
  readonly priceTicks: number;
}

/** Markets of the traders. In both, one tick is a cent per lot. */
export const livelyMarkets: readonly LivelyMarket[] = [
  // 3,500.00 dollars, in steps of ten cents.
  { symbol: "ETH-USD", baseCode: "ETH", lotSize: 10_000_000, priceTicks: 35_000 },
  { symbol: "SOL-USD", baseCode: "SOL", lotSize: 100_000_000, priceTicks: 18_000 }, // 180.00 dollars, in steps of a cent.
];

/** A new log opens these accounts after the visitor's and the house's, which have 1 to 3. */
export const makerAccountId = 4;
export const traderAccountIds: readonly number[] = [5, 6, 7];

/** Target balance of each of these accounts in the base asset of each lively market; below, that in dollars. */
export const purseLots = 5_000;
export const purseDollars = 20_000_000_00;
