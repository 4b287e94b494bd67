import type { QueryDefinition } from "../../contract/contract.ts";
import { Role } from "../../contract/context.ts";
import { laterFields, u32 } from "../../contract/fields.ts";
import { EXTENSIONS, MANY_MARKETS } from "../exchange-versions.ts";
import { orderTerms } from "./exchange-commands.ts";
import { accountId, addedTerms, laterConditions, marketId, orderReference } from "./exchange-fields.ts";

export const exchangeQueries = {
  Order: {
    id: 20,
    doc: "An open order, or a closed one that the exchange still remembers.",
    reply: "OrderState",
    fields: orderReference,
  },
  OpenOrders: {
    id: 21,
    doc: "Open orders of an account.",
    reply: "OpenOrderList",
    fields: { accountId },
  },
  Book: { id: 22, doc: "Price levels of a market's book.", reply: "BookImage", fields: { marketId } },
  TopOfBook: {
    id: 23,
    doc: "Best bid and best offer of a market.",
    reply: "TopOfBookState",
    fields: { marketId },
  },
  Markets: {
    id: 24,
    doc: "Markets by id.",
    reply: "MarketList",
    fields: laterFields(MANY_MARKETS, {
      afterId: u32("id of the last market on the previous page, if that was full"),
      pageSize: u32("most markets in the reply, up to the default of 2,000"),
    }),
  },
  Market: { id: 25, doc: "Rules and state of a market.", reply: "MarketState", fields: { marketId } },
  TradingHours: {
    id: 26,
    doc: "Trading hours of a market that are not over.",
    reply: "TradingHoursList",
    fields: { marketId },
  },
  Auction: {
    id: 28,
    since: 2,
    doc: "Result that a market's auction would have if it ended now.",
    reply: "AuctionState",
    fields: { marketId },
  },
  AccountTerms: {
    id: 29,
    since: 2,
    doc: "Terms of an account.",
    reply: "AccountTermsState",
    fields: { accountId },
  },
  BookOrders: {
    id: 30,
    since: 2,
    doc: "Order-by-order (level 3) book of a market, if the market publishes it.",
    reply: "BookOrderList",
    fields: { marketId },
  },
  OrderFields: {
    id: 131,
    since: EXTENSIONS,
    doc: "Custom fields that the active extensions add to orders.",
    reply: "OrderFieldList",
    fields: {},
  },
  CheckOrder: {
    id: 27,
    since: 2,
    doc: "Result that an order would have if it were placed now. The query is rejected if the order would be. An `afterOrderId` of 0 stands for an order that is not placed yet.",
    roles: Role.Trader | Role.MarketMaker | Role.Operator,
    reply: "OrderChecked",
    fields: { ...orderTerms, ...laterConditions, ...addedTerms },
  },
} as const satisfies Readonly<Record<string, QueryDefinition>>;
