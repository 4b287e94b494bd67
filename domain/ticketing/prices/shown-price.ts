import { feeOf, normalPriceType } from "./tariff.ts";

/** Prices of a show, as queries answer them. */
interface ShownPrices {
  readonly prices: readonly {
    readonly category: number;
    readonly price: number;
    readonly priceType?: number | undefined;
    readonly isStaffOnly?: boolean | undefined;
  }[];
  readonly feeAmount?: number | undefined;
  readonly feePpm?: number | undefined;
}

/** Calculates the price for a guest in minor units, including the booking fee; 0 if the show has none. */
export function shownPrice(
  { prices, feeAmount = 0, feePpm = 0 }: ShownPrices,
  category: number,
  priceType: number = normalPriceType,
): number {
  const listed = prices.find((each) => {
    return each.category === category && (each.priceType ?? normalPriceType) === priceType;
  });
  const price = listed?.price ?? 0;
  return price + feeOf(price, { amount: feeAmount, ppm: feePpm });
}

/** Finds the prices that a programme names, with fees. A free ticket for a carer or a baby is not the lowest price. */
export function priceRange(show: ShownPrices): { readonly lowest: number; readonly highest: number } {
  const { prices, feeAmount: amount = 0, feePpm: ppm = 0 } = show;
  const totals = prices
    .filter(({ isStaffOnly }) => isStaffOnly !== true)
    .filter(({ price, priceType = normalPriceType }) => price > 0 || priceType === normalPriceType)
    .map(({ price }) => price + feeOf(price, { amount, ppm }));
  const highest = Math.max(0, ...totals);
  return { lowest: Math.min(highest, ...totals), highest };
}
