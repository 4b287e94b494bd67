import { fromHome } from "@lockstep/host/node/options/home-path";
import { checkedBy, type NodeOption } from "@lockstep/host/node/options/node-option";
import type {} from "@lockstep/host/node/options/options";
import { parsePaymentService } from "./payment-service.ts";

declare module "@lockstep/host/node/options/options" {
  interface NodeOptions {
    /** Service that takes card payments (payment-service.ts); undefined for none. */
    readonly payments?: string | undefined;
    /** File with the secret key for that service. */
    readonly paymentsKeyFile?: string | undefined;
    /** File with the secrets that sign the service's webhook requests, one per line. */
    readonly paymentsWebhookFile?: string | undefined;
  }
}

export const paymentOptions: readonly NodeOption[] = [
  {
    flags: "--payments <service>",
    help: "service that takes card payments for tickets: stripe; guests return to --public-url",
    parse: checkedBy(parsePaymentService),
    shared: "value",
    check: ({ publicUrl }) =>
      publicUrl === undefined
        ? "--payments needs --public-url, the address to which guests return after paying"
        : undefined,
  },
  {
    flags: "--payments-key-file <path>",
    help: "file with the secret key for the payment service; or set LOCKSTEP_PAYMENTS_KEY",
    parse: fromHome,
  },
  {
    flags: "--payments-webhook-file <path>",
    help: "file with the signing secrets of the payment service's webhook, one per line; or set LOCKSTEP_PAYMENTS_WEBHOOK",
    parse: fromHome,
  },
];
