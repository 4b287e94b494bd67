import {
  CancelReason,
  MarketPhase,
  OrderStatus,
  OrderType,
  Side,
  TimeInForce,
  Trigger,
  Validity,
} from "../../exchange-messages.ts";
import { NaiveBrackets } from "./naive-brackets.ts";
import type { NaiveMarket } from "./naive-market.ts";
import { type NaiveOrder, comesIn, isResting, isTrailing, moveExpiry, risesFor } from "./naive-order.ts";
import type { Fields, NaiveReply } from "./naive-reply.ts";
import { PRICE_MAX, checkNotional, checkQuantity, checkTime, notionalOf, withoutFee } from "./naive-rules.ts";
import type { NaiveSize } from "./naive-sizing.ts";
import { Refusal } from "./refusal.ts";

/** Orders that wait for a price, for another order or for a time. */
export class NaiveWaiting extends NaiveBrackets {
  /** Accepts an order that waits for its trigger. */
  protected wait(
    order: NaiveOrder,
    market: NaiveMarket,
    fields: Fields,
    partner: NaiveOrder | undefined,
  ): NaiveReply {
    if (order.validFor === Validity.Closing) return this.waitForClosing(order, market, fields);
    const { rules, lastPrice } = market;
    const rises = risesFor(order);
    const hasPrice = fields["triggerPriceTicks"] !== undefined;
    let isWrong = !hasPrice || order.triggerPrice < 1 || order.triggerPrice > PRICE_MAX;
    const isBehind = order.parent !== undefined || order.bought > 0;
    if (isBehind) {
      // The last price is checked when the parent is filled.
      const hasDistance = order.trailing > 0;
      isWrong = order.triggerPrice > PRICE_MAX || order.trailing > PRICE_MAX;
      if (order.trigger === undefined) isWrong = hasPrice || fields["trailingTicks"] !== undefined;
      else if (order.triggerPrice > 0) isWrong ||= hasDistance;
      else isWrong ||= !hasDistance || order.trigger !== Trigger.Stop;
    } else if (fields["trailingTicks"] !== undefined) {
      isWrong = hasPrice || order.trigger !== Trigger.Stop || order.trailing === 0 || lastPrice === 0;
      order.triggerPrice = rises ? lastPrice + order.trailing : lastPrice - order.trailing;
      isWrong ||= order.triggerPrice < 1 || order.triggerPrice > PRICE_MAX;
    } else if (lastPrice > 0) {
      isWrong ||= rises ? lastPrice >= order.triggerPrice : lastPrice <= order.triggerPrice;
    }
    if (isWrong) throw new Refusal("BadTrigger", lastPrice);
    const isLimit = order.type === OrderType.Limit;
    const hides = fields["visibleLots"] !== undefined;
    if (fields["quoteAmount"] !== undefined) throw new Refusal("BadTerms");
    if (hides && (!isLimit || !isResting(order) || order.visible === 0)) throw new Refusal("BadTerms");
    const isPrice = order.price > 0 && order.price <= PRICE_MAX;
    if (isLimit ? !isPrice : fields["priceTicks"] !== undefined) throw new Refusal("BadPrice", 0);
    if (!isLimit && isResting(order)) throw new Refusal("BadTimeInForce", order.timeInForce);
    checkQuantity(rules, order.quantity);
    const isStop = order.trigger !== undefined && order.type === OrderType.Market && !order.postOnly;
    const isDated = Number(fields["expiresAtUs"]) > this.now && order.validFor === undefined;
    if (!(isStop && isDated && this.version >= 4)) checkTime(order, fields, this.now);
    const cost = notionalOf(rules, isLimit ? order.price : order.triggerPrice, order.quantity);
    if (isLimit || order.triggerPrice > 0) checkNotional(rules, cost);
    this.checkOneMore(market, order);
    const trailing = this.waitingIn(market).filter((one) => isTrailing(one)).length;
    if (fields["trailingTicks"] !== undefined && trailing >= this.limits.trailingOrdersMax) {
      throw new Refusal("BookFull", this.limits.trailingOrdersMax);
    }
    this.checkNewSize(order, market);
    if (this.orders.filter((one) => one.open).length >= this.limits.ordersMax) throw new Refusal("BookFull");
    // An order that is linked to another one holds its amount when its turn comes.
    const isBound = partner !== undefined || isBehind;
    if (!isBound) {
      this.hold(order, market, this.needFor(order, market, cost, order.quantity));
    }
    const reply = this.enterWaiting(order, partner);
    if (order.bought === 0) return reply;
    order.quantity = order.remaining = Math.min(order.quantity, order.bought);
    this.released.push(order);
    this.letTriggeredIn(market);
    return reply;
  }

