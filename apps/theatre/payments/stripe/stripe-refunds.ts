import { EffectPostponed, EffectUnknown } from "@lockstep/host/ports/effect-functions";
import type { FastifyBaseLogger } from "fastify";
import { Stripe } from "stripe";
import { type Office, unlessInactive, unlessUnknown } from "../../site/office.ts";
import type { FailedRefund, Refund } from "../payment-provider.ts";
import { readDispute } from "./dispute-outcome.ts";
import { remember } from "./recent.ts";
import { hasFailed, idOf, recordReversal } from "./stripe-reversals.ts";

interface RefundsOptions {
  readonly stripe: () => Stripe;
  /** Name of this cluster among all that use the same account at Stripe. */
  readonly cluster: string;
  readonly office: Office;
  readonly log: Pick<FastifyBaseLogger, "warn" | "error">;
  /** Makes a refund due again. @returns false if the office has forgotten its payment */
  readonly onFailed: (refund: FailedRefund) => Promise<boolean>;
}

type Charged = Pick<Refund, "paymentId" | "reference">;

/** Time between two looks at a refund that waits, such as for the guest's bank account. */
const WAIT_MS = 600_000;
/** It may wait for weeks, and Stripe allows 500 reads for each transaction, so the time grows with its age. */
const WAIT_MS_MAX = 6 * 3_600_000;
/** Most further idempotency keys for one refund. */
const KEYS_MAX = 50;
/** Codes of refused requests that may work later. */
const PASSING: readonly string[] = ["lock_timeout", "rate_limit", "idempotency_key_in_use"];

/**
 * Pays refunds through Stripe, each once.
 *
 * Webhooks may be late or lost, and Stripe forgets idempotency keys after a day. So no attempt trusts either: it reads the
 * charge's refunds from Stripe, writes those of others into the log, and pays what the log says is left.
 */
export class StripeRefunds {
  readonly #options: RefundsOptions;
  /** Idempotency keys that this node has seen refused because of a dispute. */
  readonly #refusedKeys = new Map<string, true>();

  constructor(options: RefundsOptions) {
    this.#options = options;
  }

  /** The idempotency key follows from the refund and not from its effect, so that all versions use the same. */
  keyOf(refundId: string): string {
    return `${this.#options.cluster} refund ${refundId}`;
  }

  isOwn({ metadata }: Stripe.Refund): boolean {
    return metadata?.["lockstep"] === this.#options.cluster && metadata["refund"] !== undefined;
  }

