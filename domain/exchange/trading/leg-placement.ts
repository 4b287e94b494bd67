import type { Context } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import type { Bracket } from "../orders/brackets.ts";
import {
  decoders,
  encoders,
  type Message,
  OrderType,
  type Side,
  TimeInForce,
  Trigger,
} from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { OrderEntry } from "../commands/order-entry.ts";
import { BRACKET_LEG } from "../orders/order-terms.ts";
import type { Trading } from "./trading.ts";

/** Client's id and name of an order. */
export type ClientIds = Pick<Message<"PlaceOrder">, "clientOrderId" | "clientOrderName">;

/** Client's ids of the two orders behind an entry. */
export interface LegIds {
  readonly takeProfit: ClientIds;
  readonly stop: ClientIds;
}

const NO_IDS: LegIds = { takeProfit: {}, stop: {} };

/**
 * Places the two orders that protect the quantity that an entry buys: one takes the profit, the other stops
 * the loss. Cold.
 */
export class LegPlacement {
  private readonly trading: Trading;
  private readonly entry: OrderEntry;
  private readonly buffer = new MessageBuffer();

  constructor(trading: Trading, entry: OrderEntry) {
    this.trading = trading;
    this.entry = entry;
  }

  /** @param afterOrderId id of the entry, if the orders are to wait for its first trade */
  place(
    bracket: Bracket,
    quantityLots: number,
    afterOrderId: number | undefined,
    market: Market,
    context: Context,
    ids: LegIds = NO_IDS,
  ): void {
    const { pool } = this.trading.orders;
    const { accountId, marketId, selfTradePrevention, side } = bracket;
    const { stopPriceTicks, stopTriggerSide, takeProfitPriceTicks } = bracket;
    const order = {
      accountId,
      marketId,
      side,
      selfTradePrevention,
      postOnly: false,
      quantityLots,
      customFields: this.trading.hooks.customFields.byOrderId.get(bracket.orderIds[0]),
      ...(afterOrderId === undefined ? {} : { afterOrderId }),
    };
    const takeProfit = this.placeOne(
      {
        ...order,
        ...ids.takeProfit,
        type: OrderType.Limit,
        timeInForce: TimeInForce.GoodTillCancelled,
        priceTicks: takeProfitPriceTicks,
      },
      market,
      context,
    );
    const stop = this.placeOne(
      {
        ...order,
        ...ids.stop,
        type: OrderType.Market,
        timeInForce: TimeInForce.ImmediateOrCancel,
        trigger: Trigger.Stop,
        triggerPriceTicks: stopPriceTicks,
        ...(stopTriggerSide === 0 ? {} : { triggerSide: (stopTriggerSide - 1) as Side }),
        insteadOfOrderId: pool.idOf(takeProfit),
      },
      market,
      context,
    );
    for (const slot of [takeProfit, stop]) {
      pool.terms.set(slot, "bracket", BRACKET_LEG);
      bracket.orderIds.push(pool.idOf(slot));
      if (afterOrderId === undefined) market.triggers!.comeFor(slot, quantityLots);
    }
    if (pool.brackets.add(bracket)) this.sweep();
  }

  private placeOne(order: Message<"PlaceOrder">, market: Market, context: Context): number {
    new encoders.PlaceOrder().claim(this.buffer).set(order);
    return this.entry.placeBehind(new decoders.PlaceOrder().wrap(this.buffer.view, 0), market, context);
  }

  /**
   * Forgets brackets that can no longer change: none of their orders is open, or has a trade that can be
   * busted.
   */
  private sweep(): void {
    const { trades } = this.trading;
    const { pool } = this.trading.orders;
    const standing = trades.all().filter(({ marketId }) => marketId !== 0);
    const traded = new Set(
      standing.flatMap(({ makerOrderId, takerOrderId }) => [makerOrderId, takerOrderId]),
    );
    pool.brackets.forget((orderId) => pool.find(orderId) === 0 && !traded.has(orderId));
  }
}
