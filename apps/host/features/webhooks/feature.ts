import { defineFeature, type Feature } from "../../feature.ts";
import { webhooksService } from "./webhooks-service.ts";

// It has no hooks, so there is nothing to backtest.
const { extends: _additions, ...service } = webhooksService;

/** Delivers the events of any channel to URLs, in order and signed (docs/building/webhooks.md). */
export const webhooks: Feature = defineFeature({
  ...service,
  plugins: async () => [(await import("./webhooks-plugin.ts")).webhooksPlugin],
});
