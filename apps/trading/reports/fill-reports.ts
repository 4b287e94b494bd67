import { writeAmount } from "@lockstep/gateway/client";
import { accountIdsOf, finderOf, timeText } from "@lockstep/host/features/balances/account-reports";
import type { Report, ReportRow } from "@lockstep/host/ports/reports";
import type { exchangeHistory } from "../client/trading-api.ts";
import { findMarket, QUOTE_ASSETS } from "./report-markets.ts";

const OF_TRADE = [
  "time",
  "market_id",
  "market",
  "trade_id",
  "price",
  "quantity",
  "quote_asset",
  "quote_amount",
  "busted_at",
];
const OF_SIDE = ["account_id", "order_id", "client_order_id", "liquidity", "fee", "rebate"];
const TRADE_DOCS = {
  trade_id: "unique within its market",
  quote_amount: "price times quantity, before fees",
  busted_at: "NULL unless the trade was busted; leave such rows out of sums",
};
const SIDES = { buy: "buyer", sell: "seller" };

export const fills: Report = {
  name: "fills",
  doc: "Each side of each trade, with its fee in the quote asset. The money of a busted trade was returned.",
  columns: [...OF_TRADE, "side", ...OF_SIDE],
  columnDocs: {
    ...TRADE_DOCS,
    liquidity: "maker if the order rested in the book, otherwise taker",
    fee: "paid by the account, in the quote asset",
    rebate: "paid to the account, in the quote asset",
  },
  sql: `
    SELECT f.event_time, market_id, f.market, trade_id, f.price, f.quantity, quote_asset, f.quote_amount, b.event_time,
      side, account_id, order_id, client_order_id, liquidity, fee_amount, coalesce(rebate_amount, 0 * fee_amount)
    FROM exchange_order_filled f
    LEFT JOIN ${QUOTE_ASSETS} m USING (market_id)
    LEFT JOIN exchange_trade_busted b USING (market_id, trade_id)`,
  async *rows(source) {
    const marketOf = finderOf(source, "market", findMarket);
    for await (const accountId of accountIdsOf(source)) {
      const filter = { accountId, ...source.period };
      for await (const fill of source.list<exchangeHistory.FillList["fills"][number]>(
        "exchange.fills",
        filter,
      )) {
        const market = await marketOf(fill.marketId);
        yield {
          time: timeText(fill.timeUs),
          market_id: fill.marketId,
          market: market.symbol,
          trade_id: fill.tradeId,
          price: market.price(fill.priceTicks),
          quantity: market.quantity(fill.quantityLots),
          quote_asset: market.quote.code,
          quote_amount: writeAmount(market.quote, fill.quoteAmount),
          busted_at: timeText(fill.bustedAtUs),
          side: fill.side,
          account_id: accountId,
          order_id: fill.orderId,
          client_order_id: fill.clientOrderId,
          liquidity: fill.liquidity,
          fee: writeAmount(market.quote, fill.feeAmount),
          rebate: writeAmount(market.quote, fill.rebateAmount ?? 0),
        };
      }
    }
  },
};

const sideColumns = Object.entries(SIDES).flatMap(([side, party]) =>
  OF_SIDE.map((column) => ({ side, column, name: `${party}_${column}` })),
);

export const trades: Report = {
  name: "trades",
  doc: "Each trade, with the fills of its buyer and its seller in one row.",
  columns: [...OF_TRADE, ...sideColumns.map(({ name }) => name)],
  columnDocs: TRADE_DOCS,
  // Unlike a join, a grouping lets a condition on the time reach both sides.
  sql: `
    SELECT ${OF_TRADE.join(", ")},
      ${sideColumns.map(({ side, column }) => `max(${column}) FILTER (WHERE side = '${side}')`).join(", ")}
    FROM fills GROUP BY ${OF_TRADE.join(", ")}`,
  async *rows(source) {
    const unpaired = new Map<string, ReportRow>();
    for await (const fill of fills.rows(source)) {
      const key = JSON.stringify([fill["market_id"], fill["trade_id"]]);
      const other = unpaired.get(key);
      if (other === undefined) {
        unpaired.set(key, fill);
        continue;
      }
      unpaired.delete(key);
      const ofSides = sideColumns.map(({ side, column, name }) => [
        name,
        (fill["side"] === side ? fill : other)[column],
      ]);
      yield { ...fill, ...Object.fromEntries(ofSides) };
    }
    // What is left was traded during the export, after the account of its other side was read.
  },
};
