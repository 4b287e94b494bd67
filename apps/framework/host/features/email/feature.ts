import { DEFAULT_NAME } from "@lockstep/gateway/brand";
import { defineFeature, type Feature } from "../../feature.ts";

/** Sends emails, such as sign-in codes, through the server of `--mail`, or keeps them in an outbox for operators. */
export const email: Feature<unknown, never> = defineFeature({
  name: "email",
  mailer: async (options, siteName = DEFAULT_NAME) =>
    (await import("./open-mailer.ts")).openMailer(options, siteName),
  plugins: async () => [(await import("./outbox-routes.ts")).outboxPlugin],
});
