import { withoutTrailingZeros } from "@lockstep/domain/contract/values/text";
import { keepDecimals, writtenDecimal } from "@lockstep/domain/contract/wire/json/parse-json";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import { LockstepError, UnitError } from "@lockstep/gateway/client";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { Problem } from "@lockstep/gateway/problem";
import { andThen, type Awaitable, mapAll } from "@lockstep/gateway/requests/awaitable";
import { type InstrumentLookup, type Instruments, isTextOrNumber } from "./instrument-lookup.ts";
import { DECIMALS_OPTION, type FieldTree, hasReadableFields, type ReadableField } from "./readable-fields.ts";
import { NO_SCOPE, type TextIds, type Unit } from "./unit.ts";

/** Length to which errors cut the client's text. */
const SHOWN_MAX = 60;

/**
 * Converts one kind of request to the fields of its contract: `price: "65200"` to `priceTicks: 65200`, and likewise
 * symbols, quantities, amounts and dates. The arithmetic is in each field's `Conversion`; for a price,
 * `Market.ticks` in apps/trading/client/market.ts.
 */
export class RequestReader {
  /** Symbols of other instruments than the one that the request is about: `baseAsset` of a new market. */
  readonly references: readonly ReadableField[];
  readonly textIds: TextIds | undefined;
  /** See `Unit.placeholdersOf`. */
  readonly placeholders: Fields | undefined;
  readonly #entry: RequestEntry;
  readonly #tree: FieldTree;
  readonly #units: readonly Unit[];
  /** Undefined if the contract has a field `decimals` of its own, as that of an asset does. */
  readonly #decimalsOption: string | undefined;
  readonly #fieldNames: ReadonlySet<string>;

  constructor(entry: RequestEntry, tree: FieldTree, units: readonly Unit[]) {
    this.#entry = entry;
    this.#tree = tree;
    this.#units = units;
    this.#decimalsOption = DECIMALS_OPTION in entry.fields ? undefined : DECIMALS_OPTION;
    this.#fieldNames = new Set([...tree.forms.keys(), ...Object.keys(entry.fields)]);
    this.references = [...tree.forms.values()].filter(
      ({ field, name, unit }) => unit !== undefined && field === `${name}Id` && name !== unit.name,
    );
    this.textIds = units.map((unit) => unit.textIdsOf?.(entry)).find(Boolean);
    this.placeholders = units.map((unit) => unit.placeholdersOf?.(entry)).find(Boolean);
  }