  /** See `PaymentProvider.refund`. */
  async pay(refund: Refund): Promise<boolean> {
    const made = await this.#reconcile(refund);
    if (made !== undefined) return this.#isPaid(refund, made);
    const amount = await this.#amountLeft(refund);
    if (amount === undefined) return this.#refused(refund, "the guest has got money back in another way");
    if (amount === 0) throw new EffectPostponed("the refund is no longer due", { delayMs: WAIT_MS });
    const created = await this.#create(refund, amount).catch((error: unknown) =>
      this.#afterRefusal(refund, error),
    );
    return typeof created === "boolean" ? created : this.#isPaid(refund, created);
  }

  /** Reports a refund that the customer's bank has sent back. */
  async reopen(failed: Stripe.Refund): Promise<void> {
    const { id, amount, currency, metadata, failure_reason: cause } = failed;
    const { payment: paymentId, refund: refundId } = metadata ?? {};
    if (paymentId !== undefined && refundId !== undefined) {
      // First, or a clerk could pay what the guest's bank is about to take.
      if (/disputed/.test(cause ?? "")) {
        await this.#recordDisputes({ paymentId, reference: idOf(failed.payment_intent) });
      }
      if (await this.#options.onFailed({ refundId, paymentId, amount })) return;
    }
    this.#options.log.error(
      `Stripe could not pay refund ${id} of ${amount} ${currency}, which the ticket office does not know`,
    );
  }

  /** Finds the refund at Stripe. If it is not there, records the refunds that were made in the dashboard. */
  async #reconcile({ refundId, paymentId, reference }: Refund): Promise<Stripe.Refund | undefined> {
    const listed = this.#options.stripe().refunds.list({ payment_intent: reference, limit: 100 });
    const all = await listed.autoPagingToArray({ limit: 1_000 });
    const made = all.find((each) => this.isOwn(each) && each.metadata!["refund"] === refundId);
    if (made !== undefined) return made;
    for (const other of all) if (!this.isOwn(other)) await recordReversal(this.#options, paymentId, other);
    return undefined;
  }

  /** @returns undefined if the amount is too high and the active version can lower it only for a refused refund */
  async #amountLeft({ refundId, paymentId, amount }: Refund): Promise<number | undefined> {
    const { office } = this.#options;
    if (!/^\d+$/.test(refundId)) return amount; // The office has forgotten the payment.
    const begin = async (): Promise<number> =>
      (await unlessUnknown(office.command("ticketing.begin-refund", { refundId })))?.amount ?? amount;
    const left = await unlessInactive(begin());
    if (left !== undefined) return left;
    const { reversals = [] } = (await unlessInactive(office.query("ticketing.owed-money", {}))) ?? {};
    const hasCredit = reversals.some(
      (one) => one.paymentId === paymentId && one.status !== "disputed" && one.openAmount > 0,
    );
    return hasCredit ? undefined : amount;
  }

  /**
   * Stripe repeats a refusal for a day to each request with the same key, also when the dispute has ended. A repeated
   * refusal proves that the key has paid nothing, so the next key follows from it, and is the same for each leader.
   */
  async #create({ refundId, paymentId, reference }: Refund, amount: number): Promise<Stripe.Refund> {
    const { cluster, stripe } = this.#options;
    const metadata = { lockstep: cluster, payment: paymentId, refund: refundId };
    const key = this.keyOf(refundId);
    for (let nth = 0; ; nth++) {
      const idempotencyKey = nth === 0 ? key : `${key} ${nth}`;
      try {
        return await stripe().refunds.create(
          { payment_intent: reference, amount, metadata },
          { idempotencyKey },
        );
      } catch (error) {
        const { code = "", headers } = error as Stripe.errors.StripeError;
        if (!/dispute/.test(code)) throw error;
        const isOldRefusal =
          headers?.["idempotent-replayed"] === "true" || this.#refusedKeys.has(idempotencyKey);
        remember(this.#refusedKeys, idempotencyKey, true);
        if (!isOldRefusal || nth === KEYS_MAX) throw error;
      }
    }
  }

  /** A refusal answers one request. An earlier one may have worked, or the charge has changed since it was read. */
  async #afterRefusal(refund: Refund, error: unknown): Promise<Stripe.Refund | boolean> {
    const { StripeInvalidRequestError, StripeCardError } = Stripe.errors;
    if (!(error instanceof StripeInvalidRequestError || error instanceof StripeCardError)) throw error;
    const { code = "", message, statusCode } = error;
    if (statusCode === 409 || PASSING.includes(code)) throw error;
    const made = await this.#reconcile(refund);
    if (made !== undefined) return made;
    if (/dispute/.test(code)) {
      const disputes = await this.#recordDisputes(refund);
      await this.#amountLeft(refund); // The log lets the refund wait for an open dispute, and deducts a lost one.
      const isStuck =
        disputes.length === 0 || disputes.some((one) => readDispute(one).status === "chargedBack");
      throw new (isStuck ? EffectUnknown : Error)(`the charge is disputed: ${message}`);
    }
    if (code !== "charge_already_refunded") return this.#refused(refund, message);
    await this.#amountLeft(refund); // It counts the dashboard's refund as this one, which is owed again if that fails.
    return true;
  }

  /** @returns none if Stripe does not list them for this key */
  async #recordDisputes({ paymentId, reference }: Charged): Promise<readonly Stripe.Dispute[]> {
    const { stripe, log } = this.#options;
    try {
      const { data } = await stripe().disputes.list({ payment_intent: reference, limit: 100 });
      for (const dispute of data) await recordReversal(this.#options, paymentId, dispute);
      return data;
    } catch (error) {
      const { StripeInvalidRequestError, StripePermissionError } = Stripe.errors;
      if (!(error instanceof StripeInvalidRequestError || error instanceof StripePermissionError)) {
        throw error;
      }
      log.warn(`Stripe does not list the disputes of payment ${paymentId}: ${error.message}`);
      return [];
    }
  }

  async #isPaid(refund: Refund, made: Stripe.Refund): Promise<boolean> {
    const { status, failure_reason: cause } = made;
    if (status === "succeeded" || status === "pending") return true;
    if (!hasFailed(made)) {
      const ageMs = Date.now() - made.created * 1_000;
      const delayMs = ageMs > 10 * WAIT_MS ? Math.min(ageMs / 10, WAIT_MS_MAX) : WAIT_MS;
      throw new EffectPostponed(`the refund is ${status}`, { delayMs });
    }
    await this.reopen(made); // First, so that its notice cannot reopen a refund that the office has paid.
    return this.#refused(refund, `the refund is ${status}: ${cause ?? "Stripe gives no reason"}`);
  }

  #refused({ refundId }: Refund, reason: string): false {
    this.#options.log.warn(`Stripe has not paid refund ${refundId}: ${reason}`);
    return false;
  }
}
