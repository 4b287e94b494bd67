// Events keep the ticks and lots of their time, while clients read every answer in the market's present units. So the history
// recounts older events. Before version 4, an operator could change a market's tick size and lot size.

/** Worth of one tick and one lot of a market. */
export interface Units {
  /** Minor units of the base asset. */
  readonly lotSize: number;
  /** Minor units of the quote asset that one tick adds to the price of one lot; 0 if no event has shown it. */
  readonly tickSize: number;
}

interface FormerUnits extends Units {
  /** Position of the command that replaced them. */
  readonly untilPosition: number;
}

/** Present units of a market, with the earlier ones. */
export interface UnitHistory extends Units {
  /** The oldest first; absent if the units never changed. */
  readonly formerUnits?: readonly FormerUnits[];
}

const TICKS_OR_LOTS_MAX = 0xffff_fffe;
/** Sums of many orders or trades, which messages have in 53 bits. */
const SUMS = new Set(["volumeLots", "boughtLots", "bidQuantityLots", "offerQuantityLots"]);

/** Returns a market's row with the units that it has from a position on. */
export function withUnits<Row extends UnitHistory>(row: Row, units: Units, position: number): Row {
  const { lotSize, tickSize } = units;
  // An unknown tick size has priced no trade, and most changes of rules keep it.
  const isSame = row.lotSize === lotSize && (row.tickSize === tickSize || row.tickSize === 0);
  if (isSame) return { ...row, tickSize };
  const former = { lotSize: row.lotSize, tickSize: row.tickSize, untilPosition: position };
  return { ...row, lotSize, tickSize, formerUnits: [...(row.formerUnits ?? []), former] };
}

/** Returns the units in which the events of a position are counted. */
export function unitsAt(market: UnitHistory, position: number): Units {
  return market.formerUnits?.find(({ untilPosition }) => position < untilPosition) ?? market;
}

/** Returns the units of a market's stored candles: the first known ones, so that no candle is ever rewritten. */
export function candleUnitsOf(market: UnitHistory): Units {
  return market.formerUnits?.find(({ tickSize }) => tickSize > 0) ?? market;
}

/** Counts a price in other units. The result may be a fraction. */
export function ticksIn(ticks: number, from: Units, to: Units): number {
  return from === to ? ticks : (ticks * from.tickSize * to.lotSize) / (from.lotSize * to.tickSize);
}

/** Counts a quantity in other units. The result may be a fraction. */
export function lotsIn(lots: number, from: Units, to: Units): number {
  return from === to ? lots : (lots * from.lotSize) / to.lotSize;
}

/**
 * Counts all fields named `…Ticks` and `…Lots` in other units, to the nearest tick and lot. A price never becomes 0,
 * which stands for none; it is left out if its tick size is unknown.
 */
export function recount<Row extends object>(row: Row, from: Units, to: Units): Row {
  const fields = Object.entries(row).flatMap(([name, value]: [string, unknown]) => {
    if (typeof value !== "number" || value === 0) return [[name, value]];
    const max = SUMS.has(name) ? Number.MAX_SAFE_INTEGER : TICKS_OR_LOTS_MAX;
    if (name.endsWith("Lots")) return [[name, Math.min(max, Math.round(lotsIn(value, from, to)))]];
    if (!name.endsWith("Ticks")) return [[name, value]];
    if (from.tickSize === 0) return [];
    return [[name, Math.min(max, Math.max(1, Math.round(ticksIn(value, from, to))))]];
  });
  return Object.fromEntries(fields) as Row;
}
