import type { BinanceRequest } from "../requests/binance-request.ts";
import { BinanceError, missingBoth } from "../requests/binance-error.ts";
import type { Exchange } from "../exchange.ts";
import { type ContingencyType, isWhole, type OrderList, timeOfList } from "./listed-orders.ts";
import { clientOrderIdOf, type OrderBody } from "./order-form.ts";
import { toBotOrderId } from "./order-ids.ts";
import { openOrdersOf } from "./order-queries.ts";
import { mapInSlices } from "../requests/slices.ts";

/** `GET orderList` */
export async function orderList(request: BinanceRequest): Promise<object> {
  const list = await findList(request, "origClientOrderId");
  if (list === undefined) throw new BinanceError(-2013, "Order list does not exist.");
  const isOpen = (await openListIds(request)).has(list.orderListId);
  return listBody(request.exchange, await request.accountId(), list, isOpen);
}

/** `GET openOrderList`: the lists with open orders. */
export async function openOrderLists(request: BinanceRequest): Promise<readonly object[]> {
  const lists = await listsOf(request);
  const open = await openListIds(request);
  const found = lists.filter(({ orderListId }) => open.has(orderListId));
  const accountId = await request.accountId();
  return mapInSlices(found, (list) => listBody(request.exchange, accountId, list, true));
}

/** `GET allOrderList`: the last lists, or the first ones from an id or a time on; oldest first. */
export async function allOrderLists(request: BinanceRequest): Promise<readonly object[]> {
  const { parameters } = request;
  const fromId = parameters.whole("fromId");
  const startTime = parameters.time("startTime");
  const endTime = parameters.time("endTime") ?? Infinity;
  const limit = parameters.limit(500, 1_000);
  const isFromStart = fromId !== undefined || startTime !== undefined;
  const wanted = (await listsOf(request)).filter((list) => {
    const time = timeOfList(list);
    return list.orderListId >= (fromId ?? 0) && time >= (startTime ?? 0) && time <= endTime;
  });
  const found = isFromStart ? wanted.slice(0, limit) : wanted.slice(-limit);
  const open = await openListIds(request);
  const accountId = await request.accountId();
  return Promise.all(
    found.map((list) => listBody(request.exchange, accountId, list, open.has(list.orderListId))),
  );
}

/** @param clientIdName parameter with the client's id of the list; if two lists have it, the last one is returned */
export async function findList(
  request: BinanceRequest,
  clientIdName: string,
): Promise<OrderList | undefined> {
  const { parameters } = request;
  const id = parameters.whole("orderListId");
  const clientId = parameters.text(clientIdName);
  if (id === undefined && clientId === undefined) throw missingBoth(clientIdName, "orderListId");
  const list = (await listsOf(request)).findLast(({ orderListId, listClientOrderId }) =>
    id === undefined ? listClientOrderId === clientId : orderListId === id,
  );
  if (list === undefined || clientId === undefined || list.listClientOrderId === clientId) return list;
  throw new BinanceError(-2039, `Parameter '${clientIdName}' is not correct for this orderListId.`);
}

/** The members that lists have in every answer. */
export interface ListBody {
  readonly orderListId: number;
  readonly contingencyType: ContingencyType;
  readonly listStatusType: "EXEC_STARTED" | "ALL_DONE";
  readonly listOrderStatus: "EXECUTING" | "ALL_DONE";
  readonly listClientOrderId: string;
  readonly transactionTime: number;
  readonly symbol: string;
  readonly orders: readonly Pick<OrderBody, "symbol" | "orderId" | "clientOrderId">[];
}

export async function listBody(
  exchange: Exchange,
  accountId: number,
  list: OrderList,
  isOpen: boolean,
): Promise<ListBody> {
  const placed = list.orders.filter((order) => order !== undefined);
  const orders = await exchange.clientOrderIds.named(accountId, placed);
  const symbol = (await exchange.symbols()).nameOf(orders[0]!.marketId);
  return {
    orderListId: list.orderListId,
    contingencyType: list.contingencyType,
    listStatusType: isOpen ? "EXEC_STARTED" : "ALL_DONE",
    listOrderStatus: isOpen ? "EXECUTING" : "ALL_DONE",
    listClientOrderId: list.listClientOrderId,
    transactionTime: timeOfList(list),
    symbol,
    orders: orders.map((order) => ({
      symbol,
      orderId: toBotOrderId(order.orderId),
      clientOrderId: clientOrderIdOf(order),
    })),
  };
}

/** Returns the account's lists, oldest first, without those with a refused order. */
async function listsOf(request: BinanceRequest): Promise<OrderList[]> {
  const { clientOrderIds } = request.exchange;
  const accountId = await request.accountId();
  await clientOrderIds.listen(accountId);
  const lists = [...clientOrderIds.lists.of(accountId).values()].filter(isWhole);
  return lists.sort((a, b) => a.orderListId - b.orderListId);
}

async function openListIds(request: BinanceRequest): Promise<ReadonlySet<number | undefined>> {
  const orders = await openOrdersOf(request, undefined);
  return new Set(orders.map(({ orderListId }) => orderListId));
}
