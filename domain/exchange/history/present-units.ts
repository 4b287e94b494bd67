import type { Fill } from "./fill.ts";
import type { MarketHistory } from "./market-history.ts";
import { candleUnitsOf, recount, type UnitHistory, unitsAt } from "./market-units.ts";

/** Exact terms of a trade that was made in other units. */
interface TradedAs {
  readonly tradedTickSize?: number;
  readonly tradedLotSize?: number;
  readonly tradedTickCount?: number;
  readonly tradedLotCount?: number;
}

/** Counts the rows of one answer in the present ticks and lots of their markets. For queries only. */
export class PresentUnits {
  /** Markets that the answer has named; undefined for those whose units never changed. */
  private readonly known = new Map<number, UnitHistory | undefined>();

  constructor(private readonly markets: MarketHistory) {}

  /** @param position of an event of the row */
  row<Row extends object>(row: Row, marketId: number, position: number): Row {
    const market = this.changed(marketId);
    if (market === undefined) return row;
    const units = unitsAt(market, position);
    return units === market ? row : recount(row, units, market);
  }

  /** Recounts a trade or a fill, and adds its exact terms, because the present units may be too coarse for them. */
  trade<Row extends Pick<Fill, "marketId" | "priceTicks" | "quantityLots">>(
    row: Row,
    position: number,
  ): Row & TradedAs {
    const recounted = this.row(row, row.marketId, position);
    if (recounted === row) return row;
    const { tickSize, lotSize } = unitsAt(this.changed(row.marketId)!, position);
    return {
      ...recounted,
      tradedTickSize: tickSize,
      tradedLotSize: lotSize,
      tradedTickCount: row.priceTicks,
      tradedLotCount: row.quantityLots,
    };
  }

  /** Recounts a row that was made from stored candles. */
  candle<Row extends object>(row: Row, marketId: number): Row {
    const market = this.changed(marketId);
    return market === undefined ? row : recount(row, candleUnitsOf(market), market);
  }

  private changed(marketId: number): UnitHistory | undefined {
    if (!this.known.has(marketId)) {
      const market = this.markets.find(marketId);
      this.known.set(marketId, market?.formerUnits === undefined ? undefined : market);
    }
    return this.known.get(marketId);
  }
}
