import type { Application } from "@lockstep/host/application";
import { defineApplication } from "@lockstep/host/features";
import { application as usual } from "../../application.ts";
import { dailyLimit } from "../../extensions/daily-limit.ts";
import { makerRebates } from "../../extensions/maker-rebates.ts";
import { strategyId } from "../../extensions/strategy-id.ts";

/** The exchange with the three examples. An account may trade 100,000.00 USD a day. */
export const withExamples: Application = defineApplication({
  ...usual,
  features: [...usual.features!, dailyLimit, makerRebates, strategyId],
});
