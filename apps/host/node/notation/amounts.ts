import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { Currency } from "@lockstep/domain/contract/values/money";
import { readAmount, writeAmount } from "@lockstep/gateway/client";
import type { Conversion } from "./units.ts";

/**
 * Returns the decimal form of a field in minor units.
 *
 * @param currencyOf finds the currency, by the thing that the message is about
 */
export function amountForm<Thing>(
  field: string,
  { kind }: FieldDefinition,
  currencyOf: (thing: Thing | undefined) => Currency | undefined,
): readonly [name: string, how: Conversion<Thing>] {
  const isSigned = kind === "i53" || kind === "i32";
  const conversion: Conversion<Thing> = {
    example: "10.50",
    read(text, { thing }) {
      const currency = currencyOf(thing);
      if (currency === undefined) return undefined;
      const [, sign = "", size = text] = (isSigned && /^\s*(-)([\d.].*)$/.exec(String(text))) || [];
      const minorUnits = readAmount(currency, size);
      return sign === "" ? minorUnits : 0 - minorUnits;
    },
    write(minorUnits, { thing }) {
      const currency = currencyOf(thing);
      return currency && writeAmount(currency, minorUnits);
    },
  };
  return [nameWithout("Cents", field, "Decimal"), conversion];
}

/** Removes the unit at the end of a field's name; a name without it gets another ending. */
export const nameWithout = (unit: string, field: string, ending: string): string =>
  field.endsWith(unit) ? field.slice(0, -unit.length) : field + ending;
