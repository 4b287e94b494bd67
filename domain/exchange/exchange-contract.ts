import { accountsRejections } from "../accounts/accounts-rejections.ts";
import { defineContract } from "../contract/define-contract.ts";
import { bool, id, since, u53 } from "../contract/fields.ts";
import { KEPT_PROTECTION, RELEASE_9, WHOLE_TERMS } from "./exchange-versions.ts";
import { exchangeCommands } from "./messages/exchange-commands.ts";
import { exchangeEnums } from "./messages/exchange-enums.ts";
import { exchangeChannels, exchangeEvents } from "./messages/exchange-events.ts";
import { exchangeQueries } from "./messages/exchange-questions.ts";
import { exchangeRejections } from "./messages/exchange-rejections.ts";
import { exchangeReplies } from "./messages/exchange-replies.ts";
import {
  algoOrderChannels,
  algoOrderCommands,
  algoOrderEvents,
  algoOrderQueries,
  algoOrderRejections,
  algoOrderReplies,
  algoOrderTimers,
} from "./algo-orders/algo-order-messages.ts";
import { terms } from "./orders/order-terms.ts";

export const exchangeContract = defineContract({
  name: "exchange",
  schemaId: 2,
  version: Math.max(RELEASE_9, terms.version),
  doc: "Markets with a central limit order book and price-time priority.",
  enums: exchangeEnums,
  commands: { ...exchangeCommands, ...algoOrderCommands },
  queries: { ...exchangeQueries, ...algoOrderQueries },
  replies: { ...exchangeReplies, ...algoOrderReplies },
  events: { ...exchangeEvents, ...algoOrderEvents },
  timers: {
    OrdersEnd: {
      id: 83,
      since: 2,
      doc: "An account has not renewed its CancelAllAfter in time.",
      key: "the account's id",
      fields: {
        timeoutUs: u53("timeout that the account had requested", "microseconds"),
        endsAtUs: u53("end of that time", "microseconds since 1970"),
        keepsProtection: since(KEPT_PROTECTION, bool("true if orders that protect a position stay"), false),
      },
    },
    TriggersGoOn: {
      id: 82,
      since: 2,
      doc: "A command has triggered more orders than it may admit; the others follow.",
      key: "the market's id",
      fields: {},
    },
    ConnectionOver: {
      id: 85,
      since: 2,
      doc: "No other connection has replaced a lost one in time.",
      key: "the account's id",
      fields: {
        connectionId: id("the lost connection"),
        endsAtUs: u53("end of the time for another connection", "microseconds since 1970"),
      },
    },
    AuctionShows: {
      id: 84,
      since: 2,
      doc: "The indicative price of an auction is due for publication.",
      key: "the market's id",
      fields: {},
    },
    TrailsShow: {
      id: 86,
      since: WHOLE_TERMS,
      doc: "The trigger prices of trailing orders are due for publication.",
      key: "the market's id",
      fields: {},
    },
    MarketTurns: { id: 81, doc: "A market changes its phase.", key: "the market's id", fields: {} },
    OrderExpires: {
      id: 80,
      doc: "A good-till-date order expires.",
      key: "the order's id",
      fields: {},
    },
    ...algoOrderTimers,
  },
  channels: { ...exchangeChannels, ...algoOrderChannels },
  rejections: { ...accountsRejections, ...exchangeRejections, ...algoOrderRejections },
});
