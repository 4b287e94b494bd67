import { type ApiGroup, withDetails } from "@lockstep/gateway/documentation/api-groups";
import { tradingDetails } from "./request-details.ts";

/** The exchange's requests in `/docs`. The examples run against the demo, in their order. */
export const tradingApiGroups: readonly ApiGroup[] = withDetails(tradingDetails, [
  {
    title: "Trade",
    section: "start",
    description:
      "Read a market, place a limit order and cancel it. In the demo, the examples run as they are, with the key `dev`.",
    requests: {
      "exchange.markets": "List markets",
      "exchange.book": { title: "Get the order book", example: { market: "BTC-USD" } },
      "exchange.place-order": {
        title: "Place an order",
        example: {
          accountId: 1,
          market: "BTC-USD",
          side: "buy",
          price: "60000.00",
          quantity: "0.05",
          clientOrderId: "first-order",
        },
      },
      "exchange.open-orders": { title: "List open orders", example: { accountId: 1 } },
      "exchange.cancel-order": {
        title: "Cancel an order",
        example: { accountId: 1, clientOrderId: "first-order" },
      },
      "exchange.fills": { title: "List your fills", example: { accountId: 1 } },
    },
  },
  {
    title: "Market data",
    requests: {
      "exchange.market": "Get a market's rules and state",
      "exchange.tickers": "List 24-hour tickers",
      "exchange.top-of-book": "Get the best bid and offer",
      "exchange.book-orders": "Get the level 3 book",
      "exchange.trades": "List trades",
      "exchange.candles": "List candles",
      "exchange.auction": "Get an auction's indicative price",
      "exchange.trading-hours": "List trading hours",
      "exchange.former-markets": "List delisted markets",
    },
  },
  {
    title: "Manage orders",
    requests: {
      "exchange.order": "Get an order",
      "exchange.check-order": "Test an order",
      "exchange.amend-order": "Amend an order",
      "exchange.replace-order": "Cancel and replace an order",
      "exchange.cancel-all-orders": "Cancel all orders",
      "exchange.cancel-all-after": "Set a dead man's switch",
      "exchange.cancel-on-disconnect": "Cancel on disconnect",
      "exchange.order-fields": "List custom order fields",
      "exchange.account-terms": "Get an account's fees and terms",
    },
  },
  {
    title: "Brackets, quotes and algo orders",
    requests: {
      "exchange.place-bracket": "Place a bracket order",
      "exchange.place-quote": "Place a two-sided quote",
      "exchange.place-twap": "Place a TWAP order",
      "exchange.place-ladder": "Place a ladder",
      "exchange.worked-orders": "List algo orders",
      "exchange.parent-order": "Find a child order's parent",
      "exchange.cancel-worked-order": "Cancel an algo order",
    },
  },
  {
    title: "Order history and positions",
    requests: {
      "exchange.closed-orders": "List closed orders",
      "exchange.placed-orders": "List all orders in a market",
      "exchange.order-terms": "List an order's amendments",
      "exchange.prevented-trades": "List prevented self-trades",
      "exchange.positions": "List positions",
      "exchange.worth": "Get the portfolio value",
    },
  },
  {
    title: "Run markets",
    section: "operators",
    requests: {
      "exchange.create-market": "List a new market",
      "exchange.change-market": "Change a market's rules",
      "exchange.halt-market": "Halt a market",
      "exchange.resume-market": "Resume a market",
      "exchange.set-market-phase": "Set a market's phase",
      "exchange.schedule-trading-hours": "Schedule trading hours",
      "exchange.cancel-trading-hours": "Cancel trading hours",
      "exchange.clear-trading-hours": "Clear the schedule",
      "exchange.cancel-market-orders": "Cancel all orders in a market",
      "exchange.delist-market": "Delist a market",
      "exchange.bust-trade": "Bust a trade",
      "exchange.set-account-terms": "Set an account's fees and terms",
      "exchange.halt-account": "Halt an account",
      "exchange.connection-lost": "Report a lost connection",
    },
  },
]);
