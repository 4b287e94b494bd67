import { defineExtension, group, id, optional, Role, table, u32, u53, utf8 } from "../../extension.ts";
import type { Feature } from "../../feature.ts";
import { access } from "../access.ts";
import { messageIdOf, postWebhook, secretOf } from "./standard-webhooks.ts";

export const WEBHOOKS_MAX = 16;
/** Most events of a webhook that wait as effects. Further ones stay in the log until there is room. */
export const WAITING_MAX = 1_000;
export const BATCH_EVENTS_MAX = 100;
export const BATCH_BYTES_MAX = 48_000;

const webhookId = id("the webhook");
const target = {
  url: utf8(2_000, "URL that receives the events"),
  channel: utf8(100, "channel, such as exchange.trades"),
  key: utf8(100, "value of the channel's key; empty for all"),
};
const progress = {
  position: u53("position up to which events were queued"),
  step: u32("step within that position"),
};
const row = {
  ...progress,
  addedUs: u53("time at which it was added, in microseconds since 1970"),
  waiting: u32("number of events that are queued and not delivered"),
  delivered: u53("number of delivered events"),
  ...target,
};

/** A webhook as `webhooks.list-webhooks` shows it in JSON. */
export interface Webhook {
  readonly webhookId: string;
  readonly position: number;
  readonly step: number;
  readonly addedUs: number;
  readonly waiting: number;
  readonly url: string;
  readonly channel: string;
  readonly key: string;
}

/** Keeps the webhooks, each with the place up to which its channel's events have become effects. */
export const webhooksService: Feature = defineExtension(access, {
  name: "webhooks",
  doc: "Delivers the events of channels to URLs.",
  module: import.meta.url,
  state: { webhooks: table(u53("the webhook"), row) },
  rejections: {
    UnknownWebhook: "The webhook does not exist.",
    TooManyWebhooks: "The limit of {value} webhooks is reached.",
    NotNext: "These events do not follow the ones already queued.",
    Backlog: "Too many events are queued for the webhook.",
  },
  commands: {
    RegisterWebhook: {
      doc: "Adds a webhook that POST /v1/webhooks has checked.",
      roles: Role.Gateway,
      fields: target,
      reply: { webhookId, addedUs: row.addedUs },
      handle(fields, { state, now, position, nextId, reject }) {
        if (state.webhooks.size >= WEBHOOKS_MAX) return reject("TooManyWebhooks", WEBHOOKS_MAX);
        const added = nextId();
        state.webhooks.set(added, { ...fields, position, addedUs: now });
        return { webhookId: added, addedUs: now };
      },
    },
    RemoveWebhook: {
      doc: "Removes a webhook. Queued events are not delivered.",
      roles: Role.Operator,
      fields: { webhookId },
      handle: (fields, { state, reject }) =>
        state.webhooks.delete(fields.webhookId) ? undefined : reject("UnknownWebhook"),
    },
    QueueWebhookEvents: {
      doc: "Queues the next events of a webhook. The leader sends it.",
      roles: Role.Gateway,
      fields: {
        webhookId,
        afterPosition: u53("position after which the events begin"),
        afterStep: progress.step,
        ...progress,
        bodies: utf8(BATCH_BYTES_MAX, "request bodies, one per line"),
      },
      handle(fields, { state, start, reject }) {
        const webhook = state.webhooks.get(fields.webhookId);
        if (webhook === undefined) return reject("UnknownWebhook");
        // Two leaders may send the same events, and a command whose answer was lost may have been applied.
        if (webhook.position !== fields.afterPosition || webhook.step !== fields.afterStep) {
          return reject("NotNext");
        }
        const bodies = fields.bodies === "" ? [] : fields.bodies.split("\n");
        if (webhook.waiting + bodies.length > WAITING_MAX) return reject("Backlog");
        webhook.position = fields.position;
        webhook.step = fields.step;
        webhook.waiting += bodies.length;
        for (const body of bodies) start("PostWebhook", { webhookId: fields.webhookId, body });
      },
    },
  },
  queries: {
    ListWebhooks: {
      doc: "Lists the webhooks with their progress.",
      roles: Role.Operator,
      fields: { webhookId: optional(id("the only webhook to list")) },
      reply: { webhooks: group(WEBHOOKS_MAX, "the webhooks", { webhookId, ...row }) },
      handle(fields, { state: { webhooks } }) {
        const keys = fields.webhookId === undefined ? [...webhooks.keys()] : [fields.webhookId];
        const known = keys.filter((key) => webhooks.has(key));
        return { webhooks: known.map((key) => ({ webhookId: key, ...webhooks.get(key)! })) };
      },
    },
  },
  effects: {
    PostWebhook: {
      doc: "Posts one event to a webhook's URL.",
      fields: { webhookId, body: utf8(BATCH_BYTES_MAX, "body of the request") },
      orderBy: "webhookId",
      attemptsMax: 90, // About three days.
      timeoutMs: 15_000,
      pipelineMax: 100,
      idempotencyKeyOf: (fields) => messageIdOf(fields.webhookId, fields.body),
      async run(fields, { idempotencyKey, query, revealJson, secretFor, signal }) {
        const filter = { webhookId: String(fields.webhookId) };
        const [webhook] = (await query<{ webhooks: Webhook[] }>("webhooks.list-webhooks", filter)).webhooks;
        if (webhook === undefined) return;
        const secret = secretOf(webhook, secretFor);
        const body = revealJson?.(fields.body) ?? fields.body; // The queue has tokens.
        await postWebhook({ ...filter, url: webhook.url, secret, id: idempotencyKey, body, signal });
      },
      handle({ fields, status }, { state }) {
        const webhook = state.webhooks.get(fields.webhookId);
        if (webhook === undefined || status === "unknown") return;
        webhook.waiting--;
        if (status === "succeeded") webhook.delivered++;
      },
    },
  },
});
