import {
  type Asset,
  type Market,
  type Markets,
  readAmount,
  UnitError,
  writeAmount,
} from "@lockstep/trading/client";
import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { MOMENT, readMoment } from "@lockstep/domain/contract/values/moment";
import { type Currency, currencyOf } from "@lockstep/domain/contract/values/money";
import { dateOf } from "@lockstep/gateway/http/csv";

/** Units that fields are read and written with. */
export interface Units {
  readonly markets: Markets;
  /** Market of prices and quantities. */
  readonly market?: Market | undefined;
  /** Asset of amounts. */
  readonly asset?: Asset | undefined;
  /** True for a table, which a spreadsheet will read. */
  readonly isTable?: boolean;
}

/** Named things with units, which a cluster has if its services list them: `exchange.markets` and `accounts.assets`. */
export type UnitName = "market" | "asset";

/** Readable form of a contract's field. */
export interface OtherForm {
  /** Field of the contract: `priceTicks`. */
  readonly field: string;
  /** Name of this form: `price`. */
  readonly name: string;
  /** Sample value: `64500.00`. */
  readonly example: string;
  /**
   * @returns undefined if its units are missing
   * @throws UnitError for an invalid value
   */
  read(text: string | number, units: Units): number | undefined;
  /** @returns undefined if its units are missing */
  write(value: number, units: Units): string | undefined;
}

/** Other forms of a message's fields, by their names, and those of its lists. */
export interface FormTree {
  readonly forms: ReadonlyMap<string, OtherForm>;
  /** Lists by name; only those with such forms. */
  readonly lists: ReadonlyMap<string, FormTree>;
}

export function formTreeOf(
  fields: Readonly<Record<string, FieldDefinition>>,
  unitNames: readonly UnitName[],
): FormTree {
  const lists = Object.entries(fields).flatMap(([name, field]) => {
    const tree = field.kind === "group" ? formTreeOf(field.fields, unitNames) : undefined;
    return tree === undefined || isEmpty(tree) ? [] : [[name, tree] as const];
  });
  const forms = otherFormsOf(fields, unitNames).map((form) => [form.name, form] as const);
  return { forms: new Map(forms), lists: new Map(lists) };
}

export const isEmpty = ({ forms, lists }: FormTree): boolean => forms.size + lists.size === 0;

/** True if fields, or those in their lists, are given in other forms. Called for every request. */
export function areOtherForms(
  { forms, lists }: FormTree,
  fields: Readonly<Record<string, unknown>>,
): boolean {
  for (const name in fields) {
    if (forms.has(name)) return true;
    const tree = lists.get(name);
    const entries = fields[name];
    if (tree === undefined || !Array.isArray(entries)) continue;
    if (entries.some((entry) => typeof entry === "object" && entry !== null && areOtherForms(tree, entry))) {
      return true;
    }
  }
  return false;
}

interface Conversion extends Pick<OtherForm, "example" | "read" | "write"> {
  /** Undefined if the contract alone is enough. */
  readonly needs?: UnitName;
}

/** Lists the other forms of a message's or group's own fields; they follow from names and units in the contract. */
export function otherFormsOf(
  fields: Readonly<Record<string, FieldDefinition>>,
  unitNames: readonly UnitName[],
): OtherForm[] {
  return Object.entries(fields).flatMap(([field, definition]) => {
    const [name, conversion] = otherFormOf(field, definition) ?? [field];
    if (name in fields || conversion === undefined) return [];
    const { needs } = conversion;
    return needs === undefined || unitNames.includes(needs) ? [{ field, name, ...conversion }] : [];
  });
}

function otherFormOf(
  field: string,
  { unit = "", kind }: FieldDefinition,
): readonly [name: string, how: Conversion] | undefined {
  if (field === "marketId") return ["market", market];
  if (/assetId$/i.test(field)) return [field.slice(0, -"Id".length), asset];
  if (unit === "ticks") return [field.replace(/Ticks$/, ""), price];
  if (unit === "lots") return [field.replace(/Lots$/, ""), quantity];
  if (unit === MOMENT) return [nameWithout("Us", field, "Date"), moment];
  const currency = currencyOf(unit);
  const of = currency === undefined ? amountsOf[unit] : { find: (): Currency => currency };
  if (of === undefined) return undefined;
  return [nameWithout("Cents", field, "Decimal"), amount(of, kind === "i53" || kind === "i32")];
}

/** Removes the unit at the end of a field's name; a name without it gets another ending. */
const nameWithout = (unit: string, field: string, ending: string): string =>
  field.endsWith(unit) ? field.slice(0, -unit.length) : field + ending;

const market: Conversion = {
  needs: "market",
  example: "BTC-USD",
  // A symbol may pass to a new market at any time: the id must be that of the market whose ticks and lots were used.
  read: (name, units) => (units.market ?? units.markets.market(name)).marketId,
  write: (id, { markets }) => markets.all.find(({ marketId }) => marketId === id)?.symbol,
};

const asset: Conversion = {
  needs: "asset",
  example: "USD",
  read: (name, { markets }) => markets.asset(name).assetId,
  write: (id, { markets }) => markets.assets.find(({ assetId }) => assetId === id)?.code,
};

const price: Conversion = {
  needs: "market",
  example: "64500.00",
  read: (text, units) => units.market?.ticks(text),
  write: (ticks, units) => units.market?.price(ticks),
};

const quantity: Conversion = {
  needs: "market",
  example: "0.25",
  read: (text, units) => units.market?.lots(text),
  write: (lots, units) => units.market?.quantity(lots),
};

const moment: Conversion = {
  example: "2026-01-31T09:30:00Z",
  read(text) {
    const us = readMoment(text);
    if (typeof us === "string") throw new UnitError("time", text, us);
    return us;
  },
  // Spreadsheets recognise a date without a zone.
  write: (us, { isTable }) => (isTable === true ? dateOf(us).slice(0, 19).replace("T", " ") : dateOf(us)),
};

interface CurrencyOf extends Pick<Conversion, "needs"> {
  readonly find: (units: Units) => Currency | undefined;
}

/** Currencies of minor units, by the units' names in the contracts. */
const amountsOf: Readonly<Record<string, CurrencyOf>> = {
  "minor units": { needs: "asset", find: (units) => units.asset },
  "minor units of the asset": { needs: "asset", find: (units) => units.asset },
  "minor units of the base asset": { needs: "market", find: (units) => units.market?.base },
  "minor units of the quote asset": { needs: "market", find: (units) => units.market?.quote },
};

/** @param isSigned true for a field that may be below zero */
function amount({ find, ...needs }: CurrencyOf, isSigned: boolean): Conversion {
  return {
    ...needs,
    example: "10.50",
    read(text, units) {
      const currency = find(units);
      if (currency === undefined) return undefined;
      const [, sign = "", size = text] = (isSigned && /^\s*([-\u2212])(.*)$/.exec(String(text))) || [];
      const minorUnits = readAmount(currency, size);
      return sign === "" ? minorUnits : 0 - minorUnits;
    },
    write(minorUnits, units) {
      const currency = find(units);
      return currency && writeAmount(currency, minorUnits);
    },
  };
}