  /** Changes an order that waits for a price or for another order. */
  protected changeWaiting(order: NaiveOrder, market: NaiveMarket, fields: Fields): NaiveReply {
    const { rules, lastPrice } = market;
    const given = (name: string): number | undefined => fields[name] as number | undefined;
    const quantity = given("quantityLots")!;
    const isDated = order.timeInForce === TimeInForce.GoodTillDate;
    const expiresAt = given("expiresAtUs") ?? order.expiresAt;
    if (given("expiresAtUs") !== undefined && (!isDated || expiresAt <= this.now)) {
      throw new Refusal("BadExpiry", this.now);
    }
    if (this.accounts[order.accountId]!.suspended) throw new Refusal("AccountSuspended", order.accountId);
    if (!order.isBracketLeg) checkQuantity(rules, quantity);
    else if (quantity !== order.quantity) throw new Refusal("BadQuantity", order.quantity);
    const price = given("priceTicks") ?? order.price;
    const isPrice = order.type === OrderType.Limit && price >= 1 && price <= PRICE_MAX;
    if (given("priceTicks") !== undefined && !isPrice) throw new Refusal("BadPrice", price);

    const [trigger, distance] = [given("triggerPriceTicks"), given("trailingTicks")];
    let triggerPrice = trigger ?? order.triggerPrice;
    if (trigger !== undefined || distance !== undefined) {
      const isOther = order.trailing > 0 ? trigger !== undefined : distance !== undefined;
      if (order.trigger === undefined || isOther) throw new Refusal("BadTerms");
      const rises = risesFor(order);
      const isBehind = order.parent !== undefined;
      let isWrong = distance !== undefined && (distance < 1 || distance > PRICE_MAX);
      if (distance !== undefined && !isBehind) {
        triggerPrice += rises ? distance - order.trailing : order.trailing - distance;
      }
      if (distance === undefined || !isBehind) isWrong ||= triggerPrice < 1 || triggerPrice > PRICE_MAX;
      const isReached = rises ? lastPrice >= triggerPrice : lastPrice <= triggerPrice;
      isWrong ||= !isBehind && lastPrice > 0 && isReached;
      if (isWrong) throw new Refusal("BadTrigger", lastPrice);
    }
    const costPrice = price || triggerPrice;
    if (!order.isBracketLeg && costPrice > 0) checkNotional(rules, notionalOf(rules, costPrice, quantity));
    this.checkAmendedSize(order, market, quantity);
    const remaining = quantity - order.executed;
    const cost = notionalOf(rules, costPrice, remaining);
    const need = this.needFor(order, market, cost, remaining);
    if (order.held > 0) {
      if (need > Number.MAX_SAFE_INTEGER) throw new Refusal("AmountOutOfRange");
      const more = need - BigInt(order.held);
      if (more > 0n) this.hold(order, market, more);
      else this.release(order, Number(-more));
    }
    Object.assign(order, { price, quantity, remaining, triggerPrice, waitsFrom: market.trades });
    if (distance !== undefined) order.trailing = distance;
    if (order.isBracketLeg && order.trigger !== undefined) order.bracket!.stopPrice = triggerPrice;
    moveExpiry(order, expiresAt);
    return {
      orderId: order.serial,
      status: OrderStatus.Waiting,
      keptPriority: true,
      priceTicks: price,
      quantityLots: quantity,
      executedLots: order.executed,
      remainingLots: remaining,
      ...(order.trigger === undefined ? {} : { triggerPriceTicks: triggerPrice }),
    };
  }

