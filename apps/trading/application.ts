import type { Application } from "@lockstep/host/application";
import { access, accounts, defineApplication, email } from "@lockstep/host/features";
import { binance } from "@lockstep/binance/feature";
import { customers } from "@lockstep/customers/feature";
import { fix } from "@lockstep/fix/feature";
import { trading } from "./feature.ts";

/** The exchange alone. The features after `access` are optional adapters. */
export const application: Application = defineApplication({
  name: "trading",
  description: "An exchange.",
  module: import.meta.url,
  features: [accounts, email, trading, access, binance, fix, customers],
  startCommand: "npm start -w apps/trading",
});
