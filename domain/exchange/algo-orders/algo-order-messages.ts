import type {
  ChannelDefinition,
  CommandDefinition,
  EventDefinition,
  MessageDefinition,
  QueryDefinition,
  RejectionDefinition,
} from "../../contract/contract.ts";
import { Role } from "../../contract/context.ts";
import { bool, group, id, optional, u16, u32, u53 } from "../../contract/fields.ts";
import { ALGO_ORDERS, KNOWN_PARENTS } from "../exchange-versions.ts";
import { accountId, customFields, marketId, orderId, side } from "../messages/exchange-fields.ts";

const since = ALGO_ORDERS;

/** Algo orders that the exchange remembers of one account, ended ones included. One reply lists them all. */
export const ALGO_ORDERS_OF_ACCOUNT_MAX = 100;

const roles = Role.Trader | Role.MarketMaker | Role.Operator;
const workedOrderId = id("id of the algo order");
const durationUs = u53("time over which the child orders are spread", "microseconds");

const terms = {
  accountId,
  marketId,
  side,
  quantityLots: u32("total quantity of all child orders", "lots"),
  partCount: u32("number of child orders"),
  customFields,
};

const state = {
  workedOrderId,
  marketId,
  side,
  isOver: bool("true if no more child orders follow, and no order of a ladder is open"),
  isCancelled: bool("true if the order was cancelled before its last child order"),
  quantityLots: terms.quantityLots,
  partCount: terms.partCount,
  placedCount: u32("number of child orders that have come due"),
  remainingLots: u32("quantity that may still trade", "lots"),
  executedLots: optional(u32("executed quantity; absent for a ladder, whose orders have their own", "lots")),
  rejection: u16("rejection code of the last child order; 0 if there was none"),
  priceTicks: optional(u32("limit price, or the first price of a ladder; absent for market orders", "ticks")),
  toPriceTicks: optional(u32("last price of a ladder; absent for a TWAP order", "ticks")),
  durationUs: optional(durationUs),
  beganAtUs: u53("time of the first child order", "microseconds since 1970"),
};

export const algoOrderCommands = {
  PlaceTwap: {
    id: 120,
    since,
    doc: "Places a TWAP order, which is spread evenly over time. Each child order is immediate-or-cancel; later ones make up any shortfall.",
    example: {
      accountId: 1,
      marketId: 2,
      side: "buy",
      quantityLots: 60,
      partCount: 12,
      durationUs: 3_600_000_000,
    },
    roles,
    reply: "WorkedOrderState",
    fields: {
      ...terms,
      durationUs,
      priceTicks: optional(u32("limit price of each child order; absent for market orders", "ticks")),
    },
  },
  PlaceLadder: {
    id: 121,
    since,
    doc: "Places a ladder: evenly spaced limit orders from one price to another.",
    example: {
      accountId: 1,
      marketId: 2,
      side: "buy",
      quantityLots: 50,
      partCount: 5,
      priceTicks: 64_000,
      toPriceTicks: 63_000,
    },
    roles,
    reply: "WorkedOrderState",
    fields: {
      ...terms,
      priceTicks: u32("price of the first order", "ticks"),
      toPriceTicks: u32("price of the last order", "ticks"),
    },
  },
  CancelWorkedOrder: {
    id: 122,
    since,
    doc: "Cancels an algo order: no more child orders follow, and the open orders of a ladder are cancelled.",
    roles,
    reducesRisk: true,
    reply: "WorkedOrderState",
    fields: { accountId, workedOrderId },
  },
} as const satisfies Readonly<Record<string, CommandDefinition>>;

export const algoOrderQueries = {
  WorkedOrders: {
    id: 123,
    since,
    doc: "Lists an account's algo orders (TWAP and ladder), newest first.",
    reply: "WorkedOrderList",
    fields: { accountId },
  },
  ParentOrder: {
    id: 128,
    since: KNOWN_PARENTS,
    doc: "Finds the TWAP or ladder that has placed an order.",
    reply: "WorkedOrderState",
    fields: { accountId, orderId },
  },
} as const satisfies Readonly<Record<string, QueryDefinition>>;

export const algoOrderReplies = {
  WorkedOrderState: {
    id: 124,
    since,
    doc: "State of an algo order.",
    fields: { accountId, ...state },
  },
  WorkedOrderList: {
    id: 125,
    since,
    doc: "Algo orders of an account.",
    fields: { accountId, orders: group(ALGO_ORDERS_OF_ACCOUNT_MAX, "algo orders, newest first", state) },
  },
} as const satisfies Readonly<Record<string, MessageDefinition>>;

export const algoOrderEvents = {
  WorkedOrderChanged: {
    id: 126,
    since,
    doc: "An algo order has started, a child order came due, or the algo order has ended. A ladder's trades are reported only as events of its child orders.",
    channel: "workedOrders",
    fields: { accountId, ...state },
  },
} as const satisfies Readonly<Record<string, EventDefinition>>;

export const algoOrderChannels = {
  workedOrders: {
    doc: "Progress of an account's algo orders.",
    key: "accountId",
    image: "WorkedOrders",
    private: true,
    replaces: ["workedOrderId"],
  },
} as const satisfies Readonly<Record<string, ChannelDefinition>>;

export const algoOrderTimers = {
  PartDue: {
    id: 127,
    since,
    doc: "The next child order of an algo order is due.",
    key: "the algo order's id",
    fields: {},
  },
} as const;

export const algoOrderRejections = {
  BadParts: {
    code: 140,
    doc: "An algo order needs at least 2 child orders[, here at most {value}], each of at least one lot.",
  },
  BadDuration: {
    code: 141,
    doc: "An algo order lasts at least a second per child order, and at most 30 days[; the limit here is {value:duration}].",
  },
  UnknownWorkedOrder: {
    code: 142,
    doc: "[Account {account}|The account] has no [algo order {value}|such algo order].",
  },
  WorkedOrderOver: { code: 143, doc: "[Algo order {value}|The algo order] has already ended." },
  TooManyWorkedOrders: {
    code: 144,
    doc: "The account or the exchange has reached its limit of[ {value}] algo orders.",
  },
} as const satisfies Readonly<Record<string, RejectionDefinition>>;
