import type { Context } from "../../contract/context.ts";
import { upperSnake } from "../../contract/wire/schema/names.ts";
import { type CancelReason, encoders, Liquidity, type Message } from "../exchange-messages.ts";
import type { OrderCustomFields } from "../extensions/order-custom-fields.ts";
import type { ExtensionRejection } from "../extensions/order-hooks.ts";
import {
  publishOrderAccepted,
  publishOrderAmended,
  publishOrderCancelled,
  publishOrderFilled,
} from "../generated/message-writers.ts";
import type { Market } from "../markets/market.ts";
import type { Order } from "../orders/order.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import { hasAddedTerms, termsOf } from "../orders/requested-terms.ts";
import type { Match } from "../trading/settlement.ts";

/**
 * Publishes the events of orders, which only their accounts receive. The generated writers know the fields that the core writes;
 * an event with later ones takes the ordinary encoder.
 */
export class OrderEvents {
  private readonly orderNamed = new encoders.OrderNamed();
  private readonly orderNoted = new encoders.OrderNoted();
  private readonly orderAccepted = new encoders.OrderAccepted();
  private readonly orderFilled = new encoders.OrderFilled();
  private readonly orderExpired = new encoders.OrderExpired();
  private readonly orderWaits = new encoders.OrderWaits();
  private readonly orderTriggered = new encoders.OrderTriggered();
  private readonly orderRejected = new encoders.OrderRejected();
  private readonly selfTradePrevented = new encoders.SelfTradePrevented();

  constructor(private readonly customFields: OrderCustomFields) {}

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
    if (note !== undefined) this.orderNoted.publish(context).set({ note, ...idsOf(order) });
  }

  accepted(order: Order, context: Context): void {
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
      customFields: this.customFields.textOf(order),
    };
    if (event.customFields === "" && !hasAddedTerms(order)) return publishOrderAccepted(context, event);
    this.orderAccepted.publish(context).set(Object.assign(event, termsOf(order)));
  }

  /** Publishes one side of the market's last trade. */
  fill(match: Match, liquidity: Liquidity, market: Market, context: Context): void {
    const isMaker = liquidity === Liquidity.Maker;
    const order = isMaker ? match.maker : match.taker;
    const event = {
      accountId: order.accountId,
      marketId: market.id,
      orderId: order.id,
      clientOrderId: order.clientOrderId || undefined,
      tradeId: market.tradeId,
      quoteAmount: match.notional,
      feeAmount: isMaker ? match.makerFee : match.takerFee,
      priceTicks: match.price,
      quantityLots: match.quantity,
      remainingLots: order.openLots,
      side: order.side,
      liquidity,
      timeUs: context.now,
      customFields: this.customFields.textOf(order),
    };
    if (event.customFields === "" && event.feeAmount >= 0) return publishOrderFilled(context, event);
    this.orderFilled.publish(context).set(Object.assign(event, feeFields(event.feeAmount)));
  }

  /** Call it while the order still has its open quantity. */
  cancelled(order: Order, reason: CancelReason, context: Context): void {
    publishOrderCancelled(context, {
      accountId: order.accountId,
      marketId: order.marketId,
      orderId: order.id,
      clientOrderId: order.clientOrderId || undefined,
      cancelledLots: order.openLots,
      reason,
    });
  }

  /** Call it while the order still has its open quantity. */
  expired(order: Order, context: Context): void {
    this.orderExpired.publish(context).set({ cancelledLots: order.openLots, ...idsOf(order) });
  }

  amended(order: Order, keptPriority: boolean, context: Context): void {
    publishOrderAmended(context, {
      accountId: order.accountId,
      marketId: order.marketId,
      orderId: order.id,
      clientOrderId: order.clientOrderId || undefined,
      priceTicks: order.price,
      quantityLots: order.quantity,
      remainingLots: order.remaining,
      keptPriority,
    });
  }

  /** Publishes, after `accepted`, the conditions for which the order waits. */
  waits(order: Order, context: Context): void {
    this.orderWaits.publish(context).set(Object.assign(idsOf(order), termsOf(order)));
  }

  triggered(order: Order, context: Context): void {
    const { triggerPriceTicks } = order;
    this.orderTriggered.publish(context).set({ triggerPriceTicks, ...idsOf(order) });
  }

  /** Publishes an extension's rejection of a triggered order, for which no client awaits an answer. */
  rejected(order: Order, { code, name, value }: ExtensionRejection, context: Context): void {
    const rejection = { rejection: code, value, code: upperSnake(name) };
    this.orderRejected.publish(context).set({ ...idsOf(order), ...rejection });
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
      accountId: taker.accountId,
      marketId: taker.marketId,
      orderId: taker.id,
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

function idsOf({ accountId, marketId, id, clientOrderId }: Order): OrderIds {
  return { accountId, marketId, orderId: id, clientOrderId: clientOrderId || undefined };
}
