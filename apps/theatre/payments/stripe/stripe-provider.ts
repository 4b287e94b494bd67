import { createHash } from "node:crypto";
import { Problem } from "@lockstep/gateway/problem";
import type { FastifyBaseLogger } from "fastify";
import { Stripe } from "stripe";
import { type Office, unlessUnknown } from "../../site/office.ts";
import type { Charge, ChargeOutcome, FailedRefund, HostedPayments, Refund } from "../payment-provider.ts";
import { CheckoutWatch } from "./checkout-watch.ts";
import { minimumChargeIn } from "./minimum-charge.ts";
import { MissedEvents } from "./missed-events.ts";
import { isOver, readOrder } from "./order.ts";
import { remember } from "./recent.ts";
import { StripeRefunds } from "./stripe-refunds.ts";
import { hasFailed, idOf, recordReversal } from "./stripe-reversals.ts";

type Session = Stripe.Checkout.Session;

interface StripeOptions {
  readonly stripe: Stripe;
  /** Signing secrets of the webhook. While one replaces another, both are valid. */
  readonly webhookSecrets: readonly string[];
  /** Name of this cluster among all that use the same account at Stripe. */
  readonly cluster: string;
  /** Requests of an operator. */
  readonly office: Office;
  /** Returns the address to which the guest comes back after the payment. */
  readonly returnUrlOf: (paymentId: string) => string;
  readonly log: Pick<FastifyBaseLogger, "warn" | "error">;
  /** True while the cluster is a paused restore. */
  readonly isPaused?: () => boolean;
  /** Time for which checks share a list of the open checkouts. Usually the webhook reports the outcomes before. */
  readonly lookMs?: number;
}

const LOOK_MS = 4_000;
/** Most time between the request of a payment and the opening of the page on which it is paid. */
const OPENING_S = 3_600;
/** Payment methods whose money takes days, while seats are held for minutes. */
const SLOW_METHODS =
  "acss_debit au_becs_debit bacs_debit boleto customer_balance konbini multibanco nz_bank_account oxxo sepa_debit sofort us_bank_account";

/**
 * Takes payments on Stripe's own pages (Checkout). Stripe remembers the requests of a day by their idempotency keys. These
 * follow from the log, so every node finds the same page for a payment, and a node that continues the work of another
 * charges nothing twice.
 */
