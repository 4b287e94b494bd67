import { access, accounts, defineApplication, email } from "lockstep";
import { binance, customers, fix, trading } from "lockstep/trading";
import { dailyLimit } from "./daily-limit.ts";
import { makerRebates } from "./maker-rebates.ts";
import { strategyId } from "./strategy-id.ts";

/** The exchange with the three examples, for tests and the load test. */
export const application = defineApplication({
  name: "trading",
  description: "An exchange with three extensions.",
  module: import.meta.url,
  features: [accounts, email, trading, access, binance, fix, customers, dailyLimit, makerRebates, strategyId],
  ui: ["./daily-limit-ui.tsx"],
});
