import type { BinanceRequest } from "../requests/binance-request.ts";
import { BinanceError, missingBoth } from "../requests/binance-error.ts";
import type { Exchange } from "../exchange.ts";
import { type ContingencyType, isWhole, type OrderList, timeOfList } from "./listed-orders.ts";
import { clientOrderIdOf, type OrderBody } from "./order-form.ts";
import { toBotOrderId } from "./order-ids.ts";
import { openOrdersOf } from "./order-queries.ts";
import { mapInSlices } from "../requests/slices.ts";

/** A list's id has the time of a gateway, and its orders have that of the cluster. */
const CLOCKS_APART_MS_MAX = 60_000;

/** `GET orderList` */
export async function orderList(request: BinanceRequest): Promise<object> {
  const list = await findList(request, "origClientOrderId");
  if (list === undefined) throw new BinanceError(-2013, "Order list does not exist.");
  const isOpen = hasOneOf(await openOrdersOf(request, undefined));
  return listBody(request.exchange, await request.accountId(), list, isOpen(list));
}

/** `GET openOrderList`: the lists with open orders. */
export async function openOrderLists(request: BinanceRequest): Promise<readonly object[]> {
  const { clientOrderIds } = request.exchange;
  const { lists, unlisted } = clientOrderIds;
  const accountId = await request.accountId();
  const orders = await openOrdersOf(request, undefined);
  let doubtful: typeof orders = [];
  const found = await listsOf(request, hasOneOf(orders), (_kept, orderListId) => {
    const lastUs = 1_000 * (timeOfList({ orderListId }) + CLOCKS_APART_MS_MAX);
    doubtful = orders.filter(
      ({ orderId, placedAtUs = 0 }) =>
        placedAtUs <= lastUs && !lists.listOf(orderId) && !unlisted.get(orderId),
    );
    return doubtful.length > 0;
  });
  const listed = new Set(found.flatMap((list) => list.orders.map((order) => order!.orderId)));
  for (const { orderId } of doubtful) if (!listed.has(orderId)) unlisted.set(orderId, true);
  for (const list of found) lists.restore(accountId, list);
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
  const isLateEnough = (list: Pick<OrderList, "orderListId">): boolean =>
    list.orderListId >= (fromId ?? 0) && timeOfList(list) >= (startTime ?? 0);
  const wanted = await listsOf(
    request,
    (list) => isLateEnough(list) && timeOfList(list) <= endTime,
    (kept, orderListId) =>
      isFromStart ? isLateEnough({ orderListId }) : (kept.at(-limit)?.orderListId ?? 0) <= orderListId,
    isFromStart ? "first" : "last",
  );
  const found = isFromStart ? wanted.slice(0, limit) : wanted.slice(-limit);
  const isOpen = hasOneOf(await openOrdersOf(request, undefined));
  const accountId = await request.accountId();
  return Promise.all(found.map((list) => listBody(request.exchange, accountId, list, isOpen(list))));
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
  const found = await listsOf(
    request,
    ({ orderListId, listClientOrderId }) =>
      id === undefined ? listClientOrderId === clientId : orderListId === id,
    (kept, droppedId) => kept.length === 0 && (id ?? 0) <= droppedId,
  );
  const list = found.at(-1);
  const { lists } = request.exchange.clientOrderIds;
  // Its orders are cancelled and reported as those of a list.
  if (list !== undefined) lists.restore(await request.accountId(), list);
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

/**
 * Returns the account's wanted lists, oldest first, without those with a refused order.
 * @param needsPast true if the answer may include a list up to this id, which the node has dropped from its memory
 */
async function listsOf(
  request: BinanceRequest,
  isWanted: (list: OrderList) => boolean,
  needsPast: (kept: readonly OrderList[], droppedId: number) => boolean,
  end: "first" | "last" = "last",
): Promise<OrderList[]> {
  const { clientOrderIds } = request.exchange;
  const accountId = await request.accountId();
  await clientOrderIds.listen(accountId);
  const byId = (one: OrderList, other: OrderList): number => one.orderListId - other.orderListId;
  const kept = [...clientOrderIds.lists.of(accountId).values()].filter(isWhole).filter(isWanted).sort(byId);
  const droppedId = clientOrderIds.lists.lastDroppedId(accountId);
  if (droppedId === 0 || !needsPast(kept, droppedId)) return kept;
  const past = await clientOrderIds.searchLists(accountId, isWanted, end);
  return [...new Map([...past, ...kept].map((list) => [list.orderListId, list])).values()].sort(byId);
}

function hasOneOf(orders: readonly { readonly orderId: string }[]): (list: OrderList) => boolean {
  const ids = new Set(orders.map(({ orderId }) => orderId));
  return (list) => list.orders.some((order) => ids.has(order!.orderId));
}
