import { writeAmount } from "@lockstep/gateway/client";
import { accountIdsOf, finderOf, timeText } from "@lockstep/host/features/balances/account-reports";
import type { Report } from "@lockstep/host/ports/reports";
import type { exchange, exchangeHistory } from "../client/trading-api.ts";
import { findMarket, QUOTE_ASSETS } from "./report-markets.ts";

type OpenOrder = exchange.OpenOrderList["orders"][number];
type ClosedOrder = exchangeHistory.ClosedOrderList["orders"][number];

/**
 * What each event sets in its order: status, reason, price and quantity. This is `evolve` of order-life.ts in SQL. To follow
 * orders in the node instead would take an `UPDATE` for each event, and their state would have to survive a failover.
 */
const CHANGES: Readonly<Record<string, string>> = {
  exchange_order_filled:
    "CASE WHEN remaining = 0 THEN 'filled' ELSE 'partlyFilled' END, NULL, NULL::numeric, NULL::numeric",
  exchange_order_amended: "NULL, NULL, nullif(price, 0), quantity",
  exchange_order_waits: "'waiting', NULL, nullif(price, 0), quantity",
  exchange_order_triggered: "'open', NULL, nullif(price, 0), quantity",
  exchange_order_cancelled: "'cancelled', reason, NULL::numeric, NULL::numeric",
  exchange_order_expired: "'expired', NULL, NULL::numeric, NULL::numeric",
};
const CHANGED = ["status", "reason", "price", "quantity"];

export const orderIndexes: Readonly<Record<string, string>> = Object.fromEntries(
  Object.keys(CHANGES).map((table) => [table, "order_id"]),
);

const changes = Object.entries(CHANGES).map(
  ([table, values]) =>
    `SELECT event_position, event_step, ${values} FROM ${table} WHERE order_id = a.order_id`,
);
const lastValues = CHANGED.map(
  (name) =>
    `(array_agg(${name} ORDER BY event_position DESC, event_step DESC) FILTER (WHERE ${name} IS NOT NULL))[1] AS ${name}`,
);

export const orders: Report = {
  name: "orders",
  doc: "Each accepted order in its present state. Its sums include fills that were busted.",
  columns: `time market_id market account_id order_id client_order_id side type time_in_force
    status reason price quantity executed quote_asset quote_amount fee`.split(/\s+/),
  columnDocs: {
    time: "when it was accepted",
    status: "a bust does not change it",
    reason: "why it was cancelled",
    executed: "quantity that has traded, with busted fills; see the view fills",
    quote_amount: "sum of its fills in the quote asset, with busted ones",
    fee: "sum of its fees in the quote asset, with those of busted fills, and without rebates",
  },
  sql: `
    SELECT a.event_time, market_id, a.market, a.account_id, a.order_id, a.client_order_id, a.side, a.type, a.time_in_force,
      CASE WHEN c.status = 'open' AND f.executed > 0 THEN 'partlyFilled' ELSE coalesce(c.status, a.status, 'open') END,
      c.reason, coalesce(c.price, a.price), coalesce(c.quantity, a.quantity),
      f.executed, quote_asset, f.quote_amount, f.fee
    FROM exchange_order_accepted a
    LEFT JOIN ${QUOTE_ASSETS} m USING (market_id)
    LEFT JOIN LATERAL (
      SELECT ${lastValues.join(", ")}
      FROM (${changes.join(" UNION ALL ")}) e (event_position, event_step, ${CHANGED.join(", ")})
    ) c ON true
    LEFT JOIN LATERAL (
      SELECT coalesce(sum(quantity), 0) AS executed, coalesce(sum(quote_amount), 0) AS quote_amount,
        coalesce(sum(fee_amount), 0) AS fee
      FROM exchange_order_filled WHERE order_id = a.order_id
    ) f ON true`,
  async *rows(source) {
    const { fromUs, toUs } = source.period;
    const marketOf = finderOf(source, "market", findMarket);
    async function* ordersOf(accountId: number): AsyncIterable<OpenOrder | ClosedOrder> {
      // The open ones are read first: one that closes meanwhile is then in both lists, and not in neither.
      const listed = await Array.fromAsync(source.list<OpenOrder>("exchange.open-orders", { accountId }));
      const open = new Map(listed.map((order) => [order.orderId, order]));
      for await (const order of source.list<ClosedOrder>("exchange.closed-orders", { accountId, fromUs })) {
        open.delete(order.orderId);
        yield order;
      }
      yield* open.values();
    }
    for await (const accountId of accountIdsOf(source)) {
      for await (const order of ordersOf(accountId)) {
        const { placedAtUs = 0, priceTicks, quantityLots = 0 } = order;
        if (placedAtUs < fromUs || placedAtUs >= toUs) continue;
        const market = await marketOf(order.marketId);
        yield {
          time: timeText(order.placedAtUs),
          market_id: order.marketId,
          market: market.symbol,
          account_id: accountId,
          order_id: order.orderId,
          client_order_id: order.clientOrderId,
          side: order.side,
          type: order.type,
          time_in_force: order.timeInForce,
          status: order.status,
          reason: "reason" in order ? order.reason : undefined,
          price: priceTicks === undefined ? undefined : market.price(priceTicks),
          quantity: market.quantity(quantityLots),
          executed: market.quantity(order.executedLots),
          quote_asset: market.quote.code,
          quote_amount: writeAmount(market.quote, order.quoteAmount),
          fee: writeAmount(market.quote, order.feeAmount),
        };
      }
    }
  },
};
