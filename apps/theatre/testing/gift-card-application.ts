import type { Application } from "@lockstep/host/application";
import { access, accounts, defineApplication, email } from "@lockstep/host/features";
import { giftCards } from "../extensions/gift-cards.ts";
import { theatre } from "../feature.ts";

export const application: Application = defineApplication({
  name: "theatre",
  description: "A ticket office with gift cards.",
  module: import.meta.url,
  features: [accounts, email, theatre, access, giftCards],
});
