import type { Context } from "../../contract/context.ts";
import type { Refusal } from "../../contract/services/declaration/declaration.ts";
import { upperSnake } from "../../contract/wire/schema/names.ts";
import {
  encoders,
  type Message,
  type OrderType,
  type SelfTradePrevention,
  type Side,
  type TimeInForce,
} from "../exchange-messages.ts";
import { isPostOnly, selfTradePreventionOf, timeInForceOf, typeOf } from "../orders/order-flags.ts";
import type { OrderPool } from "../orders/order-pool.ts";

type Fill = Pick<
  Message<"OrderFilled">,
  "liquidity" | "priceTicks" | "quantityLots" | "tradeId" | "quoteAmount" | "customFields"
>;

/** Publishes the events that have custom fields or a rebate, which the hand-written layouts of `OrderEvents` lack. */
export class ExtendedEvents {
  private readonly orderAccepted = new encoders.OrderAccepted();
  private readonly orderFilled = new encoders.OrderFilled();

  constructor(private readonly pool: OrderPool) {}

  accepted(slot: number, customFields: string, context: Context): void {
    const { pool } = this;
    const flags = pool.flags(slot);
    this.orderAccepted.publish(context).set({
      ...this.namesOf(slot),
      priceTicks: pool.price(slot) || undefined,
      quantityLots: pool.quantity(slot),
      type: typeOf(flags) as OrderType,
      timeInForce: timeInForceOf(flags) as TimeInForce,
      selfTradePrevention: selfTradePreventionOf(flags) as SelfTradePrevention,
      postOnly: isPostOnly(flags),
      expiresAtUs: pool.expiresAt(slot) || undefined,
      customFields,
    });
  }

  /** @param fee negative for a rebate */
  filled(slot: number, fill: Fill, fee: number, context: Context): void {
    const rest = { remainingLots: this.pool.openLots(slot), timeUs: context.now };
    this.orderFilled.publish(context).set({ ...this.namesOf(slot), ...fill, ...feeFields(fee), ...rest });
  }

  /** Publishes an extension's rejection of a triggered order, for which no client awaits an answer. */
  rejected(slot: number, rejection: number, { name, value }: Refusal, context: Context): void {
    new encoders.OrderRejected()
      .publish(context)
      .set({ ...this.namesOf(slot), rejection, value, code: upperSnake(name) });
  }

  private namesOf(
    slot: number,
  ): Pick<Message<"OrderFilled">, "accountId" | "marketId" | "orderId" | "clientOrderId" | "side"> {
    const { pool } = this;
    return {
      accountId: pool.account(slot),
      marketId: pool.market(slot),
      orderId: pool.idOf(slot),
      clientOrderId: pool.clientOrderId(slot) || undefined,
      side: pool.side(slot) as Side,
    };
  }
}

/** Splits a fee, which is negative for a rebate, into the two fields of messages. */
export function feeFields(fee: number): { readonly feeAmount: number; readonly rebateAmount?: number } {
  return fee < 0 ? { feeAmount: 0, rebateAmount: -fee } : { feeAmount: fee };
}
