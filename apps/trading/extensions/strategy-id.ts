import { defineExtension, optional, u32 } from "lockstep";
import { trading } from "lockstep/trading";

export const strategyId = defineExtension(trading, {
  name: "strategy-id",
  doc: "Lets an order name the strategy that sent it. The id comes back on its fills.",
  module: import.meta.url,
  customFields: { strategyId: optional(u32("Strategy")) },
});
