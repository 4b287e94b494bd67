import { BinanceError } from "../requests/binance-error.ts";
import type { NewOrder } from "./order-entry.ts";

type Place = "above" | "below";
type Rule = readonly [place: Place, code: number, message: string];

/** Place of each kind of order in a pair of alternatives, by the side of the pair. */
const RULES: Readonly<Record<"buy" | "sell", Readonly<Record<"limit" | "stop" | "takeProfit", Rule>>>> = {
  buy: {
    limit: ["below", -1165, "A limit order in a buy OCO must be below."],
    stop: ["above", -1196, "A stop loss order in a buy OCO must be above."],
    takeProfit: ["below", -1198, "A take profit order in a buy OCO must be below."],
  },
  sell: {
    limit: ["above", -1166, "A limit order in a sell OCO must be above."],
    stop: ["below", -1197, "A stop loss order in a sell OCO must be below."],
    takeProfit: ["above", -1199, "A take profit order in a sell OCO must be above."],
  },
};

/** Refuses two alternatives that could not both protect a position. @throws BinanceError */
export function checkAlternatives(above: NewOrder, below: NewOrder): void {
  const orders = [above, below];
  if (orders.some(({ terms }) => terms.trigger === undefined && !terms.postOnly)) {
    throw new BinanceError(-1158, "Order type not supported in OCO.");
  }
  if (orders.every(({ terms }) => terms.trigger === undefined)) {
    throw new BinanceError(-1168, "At least one OCO order must be contingent.");
  }
  for (const [{ terms }, place] of [
    [above, "above"],
    [below, "below"],
  ] as const) {
    const [right, code, message] = RULES[terms.side][terms.trigger ?? "limit"];
    if (place !== right) throw new BinanceError(code, message);
  }
}
