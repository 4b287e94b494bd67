import { defineFeature, type Feature } from "../../feature.ts";
import { webhooksService } from "./webhooks-service.ts";

// It has no hooks, so there is nothing to backtest.
const { extends: _additions, messageTypes: _untyped, ...service } = webhooksService;

type Requests<Name extends string> = {
  readonly [Each in Name]: { readonly fields: object; readonly reply: `${Each}Reply` };
};
type Commands = "RegisterWebhook" | "RemoveWebhook" | "QueueWebhookEvents";

/** Names alone, so that the scenarios of an application with webhooks stay typed. */
export interface WebhookMessages {
  readonly commands: Requests<Commands>;
  readonly queries: Requests<"ListWebhooks">;
  readonly replies: Readonly<Record<`${Commands | "ListWebhooks"}Reply`, object>>;
  readonly events: {};
  readonly effects: { readonly PostWebhook: { readonly fields: object; readonly result: object } };
  readonly rejection: "UnknownWebhook" | "TooManyWebhooks" | "NotNext" | "Backlog";
}

/** Delivers the events of any channel to URLs, in order and signed (docs/building/effects-and-webhooks.md). */
export const webhooks: Feature<unknown, WebhookMessages> = defineFeature({
  ...service,
  plugins: async () => [(await import("./webhooks-plugin.ts")).webhooksPlugin],
});
