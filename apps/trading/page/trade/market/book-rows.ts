import type { Level } from "./market-feed.ts";

export interface BookRow {
  readonly priceTicks: number;
  readonly quantityLots: number;
  /** Total from the best price to this row. */
  readonly totalLots: number;
}

/**
 * Combines one side's levels into rows of `stepTicks`, best first: bids are rounded down and offers up, so that no row
 * promises a better price than the book has.
 *
 * @param levels best first
 */
export function bookRows(
  levels: readonly Level[],
  side: "buy" | "sell",
  stepTicks: number,
  rowsMax: number,
): BookRow[] {
  const rows: { priceTicks: number; quantityLots: number; totalLots: number }[] = [];
  let totalLots = 0;
  for (const { priceTicks, quantityLots } of levels) {
    const price = roundedPrice(priceTicks, side, stepTicks);
    const last = rows.at(-1);
    totalLots += quantityLots;
    if (last?.priceTicks === price) {
      last.quantityLots += quantityLots;
      last.totalLots = totalLots;
    } else if (rows.length === rowsMax) break;
    else rows.push({ priceTicks: price, quantityLots, totalLots });
  }
  return rows;
}

/** Rounds a price down for a buyer and up for a seller. */
export function roundedPrice(priceTicks: number, side: "buy" | "sell", stepTicks: number): number {
  const steps = priceTicks / stepTicks;
  return (side === "buy" ? Math.floor(steps) : Math.ceil(steps)) * stepTicks;
}
