import type { Context } from "../../contract/context.ts";
import type { Bracket } from "../orders/brackets.ts";
import { type LegIds, LegPlacement } from "../trading/leg-placement.ts";
import { type Decoder, RejectionCode, SelfTradePrevention, Side } from "../exchange-messages.ts";
import { type IncomingTerms, limitTerms } from "../extensions/hook-subjects.ts";
import type { Market } from "../markets/market.ts";
import type { OrderEntry, OrdersBehind } from "./order-entry.ts";
import { selfTradePreventionOf } from "../orders/order-flags.ts";
import { ENTRY } from "../orders/order-terms.ts";
import { isResting, refuse } from "../trading/order-rules.ts";
import { NO_OFFER, PRICE_TICKS_MAX } from "../markets/price-ladder.ts";
import type { Trading } from "../trading/trading.ts";

/** Prices and ids of the orders behind the entry, as the client sends them. */
interface Exits {
  readonly takeProfitPriceTicks: number;
  readonly stopPriceTicks: number;
  readonly stopTriggerSide?: Side | undefined;
  readonly ids: LegIds;
}

/** Orders behind the entry of a bracket: one takes the profit, the other stops the loss. Cold. */
export class BracketOrders implements OrdersBehind {
  takeProfitOrderId = 0;
  stopOrderId = 0;
  private readonly legs: LegPlacement;

  constructor(
    private readonly trading: Trading,
    entry: OrderEntry,
    private readonly exits: Exits,
  ) {
    this.legs = new LegPlacement(trading, entry);
  }

  allow(message: Decoder<"PlaceOrder">, _lots: number, market: Market, context: Context): boolean {
    const { stopTriggerSide, takeProfitPriceTicks } = this.exits;
    const { limits, orders, rules } = this.trading;
    const isPrice = takeProfitPriceTicks > 0 && takeProfitPriceTicks <= PRICE_TICKS_MAX;
    if (!isPrice) return refuse(context, RejectionCode.BadPrice, takeProfitPriceTicks);
    if (!this.isStop(message, market)) return refuse(context, RejectionCode.BadTrigger, market.lastPrice);
    if (!this.allowIds(message, context)) return false;
    if (stopTriggerSide !== undefined && !rules.allowVisited(message.accountId, market, context)) {
      return false;
    }
    const { openOrdersMax } = market.rules;
    const ordersCount = isResting(message.timeInForce) || message.hasTrigger ? 3 : 2;
    if (orders.openCountOf(message.accountId) + ordersCount > openOrdersMax) {
      return refuse(context, RejectionCode.TooManyOpenOrders, openOrdersMax);
    }
    return orders.pool.used + 3 <= limits.ordersMax || refuse(context, RejectionCode.BookFull);
  }

  termsOf(
    { accountId, side: entrySide }: Decoder<"PlaceOrder">,
    lots: number,
    market: Market,
  ): IncomingTerms[] {
    const { stopPriceTicks, takeProfitPriceTicks } = this.exits;
    const legAt = (price: number): IncomingTerms => ({
      ...limitTerms(accountId, 1 - entrySide, price, lots, market),
      isWaiting: true,
      isBracketLeg: true,
    });
    return [legAt(takeProfitPriceTicks), { ...legAt(stopPriceTicks), priceTicks: 0 }];
  }

  place(slot: number, market: Market, context: Context): void {
    const { pool } = this.trading.orders;
    const { ids, stopPriceTicks, stopTriggerSide, takeProfitPriceTicks } = this.exits;
    const entryId = pool.idOf(slot);
    const bracket: Bracket = {
      orderIds: [entryId],
      accountId: pool.account(slot),
      marketId: market.id,
      side: pool.side(slot) === Side.Buy ? Side.Sell : Side.Buy,
      selfTradePrevention: this.preventionOf(slot),
      takeProfitPriceTicks,
      stopPriceTicks,
      stopTriggerSide: stopTriggerSide === undefined ? 0 : stopTriggerSide + 1,
      bought: 0,
      sold: 0,
    };
    this.legs.place(bracket, pool.openLots(slot), entryId, market, context, ids);
    pool.terms.set(slot, "bracket", ENTRY);
    [, this.takeProfitOrderId, this.stopOrderId] = bracket.orderIds as [number, number, number];
  }

  /** Checks that each client order id names one order of the account. */
  private allowIds(message: Decoder<"PlaceOrder">, context: Context): boolean {
    const { orders } = this.trading;
    const { stop, takeProfit } = this.exits.ids;
    const own = [takeProfit.clientOrderId, stop.clientOrderId].filter(isGiven);
    const all = message.hasClientOrderId ? [message.clientOrderId, ...own] : own;
    if (own.includes(0)) return refuse(context, RejectionCode.BadOrderReference);
    if (new Set(all).size < all.length) return refuse(context, RejectionCode.ClientOrderIdTaken);
    for (const id of own) {
      const same = orders.findByClientOrderId(message.accountId, id, context);
      const fields = same > 0 ? orders.pool : orders.closed.records;
      if (same !== 0) return refuse(context, RejectionCode.ClientOrderIdTaken, fields.idOf(Math.abs(same)));
    }
    return true;
  }

  /**
   * Chooses the exit orders' treatment of self-trades: an order of the account that is in their way is
   * cancelled, not the exit.
   */
  private preventionOf(slot: number): SelfTradePrevention {
    const { None, CancelOldest } = SelfTradePrevention;
    return selfTradePreventionOf(this.trading.orders.pool.flags(slot)) === None ? None : CancelOldest;
  }

  /** True if the entry would trade at a price between the stop and the take-profit. */
  private isStop(message: Decoder<"PlaceOrder">, market: Market): boolean {
    const { stopPriceTicks: stopPrice, takeProfitPriceTicks: takeProfitPrice } = this.exits;
    if (stopPrice < 1 || stopPrice > PRICE_TICKS_MAX) return false;
    const price = entryPriceOf(message, market);
    if (message.side === Side.Buy) return stopPrice < takeProfitPrice && (price === 0 || stopPrice < price);
    return stopPrice > takeProfitPrice && stopPrice > price;
  }
}

/** Returns the price at which an entry would trade, now or later; 0 if it is unknown. */
function entryPriceOf(message: Decoder<"PlaceOrder">, { book, lastPrice }: Market): number {
  const limit = message.hasPriceTicks ? message.priceTicks : 0;
  if (message.hasTrigger || message.hasAfterOrderId) {
    return limit || (message.hasTriggerPriceTicks ? message.triggerPriceTicks : 0);
  }
  const isBuy = message.side === Side.Buy;
  const best = isBuy ? (book.bestOffer === NO_OFFER ? 0 : book.bestOffer) : book.bestBid;
  if (limit === 0) return best || lastPrice;
  if (best === 0) return limit;
  return isBuy ? Math.min(limit, best) : Math.max(limit, best);
}

const isGiven = (id: number | undefined): id is number => id !== undefined;
