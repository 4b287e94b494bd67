import { access, accounts, defineApplication, email } from "@lockstep/host/features";
import { binance } from "@lockstep/binance/feature";
import { fix } from "@lockstep/fix/feature";
import { trading } from "@lockstep/trading/feature";

export const application = defineApplication({
  name: "starter",
  description: "An exchange.",
  module: import.meta.url,
  // The order is part of the stored data: add your own features at the end.
  features: [accounts, email, trading, access, binance, fix],
});
