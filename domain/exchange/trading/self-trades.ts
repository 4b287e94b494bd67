import type { Context } from "../../contract/context.ts";
import { CancelReason, SelfTradePrevention } from "../exchange-messages.ts";
import { WHOLE_REMAINDERS } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import type { Order } from "../orders/order.ts";
import type { Taker } from "./matching.ts";
import type { Trading } from "./trading.ts";

const { CancelBoth, CancelNewest, CancelOldest, Decrement, None } = SelfTradePrevention;

/** Self-trade prevention (STP) between orders of one account or group. The taker's mode applies. */
export class SelfTrades {
  constructor(private readonly trading: Trading) {}

  /** Returns `None` if the two may trade. */
  preventionOf(taker: Taker, maker: Order): SelfTradePrevention {
    return this.trading.terms.areTogether(maker.accountId, taker.accountId)
      ? taker.selfTradePrevention
      : None;
  }

  /** Applies the mode of an incoming order. @returns the reason to cancel it; undefined if it goes on */
  prevent(taker: Order, maker: Order, market: Market, context: Context): CancelReason | undefined {
    const { quantity, takerLoss, makerLoss } = lossesOf(taker, maker);
    const takerLeft = Math.max(0, taker.remaining - takerLoss);
    const makerLots = context.version >= WHOLE_REMAINDERS ? maker.openLots : maker.remaining;
    this.trading.events.prevented(
      taker,
      maker,
      quantity,
      takerLeft,
      Math.max(0, makerLots - makerLoss),
      context,
    );
    this.decrement(maker, makerLoss, market, context);
    if (takerLeft === 0) return CancelReason.SelfTrade;
    if (takerLoss > 0) {
      this.trading.lifecycle.resize(
        taker,
        takerLeft,
        { keptPriority: true, reason: CancelReason.SelfTrade },
        context,
      );
    }
    return undefined;
  }

  /** Applies it to two resting orders. */
  preventInAuction(taker: Order, maker: Order, market: Market, context: Context): void {
    const { quantity, takerLoss, makerLoss } = lossesOf(taker, maker);
    const takerLeft = Math.max(0, taker.openLots - takerLoss);
    const makerLeft = Math.max(0, maker.openLots - makerLoss);
    this.trading.events.prevented(taker, maker, quantity, takerLeft, makerLeft, context);
    // Stored logs have an event for both levels, even if one of the orders loses nothing.
    for (const order of [maker, taker]) market.book.noteChange(order);
    this.decrement(maker, makerLoss, market, context);
    this.decrement(taker, takerLoss, market, context);
  }

  /** Takes lots off a resting order without a trade. */
  private decrement(order: Order, lots: number, market: Market, context: Context): void {
    const { data, lifecycle } = this.trading;
    if (lots === 0) return;
    if (lots >= order.openLots) return lifecycle.cancel(order, market, CancelReason.SelfTrade, context);
    const resizing = { keptPriority: lots < order.remaining, reason: CancelReason.SelfTrade };
    lifecycle.reduce(order, lots, resizing, market, context);
    if (order.remaining === 0) lifecycle.refill(order, market, context);
    else data.orderReduced(order, market, context);
  }
}

/** Returns the lots that would have traded, and those that each order loses instead: Infinity for all. */
function lossesOf(taker: Order, maker: Order): { quantity: number; takerLoss: number; makerLoss: number } {
  const quantity = Math.min(taker.remaining, maker.remaining);
  const mode = taker.selfTradePrevention;
  if (mode === Decrement) return { quantity, takerLoss: quantity, makerLoss: quantity };
  return {
    quantity,
    takerLoss: mode === CancelNewest || mode === CancelBoth ? Infinity : 0,
    makerLoss: mode === CancelOldest || mode === CancelBoth ? Infinity : 0,
  };
}
