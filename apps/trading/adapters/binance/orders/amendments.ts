import { firstOf, rowsOf } from "../account/history-rows.ts";
import { BinanceError } from "../requests/binance-error.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { readLots } from "./order-entry.ts";
import { clientOrderIdOf, isOpen, orderBody, toMs } from "./order-form.ts";
import { toBotOrderId, toEventId } from "./order-ids.ts";
import { findOrder } from "./order-queries.ts";

const rejected = (reason: string): BinanceError => new BinanceError(-2038, reason);

/** `PUT order/amend/keepPriority`: reduces an order's quantity; the order keeps its place in the queue. */
export async function amendOrder(request: BinanceRequest): Promise<object> {
  const { exchange, parameters, caller } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketNow(symbol);
  const found = await findOrder(request, market);
  const quantityLots = readLots(parameters, "newQty", market);
  parameters.text("newClientOrderId"); // The order keeps its id. Not rejected: the `binance` library always sends one.
  parameters.end();
  if (found === undefined || !isOpen(found.status)) throw rejected("Unknown order sent.");
  if (quantityLots === found.quantityLots) {
    throw rejected("The requested action would change no state; rejecting.");
  }
  if (quantityLots > found.quantityLots) {
    throw rejected("Order amend (quantity increase) is not supported.");
  }
  const { accountId, orderId } = found;
  const fields = { accountId, orderId, quantityLots };
  const watch = exchange.accountEvents.watch(accountId, market.marketId);
  try {
    const key = request.idempotencyKey();
    const { body, position } = await exchange.command(caller, "exchange.amend-order", fields, key);
    const [event = { position, step: 0 }] = await watch.at(position, ({ length }) => length > 0);
    const amended = orderBody({ ...found, ...body, clientOrderId: clientOrderIdOf(found) }, market, symbol);
    const { origQty: qty, origQuoteOrderQty, cummulativeQuoteQty, ...others } = amended;
    return {
      transactTime: Math.floor(exchange.nowMs()),
      executionId: toEventId(event),
      amendedOrder: {
        ...others,
        origClientOrderId: amended.clientOrderId,
        qty,
        preventedQty: market.quantity(0),
        quoteOrderQty: origQuoteOrderQty,
        cumulativeQuoteQty: cummulativeQuoteQty, // Binance spells this member with one m only here.
        ...(found.status === "waiting" || found.placedAtUs === undefined
          ? {}
          : { workingTime: toMs(found.placedAtUs) }),
      },
    };
  } finally {
    watch.end();
  }
}

/** `GET order/amendments`: the amendments of an order, oldest first. */
export async function amendments(request: BinanceRequest): Promise<readonly object[]> {
  const { exchange, parameters, caller } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketOfHistory(symbol);
  parameters.required("orderId");
  const found = await findOrder(request, market);
  const fromId = parameters.whole("fromExecutionId") ?? 0;
  const limit = parameters.limit(500, 1_000);
  if (found === undefined) throw new BinanceError(-2013, "Order does not exist.");
  const { accountId, orderId, placedAtUs: fromUs = 0 } = found;
  const query = { accountId, orderId, fromUs, pageSize: 1_000 };
  const rows = await firstOf(rowsOf(exchange, caller, "exchange.order-terms", query), Infinity);
  const clientOrderId = clientOrderIdOf(found);
  return rows
    .toReversed()
    .map((terms, nth, all) => ({ ...terms, executionId: toEventId(terms), before: all[nth - 1] }))
    .filter(({ isAmendment, executionId }) => isAmendment && executionId >= fromId)
    .slice(0, limit)
    .map(({ executionId, before, quantityLots, timeUs }) => ({
      symbol,
      orderId: toBotOrderId(orderId),
      executionId,
      origClientOrderId: clientOrderId,
      newClientOrderId: clientOrderId,
      origQty: before === undefined ? null : market.quantity(before.quantityLots),
      newQty: market.quantity(quantityLots),
      time: toMs(timeUs),
    }));
}
