import type { History, Table } from "../../contract/projection.ts";
import { IdMap } from "../../contract/values/id-map.ts";
import {
  beginOf,
  DAY_US,
  HOUR_US,
  MINUTE_US,
  type Period,
  SECOND_US,
  UTC,
  type WallClock,
} from "../../contract/values/wall-clock.ts";
import { CandleInterval } from "../exchange-history-messages.ts";
import { Side } from "../exchange-messages.ts";

/** Prices and volume of a period. */
export interface Candle {
  readonly beginsUs: number;
  readonly openTicks: number;
  highTicks: number;
  lowTicks: number;
  closeTicks: number;
  volumeLots: number;
  quoteAmount: number;
  tradeCount: number;
  /** Quantity that takers bought; absent in rows that were made before it was counted. */
  boughtLots?: number;
  boughtAmount?: number;
}

export interface Execution {
  /** Side of the taker. */
  readonly side: Side;
  readonly priceTicks: number;
  readonly quantityLots: number;
  readonly quoteAmount: number;
}

const QUARTER_HOUR_US = 15 * MINUTE_US;

/**
 * Lengths of the stored candles; all others are computed from them. Time zones differ from UTC by quarters of
 * an hour.
 */
const KEPT = [SECOND_US, MINUTE_US, QUARTER_HOUR_US, DAY_US];

/**
 * Maximum number of rows that one answer reads, so that other requests do not wait for it: a year of quarter
 * hours.
 */
const ROWS_READ_MAX = 35_136;

const PERIODS: Readonly<Record<CandleInterval, Period>> = {
  [CandleInterval.Second]: { lengthUs: SECOND_US },
  [CandleInterval.Minute]: { lengthUs: MINUTE_US },
  [CandleInterval.FiveMinutes]: { lengthUs: 5 * MINUTE_US },
  [CandleInterval.FifteenMinutes]: { lengthUs: QUARTER_HOUR_US },
  [CandleInterval.Hour]: { lengthUs: HOUR_US },
  [CandleInterval.FourHours]: { lengthUs: 4 * HOUR_US },
  [CandleInterval.Day]: { lengthUs: DAY_US },
  [CandleInterval.Week]: "week",
  [CandleInterval.Month]: "month",
};

/** Range of a market's candles, as a query asks for them. */
export interface CandleRange {
  readonly interval: CandleInterval;
  /** Clock by which days begin; undefined for UTC. */
  readonly clock: WallClock | undefined;
  readonly fromUs: number;
  readonly toUs: number;
  readonly pageSize: number;
}

/**
 * Prices of all markets by time. Candles of a few lengths are stored; the others are computed from them for
 * each query. Prices and quantities are in the units of `candleUnitsOf`.
 */
export class Candles {
  private readonly table: Table<Candle>;
  /** Candles of each market's last trade, one of each length. The next commit writes them with all further trades. */
  private latest = new IdMap<readonly Candle[]>();

  constructor(history: History) {
    this.table = history.table<Candle>("candles");
  }

  add(marketId: number, timeUs: number, execution: Execution): void {
    const candles = this.latest.get(marketId);
    if (candles === undefined || timeUs >= candles[0].beginsUs + SECOND_US) {
      return this.addFirst(marketId, timeUs, execution);
    }
    const { side, priceTicks, quantityLots, quoteAmount } = execution;
    for (const candle of candles) extend(candle, side, priceTicks, quantityLots, quoteAmount);
  }

  /** Adds a market's first trade of a second, or since a commit. */
  private addFirst(marketId: number, timeUs: number, execution: Execution): void {
    const { side, priceTicks, quantityLots, quoteAmount } = execution;
    const candles = KEPT.map((length) => {
      const beginsUs = timeUs - (timeUs % length);
      const key = [marketId, length, beginsUs];
      const stored = this.table.get(key);
      if (stored !== undefined) extend(stored, side, priceTicks, quantityLots, quoteAmount);
      const candle = stored ?? begin(beginsUs, execution);
      this.table.set(key, candle);
      return candle;
    });
    this.latest.set(marketId, candles);
  }

