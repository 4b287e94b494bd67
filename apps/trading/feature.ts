import { entitiesWithId, idFrom, type Subject } from "@lockstep/cluster/time-travel/subject";
import type { StatementMessages } from "@lockstep/domain/accounts/statement/statement-messages";
import { Role } from "@lockstep/domain/contract/context";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistory } from "@lockstep/domain/exchange/exchange-history";
import type { ExchangeHistoryMessages } from "@lockstep/domain/exchange/exchange-history-messages";
import { exchangeCodecs, type ExchangeMessages } from "@lockstep/domain/exchange/exchange-messages";
import { createExchange } from "@lockstep/domain/exchange/exchange-service";
import {
  exchangeExtensible,
  type ExchangeHooks,
  type ExchangeRequests,
} from "@lockstep/domain/exchange/extensions/exchange-hooks";
import { fork } from "@lockstep/domain/exchange/fork/fork";
import { exchangeStatementLines } from "@lockstep/domain/exchange/history/statement-lines";
import { positions } from "@lockstep/domain/exchange/positions/positions";
import type { PositionsMessages } from "@lockstep/domain/exchange/positions/positions-messages";
import { defineFeature, type Feature } from "@lockstep/host/feature";
import { tradingApiGroups } from "./api-groups.ts";
import { booksReport } from "./books-report.ts";
import { autocannonLine } from "./demo/autocannon-line.ts";
import { commands } from "./cli/commands.ts";
import { tradingDemo } from "./demo/demo.ts";
import { marketUnit } from "./markets/market-unit.ts";

/** Heading of the exchange's commands in `lockstep --help`. */
export const TRADING_COMMANDS: string = commands.heading;

const orderSubject: Subject = {
  name: "order",
  argument: "<id>",
  description: "an order, open or remembered",
  entities: (text) => ({
    ...entitiesWithId("exchange", "order", text),
    answer: { field: "orderId", value: idFrom(text) },
  }),
};

/** The exchange: markets, orders, trades and positions. */
export const trading: Feature<
  ExchangeHooks,
  ExchangeMessages | ExchangeHistoryMessages | PositionsMessages | StatementMessages,
  ExchangeRequests
> = defineFeature({
  name: "trading",
  needs: ["accounts"],
  roles: { Trader: Role.Trader, MarketMaker: Role.MarketMaker },
  services: ({ ledger, extensions, principals }) => [createExchange(ledger, extensions, principals)],
  protocols: [protocol(exchangeContract, exchangeCodecs)],
  projections: ({ statement }) => [exchangeHistory, statement, positions],
  extensible: exchangeExtensible,
  fork,
  statementLines: exchangeStatementLines,
  units: [marketUnit],
  feed: async (setup) => (await import("./feed/trading-feed.ts")).tradingFeed(setup),
  counters: [
    {
      name: "lockstep_exchange_orders_total",
      help: "Orders accepted, with the sides of quotes and the children of algo orders.",
      event: "exchange.order-accepted",
    },
    { name: "lockstep_exchange_trades_total", help: "Trades executed.", event: "exchange.trade-executed" },
  ],
  reports: async () => (await import("./reports/trading-reports.ts")).tradingReports,
  screens: "trading",
  apiGroups: tradingApiGroups,
  commands,
  demo: tradingDemo,
  firstSteps: ({ url, developmentKey, tool }) => [
    `curl -s ${url}/v1/exchange/markets -H 'X-Lockstep-Key: ${developmentKey}'`,
    `${tool} book BTC-USD`,
    autocannonLine(url, developmentKey),
  ],
  report: booksReport,
  subjects: [orderSubject],
});
