import { type Decimal, plainDecimal, readDecimal, readUnits, writeDecimal } from "./decimals.ts";

/** The text is not a valid amount, price or quantity; `message` gives the nearest valid ones. */
export class UnitError extends RangeError {
  override readonly name = "UnitError";
  /** Description of valid values: `a multiple of 0.10, such as 64500.00 or 64500.10`. */
  readonly expected: string;

  constructor(what: string, given: string | number, expected: string) {
    super(`${what} is ${JSON.stringify(given)}; it takes ${expected}`);
    this.expected = expected;
  }
}

/** Multiples of `step / divisor`, in units of the last place. */
export class Grid {
  /** Digits behind the point. */
  readonly places: number;
  readonly #what: string;
  readonly #step: bigint;
  readonly #divisor: bigint;
  /** Asset code that may stand beside the number. */
  readonly #code: string;
  /** The step as a number if it is whole, for books that are drawn many times a second. */
  readonly #wholeStep: number;

  constructor(what: string, step: bigint, divisor: bigint, places: number, code: string) {
    this.#what = what;
    this.#step = step;
    this.#divisor = divisor;
    this.places = places;
    this.#code = code;
    this.#wholeStep = step % divisor === 0n ? Number(step / divisor) : NaN;
  }

  /** Converts a count into units of the last place. @returns NaN if only `write` is exact */
  unitsOf(count: number): number {
    const units = count * this.#wholeStep;
    return Number.isSafeInteger(units) ? units : NaN;
  }

  write(count: number): string {
    const units = this.unitsOf(count);
    if (!Number.isNaN(units)) return writeDecimal(units, this.places);
    return writeDecimal((BigInt(count) * this.#step) / this.#divisor, this.places);
  }

  /**
   * Reads a program's number, in which a single point is always the decimal point. Separators and the asset's code are
   * accepted only where they leave one reading.
   *
   * @throws UnitError
   */
  read(text: string | number): number {
    const units = readUnits(text, this.places) / this.#wholeStep;
    if (Number.isSafeInteger(units)) return units;
    const decimal = readDecimal(text);
    return decimal === undefined ? this.readTyped(String(text)) : this.#countOf(decimal, text);
  }

  /**
   * Reads what a person has typed or pasted: `0,25`, `65 200.50`, `45 USD`.
   *
   * @throws UnitError, also for `1.200`: it may be thousands, or have a third decimal that the asset does not support
   */
  readTyped(text: string): number {
    let plain: string;
    try {
      plain = plainDecimal(withoutCode(text.trim(), this.#code));
    } catch (error) {
      const reason = text.trim() === "" ? "" : `: ${(error as RangeError).message}`;
      throw new UnitError(this.#what, text, `${EXPECTED}${reason}`);
    }
    if (this.places < 3 && /^[1-9]\d{0,2}\.\d{3}$/.test(plain)) {
      const either = `${plain.replace(".", "")} or ${Number(plain)}`;
      throw new UnitError(this.#what, text, `${either}: ${plain} can be either`);
    }
    const decimal = readDecimal(plain);
    if (decimal === undefined) throw new UnitError(this.#what, text, EXPECTED);
    return this.#countOf(decimal, text);
  }

  /** Counts the steps in a number with any count of digits, and refuses one that is not a multiple. */
  #countOf(decimal: Decimal, text: string | number): number {
    const value = decimal.digits * 10n ** BigInt(this.places) * this.#divisor;
    const step = this.#step * 10n ** BigInt(decimal.places);
    const below = Number(value / step);
    if (value % step === 0n && Number.isSafeInteger(below)) return below;
    if (!Number.isSafeInteger(below)) throw new UnitError(this.#what, text, "less");
    // `write` cuts off a multiple that no decimal represents, and a client must be able to send that back.
    const cutOff = (BigInt(below + 1) * this.#step) / this.#divisor;
    const isWritten = cutOff * 10n ** BigInt(decimal.places) === decimal.digits * 10n ** BigInt(this.places);
    if (isWritten && this.#step >= this.#divisor) return below + 1; // Finer steps may share one text.
    const first = Math.max(1, below); // A price or quantity is above zero.
    const nearest = `${this.write(first)} or ${this.write(first + 1)}`;
    const unit = this.write(1);
    const expected = unit === "1" ? "a whole number" : `a multiple of ${unit}`;
    throw new UnitError(this.#what, text, `${expected}, such as ${nearest}`);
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
