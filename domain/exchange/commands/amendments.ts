import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import {
  CancelReason,
  type Decoder,
  encoders,
  OrderStatus,
  OrderType,
  RejectionCode,
} from "../exchange-messages.ts";
import { CHANGED_TRIGGERS, SMALLEST_REST_CHECKED } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import type { Order } from "../orders/order.ts";
import { checkTerms } from "../orders/requested-terms.ts";
import { listFills } from "../output/order-fills.ts";
import type { Execution } from "../trading/order-execution.ts";
import type { Resizing } from "../trading/order-lifecycle.ts";
import {
  checkExpiry,
  checkLimitOrder,
  checkNotional,
  checkQuantity,
  isPrice,
} from "../trading/order-rules.ts";
import { checkOpen } from "../trading/phase-rules.ts";
import type { Trading } from "../trading/trading.ts";
import { findOrderToChange } from "./order-lookup.ts";
import { amendedTriggerOf, movesTrigger } from "./trigger-amendment.ts";

/** An order, and the values that it is to have. */
interface Amendment {
  readonly order: Order;
  readonly market: Market;
  readonly price: number;
  /** Includes the executed lots. */
  readonly quantity: number;
  readonly expiresAt: number;
}

const IN_PLACE: Resizing = { keptPriority: true, isRequested: true };
const REQUEUED: Resizing = { keptPriority: false, isRequested: true };

/** Changes the price, quantity, expiry or trigger of open orders. */
export class Amendments {
  private readonly amendConfirmed = new encoders.AmendConfirmed();

  constructor(private readonly trading: Trading) {}

  onAmendOrder(message: Decoder<"AmendOrder">, context: Context): void {
    const rejection = this.amend(message, context);
    if (rejection !== undefined) reject(rejection, context);
  }

  private amend(message: Decoder<"AmendOrder">, context: Context): Rejection | undefined {
    const order = findOrderToChange(this.trading, message, context);
    if (order instanceof Rejection) return order;
    const market = this.trading.marketOf(order);
    const closed = checkOpen(market);
    if (closed !== undefined) return closed;
    market.followTrades(context.now);

    const price = message.hasPriceTicks ? message.priceTicks : order.price;
    const expiresAt = message.hasExpiresAtUs ? message.expiresAtUs : order.expiresAt;
    const amendment = { order, market, price, quantity: message.quantityLots, expiresAt };
    const badExpiry = message.hasExpiresAtUs ? checkExpiry(order.timeInForce, expiresAt, context) : undefined;
    if (order.visibleLots > 0) return new Rejection(RejectionCode.CannotBeAmended, order.id);
    if (isUntriggered(order) && context.version >= CHANGED_TRIGGERS) {
      return badExpiry ?? this.amendWaiting(amendment, message, context);
    }
    if (order.isWaiting || order.type === OrderType.Market) {
      return new Rejection(RejectionCode.CannotBeAmended, order.id);
    }
    if (movesTrigger(message)) return new Rejection(RejectionCode.BadTerms);
    const rejection =
      checkQuantity(amendment.quantity, market) ?? badExpiry ?? this.amendResting(amendment, context);
    if (rejection === undefined) this.trading.finish(market, context);
    return rejection;
  }

  private amendResting(amendment: Amendment, context: Context): Rejection | undefined {
    const { order, price, quantity } = amendment;
    if (quantity <= order.executed) return this.cancelRest(amendment, context);
    const keepsPriority = price === order.price && quantity <= order.quantity;
    return (
      checkTerms(order, price, quantity) ??
      (keepsPriority ? this.reduce(amendment, context) : this.requeue(amendment, context))
    );
  }

  /** Cancels an order that was amended to no more than its executed quantity. */
  private cancelRest({ order, market }: Amendment, context: Context): undefined {
    const { lifecycle } = this.trading;
    const { openLots } = order;
    lifecycle.withdraw(order, market, context);
    lifecycle.resize(order, 0, { keptPriority: false, reason: CancelReason.Amended }, context);
    lifecycle.markCancelled(order, CancelReason.Amended, context, openLots);
    this.confirm(order, market, context, { status: OrderStatus.Cancelled, tradeCount: 0 });
    lifecycle.close(order, market, OrderStatus.Cancelled, context);
  }

