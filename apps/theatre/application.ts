import type { Application } from "@lockstep/host/application";
import { access, accounts, defineApplication, email } from "@lockstep/host/features";
import { theatre } from "./feature.ts";

/** The ticket office alone. */
export const application: Application = defineApplication({
  name: "theatre",
  description: "A ticket office.",
  module: import.meta.url,
  features: [accounts, email, theatre, access],
  startCommand: "npm start -w apps/theatre",
});
