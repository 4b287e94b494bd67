import { createHmac } from "node:crypto";
import { type Answer, outgoingPost } from "@lockstep/gateway/client/requests/outgoing";
import { EffectThrottled, EffectUnknown } from "../../ports/effect-functions.ts";

/** Longest wait that a receiver may ask for, so that a mistake in its header cannot end the deliveries unnoticed. */
const RETRY_AFTER_MS_MAX = 86_400_000;
/** After so many deliveries without a gap, a webhook has a backlog, and a handshake for each would slow it down. */
const BACKLOG_DELIVERIES = 10;
const STREAK_GAP_MS = 250;

/** Deliveries in a row, by webhook. */
const streaks = new Map<string, { readonly count: number; readonly answeredMs: number }>();

/** One request by the convention of https://www.standardwebhooks.com. */
export interface WebhookRequest {
  readonly webhookId: string;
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

/** Signs a message, for the header `webhook-signature`. */
export function signatureOf(
  secret: Uint8Array,
  id: string,
  timestamp: string,
  body: string | Uint8Array,
): string {
  return `v1,${createHmac("sha256", secret).update(`${id}.${timestamp}.`).update(body).digest("base64")}`;
}

/**
 * Names the delivery of an event, so that the receiver can ignore a repetition. The effect's key would not do: a restored cluster
 * queues events again that the original has delivered. Its own events repeat places, but at a later time.
 */
export function messageIdOf(webhookId: number, body: string): string {
  const { timestamp, place } = JSON.parse(body) as { timestamp: string; place: string };
  return `msg_${webhookId}_${Date.parse(timestamp)}_${place.replace(".", "_")}`; // Full stops separate the signed parts.
}

/**
 * Posts an event, which is delivered if the receiver answers with a status from 200 to 299.
 *
 * @throws EffectUnknown after 410 Gone. That disables the webhook: its later events wait until an operator retries this one
 */
export async function postWebhook({
  webhookId,
  url,
  secret,
  id,
  body,
  signal,
}: WebhookRequest): Promise<void> {
  const timestamp = String(Math.floor(Date.now() / 1_000));
  const headers = {
    "content-type": "application/json",
    "webhook-id": id,
    "webhook-timestamp": timestamp,
    "webhook-signature": signatureOf(secret, id, timestamp, body),
  };
  const last = streaks.get(webhookId);
  const count =
    last !== undefined && performance.now() - last.answeredMs < STREAK_GAP_MS ? last.count + 1 : 1;
  const keepsConnection = count > BACKLOG_DELIVERIES;
  const response = await outgoingPost(url, { headers, body, signal, keepsConnection });
  streaks.set(webhookId, { count, answeredMs: performance.now() });
  if (response.status < 300) return;
  const answer = `the receiver of webhook ${webhookId} answered with status ${response.status}`;
  if (response.status === 410) {
    throw new EffectUnknown(`${answer}, so the webhook is disabled; retry this effect to enable it`);
  }
  const delayMs = retryAfterMs(response.headers, Date.now());
  if (delayMs === 0) throw new Error(answer);
  throw new EffectThrottled(`${answer}, and asked to wait ${Math.ceil(delayMs / 1_000)} s`, { delayMs });
}

/** Reads `Retry-After` as seconds or as an HTTP date (RFC 9110, 10.2.3). @returns 0 if it is absent, past or malformed */
export function retryAfterMs(headers: Answer["headers"], nowMs: number): number {
  const value = String(headers["retry-after"] ?? "").trim();
  // A date is by the receiver's clock.
  const sentMs = httpDateMs(String(headers["date"] ?? "").trim()) || nowMs;
  const delayMs = /^\d+(\.\d+)?$/.test(value) ? Number(value) * 1_000 : httpDateMs(value) - sentMs;
  return delayMs > 0 ? Math.min(delayMs, RETRY_AFTER_MS_MAX) : 0;
}

/** All three forms begin with the weekday and are in GMT, which that of `asctime` does not say. @returns NaN for other text */
function httpDateMs(text: string): number {
  if (!/^[A-Z][a-z]{2}.* \d\d:\d\d:\d\d /.test(text)) return Number.NaN;
  return Date.parse(/ \d{4}$/.test(text) ? `${text} GMT` : text);
}
