import { access, accounts, defineApplication, email } from "lockstep";
import { theatre } from "lockstep/theatre";

export const application = defineApplication({
  name: "starter",
  description: "A ticket office.",
  module: import.meta.url,
  // The order is part of the stored data: add your own features at the end.
  features: [accounts, email, theatre, access],
});
