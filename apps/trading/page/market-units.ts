import { type Asset, Market, type MarketTerms, readTypedAmount } from "../client/index.ts";
import { readTyped } from "@lockstep/web/page/controls/typed-number.ts";
import { amountText, groupedText } from "@lockstep/web/page/units/decimal.ts";

/** Greatest number of steps in a price or quantity. */
const STEPS_MAX = 0xffff_ffff;

/** Formats and parses prices, quantities and amounts of a market; the client package calculates them. */
export class MarketUnits {
  readonly base: string;
  readonly quote: string;
  /** Minor units of the base asset in a lot. */
  readonly lotSize: number;
  private readonly market: Market;

  constructor(terms: MarketTerms, base: Asset, quote: Asset) {
    this.market = new Market(terms, base, quote);
    this.base = base.code;
    this.quote = quote.code;
    this.lotSize = terms.lotSize;
  }

  priceText(ticks: number): string {
    return groupedText(this.market.price(ticks));
  }

  quantityText(lots: number): string {
    return groupedText(this.market.quantity(lots));
  }

  /** Formats a price for an input field, without commas; `plainQuantity` does so for a quantity. */
  plainPrice(ticks: number): string {
    return this.market.price(ticks);
  }

  plainQuantity(lots: number): string {
    return this.market.quantity(lots);
  }

  /** Converts a price of the feed, which is rounded if no decimal is exact. */
  ticksAt(price: string): number {
    const { base, quote, terms } = this.market;
    return Math.round(
      (Number(price) * terms.lotSize * 10 ** (quote.decimals - base.decimals)) / terms.tickSize,
    );
  }

  /** Converts a quantity of the feed. */
  lotsAt(quantity: string): number {
    return this.market.lots(quantity);
  }

  /** @throws RangeError that names the nearest prices if this one is between two ticks */
  ticksOf(text: string): number {
    return stepsOf(text, (decimal) => this.market.priceGrid.readTyped(decimal));
  }

  /** @throws RangeError */
  lotsOf(text: string): number {
    return stepsOf(text, (decimal) => this.market.quantityGrid.readTyped(decimal));
  }

  /** Parses an amount of the quote asset. @throws RangeError */
  minorUnitsOf(text: string): number {
    return stepsOf(text, (decimal) => readTypedAmount(this.market.quote, decimal), Number.MAX_SAFE_INTEGER);
  }

  /** Price times quantity, in minor units of the quote asset. */
  notional(ticks: number, lots: number): number {
    return ticks * lots * this.market.terms.tickSize;
  }

  /**
   * Divides an amount by a quantity in minor units of the base asset. The average can lie between two prices of the
   * book, so it is rounded to them.
   */
  averagePrice(amount: number, quantity: number): string {
    const ticks = (amount / quantity / this.market.terms.tickSize) * this.lotSize;
    return this.market.price(Math.round(ticks));
  }

  /** Formats an amount of the quote asset. */
  amountText(minorUnits: number): string {
    return amountText(minorUnits, this.market.quote);
  }
}

function stepsOf(text: string, read: (decimal: string) => number, most: number = STEPS_MAX): number {
  const steps = readTyped(text, read);
  if (steps === 0) throw new RangeError("is zero");
  if (steps > most) throw new RangeError("is too large");
  return steps;
}
