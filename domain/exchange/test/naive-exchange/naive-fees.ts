import type { Context as WholeContext } from "../../../contract/context.ts";
import type { Liquidity } from "../../exchange-messages.ts";
import type { NaiveMarket } from "./naive-market.ts";
import type { NaiveOrder } from "./naive-order.ts";

/** Repeats the rule of orders/fee-tiers.ts. */
export function feeTiers(_payer: FeePayer, _context: Context): readonly FeeTier[] {
  return [];
}

export type Context = Pick<WholeContext, "version" | "now" | "local">;

export interface FeePayer {
  readonly accountId: number;
  readonly market: NaiveMarket;
  readonly liquidity: Liquidity;
  readonly usualPpm: number;
}

export interface FeeTier {
  readonly ratePpm: number;
  readonly applies?: (fill: {
    order: NaiveOrder;
    orderLots: number;
    lots: number;
    notional: number;
  }) => boolean;
}