export class StripeProvider implements HostedPayments {
  readonly #options: StripeOptions;
  /** Pages of payments that this node has opened, the oldest first. */
  readonly #checkouts = new Map<string, Promise<Session>>();
  readonly #watch: CheckoutWatch;
  readonly #refunds: StripeRefunds;
  readonly #missed = new MissedEvents(
    () => this.#stripe,
    (event) => this.#handleListed(event),
  );
  #listener: (outcome: ChargeOutcome) => Promise<void> = () => Promise.resolve();
  #refundListener: (refund: FailedRefund) => Promise<boolean> = () => Promise.resolve(false);

  constructor(options: StripeOptions) {
    this.#options = options;
    this.#refunds = new StripeRefunds({
      ...options,
      stripe: () => this.#stripe,
      onFailed: (refund) => this.#refundListener(refund),
    });
    this.#watch = new CheckoutWatch({
      office: options.office,
      lookMs: options.lookMs ?? LOOK_MS,
      sessions: () => this.#stripe.checkout.sessions,
      paymentOf: (session) => this.#paymentOf(session),
      open: (paymentId) => this.#open(paymentId),
      expire: (session) => this.#expire(session),
      tell: (session) => this.#tell(session),
    });
  }

  onOutcome(listener: (outcome: ChargeOutcome) => Promise<void>): void {
    this.#listener = listener;
  }

  onFailedRefund(listener: (refund: FailedRefund) => Promise<boolean>): void {
    this.#refundListener = listener;
  }

  minimumIn(currency: string): number {
    return minimumChargeIn(currency);
  }

  async pageOf(paymentId: string): Promise<string | undefined> {
    try {
      return (await this.#open(paymentId))?.url ?? undefined;
    } catch (error) {
      // With a wrong key no page will come, so the guest goes back to the cart.
      const { statusCode } = error as Stripe.errors.StripeError;
      if (statusCode !== 401 && statusCode !== 403) throw error;
      return this.#fail(paymentId, `Stripe refuses the secret key: ${(error as Error).message}`);
    }
  }

  async close(paymentId: string): Promise<void> {
    const session = await this.#open(paymentId);
    if (session !== undefined) await this.#tell(await this.#expire(session));
  }

  charge({ paymentId }: Charge): Promise<void> {
    return this.check(paymentId);
  }

  /** Reports an outcome whose webhook is lost, and closes the page of a payment that is over. */
  check(paymentId: string): Promise<void> {
    return this.#watch.check(paymentId);
  }

  keyOfRefund(refundId: string): string {
    return this.#refunds.keyOf(refundId);
  }

  refund(refund: Refund): Promise<boolean> {
    return this.#refunds.pay(refund);
  }

  /** Handles the events that may not have reached the webhook. @throws if any is left for the next call */
  catchUp({ signal }: { readonly signal: AbortSignal }): Promise<void> {
    return this.#missed.catchUp(signal);
  }

  /**
   * Handles a notice of the webhook.
   *
   * @param body exact bytes of the request
   * @param signature header `Stripe-Signature`
   * @returns false if Stripe has not signed the notice within the last five minutes
   */
  async receive(body: Buffer, signature: string): Promise<boolean> {
    const event = this.#verified(body, signature);
    if (event !== undefined) await this.#handle(event);
    return event !== undefined;
  }

  /**
   * The charge of an unknown payment is refunded. Unless its event is still undelivered, a node may have taken that before a
   * restore, and the guest has tickets.
   */
  async #handleListed(event: Stripe.Event): Promise<void> {
    const { object } = event.data;
    if (object.object === "checkout.session" && event.pending_webhooks === 0) {
      const paymentId = this.#paymentOf(object);
      const { office } = this.#options;
      if (
        paymentId === undefined ||
        !(await unlessUnknown(office.query("ticketing.payment", { paymentId })))
      ) {
        return;
      }
    }
    await this.#handle(event);
  }

  async #handle(event: Stripe.Event): Promise<void> {
    const { object } = event.data;
    if (object.object === "refund" && this.#refunds.isOwn(object)) {
      if (hasFailed(object)) await this.#refunds.reopen(object);
    } else if (object.object === "refund" || object.object === "dispute") {
      await this.#reverse(object);
    } else if (event.type === "checkout.session.async_payment_failed") {
      const paymentId = this.#paymentOf(event.data.object);
      if (paymentId !== undefined) await this.#listener({ paymentId, outcome: "failed", reference: "" });
    } else if (object.object === "checkout.session") {
      await this.#tell(object);
    }
  }

  /** All requests to Stripe begin here. @throws Problem EFFECTS_PAUSED */
  get #stripe(): Stripe {
    if (this.#options.isPaused?.() !== true) return this.#options.stripe;
    throw new Problem(
      "EFFECTS_PAUSED",
      "A restored cluster does not call Stripe until an operator runs lockstep effects resume.",
    );
  }

  #verified(body: Buffer, signature: string): Stripe.Event | undefined {
    const { stripe, webhookSecrets } = this.#options;
    for (const secret of webhookSecrets) {
      try {
        return stripe.webhooks.constructEvent(body, signature, secret);
      } catch (error) {
        if (!(error instanceof Stripe.errors.StripeSignatureVerificationError)) throw error;
      }
    }
    return undefined;
  }

  /** Opens the page of a payment, or finds it again. @returns undefined if Stripe refuses the payment, which then fails */
  async #open(paymentId: string): Promise<Session | undefined> {
    const known = this.#checkouts.get(paymentId) ?? this.#create(paymentId);
    remember(this.#checkouts, paymentId, known);
    try {
      return await known;
    } catch (error) {
      this.#checkouts.delete(paymentId);
      // Stripe repeats a 500 for a day to each request with the same key. The guest's next payment has another.
      const isForGood =
        error instanceof Stripe.errors.StripeInvalidRequestError ||
        (error instanceof Stripe.errors.StripeAPIError && error.statusCode === 500) ||
        error instanceof RangeError;
      if (!isForGood) throw error;
      return this.#fail(paymentId, error.message);
    }
  }

  async #fail(paymentId: string, reason: string): Promise<undefined> {
    this.#options.log.error(`no card payment is possible for payment ${paymentId}: ${reason}`);
    await this.#listener({ paymentId, outcome: "failed", reference: "" });
    return undefined;
  }

  async #create(paymentId: string): Promise<Session> {
    const { office, cluster, returnUrlOf } = this.#options;
    const order = await readOrder(office, paymentId);
    // After a restore or a long outage, Stripe may have forgotten the key of a page on which the guest has paid.
    const paid =
      order.isRestored || (await isOver(office, order)) ? await this.#findPaid(paymentId) : undefined;
    if (paid !== undefined) return paid;
    const { amount, currency, title, mail } = order;
    const metadata = { lockstep: cluster, payment: paymentId };
    const returnUrl = returnUrlOf(paymentId);
    const terms: Stripe.Checkout.SessionCreateParams = {
      mode: "payment",
      excluded_payment_method_types: SLOW_METHODS.split(" "),
      line_items: [
        { quantity: 1, price_data: { currency, unit_amount: amount, product_data: { name: title } } },
      ],
      ...(mail !== undefined && { customer_email: mail }),
      metadata,
      payment_intent_data: { metadata },
      success_url: `${returnUrl}?paid`,
      cancel_url: `${returnUrl}?back`,
    };
    // Stripe refuses a key that comes back with other terms, such as a corrected email address.
    const digest = createHash("sha256")
      .update(JSON.stringify([terms, order.holdIds]))
      .digest("hex");
    const idempotencyKey = `${cluster} payment ${paymentId} ${digest.slice(0, 16)}`;
    return this.#stripe.checkout.sessions.create(terms, { idempotencyKey });
  }

  /** Stripe cannot select pages by metadata, so this reads them from the newest back to those of earlier payments. */
  async #findPaid(paymentId: string): Promise<Session | undefined> {
    let earliestS = 0;
    for await (const session of this.#stripe.checkout.sessions.list({ status: "complete", limit: 100 })) {
      if (session.created < earliestS) break;
      const found = session.status === "complete" ? this.#paymentOf(session) : undefined;
      if (found === paymentId) return session;
      if (Number(found) < Number(paymentId)) earliestS ||= session.created - OPENING_S;
    }
    return undefined;
  }

  /** Ends a page on which the guest has not paid. A page with a payment stays as it is. */
  async #expire({ id }: Session): Promise<Session> {
    const { sessions } = this.#stripe.checkout;
    return sessions.expire(id).catch(async (error: unknown) => {
      const session = await sessions.retrieve(id);
      if (session.status === "open") throw error;
      return session;
    });
  }

  async #tell(session: Session): Promise<void> {
    const paymentId = this.#paymentOf(session);
    if (paymentId === undefined || session.status === "open") return;
    const { status, payment_status: paid, payment_intent: intent, amount_total: amount } = session;
    const reference = idOf(intent);
    if (status === "expired") await this.#listener({ paymentId, outcome: "failed", reference: "" });
    else if (paid === "paid") {
      await this.#listener({ paymentId, outcome: "captured", reference, amount: amount! });
    } else await this.#listener({ paymentId, outcome: "authorised", reference }); // Such as a debit from a bank account.
  }

  /** @returns undefined for a payment that is not of this cluster */
  #paymentOf({ metadata }: Session): string | undefined {
    return metadata?.["lockstep"] === this.#options.cluster ? metadata["payment"] : undefined;
  }

  /** Records a dispute or a refund in the dashboard, if it is about a payment of this cluster. */
  async #reverse(reversal: Stripe.Dispute | Stripe.Refund): Promise<void> {
    const reference = idOf(reversal.payment_intent);
    if (reference === "") return;
    const { data } = await this.#stripe.checkout.sessions.list({
      payment_intent: reference,
      limit: 1,
    });
    const paymentId = data[0] && this.#paymentOf(data[0]);
    if (paymentId !== undefined) await recordReversal(this.#options, paymentId, reversal);
  }
}
