import type { Market } from "../../markets.ts";
import type { CheckedOrder, Prices } from "./order-check.ts";
import type { DraftValues } from "./order-draft.ts";

/** Distances, as parts of the market's price: for an order that trades at once, and for one that waits. */
const FAR = { now: 0.05, later: 0.5 };

/** Describes how far an order is from the market; undefined if it is near, or if the market has no price. */
export function farPriceText(
  { side, type }: DraftValues,
  { values, notional = 0 }: CheckedOrder,
  { levels, lastTicks }: Prices,
  { units }: Market,
): string | undefined {
  const market = levels[0]?.priceTicks ?? lastTicks;
  const { price, trigger, quantity } = values;
  const average =
    type === "market" && quantity !== undefined ? notional / units.notional(1, quantity) : undefined;
  const ticks = price ?? trigger ?? average;
  if (ticks === undefined || market === 0) return undefined;
  const distance = ticks / market - 1;
  const worse = side === "buy" ? distance : -distance;
  if (worse <= (type === "stop" ? FAR.later : FAR.now) && worse >= -FAR.later) return undefined;
  const percent = Math.abs(distance * 100).toFixed(1);
  return `The price is ${percent} % ${distance > 0 ? "above" : "below"} the market's.`;
}
