import { type Decimal, plainDecimal, readDecimal, readUnits, writeDecimal } from "./decimals.ts";
import type { accounts, exchange } from "../lockstep-api.ts";

/** An asset that accounts can hold; its amounts are counted in minor units. */
export type Asset = accounts.AssetList["assets"][number];
/** A market as the exchange lists it. */
export type MarketTerms = exchange.MarketList["markets"][number];

/** The text is not a valid price or quantity of this market; `message` gives the nearest valid ones. */
export class UnitError extends RangeError {
  override readonly name = "UnitError";
  /** Description of valid values: `a multiple of 0.10, such as 64500.00 or 64500.10`. */
  readonly expected: string;

  constructor(what: string, given: string | number, expected: string) {
    super(`${what} is ${JSON.stringify(given)}; it takes ${expected}`);
    this.expected = expected;
  }
}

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
  readonly #price: Grid;
  readonly #quantity: Grid;

  constructor(terms: MarketTerms, base: Asset, quote: Asset) {
    this.terms = terms;
    this.base = base;
    this.quote = quote;
    const lot = BigInt(terms.lotSize);
    const tick = BigInt(terms.tickSize) * 10n ** BigInt(base.decimals);
    const more = morePlaces(tick, lot);
    this.#price = new Grid("price", tick * 10n ** BigInt(more), lot, quote.decimals + more, quote.code);
    this.#quantity = quantityGrid(lot, base);
  }

  get marketId(): number {
    return this.terms.marketId;
  }

  get symbol(): string {
    return this.terms.symbol;
  }

  /** @throws UnitError with the nearest prices */
  ticks(price: string | number): number {
    return this.#price.read(price);
  }

  /** Writes a price, such as `64500.00`. */
  price(ticks: number): string {
    return this.#price.write(ticks);
  }

  /** @throws UnitError with the nearest quantities */
  lots(quantity: string | number): number {
    return this.#quantity.read(quantity);
  }

  /** Writes a quantity, such as `0.25`. */
  quantity(lots: number): string {
    return this.#quantity.write(lots);
  }
}

/** Finds the least number of places with which `tick / lot` is a whole number. */
function morePlaces(tick: bigint, lot: bigint): number {
  for (let places = 0; places <= MORE_PLACES_MAX; places++) {
    if ((tick * 10n ** BigInt(places)) % lot === 0n) return places;
  }
  return ROUNDED_PLACES;
}

/** Writes an amount in minor units as a decimal, such as `250.00`. */
export function writeAmount(asset: Pick<Asset, "decimals">, minorUnits: number): string {
  return writeDecimal(minorUnits, asset.decimals);
}

/** @throws UnitError */
export function readAmount(
  asset: Pick<Asset, "code" | "decimals"> & Partial<Asset>,
  text: string | number,
): number {
  return new Grid("amount", 1n, 1n, asset.decimals, asset.code).read(text);
}

/** Creates the grid with as many places as a lot has: `0.25`, not `0.25000000`. */
function quantityGrid(lot: bigint, { code, decimals }: Asset): Grid {
  let [step, places] = [lot, decimals];
  for (; places > 0 && step % 10n === 0n; places--) step /= 10n;
  return new Grid("quantity", step, 1n, places, code);
}

/** Multiples of `step / divisor`, in units of the last place. */
class Grid {
  readonly #what: string;
  readonly #step: bigint;
  readonly #divisor: bigint;
  readonly #places: number;
  /** Asset code that may stand beside the number. */
  readonly #code: string;
  /** The step as a number if it is whole, for books that are drawn many times a second. */
  readonly #wholeStep: number;

  constructor(what: string, step: bigint, divisor: bigint, places: number, code: string) {
    this.#what = what;
    this.#step = step;
    this.#divisor = divisor;
    this.#places = places;
    this.#code = code;
    this.#wholeStep = step % divisor === 0n ? Number(step / divisor) : NaN;
  }

  write(count: number): string {
    const units = count * this.#wholeStep;
    if (Number.isSafeInteger(units)) return writeDecimal(units, this.#places);
    return writeDecimal((BigInt(count) * this.#step) / this.#divisor, this.#places);
  }

  read(text: string | number): number {
    const units = readUnits(text, this.#places) / this.#wholeStep;
    return Number.isSafeInteger(units) ? units : this.#readExactly(text);
  }

  /** Reads numbers with any count of digits, and refuses those that are not multiples. */
  #readExactly(text: string | number): number {
    const decimal = typeof text === "number" ? readDecimal(text) : this.#readText(text);
    if (decimal === undefined) throw new UnitError(this.#what, text, EXPECTED);
    const value = decimal.digits * 10n ** BigInt(this.#places) * this.#divisor;
    const step = this.#step * 10n ** BigInt(decimal.places);
    const below = Number(value / step);
    if (value % step === 0n && Number.isSafeInteger(below)) return below;
    if (!Number.isSafeInteger(below)) throw new UnitError(this.#what, text, "less");
    const first = Math.max(1, below); // A price or quantity is above zero.
    const nearest = `${this.write(first)} or ${this.write(first + 1)}`;
    const unit = this.write(1);
    const expected = unit === "1" ? "a whole number" : `a multiple of ${unit}`;
    throw new UnitError(this.#what, text, `${expected}, such as ${nearest}`);
  }
  /**
   * @throws UnitError, also for `1.200`: it may be thousands, or have a third decimal that the asset does not support
   */
  #readText(text: string): Decimal | undefined {
    let plain: string;
    try {
      plain = plainDecimal(withoutCode(text.trim(), this.#code));
    } catch (error) {
      const reason = text.trim() === "" ? "" : `: ${(error as RangeError).message}`;
      throw new UnitError(this.#what, text, `${EXPECTED}${reason}`);
    }
    if (this.#places < 3 && /^[1-9]\d{0,2}\.\d{3}$/.test(plain)) {
      const either = `${plain.replace(".", "")} or ${Number(plain)}`;
      throw new UnitError(this.#what, text, `${either}: ${plain} can be either`);
    }
    return readDecimal(plain);
  }
}

const EXPECTED = "a decimal such as 585.33";

/**
 * Removes the asset's own code or sign from `45 USD`, `USD 45` or `$45`; that of another asset stays and is refused.
 */
function withoutCode(text: string, code: string): string {
  const marks = [code, SIGNS[code] ?? ""].filter((mark) => mark !== "");
  const mark = marks.find((each) => text.toUpperCase().startsWith(each.toUpperCase()));
  if (mark !== undefined) return text.slice(mark.length);
  const end = marks.find((each) => text.toUpperCase().endsWith(each.toUpperCase()));
  return end === undefined ? text : text.slice(0, -end.length);
}

const SIGNS: Readonly<Record<string, string | undefined>> = { USD: "$", EUR: "€", GBP: "£", JPY: "¥" };
