import { createHmac } from "node:crypto";

/** One request by the convention of https://www.standardwebhooks.com. */
export interface WebhookRequest {
  readonly url: string;
  readonly secret: Uint8Array;
  /** Result of `messageIdOf`. */
  readonly id: string;
  readonly body: string;
  readonly signal: AbortSignal;
}

/** Derives a webhook's secret, which is therefore in no log or snapshot. A restored cluster may give an id again. */
export function secretOf(
  { webhookId, addedUs }: { readonly webhookId: string; readonly addedUs: number },
  secretFor: (purpose: string) => Uint8Array,
): Uint8Array {
  return secretFor(`webhook ${webhookId} ${addedUs}`);
}

/** Writes a secret as the receivers' libraries take it. */
export function secretText(secret: Uint8Array): string {
  return `whsec_${Buffer.from(secret).toString("base64")}`;
}

/**
 * Names the delivery of an event, so that the receiver can ignore a repetition. The effect's key would not do: a restored cluster
 * queues events again that the original has delivered. Its own events repeat places, but at a later time.
 */
export function messageIdOf(webhookId: number, body: string): string {
  const { timestamp, place } = JSON.parse(body) as { timestamp: string; place: string };
  return `msg_${webhookId}_${Date.parse(timestamp)}_${place.replace(".", "_")}`; // Full stops separate the signed parts.
}

/** @throws Error unless the receiver answers with a status from 200 to 299 */
export async function postWebhook({ url, secret, id, body, signal }: WebhookRequest): Promise<void> {
  const timestamp = String(Math.floor(Date.now() / 1_000));
  const signature = createHmac("sha256", secret).update(`${id}.${timestamp}.${body}`).digest("base64");
  const headers = {
    "content-type": "application/json",
    "webhook-id": id,
    "webhook-timestamp": timestamp,
    "webhook-signature": `v1,${signature}`,
  };
  const response = await fetch(url, { method: "POST", headers, body, signal, redirect: "manual" });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`the receiver answered with status ${response.status}`);
}
