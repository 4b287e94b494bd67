import type { exchange as contract } from "@lockstep/trading/client";
import type { Exchange } from "../exchange.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { rowsOf } from "../account/history-rows.ts";
import type { OrderAt } from "../orders/order-form.ts";

const PAGE_ROWS = 1_000;

/** Omits rows of busted trades. */
export async function* standing<Row extends { readonly bustedAtUs?: number }>(
  rows: AsyncIterable<Row>,
): AsyncGenerator<Row> {
  for await (const row of rows) if (row.bustedAtUs === undefined) yield row;
}

type PlacedOrder = Pick<OrderAt, "orderId" | "marketId" | "executedLots"> & {
  readonly placedAtUs?: number | undefined;
};

export type BustedFill = Pick<contract.FillBusted, "tradeId" | "quantityLots" | "quoteAmount">;

/** Subtracts busted trades from an order's executions, because the exchange does not change the order. */
export async function withStandingExecution<Order extends OrderAt & { readonly placedAtUs?: number }>(
  request: BinanceRequest,
  order: Order,
): Promise<Order> {
  if (order.executedLots === 0) return order;
  const fills = await bustedFillsOf(request.exchange, request.caller, await request.accountId(), order);
  return fills.reduce<Order>(withoutFill, order);
}

export function withoutFill<Order extends Pick<OrderAt, "executedLots" | "quoteAmount">>(
  order: Order,
  fill: BustedFill,
): Order {
  return {
    ...order,
    executedLots: order.executedLots - fill.quantityLots,
    quoteAmount: order.quoteAmount - fill.quoteAmount,
  };
}

export async function bustedFillsOf(
  exchange: Exchange,
  caller: BinanceRequest["caller"],
  accountId: number,
  { orderId, marketId, executedLots, placedAtUs: fromUs = 0 }: PlacedOrder,
): Promise<BustedFill[]> {
  if (executedLots === 0 || !(await exchange.bustedMarkets.has(marketId))) return [];
  const query = { accountId, orderId, marketId, fromUs, pageSize: PAGE_ROWS };
  const busted: BustedFill[] = [];
  for await (const fill of rowsOf(exchange, caller, "exchange.fills", query)) {
    if (fill.bustedAtUs !== undefined) busted.push(fill);
  }
  return busted;
}
