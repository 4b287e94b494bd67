import type { Stripe } from "stripe";
import { inParallel, type PollOptions } from "../../polling.ts";
import { remember } from "./recent.ts";

/** Events that the ticket office acts on. The manual lists the same for the webhook. */
const TYPES: readonly Stripe.Event.Type[] = [
  "checkout.session.completed",
  "checkout.session.expired",
  "checkout.session.async_payment_succeeded",
  "checkout.session.async_payment_failed",
  "refund.created",
  "refund.updated",
  "refund.failed",
  "charge.dispute.created",
  "charge.dispute.updated",
  "charge.dispute.closed",
];
/** Two lists overlap by this much, because an event may be listed a little after its creation. */
const OVERLAP_S = 600;

/**
 * Fetches the events that Stripe could not deliver. It gives up after three days, but lists them for thirty. Nothing else would
 * tell of a refund that has failed, or a dispute that has ended, while the webhook was down.
 *
 * Every event may be handled twice and in any order, so the progress need not survive a failover.
 */
export class MissedEvents {
  readonly #handled = new Map<string, true>();
  /** Stripe's time before which all events are handled. */
  #sinceS = 0;

  constructor(
    private readonly stripe: () => Stripe,
    private readonly handle: (event: Stripe.Event) => Promise<void>,
  ) {}

  async catchUp({ signal, onError }: Pick<PollOptions, "signal" | "onError">): Promise<void> {
    const filter = { delivery_success: false, types: [...TYPES], created: { gte: this.#sinceS }, limit: 100 };
    const events: Stripe.Event[] = [];
    for await (const event of this.stripe().events.list(filter)) events.push(event);
    const open = new Set(events.filter(({ id }) => !this.#handled.has(id)).toReversed());
    const handle = async (event: Stripe.Event): Promise<void> => {
      await this.handle(event);
      remember(this.#handled, event.id, true);
      open.delete(event);
    };
    await inParallel([...open], handle, { signal, onError });
    const [next = events[0]] = open; // The oldest that has failed, or else the newest.
    if (next !== undefined) this.#sinceS = Math.max(this.#sinceS, next.created - OVERLAP_S);
  }
}
