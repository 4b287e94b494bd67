import { type Asset, readTypedAmount, type ticketing, writeAmount } from "../../client/index.ts";
import { isFixedUtf8Text } from "@lockstep/domain/contract/values/text";
import { readTyped } from "@lockstep/web/page/controls/typed-number.ts";

type ListedPrice = ticketing.ShowDetails["prices"][number];

/** Prices for one price type, as the organiser types them. */
export interface PriceRow {
  readonly priceType: number;
  /** Such as `child`; empty for the normal price. */
  readonly name: string;
  /** Amounts by category; a category without one has no price for these guests. */
  readonly amounts: Readonly<Record<number, string>>;
  readonly isStaffOnly?: boolean;
}

export const NORMAL_ROW: PriceRow = { priceType: 1, name: "", amounts: {} };

/** Room for the name of a price type. */
const NAME_BYTES = 100;
/** Most price types that a show has prices for. */
export const ROWS_MAX = 8;

/** Lists the prices of a show by price type. */
export function rowsOf(prices: readonly ListedPrice[], asset: Asset): readonly PriceRow[] {
  const rows = new Map<number, PriceRow>();
  for (const { category, price, priceType = 1, priceName = "", name, isStaffOnly } of prices) {
    const row = rows.get(priceType) ?? { priceType, name: name || priceName, amounts: {} };
    const amounts = { ...row.amounts, [category]: writeAmount(asset, price) };
    rows.set(priceType, { ...row, amounts, ...(isStaffOnly === true && { isStaffOnly }) });
  }
  return [...rows.values()].toSorted((one, other) => one.priceType - other.priceType);
}

/**
 * Reads the prices that an organiser typed.
 *
 * @returns a sentence about the first mistake, if there is one
 */
export function readPrices(
  rows: readonly PriceRow[],
  categories: readonly number[],
  asset: Asset,
): readonly ListedPrice[] | string {
  const prices: ListedPrice[] = [];
  for (const { priceType, name, amounts, isStaffOnly } of rows) {
    const priceName = name.trim().normalize("NFC");
    if (priceType > 1 && priceName === "") return "Each price type needs a name.";
    if (!isFixedUtf8Text(priceName, NAME_BYTES)) {
      return `“${priceName}” is too long. 100 letters fit, of which é counts as two and 学 as three.`;
    }
    // A cluster that is not yet at version 9 knows only the short field.
    const named = isFixedUtf8Text(priceName, 16) ? { priceName, name: "" } : { name: priceName };
    for (const category of categories) {
      const typed = amounts[category]?.trim() ?? "";
      if (typed === "" && priceType > 1) continue;
      try {
        const price = readTyped(typed, (decimal) => readTypedAmount(asset, decimal));
        prices.push({ category, price, priceType, ...named, ...(isStaffOnly === true && { isStaffOnly }) });
      } catch (error) {
        const place = categories.length > 1 ? ` for category ${category}` : "";
        return `The ${priceName === "" ? "full" : priceName} price${place} ${(error as Error).message}.`;
      }
    }
  }
  return prices;
}

/** Reads a percentage such as `7`, `5.5` or `5,5`. @returns millionths; undefined for other texts */
export function readPercent(text: string): number | undefined {
  const typed = text.trim().replace(/%$/, "").trimEnd().replace(",", ".");
  if (typed === "") return 0;
  return /^\d{1,3}(\.\d{1,4})?$/.test(typed) ? Math.round(Number(typed) * 10_000) : undefined;
}

/** Writes millionths for a field of a percentage; empty for 0. */
export const percentText = (ppm: number = 0): string => (ppm === 0 ? "" : String(ppm / 10_000));
