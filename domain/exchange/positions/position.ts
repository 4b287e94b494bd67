/** Result of an account's trades in a market, at average cost. */
export interface Position {
  /** Bought minus sold quantity, in minor units of the base asset. */
  quantity: number;
  /** Amount for which the account bought the quantity, or sold it if negative. */
  entryAmount: number;
  /** Profit of the trades that reduced the position, without fees. */
  realisedAmount: number;
  feeAmount: number;
}

/** A fill as a position counts it. */
export interface PositionTrade {
  /** Quantity in minor units of the base asset; negative for a sale. */
  readonly quantity: number;
  readonly quoteAmount: number;
  readonly feeAmount: number;
}

export const noPosition: Readonly<Position> = {
  quantity: 0,
  entryAmount: 0,
  realisedAmount: 0,
  feeAmount: 0,
};

/**
 * Adds a trade. A trade against the position closes it in proportion, and what exceeds it opens a new one.
 * Amounts are exact: the realised profit and the entry amounts always add up to the amounts of the trades.
 */
export function addTrade(position: Position, { quantity, quoteAmount, feeAmount }: PositionTrade): void {
  const before = position.quantity;
  position.quantity += quantity;
  position.feeAmount += feeAmount;
  if (before * quantity >= 0) {
    position.entryAmount += quoteAmount;
    return;
  }
  const closed = Math.min(Math.abs(before), Math.abs(quantity));
  const entry = proportionOf(position.entryAmount, closed, Math.abs(before));
  const exit = proportionOf(quoteAmount, closed, Math.abs(quantity));
  position.realisedAmount += before > 0 ? exit - entry : entry - exit;
  position.entryAmount += quoteAmount - exit - entry;
}

/** Calculates `amount * part / whole`, rounded down; exact for any amount below 2^53. */
export function proportionOf(amount: number, part: number, whole: number): number {
  if (part === whole) return amount;
  const product = amount * part;
  if (product <= Number.MAX_SAFE_INTEGER) return Math.trunc(product / whole); // Never rounded up to an integer.
  return Number((BigInt(amount) * BigInt(part)) / BigInt(whole));
}
