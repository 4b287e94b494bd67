// The one place for a fee rule. Trades, `CheckOrder`, holds and orders by amount all ask here; see "Change the fees" in ../README.md.
import type { Context } from "../../contract/context.ts";
import type { Liquidity } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { Order } from "./order.ts";
import type { OrderRequest } from "./order-request.ts";

/**
 * Lists the rates that an account may pay in place of its usual one. A fill pays the first tier that applies to it, and a bid holds
 * money for the highest.
 */
export function feeTiers(_payer: FeePayer, _context: Context): readonly FeeTier[] {
  return [];
}

export interface FeePayer {
  readonly accountId: number;
  readonly market: Market;
  readonly liquidity: Liquidity;
  /** The account's agreed rate, or else the market's, in millionths of the notional. */
  readonly usualPpm: number;
}

export interface FeeTier {
  /** Millionths of the notional. It is rounded down, and kept between 0 and a million. */
  readonly ratePpm: number;
  /** Absent: the tier applies to every fill. */
  readonly applies?: (fill: PayableFill) => boolean;
}

/** One side of a trade, before it is paid. */
export interface PayableFill {
  /** For `CheckOrder`, only a request. */
  readonly order: Order | OrderRequest;
  /** Total lots of the order, including those that have traded. */
  readonly orderLots: number;
  readonly lots: number;
  /** Minor units of the quote asset. */
  readonly notional: number;
}