  protected waitForClosing(order: NaiveOrder, market: NaiveMarket, fields: Fields): NaiveReply {
    const { rules } = market;
    checkQuantity(rules, order.quantity);
    checkTime(order, fields, this.now);
    let cost = notionalOf(rules, order.price, order.quantity);
    if (order.type === OrderType.Market) {
      if (fields["priceTicks"] !== undefined) throw new Refusal("BadPrice", order.price);
      cost = this.sizeForAuction(order, market).cost;
    } else {
      this.checkPrice(market, order.price);
      checkNotional(rules, cost);
      this.checkOneMore(market, order);
    }
    this.checkNewSize(order, market);
    if (this.orders.filter((one) => one.open).length >= this.limits.ordersMax) throw new Refusal("BookFull");
    this.hold(order, market, this.needFor(order, market, cost, order.quantity));
    return this.enterWaiting(order, undefined);
  }

  /** Admits triggered orders at the end of a command that may have traded. */
  protected letTriggeredIn(market: NaiveMarket, countMax = this.limits.triggeredMax): void {
    this.settleLinks(market);
    for (let count = 0; ; count++) {
      const waiting = this.waitingIn(market);
      const isClosing = market.phase === MarketPhase.ClosingAuction;
      const order =
        waiting.find(({ validFor }) => isClosing && validFor === Validity.Closing) ??
        waiting.find((one) => one.due && comesIn(one, market.phase, this.version));
      if (order === undefined) break;
      const [met, work] = [this.met, market.workAt.get(this.now) ?? 0];
      const isBusy = work >= this.limits.triggeredWorkMax;
      if (isBusy || count === countMax || 2 * met > this.limits.matchesMax) {
        market.goesOnAt = this.now + 1;
        break;
      }
      this.letIn(order, market);
      this.settleLinks(market);
      if (this.version >= 9) market.workAt.set(this.now, work + 1 + this.met - met);
    }
    this.met = 0;
  }

  protected settleLinks(market: NaiveMarket): void {
    const { changed, uncovered } = this;
    while (changed.size + uncovered.size + this.ended.length + this.released.length > 0) {
      for (const [order, lots] of changed) {
        changed.delete(order);
        this.follow(order, lots, market);
      }
      for (const bracket of uncovered) {
        uncovered.delete(bracket);
        this.protectAgain(bracket);
      }
      for (let order = this.ended.shift(); order !== undefined; order = this.ended.shift()) {
        if (order.closed) continue;
        this.reasons.push(CancelReason.Linked);
        this.close(order);
      }
      for (const order of this.released.splice(0)) if (!order.closed) this.releaseFrom(order, market);
    }
  }

  protected letIn(order: NaiveOrder, market: NaiveMarket): void {
    order.waiting = false;
    order.open = false;
    order.due = false;
    if (order.trigger !== undefined) {
      if (order.isBracketLeg) this.endEntry(order);
      this.part(order);
    }
    this.settleLinks(market);
    const { rules } = market;
    try {
      if (order.isBracketLeg && !this.sellsWhatIsOwned(order, market)) throw new Refusal("Sold");
      const account = this.accounts[order.accountId]!;
      if (account.suspended) throw new Refusal("AccountSuspended");
      this.checkPosition(order, market, order.remaining);
      let size: NaiveSize = {
        limit: order.price,
        lots: order.remaining,
        cost: notionalOf(rules, order.price, order.remaining),
        isSpent: false,
      };
      if (order.type === OrderType.Limit) {
        this.checkPrice(market, order.price);
        if (!order.isBracketLeg) checkNotional(rules, size.cost);
        if (isResting(order)) this.checkResting(market, order, order.price);
      } else if (market.called) {
        size = this.sizeForAuction(order, market);
        order.price = size.limit;
      } else {
        const money = account.free[rules.quoteAssetId]! + order.held;
        size = this.sizeMarketOrder(
          order,
          market,
          order.side === Side.Buy ? withoutFee(this.dearestFor(order, market), money) : undefined,
        );
        if (size.isSpent) {
          if (size.lots === 0 || order.timeInForce === TimeInForce.FillOrKill) throw new Refusal("Spent");
          order.quantity = order.remaining = size.lots;
        }
      }
      const more = this.needFor(order, market, size.cost, size.lots) - BigInt(order.held);
      if (more > 0n) this.hold(order, market, more);
      this.execute(order, market, size.limit);
      if (order.waitsAgain) this.waitAgain(order, market);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      this.reasons.push(CancelReason.Refused);
      this.close(order);
    }
  }
}
