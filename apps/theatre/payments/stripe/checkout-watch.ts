import type { Stripe } from "stripe";
import { type Office, unlessUnknown } from "../../site/office.ts";
import { isClosed } from "./order.ts";
import { remember } from "./recent.ts";

type Session = Stripe.Checkout.Session;

interface WatchOptions {
  readonly office: Office;
  /** Time for which checks share a listing. */
  readonly lookMs: number;
  readonly sessions: () => Stripe["checkout"]["sessions"];
  /** @returns undefined for a session of another cluster or shop */
  readonly paymentOf: (session: Session) => string | undefined;
  /** Opens the page of a payment, or finds it again. @returns undefined if the payment has failed instead */
  readonly open: (paymentId: string) => Promise<Session | undefined>;
  readonly expire: (session: Session) => Promise<Session>;
  /** Reports the outcome of a session, if it has one. */
  readonly tell: (session: Session) => Promise<void>;
}

/** Stripe's sessions at one moment, by payment. */
interface Listing {
  readonly open: Promise<Map<string, Session[]>>;
  /** The newest completed ones; listed when a check first needs them. */
  paid?: Promise<Map<string, Session[]>>;
  /** Payments for which this listing has no more news. */
  readonly checkedIds: Set<string>;
  expiresMs: number;
}

/** The sessions of a payment that had no outcome at its last check. A corrected email address leads to a second one. */
interface Watch {
  readonly ids: readonly string[];
  /** False if only debits are left, which nobody can close. */
  readonly hasOpenPage: boolean;
  readonly sinceMs: number;
  /** Until then, checks do not ask Stripe. */
  readonly quietUntilMs: number;
}

const PAGE_SIZE = 100;

/**
 * Checks payments whose webhooks may be lost, and closes the pages whose seats are gone.
 *
 * Asking Stripe about each open checkout took minutes at an on-sale. So the checks share a listing of the open sessions, a
 * hundred per request, and a check asks only about a session that has left it without a webhook. Nothing here must
 * survive a failover: a payment without a known session is found again by its idempotency key.
 */
export class CheckoutWatch {
  readonly #options: WatchOptions;
  /** By payment. */
  readonly #watched = new Map<string, Watch>();
  #listing: Listing | undefined;

  constructor(options: WatchOptions) {
    this.#options = options;
  }

  async check(paymentId: string): Promise<void> {
    const watch = this.#watched.get(paymentId);
    const isQuiet = watch !== undefined && performance.now() < watch.quietUntilMs;
    if (isQuiet && !(watch.hasOpenPage && (await isClosed(this.#options.office, paymentId)))) {
      return;
    }
    const listing = this.#currentListing();
    const open = (await listing.open).get(paymentId) ?? [];
    if (listing.checkedIds.has(paymentId)) return;
    const pending: Session[] = [];
    for (const session of [...open, ...(await this.#unlisted(paymentId, open, listing))]) {
      if (!(await this.#settle(paymentId, session))) pending.push(session);
    }
    if (pending.length > 0) {
      remember(this.#watched, paymentId, watchOf(pending, watch?.sinceMs));
    } else {
      this.#watched.delete(paymentId);
    }
    listing.checkedIds.add(paymentId);
  }

  /** Fetches the sessions of a payment that are not listed as open, and whose end the log may lack. */
  async #unlisted(paymentId: string, open: readonly Session[], listing: Listing): Promise<Session[]> {
    const { office, sessions } = this.#options;
    const watchedIds = this.#watched.get(paymentId)?.ids ?? [];
    const leftIds = watchedIds.filter((id) => !open.some((session) => session.id === id));
    if (open.length > 0 && leftIds.length === 0) return [];
    const payment = await unlessUnknown(office.query("ticketing.payment", { paymentId }));
    if (leftIds.length > 0) {
      // A webhook has done the work, unless the payment has two pages, and so perhaps two charges.
      const isCharged = payment?.status === "bought" || payment?.status === "refunded";
      if (isCharged && leftIds.length + open.length === 1) return [];
      return Promise.all(leftIds.map((id) => sessions().retrieve(id)));
    }
    if (payment?.status !== "requested" && payment?.status !== "authorised") return [];
    const paid = (await (listing.paid ??= this.#list("complete", PAGE_SIZE))).get(paymentId);
    if (paid !== undefined) return paid;
    const opened = await this.#options.open(paymentId);
    return opened === undefined ? [] : [await sessions().retrieve(opened.id)];
  }

  /** Closes a session if it is late, and reports its outcome. @returns false if it has none yet */
  async #settle(paymentId: string, listed: Session): Promise<boolean> {
    const { office, expire, tell } = this.#options;
    const isLate = listed.status === "open" && (await isClosed(office, paymentId));
    const session = isLate ? await expire(listed) : listed;
    const isDebit = session.status === "complete" && session.payment_status === "unpaid"; // Its money takes days.
    if (session.status === "open" || isDebit) return false;
    await tell(session);
    return true;
  }

  /** A listing ages from its end, so that a slow one still serves many checks. A failed one fails them, without more requests. */
  #currentListing(): Listing {
    if (this.#listing !== undefined && performance.now() < this.#listing.expiresMs) return this.#listing;
    const open = this.#list("open", Infinity).finally(() => {
      listing.expiresMs = performance.now() + this.#options.lookMs;
    });
    const listing: Listing = { open, checkedIds: new Set(), expiresMs: Infinity };
    return (this.#listing = listing);
  }

  async #list(status: "open" | "complete", countMax: number): Promise<Map<string, Session[]>> {
    const { sessions, paymentOf } = this.#options;
    const byPayment = new Map<string, Session[]>();
    let count = 0;
    for await (const session of sessions().list({ status, limit: PAGE_SIZE })) {
      const paymentId = session.status === status ? paymentOf(session) : undefined;
      if (paymentId !== undefined) byPayment.set(paymentId, [...(byPayment.get(paymentId) ?? []), session]);
      if (++count === countMax) break;
    }
    return byPayment;
  }
}

function watchOf(pending: readonly Session[], sinceMs: number = performance.now()): Watch {
  const nowMs = performance.now();
  return {
    ids: pending.map(({ id }) => id),
    hasOpenPage: pending.some(({ status }) => status === "open"),
    sinceMs,
    quietUntilMs: nowMs + pauseMsAt(nowMs - sinceMs),
  };
}

/**
 * Stripe allows 500 reads for each transaction, and an abandoned page earns none, but stays open for up to a day. Checks come every
 * five seconds: all of them ask at first, then every other one for as long as a cart's hold usually lasts, and then ever fewer.
 */
function pauseMsAt(ageMs: number): number {
  return ageMs < 60_000 ? 0 : ageMs < 15 * 60_000 ? 9_000 : ageMs / 10;
}
