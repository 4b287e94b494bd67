import type { ticketing } from "../../../client/index.ts";

type ShowDetails = ticketing.ShowDetails;

/** Price type of guests without another choice. */
export const NORMAL_PRICE = 1;

export interface PriceType {
  readonly priceType: number;
  readonly name: string;
}

/** Lists the price types that a category has prices for: adults, children, members. */
export function priceTypesIn({ prices }: ShowDetails, category: number): readonly PriceType[] {
  return prices
    .filter((price) => price.category === category)
    .map(({ priceType = NORMAL_PRICE, priceName = "", name }) => {
      const unnamed = priceType === NORMAL_PRICE ? "Full price" : `price ${priceType}`;
      return { priceType, name: name || priceName || unnamed };
    });
}
