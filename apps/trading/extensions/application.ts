import { defineApplication } from "@lockstep/host/features";
import { application as exchange } from "@lockstep/trading/application";
import { dailyLimit } from "./daily-limit.ts";
import { makerRebates } from "./maker-rebates.ts";
import { strategyId } from "./strategy-id.ts";

/** The exchange with the three examples, for tests and the load test. */
export const application = defineApplication({
  ...exchange,
  module: import.meta.url,
  features: [...exchange.features!, dailyLimit, makerRebates, strategyId],
});
