import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import type { PaymentService } from "../payment-service.ts";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { secretOf } from "@lockstep/host/node/options/secret";
import { Stripe } from "stripe";

/** Repetitions by the library of a request that got no answer, with the same idempotency key. */
const RETRIES = 2;
const SILENCE_MS = 20_000;

type StripeSecrets = Pick<NodeOptions, "paymentsKeyFile" | "paymentsWebhookFile">;

/**
 * Makes a client of Stripe with the secrets that the options name.
 *
 * @throws CodedError PAYMENT_OPTIONS, SECRET_FILE
 */
export function connectStripe(
  { testServer }: PaymentService,
  { paymentsKeyFile, paymentsWebhookFile }: StripeSecrets,
): { readonly stripe: Stripe; readonly webhookSecrets: readonly string[] } {
  const key = secretOf({
    option: "--payments-key-file",
    path: paymentsKeyFile,
    variable: "LOCKSTEP_PAYMENTS_KEY",
  })?.trim();
  if (!key) {
    throw wrong("Stripe needs its secret key: --payments-key-file FILE, or LOCKSTEP_PAYMENTS_KEY");
  }
  const secrets = secretOf({
    option: "--payments-webhook-file",
    path: paymentsWebhookFile,
    variable: "LOCKSTEP_PAYMENTS_WEBHOOK",
  });
  const stripe = new Stripe(key, {
    httpClient: Stripe.createFetchHttpClient(outgoingFetch), // Its own client keeps idle connections for ever.
    maxNetworkRetries: RETRIES,
    timeout: SILENCE_MS,
    telemetry: false,
    ...(testServer !== undefined && {
      protocol: "http",
      host: testServer.hostname,
      port: testServer.port || 80,
    }),
  });
  return { stripe, webhookSecrets: (secrets ?? "").split(/\s+/).filter(Boolean) };
}

const wrong = (problem: string): CodedError => new CodedError("PAYMENT_OPTIONS", problem);
