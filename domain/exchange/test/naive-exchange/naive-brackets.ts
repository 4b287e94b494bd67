import {
  CancelReason,
  OrderStatus,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
} from "../../exchange-messages.ts";
import type { NaiveMarket } from "./naive-market.ts";
import {
  type NaiveBracket,
  type NaiveOrder,
  UNTOUCHED,
  bind,
  isResting,
  leftOf,
  risesFor,
} from "./naive-order.ts";
import type { NaiveReply } from "./naive-reply.ts";
import { PRICE_MAX, assetOf, notionalOf } from "./naive-rules.ts";
import { NaiveSizing } from "./naive-sizing.ts";
import type { NaiveTrade } from "./naive-state.ts";
import { Refusal } from "./refusal.ts";

/** Waiting orders, and the bracket legs of brackets among them. */
export class NaiveBrackets extends NaiveSizing {
  protected enterWaiting(order: NaiveOrder, partner: NaiveOrder | undefined): NaiveReply {
    const market = this.markets[order.marketId - 1]!;
    order.serial = ++this.serial;
    order.firstQuantity = order.quantity;
    order.waitsFrom = market.trades;
    this.orders.push(order);
    this.countUnfilled(order, market.rules);
    bind(order, partner);
    order.priority = ++this.clock;
    order.open = true;
    order.waiting = true;
    order.first = {
      orderId: order.serial,
      status: OrderStatus.Waiting,
      executedLots: 0,
      remainingLots: order.remaining,
      quoteAmount: 0,
      feeAmount: 0,
    };
    if (order.bracket?.entry === order) this.placeCovers(order.bracket, order.quantity, order);
    return order.first as NaiveReply;
  }

  /** Checks the rules that a bracket has besides those of its entry. */
  protected checkBracket(order: NaiveOrder, market: NaiveMarket): void {
    const { profitPrice, stopPrice } = order.bracket!;
    if (profitPrice < 1 || profitPrice > PRICE_MAX) throw new Refusal("BadPrice", profitPrice);
    const isBuy = order.side === Side.Buy;
    const best = this.resting(market.id, isBuy ? Side.Sell : Side.Buy)[0]?.price;
    let price = order.price || best || market.lastPrice;
    if (order.price > 0 && best !== undefined) {
      price = isBuy ? Math.min(best, order.price) : Math.max(best, order.price);
    }
    if (order.trigger !== undefined || order.parent !== undefined || order.bought > 0) {
      price = order.price || order.triggerPrice;
    }
    const isStop = isBuy
      ? stopPrice < profitPrice && (price === 0 || stopPrice < price)
      : stopPrice > profitPrice && stopPrice > price;
    if (!isStop || stopPrice < 1 || stopPrice > PRICE_MAX) throw new Refusal("BadTrigger", market.lastPrice);
    const open = this.orders.filter((one) => one.open);
    const own = open.filter(({ accountId }) => accountId === order.accountId).length;
    const more = isResting(order) || order.trigger !== undefined ? 3 : 2;
    if (own + more > market.rules.openOrdersMax) {
      throw new Refusal("TooManyOpenOrders", market.rules.openOrdersMax);
    }
    if (open.length + 3 > this.limits.ordersMax) throw new Refusal("BookFull");
  }

  /** @param parent the entry, if the orders are to wait for its first trade */
  protected placeCovers(bracket: NaiveBracket, quantity: number, parent: NaiveOrder | undefined): void {
    const { entry, profitPrice, stopPrice } = bracket;
    const { CancelOldest, None } = SelfTradePrevention;
    const order: NaiveOrder = {
      ...entry,
      ...UNTOUCHED,
      side: entry.side === Side.Buy ? Side.Sell : Side.Buy,
      type: OrderType.Limit,
      timeInForce: TimeInForce.GoodTillCancelled,
      prevention: entry.prevention === None ? None : CancelOldest,
      postOnly: false,
      price: profitPrice,
      quantity,
      remaining: quantity,
      clientOrderId: 0,
      expiresAt: 0,
      trigger: undefined,
      triggerPrice: 0,
      trailing: 0,
      parent,
      validFor: undefined,
      visible: 0,
      isBracketLeg: true,
      asked: "",
    };
    const stop: NaiveOrder = {
      ...order,
      type: OrderType.Market,
      timeInForce: TimeInForce.ImmediateOrCancel,
      price: 0,
      trigger: Trigger.Stop,
      triggerPrice: stopPrice,
    };
    this.enterWaiting(order, undefined);
    this.enterWaiting(stop, order);
    bracket.covers.push(order, stop);
    if (parent === undefined) this.released.push(order, stop);
    if (!this.brackets.includes(bracket)) this.brackets.push(bracket);
  }

