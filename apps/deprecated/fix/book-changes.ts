import type { PriceLevel } from "@lockstep/trading/client";

/** Price level whose state differs from the last report. */
export interface LevelChange {
  /** Value of MDUpdateAction. */
  readonly action: "0" | "1" | "2";
  readonly priceTicks: number;
  /** 0 for a level that is gone. */
  readonly quantityLots: number;
}

/**
 * Lists the differences between two states of one side of a book.
 *
 * @param direction 1 for offers, whose best price is the lowest; -1 for bids
 */
export function levelChanges(
  before: readonly PriceLevel[],
  after: readonly PriceLevel[],
  direction: 1 | -1,
): LevelChange[] {
  const changes: LevelChange[] = [];
  let [at, next] = [0, 0];
  while (at < before.length || next < after.length) {
    const [older, newer] = [before[at], after[next]];
    const order =
      older === undefined ? 1 : newer === undefined ? -1 : (older.priceTicks - newer.priceTicks) * direction;
    if (order < 0) {
      changes.push({ action: "2", priceTicks: older!.priceTicks, quantityLots: 0 });
      at++;
      continue;
    }
    const { priceTicks, quantityLots } = newer!;
    if (order > 0) changes.push({ action: "0", priceTicks, quantityLots });
    else if (older!.quantityLots !== quantityLots) changes.push({ action: "1", priceTicks, quantityLots });
    next++;
    if (order === 0) at++;
  }
  return changes;
}
