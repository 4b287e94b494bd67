import type { exchange } from "@lockstep/trading/client";
import { RejectedError } from "@lockstep/gateway/problem";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { BinanceError } from "../requests/binance-error.ts";
import { cancelledListBody, cancelTogether } from "./cancelled-orders.ts";
import { readId } from "./client-order-ids.ts";
import { type ContingencyType, noteOf } from "./listed-orders.ts";
import { checkAlternatives } from "./oco-rules.ts";
import { type NewOrder, type OrderTypeName, readNewOrder, sendOrder } from "./order-entry.ts";
import { toOrderId } from "./order-ids.ts";
import { findList, listBody } from "./order-list-queries.ts";
import { openOrdersOf } from "./order-queries.ts";
import type { ParameterNames } from "../requests/parameters.ts";

/** An order in the form of an answer. */
interface Report {
  readonly symbol: string;
  readonly orderId: number;
  readonly clientOrderId: string;
  readonly status: string;
}

/** `POST orderList/oco`: places two orders; when one trades, the other one is cancelled. */
export async function placeOco(request: BinanceRequest): Promise<object> {
  const above = await readLeg(request, legNames("above"));
  const below = await readLeg(request, legNames("below"));
  checkAlternatives(above, below);
  return answerList(request, "OCO", [above, below], () => placeAlternatives(request, above, below));
}

/** `POST order/oco`, the older form: places a limit order and a stop. */
export async function placeLimitAndStop(request: BinanceRequest): Promise<object> {
  const { parameters } = request;
  const stopType = parameters.text("stopLimitPrice") === undefined ? "STOP_LOSS" : "STOP_LOSS_LIMIT";
  const limit = await readLeg(request, (name) => LIMIT_NAMES[name] ?? name, "LIMIT_MAKER");
  const stop = await readLeg(request, (name) => STOP_NAMES[name] ?? name, stopType);
  return answerList(request, "OCO", [limit, stop], () => placeAlternatives(request, limit, stop));
}

const LIMIT_NAMES: Readonly<Record<string, string>> = {
  newClientOrderId: "limitClientOrderId",
  icebergQty: "limitIcebergQty",
};
const STOP_NAMES: Readonly<Record<string, string>> = {
  price: "stopLimitPrice",
  timeInForce: "stopLimitTimeInForce",
  newClientOrderId: "stopClientOrderId",
  icebergQty: "stopIcebergQty",
};

/** `POST orderList/oto`: places two orders; the second one waits until the first one is filled. */
export async function placeOto(request: BinanceRequest): Promise<object> {
  const working = await readLeg(request, prefixed("working"));
  const pending = await readLeg(request, prefixed("pending"));
  return answerList(request, "OTO", [working, pending], async () => {
    await checkBehind(request, working, [pending]);
    const first = await send(request, working, "working");
    return [first, await orCancel(request, first, () => sendAfter(request, first, pending, "pending"))];
  });
}

/** `POST orderList/otoco`: places an order and two alternatives that wait until it is filled. */
export async function placeOtoco(request: BinanceRequest): Promise<object> {
  const working = await readLeg(request, prefixed("working"));
  const above = await readLeg(request, pendingLegNames("pendingAbove"));
  const below = await readLeg(request, pendingLegNames("pendingBelow"));
  checkAlternatives(above, below);
  return answerList(request, "OTO", [working, above, below], async () => {
    await checkBehind(request, working, [above, below]);
    const first = await send(request, working, "working");
    const others = await orCancel(request, first, () => placeAlternatives(request, above, below, first));
    return [first, ...others];
  });
}

/** `DELETE orderList`: cancels all open orders of a list. */
export async function cancelList(request: BinanceRequest): Promise<object> {
  const { exchange, parameters, caller } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketOf(symbol);
  const list = await findList(request, "listClientOrderId");
  const cancelId = parameters.text("newClientOrderId");
  parameters.end();
  const before = (await openOrdersOf(request, market.marketId)).filter(
    ({ orderListId }) => orderListId !== undefined && orderListId === list?.orderListId,
  );
  if (list === undefined || before.length === 0) throw new BinanceError(-2011, "Unknown order list sent.");
  // The others wait for the oldest order or are bound to it, so they are cancelled with it.
  const fields = { accountId: await request.accountId(), orderId: before[0]!.orderId };
  const orders = await cancelTogether(request, { orders: before, market, symbol, cancelId }, async () => {
    const key = request.idempotencyKey();
    const { position } = await exchange.command(caller, "exchange.cancel-order", fields, key);
    return { position, orderCount: before.length };
  });
  return cancelledListBody(request, list, { orders, market, symbol, cancelId });
}

/** Places both orders or none: the first one is cancelled if the second one is refused. */
async function placeAlternatives(
  request: BinanceRequest,
  above: NewOrder,
  below: NewOrder,
  after?: Report,
): Promise<Report[]> {
  // A limit order enters the book; the other order waits for its price.
  const [first, second] = above.terms.trigger === undefined ? [above, below] : [below, above];
  const placed =
    after === undefined
      ? await send(request, first, "first")
      : await sendAfter(request, after, first, "first");
  const other = withTerms(second, { insteadOfOrderId: toOrderId(placed.orderId) });
  const alternative = await orCancel(request, placed, () =>
    after === undefined ? send(request, other, "second") : sendAfter(request, after, other, "second"),
  );
  return first === above ? [placed, alternative] : [alternative, placed];
}