  /** Makes the next trade of each market set its rows again; call it before each commit. */
  release(): void {
    this.latest = new IdMap();
  }

  /** Removes a busted trade. @param prices prices of the other trades in its second, in order */
  takeBack(marketId: number, timeUs: number, execution: Execution, prices: readonly number[]): void {
    this.latest.delete(marketId);
    let parts = prices.map((priceTicks) => begin(timeUs, { ...execution, priceTicks }));
    for (const length of KEPT) {
      const beginsUs = timeUs - (timeUs % length);
      const key = [marketId, length, beginsUs];
      if (length !== SECOND_US) parts = this.within(marketId, beginsUs, length);
      const candle = this.table.get(key);
      if (candle?.tradeCount === 1) this.table.delete(key);
      else if (candle !== undefined) this.table.set(key, lessened(candle, execution, parts));
    }
  }

  /** Lists the next shorter candles within a longer one. For handlers only. */
  private within(marketId: number, beginsUs: number, length: number): Candle[] {
    const shorter = KEPT[KEPT.indexOf(length) - 1];
    const found: Candle[] = [];
    for (let atUs = beginsUs; atUs < beginsUs + length; atUs += shorter) {
      const candle = this.table.get([marketId, shorter, atUs]);
      if (candle !== undefined) found.push(candle);
    }
    return found;
  }

  /** Lists candles, the newest first. */
  list(marketId: number, { interval, clock, fromUs, toUs, pageSize }: CandleRange): Candle[] {
    const period = PERIODS[interval];
    const lengthUs = longestOf(period);
    const kept = KEPT.findLast((each) => each <= lengthUs && (each < DAY_US || clock === undefined))!;
    const rows = this.table.range({
      from: [marketId, kept, fromUs],
      to: [marketId, kept, toUs + lengthUs],
      isReverse: true,
    });
    const found: Candle[] = [];
    let read = 0;
    let beginsUs = Infinity;
    for (const { value } of rows) {
      if (value.beginsUs < beginsUs) beginsUs = beginOf(period, value.beginsUs, clock ?? UTC);
      if (beginsUs < fromUs) break;
      if (beginsUs >= toUs) continue;
      const last = found.at(-1);
      if (last?.beginsUs === beginsUs) found[found.length - 1] = joined(value, last, beginsUs);
      else if (found.length === pageSize || read > ROWS_READ_MAX) break;
      else found.push({ ...value, beginsUs });
      read++;
    }
    return found;
  }

  /** Joins all trades of the day before a moment, to the minute; undefined if there were none. */
  dayBefore(marketId: number, nowUs: number): Candle | undefined {
    const fromUs = nowUs - (nowUs % MINUTE_US) - DAY_US + MINUTE_US;
    const quarterUs = Math.ceil(fromUs / QUARTER_HOUR_US) * QUARTER_HOUR_US;
    const stretches = [
      { from: [marketId, MINUTE_US, fromUs], to: [marketId, MINUTE_US, quarterUs] },
      {
        from: [marketId, QUARTER_HOUR_US, quarterUs],
        to: [marketId, QUARTER_HOUR_US, Number.MAX_SAFE_INTEGER],
      },
    ];
    return wholeOf(stretches.flatMap((stretch) => [...this.table.range(stretch)]).map(({ value }) => value));
  }

  /**
   * Deletes short candles from before a moment, because longer ones have their prices, too; see
   * `OpenProjection.forget`.
   */
  forget(beforeUs: number, rowsMax: number): boolean {
    this.release();
    let count = 0;
    for (const marketId of this.markets()) {
      for (const length of [SECOND_US, MINUTE_US]) {
        const old = { from: [marketId, length, 0], to: [marketId, length, beforeUs] };
        for (const { key } of this.table.range(old)) {
          this.table.delete(key);
          if (++count === rowsMax) return true;
        }
      }
    }
    return false;
  }

  private *markets(): Iterable<number> {
    for (let from = 0; ;) {
      const [row] = this.table.range({ from: [from], to: [Number.MAX_SAFE_INTEGER] });
      if (row === undefined) return;
      const marketId = row.key[0] as number;
      yield marketId;
      from = marketId + 1;
    }
  }

