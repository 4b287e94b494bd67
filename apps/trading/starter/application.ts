import { access, accounts, defineApplication, email } from "lockstep";
import { binance, customers, fix, trading } from "lockstep/trading";

export const application = defineApplication({
  name: "starter",
  description: "An exchange.",
  module: import.meta.url,
  // The order is part of the stored data: add your own features at the end.
  features: [accounts, email, trading, access, binance, fix, customers],
});
