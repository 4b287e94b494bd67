import type { Application } from "@lockstep/host/application";
import { access, accounts, defineApplication, email } from "@lockstep/host/features";
import { binance } from "@lockstep/binance/feature";
import { customers } from "@lockstep/customers/feature";
import { fix } from "@lockstep/fix/feature";
import { theatre } from "@lockstep/theatre/feature";
import { trading } from "@lockstep/trading/feature";

/** The exchange and the ticket office in one log, as `npm start` runs them. */
export const application: Application = defineApplication({
  name: "exchange",
  description: "The exchange and ticket office.",
  module: import.meta.url,
  features: [accounts, email, trading, theatre, access, binance, fix, customers],
  dataDirectory: "data",
  startCommand: "npm start",
});