  /** @throws Problem with the expected value */
  read(given: Fields, instruments: Instruments, lookup: InstrumentLookup): Awaitable<Fields> {
    const converted: Record<string, unknown> = {};
    for (const unit of this.#units) {
      const defaults = unit.defaultsOf?.(this.#entry, given);
      if (defaults !== undefined) Object.assign(converted, defaults);
    }
    return this.#readObject(this.#tree, given, converted, instruments, lookup);
  }

  /** Reads the request, or a row of one of its lists, into `converted`. */
  #readObject(
    tree: FieldTree,
    given: Fields,
    converted: Record<string, unknown>,
    instruments: Instruments,
    lookup: InstrumentLookup,
  ): Awaitable<Fields> {
    for (const name in given) {
      const readable = tree.forms.get(name);
      if (readable !== undefined) converted[readable.field] = this.#toInteger(readable, given, instruments);
      // An assignment would hide this field from the contract, which rejects it.
      else if (name === "__proto__") {
        Object.defineProperty(converted, name, { value: given[name], enumerable: true });
      } else if (name !== this.#decimalsOption || tree !== this.#tree) converted[name] = given[name];
    }
    keepDecimals(given, converted);
    if (tree.lists.size === 0) return converted;

    const lists = [...tree.lists].filter(([name]) => Array.isArray(given[name]));
    const listsRead = mapAll(lists, ([name, rowTree]) => {
      const rows = mapAll(given[name] as readonly unknown[], (row) => {
        if (typeof row !== "object" || row === null) return row;
        return andThen(lookup.ofRow(row as Fields, given, instruments), (rowInstruments) =>
          this.#readObject(rowTree, row as Fields, {}, rowInstruments, lookup),
        );
      });
      return andThen(rows, (all) => (converted[name] = all));
    });
    return andThen(listsRead, () => converted);
  }

  /** Converts one value: a price to ticks, a quantity to lots, a symbol to an id. */
  #toInteger(readable: ReadableField, given: Fields, { scopes, rejection }: Instruments): number | null {
    const { name, field, unit } = readable;
    let value = given[name];
    if (given[field] !== undefined) throw invalidValue(name, value, `${field} or ${name}, not both`);
    if (value === null) return null;
    // A JSON number counts by its digits, not by the nearest double.
    const digits = typeof value === "number" ? writtenDecimal(given, name) : undefined;
    if (digits !== undefined) value = withoutTrailingZeros(digits);
    if (!isTextOrNumber(value)) throw invalidValue(name, value, "text, such as 585.33 or BTC-USD");
    try {
      const integer = readable.read(value, unit === undefined ? NO_SCOPE : scopes[this.#units.indexOf(unit)]);
      if (integer !== undefined) return integer;
    } catch (error) {
      if (error instanceof UnitError) throw invalidValue(name, value, error.expected);
      if (error instanceof LockstepError) throw invalidValue(name, value, `a known ${unit?.name}`);
      throw error;
    }

    // There is no market or asset to convert by.
    if (rejection !== undefined) throw rejection;
    const kinds = this.#units.map((each) => `${/^[aeiou]/.test(each.name) ? "an" : "a"} ${each.name}`);
    throw invalidValue(name, value, `the name of ${kinds.join(" or ")} beside it; without one, say ${field}`);
  }

  hasReadableFields(given: Fields): boolean {
    return hasReadableFields(this.#tree, given);
  }

  hasDecimalsOption(given: Fields): boolean {
    return this.#decimalsOption !== undefined && this.#decimalsOption in given;
  }

  hasTextIds(given: Fields): boolean {
    return this.textIds?.areIn(given) === true;
  }

  /** Reads the option `decimals`. @throws Problem */
  wantsReadableReply(given: Fields, byDefault: boolean): boolean {
    const option = this.#decimalsOption && given[this.#decimalsOption];
    if (option === undefined || option === null) return byDefault;
    if (option === true || option === "true") return true;
    if (option === false || option === "false") return false;
    throw invalidValue(DECIMALS_OPTION, option, "true or false");
  }

  /** Comes before the conversion, which would blame the amount for a misspelt `asset`. @throws Problem */
  checkFieldNames(given: Fields): void {
    if (this.#entry.kind === "query") return; // Queries have options beside their fields.
    for (const name in given) {
      if (this.#fieldNames.has(name) || name === this.#decimalsOption) continue;
      const [field, expected] = [name.slice(0, SHOWN_MAX), [...this.#fieldNames].join(", ")];
      const detail = `Unknown field ${field}; the fields are ${expected}. Nothing was applied.`;
      throw new Problem("UNKNOWN_FIELD", detail, { field, expected });
    }
  }

  /** Returns the request with the contract's numbers in place of its text ids. @throws Problem */
  withNumericIds(given: Fields): Fields {
    if (this.textIds?.areIn(given) !== true) return given;
    const fields = { ...given };
    keepDecimals(given, fields);
    this.textIds.read(fields);
    return fields;
  }

  withoutReadableFields(given: Fields): Fields {
    return copyOf(given, (name) => name !== this.#decimalsOption && !this.#tree.forms.has(name));
  }
}

/** Copies fields, with the digits that their JSON numbers were written in. */
export function copyOf(given: Fields, isKept: (name: string) => boolean): Record<string, unknown> {
  const copy = Object.fromEntries(Object.entries(given).filter(([name]) => isKept(name)));
  keepDecimals(given, copy);
  return copy;
}

export function invalidValue(field: string, value: unknown, expected: string): Problem {
  const shown = typeof value === "string" ? value.slice(0, SHOWN_MAX) : value;
  const detail = `${field} is ${JSON.stringify(shown)}; it takes ${expected}. Nothing was applied.`;
  return new Problem("OUT_OF_RANGE", detail, { field, value: shown, expected });
}
