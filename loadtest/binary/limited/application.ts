import { application as exchange } from "@lockstep/exchange/application";
import type { Application } from "@lockstep/host/application";
import { defineApplication } from "@lockstep/host/features";
import { dailyLimit } from "@lockstep/trading/extensions/daily-limit";

/** The exchange with the daily limit, whose hooks run for every order and every trade. */
export const application: Application = defineApplication({
  name: exchange.name,
  description: exchange.description,
  module: import.meta.url,
  features: [...exchange.features!, dailyLimit],
});
