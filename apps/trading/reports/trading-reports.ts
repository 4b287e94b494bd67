import type { OwnColumn, Reports } from "@lockstep/host/ports/reports";
import { uncachedGivenIdOf } from "../adapters/order-numbers.ts";
import { marketUnit } from "../markets/market-unit.ts";
import { fills, trades } from "./fill-reports.ts";
import { orderIndexes, orders } from "./order-report.ts";
import { findMarket } from "./report-markets.ts";

/** As `TradeLines` of statement-lines.ts: a fill moves both assets, and pays the account that got the market's fees at the time. */
const STATEMENT_LINES = `
  WITH terms AS (
    SELECT *, lead(event_position) OVER (PARTITION BY market_id ORDER BY event_position, event_step) AS until_position
    FROM (${["exchange_market_added", "exchange_market_rules_changed"]
      .map(
        (table) => `
      SELECT event_position, event_step, market_id, base_asset_id, base_asset, quote_asset_id, quote_asset, fee_account_id
      FROM ${table} WHERE base_asset_id <> 0`,
      )
      .join(" UNION ALL ")}) told
  )
  SELECT f.event_time, line.*, NULL::text
  FROM (${[
    ["exchange_order_filled", "1 AS factor, 'trade' AS reason"],
    ["exchange_fill_busted", "-1, 'tradeBusted'"],
  ]
    .map(
      ([table, kind]) => `
    SELECT event_position, event_time, market_id, account_id, side, quantity, quote_amount, fee_amount, rebate_amount, ${kind}
    FROM ${table}`,
    )
    .join(" UNION ALL ")}) f
  JOIN terms t ON t.market_id = f.market_id AND f.event_position >= t.event_position
    AND (t.until_position IS NULL OR f.event_position < t.until_position),
  LATERAL (
    SELECT CASE side WHEN 'buy' THEN factor ELSE -factor END AS sign,
      CASE account_id WHEN fee_account_id THEN 0 ELSE factor END * coalesce(-rebate_amount, fee_amount) AS fee
  ) s,
  LATERAL (VALUES
    (account_id, base_asset_id, base_asset, f.reason, sign * quantity, 0 * quantity),
    (account_id, quote_asset_id, quote_asset, f.reason, -sign * quote_amount - s.fee, s.fee),
    (fee_account_id, quote_asset_id, quote_asset, 'feeIncome', s.fee, 0 * s.fee)
  ) line (account_id, asset_id, asset, reason, change, fee)
  WHERE line.reason <> 'feeIncome' OR line.change <> 0`;

const clientOrderId: OwnColumn = {
  name: "client_order_id",
  type: "text",
  doc: "client's id of the order, as the client has given it",
  read: uncachedGivenIdOf,
};

export const tradingReports: Reports = {
  views: [orders, fills, trades],
  moreRows: { statement_lines: STATEMENT_LINES },
  indexes: orderIndexes,
  units: [{ ...marketUnit, find: findMarket }],
  columnsOf: (event, field) =>
    event.startsWith("exchange.") && field === "clientOrderId" ? [clientOrderId] : undefined,
};