  /** Amends an order that keeps its priority: a smaller quantity at the same price, another expiry, or no change. */
  private reduce(
    { order, market, price, quantity, expiresAt }: Amendment,
    context: Context,
  ): Rejection | undefined {
    const { data, lifecycle } = this.trading;
    const less = order.quantity - quantity;
    const tooSmall = less > 0 ? checkNotional(market.notionalOf(price, quantity), 0, market) : undefined;
    if (tooSmall !== undefined && context.version >= SMALLEST_REST_CHECKED) return tooSmall;
    if (moveExpiry(order, expiresAt)) lifecycle.scheduleExpiry(order, expiresAt, context);
    if (less > 0) lifecycle.reduce(order, less, IN_PLACE, market, context);
    else lifecycle.resize(order, order.openLots, IN_PLACE, context);
    this.confirm(order, market, context);
    if (less > 0) data.orderReduced(order, market, context);
    return undefined;
  }

  /** Amends an order to another price or a larger quantity. It goes behind all others of its price, and may trade first. */
  private requeue(
    { order, market, price, quantity, expiresAt }: Amendment,
    context: Context,
  ): Rejection | undefined {
    const { execution, lifecycle, rules, settlement } = this.trading;
    const { held } = order;
    const remaining = quantity - order.executed;
    const rejection =
      rules.checkSuspension(order.accountId) ??
      checkLimitOrder(price, quantity, market) ??
      rules.checkPosition(order, quantity - order.quantity, market) ??
      rules.checkResting(order, price, market, context) ??
      settlement.cover(order, market, settlement.needFor(order, market, remaining, price, context)) ??
      this.askExtensions(order, price, remaining, held, market, context);
    if (rejection !== undefined) return rejection;

    lifecycle.withdrawToRequeue(order, market, context);
    moveExpiry(order, expiresAt);
    order.price = price;
    lifecycle.resize(order, remaining, REQUEUED, context);
    const executed = execution.execute(order, market, price, context);
    this.confirm(order, market, context, executed);
    lifecycle.closeIfDone(order, market, executed.status, context);
    return undefined;
  }

  private amendWaiting(
    amendment: Amendment,
    message: Decoder<"AmendOrder">,
    context: Context,
  ): Rejection | undefined {
    const { order, market } = amendment;
    const rejection = this.changeWaiting(amendment, message, context);
    if (rejection !== undefined) return rejection;
    this.trading.events.waits(order, context);
    this.confirm(order, market, context);
    return undefined;
  }

  /** Changes price, quantity, expiry and trigger. The order waits without a break, so that a position is never without its stop. */
  private changeWaiting(
    amendment: Amendment,
    message: Decoder<"AmendOrder">,
    context: Context,
  ): Rejection | undefined {
    const { lifecycle, rules, settlement } = this.trading;
    const { order, market, price, quantity, expiresAt } = amendment;
    const triggerPrice =
      rules.checkSuspension(order.accountId) ??
      (order.isBracketLeg ? checkLegQuantity(order, quantity) : checkQuantity(quantity, market)) ??
      checkWaitingPrice(amendment, message) ??
      checkTerms(order, price, quantity) ??
      amendedTriggerOf(order, message, market);
    if (triggerPrice instanceof Rejection) return triggerPrice;
    const unfunded = this.fundWaiting(amendment, triggerPrice, context);
    if (unfunded !== undefined) return unfunded;

    market.triggers!.remove(order);
    order.price = price;
    order.triggerPriceTicks = triggerPrice;
    if (message.hasTrailingTicks) order.trailingTicks = message.trailingTicks;
    if (message.hasTrailsFromPriceTicks) order.trailsFromPriceTicks = message.trailsFromPriceTicks;
    order.waitsFrom = market.tradeId;
    if (moveExpiry(order, expiresAt)) lifecycle.scheduleExpiry(order, expiresAt, context);
    lifecycle.resize(order, quantity - order.executed, IN_PLACE, context);
    market.triggers!.add(order);
    const isStopLoss = order.isBracketLeg && order.trigger !== undefined;
    if (isStopLoss && order.bracket !== undefined) order.bracket.stopPriceTicks = triggerPrice;
    settlement.keep(
      order,
      market,
      settlement.needFor(order, market, order.remaining, order.costPrice, context),
    );
    return undefined;
  }

