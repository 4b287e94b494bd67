import { parseJson, parseJsonObject } from "@lockstep/domain/contract/wire/json/parse-json";
import { BinanceError, illegal, missing } from "./binance-error.ts";

/** Greater times are not in milliseconds: this is the year 5138. */
const MICROSECONDS_MIN = 1e14;

/** Maps an order's parameter to its name in a request for several orders: `price` to `abovePrice`. */
export type ParameterNames = (name: string) => string;

/** Parameters of a request, as text. They remember which ones were read, so that a write can refuse the rest. */
export class Parameters {
  readonly #values: ReadonlyMap<string, string>;
  readonly #read: Set<string>;
  readonly #nameOf: ParameterNames | undefined;

  constructor(values: ReadonlyMap<string, string>, read: Set<string> = new Set(), nameOf?: ParameterNames) {
    this.#values = values;
    this.#read = read;
    this.#nameOf = nameOf;
  }

  /** Returns the parameters of one order, under the names of a request for a single order. */
  ofOrder(nameOf: ParameterNames): Parameters {
    return new Parameters(this.#values, this.#read, nameOf);
  }

  /** Returns a parameter's name in this request. */
  nameOf(name: string): string {
    return this.#nameOf?.(name) ?? name;
  }

  /** @returns undefined if it was not sent */
  text(name: string): string | undefined {
    const own = this.nameOf(name);
    this.#read.add(own);
    const value = this.#values.get(own);
    if (value === "") throw new BinanceError(-1105, `Parameter '${own}' was empty.`);
    return value;
  }

  required(name: string): string {
    const value = this.text(name);
    if (value === undefined) throw missing(this.nameOf(name));
    return value;
  }

  /** Reads a whole number from 0: an id, a time, a limit. */
  whole(name: string): number | undefined {
    const value = this.text(name);
    if (value === undefined) return undefined;
    const number = /^\d{1,16}$/.test(value) ? Number(value) : NaN;
    if (Number.isSafeInteger(number)) return number;
    throw illegal(this.nameOf(name), "^[0-9]{1,16}$");
  }

  /** Reads milliseconds since 1970, and accepts microseconds. */
  time(name: string): number | undefined {
    const time = this.whole(name);
    return time === undefined || time < MICROSECONDS_MIN ? time : Math.floor(time / 1_000);
  }

  /** Reads the number of rows; values above the maximum are reduced to it. */
  limit(standard: number, max: number): number {
    const limit = this.whole("limit") ?? standard;
    if (limit === 0) throw new BinanceError(-1130, "Data sent for parameter 'limit' is not valid.");
    return Math.min(limit, max);
  }

  /** Reads one of several words, in any case. */
  choice<Value>(
    name: string,
    choices: Readonly<Record<string, Value>>,
    refusal?: BinanceError,
  ): Value | undefined {
    const value = this.text(name);
    if (value === undefined) return undefined;
    const word = value.toUpperCase();
    if (Object.hasOwn(choices, word)) return choices[word];
    throw refusal ?? illegal(this.nameOf(name), Object.keys(choices).join(", "));
  }

  /** Reads a list such as `["BTCUSD","ETHUSD"]`. */
  list(name: string): readonly string[] | undefined {
    const value = this.text(name);
    if (value === undefined) return undefined;
    try {
      const list = parseJson(value);
      if (Array.isArray(list) && list.every((each) => typeof each === "string")) return list;
    } catch {
      // The error below shows the expected form.
    }
    throw illegal(name, '["BTCUSD","ETHUSD"]');
  }

  /** Reads a JSON object, without checking its members. */
  object(name: string): Readonly<Record<string, unknown>> | undefined {
    const value = this.text(name);
    if (value === undefined) return undefined;
    const object = parseJsonObject(value);
    if (object === undefined) throw illegal(this.nameOf(name), '{"name":"value"}');
    return object;
  }

  /** @throws BinanceError for parameters that were not read: the order would differ from the client's intention */
  end(): void {
    const others = [...this.#values.keys()].filter((name) => !this.#read.has(name));
    if (others.length === 0) return;
    const needless = others.find((name) => OF_SOME_ORDERS.test(name));
    if (needless !== undefined) {
      throw new BinanceError(-1106, `Parameter '${needless}' sent when not required.`);
    }
    const sent = this.#values.size;
    throw new BinanceError(
      -1104,
      `Not all sent parameters were read; read '${sent - others.length}' parameter(s) but was sent '${sent}'. Not read: ${others.join(", ").slice(0, 200)}.`,
    );
  }
}

/** Parameters that orders of only some types have, in requests for one order or several. */
const OF_SOME_ORDERS = /(?:timeInForce|quantity|qty|price|trailingDelta)$/i;

/** Parses `symbol=BTCUSD&limit=5`: a query string, or a form. */
export function readForm(text: string): Map<string, string> {
  const values = new Map<string, string>();
  for (const [name, value] of new URLSearchParams(text)) {
    if (values.has(name)) {
      throw new BinanceError(-1101, `Duplicate values for parameter '${name.slice(0, 60)}' detected.`);
    }
    values.set(name, value);
  }
  return values;
}
