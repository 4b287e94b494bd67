import type { Context } from "../../contract/context.ts";
import { upperSnake } from "../../contract/wire/schema/names.ts";
import {
  type CancelReason,
  encoders,
  Liquidity,
  type Message,
  OrderStatus,
  OrderType,
} from "../exchange-messages.ts";
import { STATED_ORDERS, WHOLE_MESSAGES, WHOLE_TERMS } from "../exchange-versions.ts";
import type { OrderCustomFields } from "../extensions/order-custom-fields.ts";
import type { ExtensionRejection } from "../extensions/order-hooks.ts";
import type { Market } from "../markets/market.ts";
import type { Order } from "../orders/order.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import { type RequestedTerms, shownTriggerOf, termsOf } from "../orders/requested-terms.ts";
import type { Match } from "../trading/settlement.ts";
import type { Trading } from "../trading/trading.ts";

/**
 * Publishes the events of orders, which only their accounts receive. Invariant: `evolve` of order-life.ts makes
 * of them what a query answers, so each change of an order has an event.
 */
export class OrderEvents {
  private readonly orderNamed = new encoders.OrderNamed();
  private readonly orderNoted = new encoders.OrderNoted();
  private readonly orderAccepted = new encoders.OrderAccepted();
  private readonly orderFilled = new encoders.OrderFilled();
  private readonly orderCancelled = new encoders.OrderCancelled();
  private readonly orderAmended = new encoders.OrderAmended();
  private readonly orderExpired = new encoders.OrderExpired();
  private readonly orderWaits = new encoders.OrderWaits();
  private readonly orderTriggered = new encoders.OrderTriggered();
  private readonly orderTrailed = new encoders.OrderTrailed();
  private readonly orderRejected = new encoders.OrderRejected();
  private readonly selfTradePrevented = new encoders.SelfTradePrevented();

  constructor(
    private readonly customFields: OrderCustomFields,
    // @before exchange 9
    private readonly legacy: Trading["legacy"],
  ) {}

  /** Publishes the client's name and note for the order that is accepted next, if the request has them. */
  names(
    order: Order,
    request: Pick<OrderRequest, "clientOrderName" | "clientOrderNote">,
    context: Context,
  ): void {
    const { clientOrderName: name, clientOrderNote: note } = request;
    if (name !== undefined && order.clientOrderId !== 0) {
      const { accountId, clientOrderId } = order;
      this.orderNamed.publish(context).set({ accountId, clientOrderId, name });
    }
    if (note !== undefined) this.orderNoted.publish(context).set({ note, ...progressOf(order) });
  }

  /** @param waits true if `waits` follows */
  accepted(order: Order, context: Context, waits = false): void {
    const event = {
      accountId: order.accountId,
      marketId: order.marketId,
      orderId: order.id,
      clientOrderId: order.clientOrderId || undefined,
      priceTicks: order.price || undefined,
      quantityLots: order.quantity,
      side: order.side,
      type: order.type,
      timeInForce: order.timeInForce,
      selfTradePrevention: order.selfTradePrevention,
      postOnly: order.postOnly,
      expiresAtUs: order.expiresAt || undefined,
      status: waits && context.version >= STATED_ORDERS ? OrderStatus.Waiting : undefined,
      customFields: this.customFields.textOf(order),
      clientOrderName: order.nameBytes,
    };
    addTerms(event, order, context);
    this.orderAccepted
      .claim(
        context.events,
        context.version < WHOLE_MESSAGES ? this.legacy.acceptedVersionOf(event, context) : context.version,
      )
      .set(event);
  }

  /** Publishes one side of the market's last trade. */
  fill(match: Match, liquidity: Liquidity, market: Market, context: Context): void {
    const isMaker = liquidity === Liquidity.Maker;
    const order = isMaker ? match.maker : match.taker;
    const fee = isMaker ? match.makerFee : match.takerFee;
    const event = {
      accountId: order.accountId,
      marketId: market.id,
      orderId: order.id,
      clientOrderId: order.clientOrderId || undefined,
      tradeId: market.tradeId,
      quoteAmount: match.notional,
      feeAmount: Math.max(0, fee),
      rebateAmount: fee < 0 ? -fee : undefined,
      priceTicks: match.price,
      quantityLots: match.quantity,
      remainingLots: order.openLots,
      side: order.side,
      liquidity,
      timeUs: context.now,
      executedLots: order.executed,
      executedAmount: order.notional,
      customFields: this.customFields.textOf(order),
      clientOrderName: order.nameBytes,
    };
    this.orderFilled
      .claim(
        context.events,
        context.version < STATED_ORDERS ? this.legacy.filledVersionOf(event, context) : context.version,
      )
      .set(event);
  }

