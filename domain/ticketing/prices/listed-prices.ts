import { Rejection } from "../../contract/rejection.ts";
import type { Chart } from "../halls/chart.ts";
import { categoriesMax, priceMax } from "../ticketing-limits.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { type ListedPrice, normalPriceType, priceTypesMax, type ServiceFee, shortName } from "./tariff.ts";
import { STAFF_PRICES, TYPED_PRICES } from "../ticketing-versions.ts";

/** The price of a category, as operators list them. */
export interface GivenPrice {
  readonly category: number;
  readonly price: number;
  /**
   * Price type. If absent, the first price of the category is the normal one, the second has type 2, and so
   * on.
   */
  readonly priceType?: number | undefined;
  readonly priceName?: string | undefined;
  /** The name at any length. A `priceName` that is not its beginning was edited by a client that knows only that, and wins. */
  readonly name?: string | undefined;
  readonly isStaffOnly?: boolean | undefined;
}

/**
 * Rejects a fee above the highest price or above the whole price. Such a fee is a typing error, and sums of
 * holds could exceed exact integers.
 */
export function checkFee({ amount, ppm }: ServiceFee): Rejection | undefined {
  if (amount > priceMax) return new Rejection(RejectionCode.PriceOutOfRange, amount);
  return ppm > 1_000_000 ? new Rejection(RejectionCode.PriceOutOfRange, ppm) : undefined;
}

/**
 * Numbers the price types. Rejects lists without a normal price for each category of the hall, or with two
 * prices of one type.
 */
export function listPrices(
  chart: Chart,
  given: readonly GivenPrice[],
  version: number,
): ListedPrice[] | Rejection {
  const listed: ListedPrice[] = [];
  for (const { category, price, priceType, name, priceName = "", isStaffOnly: isAsked } of given) {
    if (category < 1 || category > categoriesMax) {
      return new Rejection(RejectionCode.CategoryOutOfRange, category);
    }
    const earlier = listed.filter((one) => one.category === category);
    if (version < TYPED_PRICES && earlier.length > 0) {
      return new Rejection(RejectionCode.PriceRepeated, category);
    }
    if (price > priceMax) return new Rejection(RejectionCode.PriceOutOfRange, price);
    const type = priceType ?? earlier.length + 1;
    if (type < 1 || type > priceTypesMax) return new Rejection(RejectionCode.UnknownPriceType, type);
    if (earlier.some((one) => one.priceType === type)) {
      return new Rejection(RejectionCode.PriceRepeated, category);
    }
    const isStaffOnly = isAsked === true && version >= STAFF_PRICES;
    // Guests get the full price without choosing it.
    if (isStaffOnly && type === normalPriceType) {
      return new Rejection(RejectionCode.FullPriceForStaff, category);
    }
    listed.push({
      category,
      priceType: type,
      price,
      priceName: name && (priceName === "" || priceName === shortName(name)) ? name : priceName,
      isStaffOnly,
    });
  }
  const needed = chart.categories();
  for (let category = 1; category <= categoriesMax; category++) {
    const isNeeded = ((needed >>> (category - 1)) & 1) === 1;
    const isThere = listed.some((one) => one.category === category && one.priceType === normalPriceType);
    if (isNeeded && !isThere) return new Rejection(RejectionCode.PriceMissing, category);
  }
  return listed.sort((a, b) => a.category - b.category || a.priceType - b.priceType);
}