  private fundWaiting(
    { order, market, price, quantity }: Amendment,
    triggerPrice: number,
    context: Context,
  ): Rejection | undefined {
    const { rules, settlement } = this.trading;
    const { held } = order;
    const costPrice = price || triggerPrice;
    const notional = market.notionalOf(costPrice, quantity);
    const remaining = quantity - order.executed;
    // An order that is linked to another one holds its amount when its turn comes.
    const need = held > 0 ? settlement.needFor(order, market, remaining, costPrice, context) : 0;
    const onlyShrinks =
      price === order.price && triggerPrice === order.triggerPriceTicks && quantity <= order.quantity;
    return (
      (order.isBracketLeg || costPrice === 0 ? undefined : checkNotional(notional, notional, market)) ??
      rules.checkPosition(order, quantity - order.quantity, market) ??
      settlement.cover(order, market, need) ??
      (onlyShrinks ? undefined : this.askExtensions(order, costPrice, remaining, held, market, context))
    );
  }

  /** The last check. @param held amount that the order held before, and holds again if an extension rejects */
  private askExtensions(
    order: Order,
    price: number,
    remaining: number,
    held: number,
    market: Market,
    context: Context,
  ): Rejection | undefined {
    const terms = {
      priceTicks: order.type === OrderType.Limit ? price : 0,
      quantityLots: remaining,
      notional: market.notionalOf(price, remaining),
      isWaiting: order.isWaiting,
    };
    const rejection = this.trading.hooks.checkOpen("amend", order, terms, market, context);
    if (rejection !== undefined) this.trading.settlement.keep(order, market, held);
    return rejection;
  }

  /** @param execution of an order that has lost its priority */
  private confirm(order: Order, market: Market, context: Context, execution?: Execution): void {
    const { status = order.status, tradeCount = 0 } = execution ?? {};
    const { fills, furtherFillCount } = listFills(
      this.trading.trades,
      tradeCount,
      tradeCount,
      market,
      context,
    );
    const reply = this.amendConfirmed.reply(context);
    reply.orderId = order.id;
    reply.status = status;
    reply.keptPriority = execution === undefined;
    reply.priceTicks = order.price;
    reply.quantityLots = order.quantity;
    reply.executedLots = order.executed;
    reply.remainingLots = order.remaining;
    if (order.isWaiting && order.trigger !== undefined) reply.triggerPriceTicks = order.triggerPriceTicks;
    if (status === OrderStatus.Cancelled && order.cancelReason !== undefined) {
      reply.reason = order.cancelReason;
    }
    reply.furtherFillCount = furtherFillCount;
    for (const fill of fills) reply.fills.add().set(fill);
  }
}

/** True if the order still waits for a price or for another order. */
function isUntriggered(order: Order): boolean {
  return order.isWaiting && !order.isDue && (order.trigger !== undefined || order.parent !== undefined);
}

/** A leg protects exactly the lots that its entry has bought. */
function checkLegQuantity(leg: Order, quantity: number): Rejection | undefined {
  return quantity === leg.quantity ? undefined : new Rejection(RejectionCode.BadQuantity, leg.quantity);
}

/** The price band applies only when the order is triggered. */
function checkWaitingPrice(
  { order, price }: Amendment,
  message: Decoder<"AmendOrder">,
): Rejection | undefined {
  const isValid = order.type === OrderType.Limit ? isPrice(price) : !message.hasPriceTicks;
  return isValid ? undefined : new Rejection(RejectionCode.BadPrice, price);
}

/** @returns false if the expiry stays */
function moveExpiry(order: Order, expiresAt: number): boolean {
  if (expiresAt === order.expiresAt) return false;
  order.expiresAt = expiresAt;
  order.isExpiryMoved = true;
  return true;
}
