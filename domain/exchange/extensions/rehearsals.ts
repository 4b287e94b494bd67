import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { type Decoder, type Message, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { Trading } from "../trading/trading.ts";
import { type IncomingTerms, limitTerms } from "./hook-subjects.ts";
import { observedPrice } from "../markets/trigger-prices.ts";
import { Order, opposite } from "../orders/order.ts";

// A replace and a quote cancel orders before they place others. These functions check the custom fields and ask the
// extensions first, so that a rejection costs the trader no order.

export function rehearseReplace(
  trading: Trading,
  command: Message<"ReplaceOrder">,
  context: Context,
): Rejection | undefined {
  const { hooks, markets, orders } = trading;
  const { accountId, cancelOrderId = 0, cancelClientOrderId = 0 } = command;
  const market = markets.find(command.marketId);
  if (market === undefined) return undefined; // The command itself rejects the new order.
  const customFields = hooks.admitFields(command.customFields ?? "", context);
  if (customFields instanceof Rejection) return customFields;
  if (!hooks.beforeOrder.isUsed) return undefined;
  const order =
    cancelClientOrderId === 0
      ? orders.byId(accountId, cancelOrderId)
      : orders.byClientOrderId(accountId, cancelClientOrderId, context);
  const cancelled = order instanceof Order ? [{ order, market: trading.marketOf(order) }] : [];
  return hooks.rehearse(
    "replace",
    cancelled,
    [expectedTerms(command, market)],
    market,
    customFields,
    context,
  );
}

export function rehearseQuote(
  { hooks, orders }: Trading,
  quote: Decoder<"PlaceQuote">,
  market: Market,
  context: Context,
): Rejection | undefined {
  const { accountId } = quote;
  const sides = [
    limitTerms(accountId, Side.Buy, quote.bidPriceTicks, quote.bidQuantityLots, market),
    limitTerms(accountId, Side.Sell, quote.offerPriceTicks, quote.offerQuantityLots, market),
  ].filter(({ quantityLots }) => quantityLots > 0);
  if (sides.length === 0) return undefined; // The quote is withdrawn.
  const customFields = hooks.admitFields(quote.customFields, context);
  if (customFields instanceof Rejection) return customFields;
  if (!hooks.beforeOrder.isUsed) return undefined;
  const cancelled = orders
    .openOf(accountId)
    .filter((order) => order.isQuote && order.marketId === market.id)
    .map((order) => ({ order, market }));
  return hooks.rehearse("quote", cancelled, sides, market, customFields, context);
}

/** Estimates an order that the exchange has not checked yet. A market order counts at the best price. */
function expectedTerms(order: Message<"PlaceOrder">, market: Market): IncomingTerms {
  const { accountId, side, priceTicks = 0, triggerPriceTicks = 0, quoteAmount } = order;
  const best = observedPrice(market, opposite(side));
  const price = priceTicks || triggerPriceTicks || best || market.lastPrice;
  const lots =
    quoteAmount === undefined || price === 0
      ? order.quantityLots
      : Math.floor(quoteAmount / market.notionalOf(price, 1));
  const isWaiting = order.trigger !== undefined || order.afterOrderId !== undefined;
  return { ...limitTerms(accountId, side, price, lots, market), priceTicks, isWaiting };
}
