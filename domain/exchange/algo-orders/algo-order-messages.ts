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
import { ALGO_ORDERS as since } from "../exchange-versions.ts";
import { accountId, customFields, marketId, side } from "../messages/exchange-fields.ts";

/** Algo orders that the exchange remembers of one account, ended ones included. One reply lists them all. */
export const ALGO_ORDERS_OF_ACCOUNT_MAX = 100;

const roles = Role.Trader | Role.MarketMaker | Role.Operator;
const workedOrderId = id("number of the worked order");
const durationUs = u53("time over which the parts are spread", "microseconds");

const terms = {
  accountId,
  marketId,
  side,
  quantityLots: u32("quantity of all parts together", "lots"),
  partCount: u32("number of orders into which the quantity is divided"),
  customFields,
};

const state = {
  workedOrderId,
  marketId,
  side,
  isOver: bool("true if no further part follows, and no order of a ladder is open"),
  isCancelled: bool("true if the order was cancelled before its last part"),
  quantityLots: terms.quantityLots,
  partCount: terms.partCount,
  placedCount: u32("parts whose turn has come"),
  remainingLots: u32("quantity that may still trade", "lots"),
  executedLots: optional(u32("executed quantity; absent for a ladder, whose orders have their own", "lots")),
  rejection: u16("code of the last part's rejection; 0 if there was none"),
  priceTicks: optional(u32("limit price, or the first price of a ladder; absent for market orders", "ticks")),
  toPriceTicks: optional(u32("last price of a ladder; absent for an order that is spread over time", "ticks")),
  durationUs: optional(durationUs),
  beganAtUs: u53("time of the first part", "microseconds since 1970"),
};

export const algoOrderCommands = {
  PlaceTwap: {
    id: 120,
    since,
    doc: "Spreads an order over time, for its time-weighted average price. Each part trades at once or not at all; the later parts make up for the rest.",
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
      priceTicks: optional(u32("limit price of each part; absent for market orders", "ticks")),
    },
  },
  PlaceLadder: {
    id: 121,
    since,
    doc: "Spreads an order over prices: limit orders at equal distances, from one price to another.",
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
    doc: "Ends a worked order: no further part follows, and the open orders of a ladder are cancelled.",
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
    doc: "Orders of an account that the exchange divides into parts, the newest first.",
    reply: "WorkedOrderList",
    fields: { accountId },
  },
} as const satisfies Readonly<Record<string, QueryDefinition>>;

export const algoOrderReplies = {
  WorkedOrderState: {
    id: 124,
    since,
    doc: "State of a worked order.",
    fields: { accountId, ...state },
  },
  WorkedOrderList: {
    id: 125,
    since,
    doc: "Worked orders of an account.",
    fields: { accountId, orders: group(ALGO_ORDERS_OF_ACCOUNT_MAX, "worked orders, the newest first", state) },
  },
} as const satisfies Readonly<Record<string, MessageDefinition>>;

export const algoOrderEvents = {
  WorkedOrderChanged: {
    id: 126,
    since,
    doc: "A worked order has begun, a part has had its turn, or the order has ended. The trades of a ladder are events of its orders alone.",
    channel: "workedOrders",
    fields: { accountId, ...state },
  },
} as const satisfies Readonly<Record<string, EventDefinition>>;

export const algoOrderChannels = {
  workedOrders: {
    doc: "Progress of an account's worked orders.",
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
    doc: "The next part of a worked order is due.",
    key: "the worked order's number",
    fields: {},
  },
} as const;

export const algoOrderRejections = {
  BadParts: {
    code: 140,
    doc: "a worked order has 2 to 1,000 parts, a ladder at most 100, and each part has at least one lot; value is the largest number",
  },
  BadDuration: {
    code: 141,
    doc: "a worked order takes at least a second for each part, and at most 30 days; value is the bound, in microseconds",
  },
  UnknownWorkedOrder: { code: 142, doc: "the account has no such worked order; value is its number" },
  WorkedOrderOver: { code: 143, doc: "the worked order has ended; value is its number" },
  TooManyWorkedOrders: {
    code: 144,
    doc: "the account, or the exchange, has as many worked orders as it may; value is that number",
  },
} as const satisfies Readonly<Record<string, RejectionDefinition>>;
