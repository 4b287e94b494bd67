import {
  access,
  accounts,
  defineApplication,
  defineExtension,
  group,
  optional,
  u32,
  u8,
} from "@lockstep/host/index";
import { trading } from "@lockstep/trading/feature";

const count = {
  orders: u32("accepted orders"),
  limits: group(10, "one for each partition", { lots: u32("the limit") }),
};
const counted = {
  reply: count,
  handle: (_, { state }) => ({ orders: state.orders, limits: [{ lots: state.lots }] }),
};
const limiting = {
  fields: { lots: u32("the limit") },
  handle: ({ lots }, { state }) => void (state.lots = lots),
};

const tally = defineExtension(trading, {
  name: "tally",
  doc: "Counts orders, and limits their size.",
  module: import.meta.url,
  state: { orders: u32("accepted orders"), lots: u32("the limit") },
  customFields: { desk: optional(u32("Desk")) },
  commands: { Limit: limiting, LimitFirst: limiting, LimitSomewhere: limiting },
  queries: {
    Total: counted,
    OfMarket: { ...counted, fields: { marketId: u32("a market") } },
    OfPartition: { ...counted, fields: { partition: u8("a partition") } },
  },
  channels: { orders: { doc: "Orders of an account.", key: "accountId" } },
  events: {
    Counted: { channel: "orders", fields: { accountId: u32("the account"), desk: u32("the desk") } },
  },
  rejections: { TooLarge: "The order is too large." },
  access: { orders: "owner" },
  history: { Past: "Counted" },
  partitions: { Limit: "all", LimitFirst: "first", Total: "sum" },
  beforeOrder({ accountId, quantityLots, customFields }, { state, publish, reject }) {
    if (quantityLots > state.lots) return reject("TooLarge");
    state.orders++;
    return publish("Counted", { accountId, desk: customFields.desk ?? 0 });
  },
});

export const application = defineApplication({
  name: "tally",
  description: "An exchange with an extension.",
  module: import.meta.url,
  features: [accounts, trading, access, tally],
});
