import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { Currency } from "@lockstep/domain/contract/values/money";
import { readAmount, writeAmount } from "@lockstep/gateway/client";
import type { Conversion } from "./unit.ts";

/**
 * Returns the readable field for one in minor units: `amount: "10.50"` for `amountCents: 1050`.
 *
 * @param currencyOf finds the currency, by the market or asset that the message is about
 */
export function decimalAmount<Instrument>(
  field: string,
  { kind }: FieldDefinition,
  currencyOf: (instrument: Instrument | undefined) => Currency | undefined,
): readonly [name: string, conversion: Conversion<Instrument>] {
  const isSigned = kind === "i53" || kind === "i32";
  const conversion: Conversion<Instrument> = {
    example: "10.50",
    read(text, { thing: instrument }) {
      const currency = currencyOf(instrument);
      if (currency === undefined) return undefined;
      const [, sign = "", size = text] = (isSigned && /^\s*(-)([\d.].*)$/.exec(String(text))) || [];
      const minorUnits = readAmount(currency, size);
      return sign === "" ? minorUnits : 0 - minorUnits;
    },
    write(minorUnits, { thing: instrument }) {
      const currency = currencyOf(instrument);
      return currency && writeAmount(currency, minorUnits);
    },
  };
  return [nameWithout("Cents", field, "Decimal"), conversion];
}

/** Removes the unit at the end of a field's name; a name without it gets another ending. */
export const nameWithout = (unit: string, field: string, ending: string): string =>
  field.endsWith(unit) ? field.slice(0, -unit.length) : field + ending;