  /** Returns the last price before a moment, to the minute; undefined if there was no trade. */
  closeBefore(marketId: number, timeUs: number): number | undefined {
    // Long candles stay when short ones are deleted.
    const length = KEPT.findLast((each) => each > MINUTE_US && timeUs % each === 0) ?? MINUTE_US;
    const range = { from: [marketId, length, 0], to: [marketId, length, timeUs], isReverse: true };
    for (const { value } of this.table.range(range)) return value.closeTicks;
    return undefined;
  }
}

/**
 * Returns the longest length of a period. A period that begins by the clocks of a place may contain the hour
 * by which they are put back.
 */
function longestOf(period: Period): number {
  if (period === "month") return 31 * DAY_US + HOUR_US;
  if (period === "week") return 7 * DAY_US + HOUR_US;
  return period.lengthUs <= HOUR_US ? period.lengthUs : period.lengthUs + HOUR_US;
}

function begin(beginsUs: number, { side, priceTicks, quantityLots, quoteAmount }: Execution): Candle {
  const isBought = side === Side.Buy;
  return {
    beginsUs,
    openTicks: priceTicks,
    highTicks: priceTicks,
    lowTicks: priceTicks,
    closeTicks: priceTicks,
    volumeLots: quantityLots,
    quoteAmount,
    tradeCount: 1,
    boughtLots: isBought ? quantityLots : 0,
    boughtAmount: isBought ? quoteAmount : 0,
  };
}

function extend(
  candle: Candle,
  side: Side,
  priceTicks: number,
  quantityLots: number,
  quoteAmount: number,
): void {
  candle.highTicks = Math.max(candle.highTicks, priceTicks);
  candle.lowTicks = Math.min(candle.lowTicks, priceTicks);
  candle.closeTicks = priceTicks;
  candle.volumeLots += quantityLots;
  candle.quoteAmount += quoteAmount;
  candle.tradeCount++;
  if (side === Side.Buy && candle.boughtLots !== undefined) {
    candle.boughtLots += quantityLots;
    candle.boughtAmount! += quoteAmount;
  }
}

/** Subtracts a trade from a candle. The new prices are those of its parts, if all parts are stored. */
function lessened(candle: Candle, execution: Execution, parts: readonly Candle[]): Candle {
  const { side, quantityLots, quoteAmount } = execution;
  const isCounted = side === Side.Buy && candle.boughtLots !== undefined;
  const whole = wholeOf(parts);
  const tradeCount = candle.tradeCount - 1;
  const { openTicks, highTicks, lowTicks, closeTicks } = whole?.tradeCount === tradeCount ? whole : candle;
  return {
    ...candle,
    openTicks,
    highTicks,
    lowTicks,
    closeTicks,
    volumeLots: candle.volumeLots - quantityLots,
    quoteAmount: candle.quoteAmount - quoteAmount,
    tradeCount,
    ...(isCounted && {
      boughtLots: candle.boughtLots! - quantityLots,
      boughtAmount: candle.boughtAmount! - quoteAmount,
    }),
  };
}

/** Joins candles in order; undefined if there are none. */
function wholeOf(parts: readonly Candle[]): Candle | undefined {
  let whole: Candle | undefined;
  for (const part of parts) whole = whole === undefined ? part : joined(whole, part, whole.beginsUs);
  return whole;
}

function joined(earlier: Candle, later: Candle, beginsUs: number): Candle {
  const isCounted = earlier.boughtLots !== undefined && later.boughtLots !== undefined;
  return {
    beginsUs,
    openTicks: earlier.openTicks,
    highTicks: Math.max(earlier.highTicks, later.highTicks),
    lowTicks: Math.min(earlier.lowTicks, later.lowTicks),
    closeTicks: later.closeTicks,
    volumeLots: earlier.volumeLots + later.volumeLots,
    quoteAmount: earlier.quoteAmount + later.quoteAmount,
    tradeCount: earlier.tradeCount + later.tradeCount,
    ...(isCounted && {
      boughtLots: earlier.boughtLots! + later.boughtLots!,
      boughtAmount: earlier.boughtAmount! + later.boughtAmount!,
    }),
  };
}
