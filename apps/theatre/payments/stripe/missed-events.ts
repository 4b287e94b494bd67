import type { Stripe } from "stripe";
import { inParallel } from "../../polling.ts";
import { remember } from "./recent.ts";

/** One for each checkout. The checks of the open payments find the same outcomes. */
const CHECKOUT_TYPES: readonly Stripe.Event.Type[] = [
  "checkout.session.completed",
  "checkout.session.expired",
];
/** Nothing else tells of these. */
const LATE_TYPES: readonly Stripe.Event.Type[] = [
  "checkout.session.async_payment_succeeded",
  "checkout.session.async_payment_failed",
  "refund.created",
  "refund.updated",
  "refund.failed",
  "charge.dispute.created",
  "charge.dispute.updated",
  "charge.dispute.closed",
  "charge.dispute.funds_withdrawn",
  "charge.dispute.funds_reinstated",
];
/** Two lists overlap by this much, because an event may be listed a little after its creation, and the clocks differ. */
const OVERLAP_S = 1_800;

/**
 * Fetches Stripe's events, which it lists for thirty days. It cannot say which ones the webhook has missed: without an enabled
 * endpoint there is no delivery, and so none that has failed.
 *
 * Every event may be handled twice and in any order, so the progress need not survive a failover.
 */
export class MissedEvents {
  readonly #handled = new Map<string, true>();
  /** Events that are listed and not yet handled, by id. */
  readonly #waiting = new Map<string, Stripe.Event>();
  /** Time before which all events are listed; undefined before the first list. */
  #sinceS: number | undefined;

  constructor(
    private readonly stripe: () => Stripe,
    private readonly handle: (event: Stripe.Event) => Promise<void>,
  ) {}

  /** @throws the first failure, after the other events are handled */
  async catchUp(signal: AbortSignal): Promise<void> {
    const nowS = Math.floor(Date.now() / 1_000);
    if (this.#sinceS === undefined) {
      await this.#list({ types: [...LATE_TYPES] });
      await this.#list({ types: [...CHECKOUT_TYPES], delivery_success: false }); // A month of sales would be too many.
    } else {
      await this.#list({ types: [...CHECKOUT_TYPES, ...LATE_TYPES], created: { gte: this.#sinceS } });
    }
    this.#sinceS = nowS - OVERLAP_S;
    const handle = async (event: Stripe.Event): Promise<void> => {
      await this.handle(event);
      remember(this.#handled, event.id, true);
      this.#waiting.delete(event.id);
    };
    const failures: unknown[] = [];
    await inParallel([...this.#waiting.values()], handle, {
      signal,
      onError: (error) => failures.push(error),
    });
    if (failures.length > 0) {
      throw failures[0];
    }
  }

  async #list(filter: Stripe.EventListParams): Promise<void> {
    const newestFirst = await Array.fromAsync(this.stripe().events.list({ ...filter, limit: 100 }));
    for (const event of newestFirst.toReversed().filter(({ id }) => !this.#handled.has(id))) {
      this.#waiting.set(event.id, event);
    }
  }
}
