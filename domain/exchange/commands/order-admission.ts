import type { Context } from "../../contract/context.ts";
import { type Decoder, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { ConditionalRules, waitsIn } from "../trading/conditional-rules.ts";
import { refuse } from "../trading/order-rules.ts";
import { allowInPhase } from "../trading/phase-rules.ts";
import type { Trading } from "../trading/trading.ts";
import type { OrdersBehind } from "./order-entry.ts";
import type { OrderLinks } from "./order-links.ts";

/**
 * Checks a new order against every rule except its account's money. Placing an order and `CheckOrder` both come here,
 * so they reject the same orders for the same reasons. The fields, and those of `OrderRules`, keep the results.
 */
export class OrderAdmission {
  /** True if the order does not enter the book yet. */
  waits = false;
  /** Lots of the order; computed for an order by amount. */
  quantity = 0;
  /** Ticks; 0 if the order waits for no price. */
  triggerPrice = 0;
  /** End of the part of the day in which the order is valid, in microseconds; 0 for none. */
  endsAt = 0;
  private readonly conditional: ConditionalRules;

  constructor(private readonly trading: Trading) {
    this.conditional = new ConditionalRules(trading.rules);
  }

  /**
   * Changes nothing but the price band, which follows the last trades.
   * @param links finds the orders that the message names; undefined to assume that they fit
   * @returns false if the order is rejected
   */
  allow(
    message: Decoder<"PlaceOrder">,
    market: Market,
    links: OrderLinks | undefined,
    context: Context,
    behind?: OrdersBehind,
  ): boolean {
    const { orders, rules } = this.trading;
    const { accountId, side } = message;
    if (!allowInPhase(message, market, context) || !rules.allowFlow(accountId, market, context)) return false;
    market.followTrades(context.now);
    this.waits = waitsIn(market, message);
    if (links?.find(message, market, this.waits, context) === false) return false;
    this.endsAt = this.conditional.endOf(message, market, context);
    if (this.endsAt < 0) return false;
    this.quantity = this.waits ? message.quantityLots : this.conditional.lotsOf(message, market, context);
    if (this.quantity < 0 || behind?.allow(message, this.quantity, market, context) === false) return false;
    this.triggerPrice = this.waits ? this.conditional.triggerPriceOf(message, market, context) : 0;
    if (this.waits ? this.triggerPrice < 0 : !rules.allow(message, this.quantity, market, context)) {
      return false;
    }
    if (!rules.allowPosition(accountId, side, this.quantity, market, context)) return false;
    return !orders.isFull(context) || refuse(context, RejectionCode.BookFull);
  }
}
