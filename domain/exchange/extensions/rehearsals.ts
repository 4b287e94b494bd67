import type { Context } from "../../contract/context.ts";
import { type Decoder, type Message, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { NO_OFFER } from "../markets/price-ladder.ts";
import { isQuote } from "../orders/order-flags.ts";
import type { Trading } from "../trading/trading.ts";
import { type IncomingTerms, limitTerms } from "./hook-subjects.ts";

// A replace and a quote cancel orders before they place others. These functions check the custom fields and ask the
// extensions first, so that a rejection costs the trader no order. Each returns false if the command is rejected.

export function rehearseReplace(
  { accounts, hooks, markets, orders }: Trading,
  command: Decoder<"ReplaceOrder">,
  context: Context,
): boolean {
  const { accountId } = command;
  const market = markets.find(command.marketId);
  // The command itself rejects these.
  if (market === undefined || accounts.authorize(accountId, context.principalId, context.roles) !== 0) {
    return true;
  }
  const customFields = hooks.admitFields(command.customFields, context);
  if (customFields === undefined) return false;
  if (!hooks.beforeOrder.isUsed) return true;
  const order = command.toObject();
  const { cancelOrderId = 0, cancelClientOrderId = 0 } = order;
  let slot = cancelOrderId === 0 ? 0 : orders.find(accountId, cancelOrderId);
  if (cancelClientOrderId !== 0) slot = orders.findByClientOrderId(accountId, cancelClientOrderId, context);
  const cancelled = slot > 0 ? [{ slot, market: markets.find(orders.pool.market(slot))! }] : [];
  return hooks.rehearse("replace", cancelled, [expectedTerms(order, market)], market, customFields, context);
}

export function rehearseQuote(
  { hooks, orders }: Trading,
  quote: Decoder<"PlaceQuote">,
  market: Market,
  context: Context,
): boolean {
  const { accountId } = quote;
  const sides = [
    limitTerms(accountId, Side.Buy, quote.bidPriceTicks, quote.bidQuantityLots, market),
    limitTerms(accountId, Side.Sell, quote.offerPriceTicks, quote.offerQuantityLots, market),
  ].filter(({ quantityLots }) => quantityLots > 0);
  if (sides.length === 0) return true; // The quote is withdrawn.
  const customFields = hooks.admitFields(quote.customFields, context);
  if (customFields === undefined) return false;
  if (!hooks.beforeOrder.isUsed) return true;
  const { pool } = orders;
  const cancelled = [];
  for (let slot = orders.firstOpenOf(accountId); slot !== 0; slot = pool.accountNext(slot)) {
    if (pool.market(slot) === market.id && isQuote(pool.flags(slot))) cancelled.push({ slot, market });
  }
  return hooks.rehearse("quote", cancelled, sides, market, customFields, context);
}

/** Estimates an order that the exchange has not checked yet. A market order counts at the best price. */
function expectedTerms(order: Message<"PlaceOrder">, market: Market): IncomingTerms {
  const { accountId, side, priceTicks = 0, triggerPriceTicks = 0, quoteAmount } = order;
  const { bestBid, bestOffer } = market.book;
  const best = side === Side.Buy ? (bestOffer === NO_OFFER ? 0 : bestOffer) : bestBid;
  const price = priceTicks || triggerPriceTicks || best || market.lastPrice;
  const lots =
    quoteAmount === undefined || price === 0
      ? order.quantityLots
      : Math.floor(quoteAmount / market.notionalOf(price, 1));
  const isWaiting = order.trigger !== undefined || order.afterOrderId !== undefined;
  return { ...limitTerms(accountId, side, price, lots, market), priceTicks, isWaiting };
}
