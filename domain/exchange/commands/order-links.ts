import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { RejectionCode } from "../exchange-messages.ts";
import { EXACT_BRACKET_LEGS } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import { triggersOf } from "../markets/triggers.ts";
import { type KnownOrder, Order } from "../orders/order.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import type { Trading } from "../trading/trading.ts";

/** Orders that a new one names. */
export interface Links {
  /** One cancels the other (OCO). */
  readonly partner: Order | undefined;
  /** One triggers the other (OTO). */
  readonly parent: Order | undefined;
  /** Executed lots of a parent that is already closed; else 0. */
  readonly parentLots: number;
}

export const NO_LINKS: Links = { partner: undefined, parent: undefined, parentLots: 0 };

export function findLinks(
  trading: Trading,
  request: OrderRequest,
  waits: boolean,
  context: Context,
): Links | Rejection {
  const { afterOrderId, insteadOfOrderId } = request;
  const partner = findPartner(trading, request, waits);
  if (partner instanceof Rejection) return partner;
  if (afterOrderId === undefined) return { partner, parent: undefined, parentLots: 0 };
  const parent = afterOrderId === insteadOfOrderId ? undefined : findOwn(trading, request, afterOrderId);
  if (parent instanceof Order) return { partner, parent, parentLots: 0 };
  const parentLots = context.version >= EXACT_BRACKET_LEGS ? (parent?.executed ?? 0) : 0;
  if (parentLots === 0) return new Rejection(RejectionCode.BadLink, afterOrderId);
  return { partner, parent: undefined, parentLots };
}

export function link({ orders }: Trading, order: Order, { partner, parent }: Links, market: Market): void {
  if (partner === undefined && parent === undefined) return;
  triggersOf(market, orders.pool); // They follow the links.
  order.partner = partner;
  order.parent = parent;
  if (partner !== undefined) partner.partner = order;
  if (parent !== undefined) parent.isParent = true;
}

function findPartner(trading: Trading, request: OrderRequest, waits: boolean): Order | Rejection | undefined {
  const { insteadOfOrderId } = request;
  if (insteadOfOrderId === undefined) return undefined;
  const found = findOwn(trading, request, insteadOfOrderId);
  // If both were in the book, one incoming order could trade with both.
  if (found instanceof Order && found.partner === undefined && (waits || found.isWaiting)) return found;
  return new Rejection(RejectionCode.BadLink, insteadOfOrderId);
}

function findOwn(
  { orders }: Trading,
  { accountId, marketId }: OrderRequest,
  orderId: number,
): KnownOrder | undefined {
  const order = orders.byId(accountId, orderId);
  return order?.marketId === marketId ? order : undefined;
}
