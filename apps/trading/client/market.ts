import type { Asset } from "@lockstep/gateway/client";
import { Grid } from "@lockstep/gateway/client/units/grid";
import type { exchange } from "./trading-api.ts";

/** A market as the exchange lists it. */
export type MarketTerms = exchange.MarketList["markets"][number];

/**
 * Greatest number of additional digits of a price, beyond those of the quote asset: a coin may cost a part of a
 * billionth.
 */
const MORE_PLACES_MAX = 18;
/** Places of prices that no decimal represents exactly. */
const ROUNDED_PLACES = 6;

/**
 * Converts decimal prices and quantities into ticks and lots, and back, exactly.
 *
 * A tick moves the price of one unit of the base asset by `tickSize * 10^baseDecimals / lotSize` minor units of the
 * quote asset. If that is a fraction, prices have more digits than the asset.
 */
export class Market {
  readonly terms: MarketTerms;
  readonly base: Asset;
  readonly quote: Asset;
  readonly priceGrid: Grid;
  readonly quantityGrid: Grid;

  constructor(terms: MarketTerms, base: Asset, quote: Asset) {
    this.terms = terms;
    this.base = base;
    this.quote = quote;
    const lot = BigInt(terms.lotSize);
    const tick = BigInt(terms.tickSize) * 10n ** BigInt(base.decimals);
    const more = morePlaces(tick, lot);
    this.priceGrid = new Grid("price", tick * 10n ** BigInt(more), lot, quote.decimals + more, quote.code);
    this.quantityGrid = quantityGrid(lot, base);
  }

  get marketId(): number {
    return this.terms.marketId;
  }

  get symbol(): string {
    return this.terms.symbol;
  }

  /** @throws UnitError with the nearest prices */
  ticks(price: string | number): number {
    return this.priceGrid.read(price);
  }

  /** Writes a price, such as `64500.00`. */
  price(ticks: number): string {
    return this.priceGrid.write(ticks);
  }

  /** @throws UnitError with the nearest quantities */
  lots(quantity: string | number): number {
    return this.quantityGrid.read(quantity);
  }

  /** Writes a quantity, such as `0.25`. */
  quantity(lots: number): string {
    return this.quantityGrid.write(lots);
  }
}

/** Finds the least number of places with which `tick / lot` is a whole number. */
function morePlaces(tick: bigint, lot: bigint): number {
  for (let places = 0; places <= MORE_PLACES_MAX; places++) {
    if ((tick * 10n ** BigInt(places)) % lot === 0n) return places;
  }
  return ROUNDED_PLACES;
}

/** Creates the grid with as many places as a lot has: `0.25`, not `0.25000000`. */
function quantityGrid(lot: bigint, { code, decimals }: Asset): Grid {
  let [step, places] = [lot, decimals];
  for (; places > 0 && step % 10n === 0n; places--) step /= 10n;
  return new Grid("quantity", step, 1n, places, code);
}