/** Refuses dependent orders with a mistake before the first order can trade. */
async function checkBehind(
  request: BinanceRequest,
  working: NewOrder,
  orders: readonly NewOrder[],
): Promise<void> {
  const { caller, exchange } = request;
  const accountId = await request.accountId();
  const price = working.terms.priceTicks;
  for (const { terms } of orders) {
    const { side, trigger, triggerPriceTicks } = terms;
    const rises = (side === "buy") === (trigger === "stop");
    const isReached =
      price !== undefined &&
      triggerPriceTicks !== undefined &&
      (rises ? price >= triggerPriceTicks : price <= triggerPriceTicks);
    if (isReached) throw new BinanceError(-2010, "Stop price would trigger immediately.");
    const { clientOrderId: _id, clientOrderName: _name, clientOrderNote: _note, ...order } = terms;
    await exchange.query(caller, "exchange.check-order", { ...order, accountId, afterOrderId: "0" });
  }
}

/**
 * Sends an order that waits for another one. If that one is closed already, the new order gets its executed quantity.
 */
async function sendAfter(
  request: BinanceRequest,
  first: Report,
  order: NewOrder,
  step: string,
): Promise<Report> {
  return send(request, withTerms(order, { afterOrderId: toOrderId(first.orderId) }), step);
}

const withTerms = (order: NewOrder, terms: Partial<exchange.PlaceOrder>): NewOrder => ({
  ...order,
  terms: { ...order.terms, ...terms },
});

async function send(request: BinanceRequest, order: NewOrder, step: string): Promise<Report> {
  return (await sendOrder(request, { ...order, response: "RESULT" }, `:${step}`)) as Report;
}

/** Cancels the orders placed so far if the next step is refused. */
async function orCancel<Result>(
  request: BinanceRequest,
  { orderId, status }: Report,
  place: () => Promise<Result>,
): Promise<Result> {
  try {
    return await place();
  } catch (error) {
    if (!(error instanceof RejectedError) || status === "FILLED") throw error;
    const accountId = await request.accountId();
    const fields = { accountId, orderId: toOrderId(orderId) };
    const key = request.idempotencyKey(`:undo-${orderId}`);
    await request.exchange
      .command(request.caller, "exchange.cancel-order", fields, key)
      .catch((refusal: unknown) => {
        if (!(refusal instanceof RejectedError)) throw refusal; // Otherwise it has traded meanwhile.
      });
    throw error;
  }
}

async function readLeg(
  request: BinanceRequest,
  nameOf: ParameterNames,
  type?: OrderTypeName,
): Promise<NewOrder> {
  return readNewOrder(request, request.parameters.ofOrder(nameOf), type);
}

/** Places the orders of a list, each with a note in the log, and answers with the list. */
async function answerList(
  request: BinanceRequest,
  contingencyType: ContingencyType,
  orders: readonly NewOrder[],
  place: () => Promise<Report[]>,
): Promise<object> {
  const { exchange, parameters } = request;
  const { clientOrderIds } = exchange;
  const { lists } = clientOrderIds;
  const listClientOrderId = readId(
    "listClientOrderId",
    parameters.text("listClientOrderId") ?? clientOrderIds.newText(),
  );
  parameters.end();
  const accountId = await request.accountId();
  const list = lists.begin(contingencyType, listClientOrderId, orders.length, exchange.nowMs());
  for (const [nth, { terms }] of orders.entries()) {
    terms.clientOrderNote = noteOf(list, nth);
    if (terms.clientOrderId === undefined) {
      clientOrderIds.nameOrder(terms, clientOrderIds.newText(), "newClientOrderId");
    }
  }
  const reports = await place();
  for (const [nth, { terms }] of orders.entries()) {
    const { marketId, clientOrderId, clientOrderNote: note } = terms;
    const orderId = toOrderId(reports[nth]!.orderId);
    lists.add({ accountId, marketId, orderId, clientOrderId: clientOrderId!, note: note! });
  }
  const { orderListId } = list;
  const isOpen = reports.some(({ status }) => OPEN.has(status));
  const body = await listBody(exchange, accountId, lists.of(accountId).get(orderListId)!, isOpen);
  return { ...body, orderReports: reports.map((report) => ({ ...report, orderListId })) };
}

const OPEN: ReadonlySet<string> = new Set(["NEW", "PENDING_NEW", "PARTIALLY_FILLED"]);

/** Maps parameter names: `price` becomes `workingPrice`. */
function prefixed(prefix: string, shared: Readonly<Record<string, string>> = {}): ParameterNames {
  return (name) => {
    if (COMMON.has(name)) return name;
    const short = name === "newClientOrderId" ? "clientOrderId" : name;
    return shared[name] ?? prefix + short.charAt(0).toUpperCase() + short.slice(1);
  };
}

/** Names of the parameters of one leg; both legs share side and quantity. */
const legNames = (prefix: string): ParameterNames => prefixed(prefix, { side: "side", quantity: "quantity" });
const pendingLegNames = (prefix: string): ParameterNames =>
  prefixed(prefix, { side: "pendingSide", quantity: "pendingQuantity" });

const COMMON: ReadonlySet<string> = new Set([
  "symbol",
  "selfTradePreventionMode",
  "newOrderRespType",
  "customFields",
]);
