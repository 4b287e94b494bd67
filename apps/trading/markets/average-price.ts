import type { Market } from "../client/market.ts";

const AVERAGE_PLACES = 8;

/**
 * Divides the amount by the quantity, rounding down. The average can lie between two prices of the book, so it has more
 * decimal places.
 */
export function averagePrice(
  market: Market,
  { volumeLots, quoteAmount }: { readonly volumeLots: number; readonly quoteAmount: number },
  leastPlaces: number = AVERAGE_PLACES,
): string {
  const { base, quote, terms } = market;
  const places = Math.max(leastPlaces, quote.decimals);
  const paid = BigInt(quoteAmount) * 10n ** BigInt(base.decimals + places - quote.decimals);
  const traded = BigInt(Math.max(1, volumeLots)) * BigInt(terms.lotSize);
  const digits = `${paid / traded}`.padStart(places + 1, "0");
  return `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}