  /** @param cancelledLots by default the open ones, which the order must still have */
  cancelled(
    order: Order,
    reason: CancelReason,
    context: Context,
    cancelledLots: number = order.openLots,
  ): void {
    this.orderCancelled.publish(context).set({
      accountId: order.accountId,
      marketId: order.marketId,
      orderId: order.id,
      clientOrderId: order.clientOrderId || undefined,
      cancelledLots,
      reason,
      executedLots: order.executed,
      clientOrderName: order.nameBytes,
    });
  }

  /** Call it while the order still has its open quantity. */
  expired(order: Order, context: Context): void {
    this.orderExpired.publish(context).set({ cancelledLots: order.openLots, ...progressOf(order) });
  }

  /** Only `OrderLifecycle.resize` calls it. */
  amended(order: Order, keptPriority: boolean, context: Context, reason?: CancelReason): void {
    const event = {
      accountId: order.accountId,
      marketId: order.marketId,
      orderId: order.id,
      clientOrderId: order.clientOrderId || undefined,
      priceTicks: order.price,
      quantityLots: order.quantity,
      remainingLots: order.openLots,
      keptPriority,
      status: order.isWaiting ? OrderStatus.Waiting : undefined,
      reason,
      executedLots: order.executed,
      expiresAtUs: order.expiresAt || undefined,
      clientOrderName: order.nameBytes,
    };
    addTerms(event, order, context);
    this.orderAmended
      .claim(
        context.events,
        context.version < WHOLE_MESSAGES ? this.legacy.amendedVersionOf(event, context) : context.version,
      )
      .set(event);
  }

  /** Publishes, after `accepted`, the conditions for which the order waits. */
  waits(order: Order, context: Context): void {
    this.orderWaits.publish(context).set(stateOf(order, context));
  }

  /** Publishes, before its admission, that an order enters the market. In an auction, a market order gets a price there. */
  triggered(order: Order, market: Market, context: Context): void {
    const event = Object.assign(stateOf(order, context), { triggerPriceTicks: order.triggerPriceTicks });
    if (order.type === OrderType.Market && market.book.isCalled) {
      event.priceTicks = market.worstTradeFor(order.side);
    }
    this.orderTriggered.publish(context).set(event);
  }

  trailed(order: Order, context: Context): void {
    this.orderTrailed.publish(context).set(stateOf(order, context));
  }

  /** Publishes an extension's rejection of a triggered order, for which no client awaits an answer. */
  rejected(order: Order, { code, name, value }: ExtensionRejection, context: Context): void {
    const rejection = { rejection: code, value, code: upperSnake(name) };
    this.orderRejected.publish(context).set({ ...progressOf(order), ...rejection });
  }

  /** Publishes that two orders of one account have matched without a trade, with the open lots that they will have. */
  prevented(
    taker: Order,
    maker: Order,
    quantityLots: number,
    remainingLots: number,
    restingRemainingLots: number,
    context: Context,
  ): void {
    this.selfTradePrevented.publish(context).set({
      ...progressOf(taker),
      openLots: taker.openLots,
      restingOrderId: maker.id,
      priceTicks: maker.price,
      quantityLots,
      restingRemainingLots,
      remainingLots,
    });
  }
}

/** Splits a fee, which is negative for a rebate, into the two fields of messages. */
export function feeFields(fee: number): { readonly feeAmount: number; readonly rebateAmount?: number } {
  return fee < 0 ? { feeAmount: 0, rebateAmount: -fee } : { feeAmount: fee };
}

type OrderIds = Pick<Message<"OrderAccepted">, "accountId" | "marketId" | "orderId" | "clientOrderId">;

type Progress = OrderIds &
  Pick<Message<"OrderTrailed">, "clientOrderName" | "executedLots" | "remainingLots">;

type State = Progress & RequestedTerms & { priceTicks?: number | undefined };

/** Returns all that can change in an open order. */
function stateOf(order: Order, context: Context): State {
  const state = Object.assign(progressOf(order), {
    priceTicks: order.price || undefined,
    quantityLots: order.quantity,
    expiresAtUs: order.expiresAt || undefined,
  });
  addTerms(state, order, context);
  return state;
}

/** Adds the terms of order-terms.ts to an event that is about to be published. */
function addTerms(event: object, order: Order, { version }: Context): void {
  if (!order.hasTermValues) return;
  Object.assign(event, termsOf(order));
  if (version >= WHOLE_TERMS) order.publishedTriggerTicks = shownTriggerOf(order);
}

/** Returns the fields that the rare events of an open order have in common. */
function progressOf(order: Order): Progress {
  return {
    accountId: order.accountId,
    marketId: order.marketId,
    orderId: order.id,
    clientOrderId: order.clientOrderId || undefined,
    clientOrderName: order.clientOrderName,
    executedLots: order.executed,
    remainingLots: order.openLots,
  };
}
