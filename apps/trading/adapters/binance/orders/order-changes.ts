import type { exchange, Market } from "@lockstep/trading/client";
import { RejectedError } from "@lockstep/gateway/problem";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { BinanceError, unknownOrder } from "../requests/binance-error.ts";
import { cancelledBody, cancelledRows, cancelTogether, nameCancel } from "./cancelled-orders.ts";
import { readNewOrder, sendOrder } from "./order-entry.ts";
import { clientOrderIdOf, isOpen } from "./order-form.ts";
import { findOrder, openOrdersOf, type OrderIdNames } from "./order-queries.ts";
import type { Parameters } from "../requests/parameters.ts";
import { toBinanceError } from "../requests/to-binance-error.ts";

/** `DELETE order` */
export async function cancelOrder(request: BinanceRequest): Promise<object> {
  const { exchange, parameters } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketOf(symbol);
  const found = await findOrder(request, market);
  const terms = readCancelTerms(parameters, "newClientOrderId");
  parameters.end();
  return sendCancel(request, found, market, symbol, terms);
}

interface CancelTerms {
  /** The client's id of the cancel, which the answer repeats. */
  readonly cancelId: string | undefined;
  readonly onlyWhen: exchange.CancelCondition | undefined;
}

const RESTRICTIONS = { ONLY_NEW: "new", ONLY_PARTIALLY_FILLED: "partlyFilled" } as const;
const INVALID_RESTRICTIONS = new BinanceError(-1145, "Invalid cancelRestrictions");

function readCancelTerms(parameters: Parameters, idName: string): CancelTerms {
  const onlyWhen = parameters.choice("cancelRestrictions", RESTRICTIONS, INVALID_RESTRICTIONS);
  return { cancelId: parameters.text(idName), onlyWhen };
}

async function sendCancel(
  request: BinanceRequest,
  found: exchange.OrderState | undefined,
  market: Market,
  symbol: string,
  { cancelId, onlyWhen }: CancelTerms,
  step?: string,
): Promise<object> {
  if (found === undefined || !isOpen(found.status)) throw unknownOrder();
  const { exchange, caller } = request;
  const { accountId, orderId } = found;
  nameCancel(exchange, found, cancelId);
  const fields = { accountId, orderId, ...(onlyWhen === undefined ? {} : { onlyWhen }) };
  const key = request.idempotencyKey(step);
  const { body } = await exchange
    .command(caller, "exchange.cancel-order", fields, key)
    .catch((error: unknown) => {
      const isGone = error instanceof RejectedError && ["ORDER_CLOSED", "UNKNOWN_ORDER"].includes(error.code);
      throw isGone ? unknownOrder() : error;
    });
  // A part of the order was executed between query and cancel, so the query is repeated.
  const isSame = body.executedLots === found.executedLots;
  const last = isSame ? found : await exchange.query(caller, "exchange.order", { accountId, orderId });
  const clientOrderId = clientOrderIdOf(found);
  const order = { ...found, ...last, clientOrderId, status: "cancelled" } as const;
  return cancelledBody(exchange.nowMs(), order, market, symbol, cancelId);
}

/** `DELETE openOrders`: cancels all orders of a market. */
export async function cancelOpenOrders(request: BinanceRequest): Promise<readonly object[]> {
  const { exchange, parameters, caller } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketOf(symbol);
  parameters.end();
  const before = await openOrdersOf(request, market.marketId);
  if (before.length === 0) throw unknownOrder();
  const fields = { accountId: await request.accountId(), marketId: market.marketId };
  const orders = await cancelTogether(request, { orders: before, market, symbol }, async () => {
    const key = request.idempotencyKey();
    const { body, position } = await exchange.command(caller, "exchange.cancel-all-orders", fields, key);
    return { position, orderCount: body.orderCount };
  });
  return cancelledRows(request, { orders, market, symbol });
}

const REPLACED_ID_NAMES: OrderIdNames = {
  orderId: "cancelOrderId",
  clientOrderId: "cancelOrigClientOrderId",
};
/** True if the old order stays when the account has placed too many orders lately. */
const EXCEEDED_MODES = { DO_NOTHING: true, CANCEL_ONLY: false } as const;
const REPLACE_MODES = { STOP_ON_FAILURE: "stop", ALLOW_FAILURE: "allow" } as const;

/** `POST order/cancelReplace`: sends two commands, one after the other, as Binance does. */
export async function cancelReplace(request: BinanceRequest): Promise<object> {
  const { parameters } = request;
  parameters.required("cancelReplaceMode");
  const mode = parameters.choice("cancelReplaceMode", REPLACE_MODES)!;
  const order = await readNewOrder(request);
  const found = await findOrder(request, order.market, REPLACED_ID_NAMES);
  const terms = readCancelTerms(parameters, "cancelNewClientOrderId");
  const staysWhenExceeded = parameters.choice("orderRateLimitExceededMode", EXCEEDED_MODES) ?? true;
  parameters.end();
  const { market, symbol } = order;
  if (staysWhenExceeded) await checkFlow(request, market);
  const cancel = await outcomeOf(sendCancel(request, found, market, symbol, terms, ":cancel"));
  if (cancel.result === "FAILURE" && mode === "stop") {
    throw replaceFailure(cancel, { result: "NOT_ATTEMPTED", response: null });
  }
  const placed = await outcomeOf(sendOrder(request, order, ":place"));
  if (cancel.result === "FAILURE" || placed.result === "FAILURE") throw replaceFailure(cancel, placed);
  return replaceBody(cancel, placed);
}

/** @throws RejectedError if the account has to wait before it places another order */
async function checkFlow(request: BinanceRequest, { marketId, terms }: Market): Promise<void> {
  if (!terms.unfilledOrdersMax) return;
  const order = { ...ANY_ORDER, accountId: await request.accountId(), marketId };
  await request.exchange.query(request.caller, "exchange.check-order", order).catch((error: unknown) => {
    if (!(error instanceof RejectedError) || error.code === "TOO_MANY_UNFILLED_ORDERS") throw error;
  });
}

/** An order for a check of the account's order count, which precedes the check of the order's terms. */
const ANY_ORDER = {
  side: "buy",
  type: "limit",
  timeInForce: "goodTillCancelled",
  selfTradePrevention: "none",
  postOnly: false,
  quantityLots: 1,
  priceTicks: 1,
} as const;

interface StepOutcome {
  readonly result: "SUCCESS" | "FAILURE" | "NOT_ATTEMPTED";
  readonly response: object | null;
}

/** Returns a refusal as an outcome. An error after which the command may have been applied ends the whole request. */
async function outcomeOf(step: Promise<object>): Promise<StepOutcome> {
  try {
    return { result: "SUCCESS", response: await step };
  } catch (error) {
    const refusal = toBinanceError(error, { warn: () => undefined });
    if (refusal.status >= 500) throw error;
    return { result: "FAILURE", response: refusal.body() };
  }
}

function replaceFailure(cancel: StepOutcome, placed: StepOutcome): BinanceError {
  const isPartial = cancel.result === "SUCCESS" || placed.result === "SUCCESS";
  return isPartial
    ? new BinanceError(-2021, "Order cancel-replace partially failed.", 409, replaceBody(cancel, placed))
    : new BinanceError(-2022, "Order cancel-replace failed.", 400, replaceBody(cancel, placed));
}

const replaceBody = (cancel: StepOutcome, placed: StepOutcome): object => ({
  cancelResult: cancel.result,
  newOrderResult: placed.result,
  cancelResponse: cancel.response,
  newOrderResponse: placed.response,
});
