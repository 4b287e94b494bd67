import { Rejection } from "../../contract/rejection.ts";
import { MarketPhase, OrderType, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { isResting } from "../orders/order.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import { willWait } from "./conditional-rules.ts";

const { Closed, Halted, LimitOnly, Open, PostOnly } = MarketPhase;

/** Checks that a market accepts a new order in its phase. */
export function checkPhase(request: OrderRequest, market: Market): Rejection | undefined {
  const { phase } = market;
  const isAccepted = phase === Open || willWait(request, market) || mayEnterIn(phase, request);
  return checkOpen(market) ?? (isAccepted ? undefined : new Rejection(RejectionCode.NotInThisPhase, phase));
}

/** Checks that orders may be placed and amended at all. */
export function checkOpen({ hours, phase }: Market): Rejection | undefined {
  if (phase === Halted) return new Rejection(RejectionCode.MarketHalted);
  return phase === Closed ? new Rejection(RejectionCode.MarketClosed, hours.next?.opensAtUs) : undefined;
}

function mayEnterIn(phase: MarketPhase, { timeInForce, type, validFor }: OrderRequest): boolean {
  if (phase === LimitOnly) return type === OrderType.Limit;
  // An auction accepts only those market orders that are for auctions alone.
  return isResting(timeInForce) || (phase !== PostOnly && validFor !== undefined);
}
