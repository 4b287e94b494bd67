import type { Context } from "../../contract/context.ts";
import { readPage, tellGap } from "../../contract/history-page.ts";
import type { History, KeptEvent } from "../../contract/projection.ts";
import { type Decoder, encoders } from "../exchange-history-messages.ts";
import { decoders } from "../exchange-messages.ts";
import { Kind, type OrderIndex } from "./order-index.ts";
import type { PresentUnits } from "./present-units.ts";

const accepted = new decoders.OrderAccepted();
const amended = new decoders.OrderAmended();
const prevented = new decoders.SelfTradePrevented();

/** Stands for a price whose tick size no event has shown. */
const NO_PRICE = { priceTicks: 0 };

/** Answers with an order's terms over time. */
export function answerOrderTerms(
  history: History,
  index: OrderIndex,
  query: Decoder<"OrderTerms">,
  units: PresentUnits,
  context: Context,
): void {
  const { accountId, orderId } = query;
  const isWanted = (event: KeptEvent): boolean => termsIn(event)?.orderId === orderId;
  const events = index.ofOrders(accountId, [orderId], "all");
  const page = readPage(history, events, accountId, query, context, isWanted);
  if (page === undefined) return;
  const reply = new encoders.OrderTermsList().reply(context);
  reply.accountId = accountId;
  reply.orderId = orderId;
  if (page.cursor !== undefined) reply.cursor = page.cursor;
  tellGap(reply, history);
  for (const event of page.events) {
    const { timeUs, position, step, templateId } = event;
    const isAmendment = templateId === decoders.OrderAmended.templateId;
    const terms = termsIn(event)!.toObject();
    reply.terms
      .add()
      .set({ ...units.row(terms, terms.marketId, position), timeUs, position, step, isAmendment });
  }
}

function termsIn({ view, offset, templateId }: KeptEvent): typeof accepted | typeof amended | undefined {
  if (templateId === decoders.OrderAccepted.templateId) return accepted.wrap(view, offset);
  if (templateId === decoders.OrderAmended.templateId) return amended.wrap(view, offset);
  return undefined;
}

/** Answers with the trades between an account's own orders that were prevented. */
export function answerPreventedTrades(
  history: History,
  index: OrderIndex,
  query: Decoder<"PreventedTrades">,
  units: PresentUnits,
  context: Context,
): void {
  const { accountId, marketId } = query;
  const orderId = query.hasOrderId ? query.orderId : undefined;
  const isWanted = ({ view, offset, templateId }: KeptEvent): boolean => {
    if (templateId !== decoders.SelfTradePrevented.templateId) return false;
    const trade = prevented.wrap(view, offset);
    if (trade.marketId !== marketId) return false;
    return orderId === undefined || orderId === trade.orderId || orderId === trade.restingOrderId;
  };
  const events = index.ofKind(accountId, Kind.Prevention, marketId);
  const page = readPage(history, events, accountId, query, context, isWanted);
  if (page === undefined) return;
  const reply = new encoders.PreventedTradeList().reply(context);
  reply.accountId = accountId;
  reply.marketId = marketId;
  if (page.cursor !== undefined) reply.cursor = page.cursor;
  tellGap(reply, history);
  for (const { view, offset, timeUs, position, step } of page.events) {
    const trade = units.row(prevented.wrap(view, offset).toObject(), marketId, position);
    reply.trades.add().set({ ...NO_PRICE, ...trade, timeUs, position, step });
  }
}