  /** Changes the quantity that a bracket leg protects by a number of lots. */
  protected follow(order: NaiveOrder, change: number, market: NaiveMarket): void {
    if (order.closed) return;
    const isPending = order.parent !== undefined;
    const lots = (isPending ? 0 : order.remaining) + change;
    if (lots <= 0) {
      if (isPending) return;
      this.leave(order);
      this.reasons.push(CancelReason.Linked);
      this.close(order);
      return;
    }
    if (!order.waiting && change === 0) return;
    order.quantity += lots - order.remaining;
    order.remaining = lots;
    if (!order.waiting && change < 0) {
      order.shown = lots;
      this.trim(order, market);
      return;
    }
    if (!order.waiting) {
      this.withdraw(order);
      order.due = true;
      this.waitAgain(order, market);
    }
    if (isPending) this.releaseFrom(order, market);
    this.setAside(order, market);
  }

  /** Ends the wait for another order. The order may still wait for its trigger. */
  protected releaseFrom(order: NaiveOrder, market: NaiveMarket): void {
    const { lastPrice: price } = market;
    const rises = risesFor(order);
    order.parent = undefined;
    order.waitsFrom = market.trades;
    if (order.trailing > 0) {
      order.triggerPrice = Math.max(1, rises ? price + order.trailing : price - order.trailing);
    }
    order.due =
      order.trigger === undefined || (rises ? price >= order.triggerPrice : price <= order.triggerPrice);
  }

  protected waitAgain(order: NaiveOrder, market: NaiveMarket): void {
    order.priority = ++this.clock;
    order.open = true;
    order.waiting = true;
    this.setAside(order, market);
  }

  /** Holds the lots of a bracket leg that waits alone, as far as the account has them. */
  private setAside(order: NaiveOrder, market: NaiveMarket): void {
    if (order.partner !== undefined || order.due) return;
    const need = this.needAt(order, market, order.remaining);
    const free = this.accounts[order.accountId]!.free[assetOf(market.rules, order.side)]!;
    if (need > order.held) this.hold(order, market, BigInt(Math.min(need - order.held, free)));
    else this.release(order, order.held - need);
  }

  private needAt(order: NaiveOrder, market: NaiveMarket, lots: number): number {
    const notional = notionalOf(market.rules, order.price || order.triggerPrice, lots);
    return Number(this.needFor(order, market, notional, lots));
  }

  protected protectAgain(bracket: NaiveBracket): void {
    const hasOrders = bracket.covers.slice(-2).some((one) => !one.closed);
    const isFull = this.orders.filter((one) => one.open).length + 2 > this.limits.ordersMax;
    if (leftOf(bracket) > 0 && !hasOrders && !isFull) this.placeCovers(bracket, leftOf(bracket), undefined);
  }

  /** Reduces a bracket leg to the lots that the account still owns. @returns false if there are none */
  protected sellsWhatIsOwned(order: NaiveOrder, { rules }: NaiveMarket): boolean {
    if (order.side === Side.Buy) return true;
    const owned = order.held + this.accounts[order.accountId]!.free[rules.baseAssetId]!;
    const lots = Math.min(order.remaining, Math.floor(owned / rules.lotSize));
    if (order.partner === undefined) order.bracket!.sold += order.remaining - lots;
    if (lots === 0) return false;
    order.quantity = order.executed + lots;
    order.remaining = lots;
    return true;
  }

  /**
   * Releases the lots that were bought in a trade that is to be busted.
   * @returns a function that holds them again, as far as they are there
   */
  protected letGo(trade: NaiveTrade, market: NaiveMarket): () => void {
    const bought = [trade.maker, trade.taker].flatMap(
      (serial) =>
        this.brackets.find(({ entry, isEnded }) => !isEnded && entry.serial === serial)?.covers ?? [],
    );
    const held = bought
      .filter((one) => !one.closed && one.parent === undefined)
      .map((order) => {
        const before = order.held;
        const need = this.needAt(order, market, Math.max(0, order.remaining - trade.quantity));
        if (need < before) this.release(order, before - need);
        return { order, amount: before - order.held };
      });
    return () => {
      for (const { order, amount } of held) {
        const free = this.accounts[order.accountId]!.free[assetOf(market.rules, order.side)]!;
        this.hold(order, market, BigInt(Math.min(amount, free)));
      }
    };
  }
}
