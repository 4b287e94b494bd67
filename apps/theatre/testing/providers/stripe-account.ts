import type { Stripe } from "stripe";
import type { Named } from "../../payments/stripe/dispute-outcome.ts";

/** Some fields of an object of the SDK, with narrower types for those in `Own`. A field that the SDK drops or changes breaks the build. */
type Part<
  Whole,
  Names extends keyof Whole,
  Own extends { [Name in keyof Own]: Whole[Name & keyof Whole] },
> = Pick<Whole, Names> & Own;

type Metadata = Readonly<Record<string, string>>;

export type Session = Part<
  Stripe.Checkout.Session,
  | "id"
  | "object"
  | "created"
  | "customer_email"
  | "success_url"
  | "cancel_url"
  | "url"
  | "excluded_payment_method_types",
  {
    status: Named<Stripe.Checkout.Session.Status>;
    payment_status: Named<Stripe.Checkout.Session.PaymentStatus>;
    payment_intent: string | null;
    amount_total: number;
    currency: string;
    metadata: Metadata;
  }
> & {
  /** True to refuse refunds, as during a chargeback and after a lost one. */
  isDisputed?: boolean;
};

export type Refund = Part<
  Stripe.Refund,
  "id" | "object" | "amount" | "created",
  {
    payment_intent: string;
    /** The SDK names these only in a comment. */
    status: "pending" | "requires_action" | "succeeded" | "failed" | "canceled";
    metadata: Metadata;
  }
>;

export type Dispute = Part<
  Stripe.Dispute,
  "id" | "object" | "amount" | "currency",
  { payment_intent: string; status: Named<Stripe.Dispute.Status> }
> & { balance_transactions: readonly Pick<Stripe.BalanceTransaction, "amount" | "currency" | "type">[] };

export type StripeEvent = Pick<Stripe.Event, "id" | "object" | "type" | "created" | "pending_webhooks"> & {
  /** The object as it was at the time of the event. */
  readonly data: { readonly object: object };
};

/** Whether a dispute is over, and whether the venue usually lacks the money. A status that a new SDK adds breaks the build here. */
const DISPUTE_STATUSES: Readonly<Record<Dispute["status"], { isClosed: boolean; isWithdrawn: boolean }>> = {
  warning_needs_response: { isClosed: false, isWithdrawn: false },
  warning_under_review: { isClosed: false, isWithdrawn: false },
  warning_closed: { isClosed: true, isWithdrawn: false },
  needs_response: { isClosed: false, isWithdrawn: true },
  under_review: { isClosed: false, isWithdrawn: true },
  appeal_needs_response: { isClosed: false, isWithdrawn: true },
  appeal_under_review: { isClosed: false, isWithdrawn: true },
  won: { isClosed: true, isWithdrawn: false },
  lost: { isClosed: true, isWithdrawn: true },
  prevented: { isClosed: true, isWithdrawn: false },
};

/** The event that tells of a page's status. A status that a new SDK adds breaks the build here. */
const SESSION_EVENTS: Readonly<Record<Exclude<Session["status"], "open">, Stripe.Event.Type>> = {
  complete: "checkout.session.completed",
  expired: "checkout.session.expired",
};

export interface Answer {
  readonly status: number;
  readonly body: unknown;
}

/**
 * The books of a venue at Stripe, as its API reference describes Checkout Sessions, Refunds, Disputes and Events. They change by
 * requests, and by what guests, banks and the venue's dashboard do.
 */
export class StripeAccount {
  readonly sessions: Map<string, Session> = new Map();
  readonly refunds: Refund[] = [];
  readonly disputes: Dispute[] = [];
  readonly events: StripeEvent[] = [];
  /** False while the venue has no enabled endpoint. Events then have no delivery, and so none that is pending. */
  hasEndpoint = true;
  /** Status of new refunds. */
  refundStatus: Refund["status"] = "succeeded";
  /** Called just before a refund that the API has ordered enters the books. */
  onRefund: (refund: Refund) => void = () => {};
  protected onEvent: (event: StripeEvent) => void = () => {};
  #count = 0;

  /** Finds the latest page of a payment. */
  sessionOf(paymentId: string): Session {
    return [...this.sessions.values()].findLast(({ metadata }) => metadata["payment"] === paymentId)!;
  }

  /** Enters a card on the page of a payment. */
  pay(page: string | Session): Session {
    const session = typeof page === "string" ? this.sessionOf(page) : page;
    if (session.status !== "open") throw new Error(`the page is ${session.status}`);
    const payment_intent = this.idFor("pi");
    Object.assign(session, { status: "complete", payment_status: "paid", payment_intent, url: null });
    return this.#announce(SESSION_EVENTS.complete, session);
  }

  /** Sums the refunds of a charge that have not failed. */
  refundedOf(reference: string): number {
    return this.refunds
      .filter(({ payment_intent, status }) => payment_intent === reference && status !== "failed")
      .reduce((sum, { amount }) => sum + amount, 0);
  }

  refundInDashboard(payment_intent: string, amount: number): Refund {
    const id = this.idFor("re");
    return this.#book({
      id,
      object: "refund",
      payment_intent,
      amount,
      created: nowS(),
      status: "succeeded",
      metadata: {},
    });
  }

  /** The guest's bank takes a refund or sends it back, which it may do weeks after it has succeeded. */
  settle(refund: Refund, status: "succeeded" | "failed"): void {
    refund.status = status;
    this.#announce("refund.updated", refund);
    if (status === "failed") this.#announce("refund.failed", refund);
  }

  /**
   * The guest's bank asks about a charge, or takes back the part that is not refunded.
   *
   * @param withdrawn money that the venue lacks afterwards; by default all or none, as is usual in that status
   */
  dispute(payment_intent: string, status: Dispute["status"], withdrawn?: number): Dispute {
    const { amount_total, currency } = this.#chargeOf(payment_intent)!;
    const [id, amount] = [this.idFor("du"), amount_total - this.refundedOf(payment_intent)];
    const dispute: Dispute = {
      id,
      object: "dispute",
      payment_intent,
      amount,
      currency,
      status,
      balance_transactions: [],
    };
    this.disputes.push(dispute);
    this.#move(dispute, withdrawn);
    return this.#announce("charge.dispute.created", dispute);
  }

  /** Turns an inquiry into a chargeback, or ends either. @param withdrawn as for `dispute` */
  decide(dispute: Dispute, status: Dispute["status"], withdrawn?: number): void {
    dispute.status = status;
    this.#move(dispute, withdrawn);
    this.#announce(
      DISPUTE_STATUSES[status].isClosed ? "charge.dispute.closed" : "charge.dispute.updated",
      dispute,
    );
  }

  #move(
    dispute: Dispute,
    withdrawn = DISPUTE_STATUSES[dispute.status].isWithdrawn ? dispute.amount : 0,
  ): void {
    const { balance_transactions: earlier, currency } = dispute;
    const amount = -withdrawn - earlier.reduce((sum, each) => sum + each.amount, 0);
    if (amount !== 0) {
      dispute.balance_transactions = [...earlier, { type: "adjustment", amount, currency }];
    }
    this.#chargeOf(dispute.payment_intent)!.isDisputed = withdrawn > 0;
  }

  protected idFor(kind: string): string {
    return `${kind}_${++this.#count}`;
  }

  /** @param form fields of the body, such as `line_items[0][quantity]` */
  protected carryOut(method: string, { pathname, searchParams: query }: URL, form: URLSearchParams): Answer {
    const route = `${method} ${pathname}`;
    if (route === "POST /v1/checkout/sessions") return this.#open(form);
    if (route === "POST /v1/refunds") return this.#refund(form);
    if (route === "GET /v1/checkout/sessions") return pageOf([...this.sessions.values()], query);
    if (route === "GET /v1/refunds") return pageOf(this.refunds, query);
    if (route === "GET /v1/disputes") return pageOf(this.disputes, query);
    if (route === "GET /v1/events") {
      const types = valuesOf(query, "types");
      const isWanted = ({ type, pending_webhooks, created }: StripeEvent): boolean =>
        (types.length === 0 || types.includes(type)) &&
        (query.get("delivery_success") !== "false" || pending_webhooks > 0) &&
        created >= Number(query.get("created[gte]"));
      return pageOf(this.events, query, isWanted);
    }
    const [, id = "", expire] = /^\/v1\/checkout\/sessions\/(\w+)(\/expire)?$/.exec(pathname) ?? [];
    const session = this.sessions.get(id);
    if (session === undefined) return refusal(404, "invalid_request_error", `No such resource: ${pathname}`);
    if (expire === undefined) return { status: 200, body: session };
    if (session.status !== "open") {
      return invalid("Only Checkout Sessions with a status in [open] can expire.");
    }
    Object.assign(session, { status: "expired", url: null });
    return { status: 200, body: this.#announce(SESSION_EVENTS.expired, session) };
  }

  #open(form: URLSearchParams): Answer {
    const item = "line_items[0][price_data]";
    const amount = Number(form.get(`${item}[unit_amount]`)) * Number(form.get("line_items[0][quantity]"));
    if (!/^[a-z]{3}$/.test(form.get(`${item}[currency]`) ?? "") || !(amount >= 50)) {
      return invalid("The total amount due must add up to at least $0.50 usd.");
    }
    const id = this.idFor("cs_test");
    const session: Session = {
      id,
      object: "checkout.session",
      created: nowS(),
      status: "open",
      payment_status: "unpaid",
      payment_intent: null,
      amount_total: amount,
      currency: form.get(`${item}[currency]`)!,
      customer_email: form.get("customer_email"),
      excluded_payment_method_types: valuesOf(form, "excluded_payment_method_types"),
      metadata: metadataOf(form),
      success_url: form.get("success_url")!,
      cancel_url: form.get("cancel_url")!,
      url: `https://checkout.stripe.com/c/pay/${id}#fid`,
    };
    this.sessions.set(id, session);
    return { status: 200, body: session };
  }

  #refund(form: URLSearchParams): Answer {
    const payment_intent = form.get("payment_intent")!;
    const charge = this.#chargeOf(payment_intent);
    if (charge === undefined) {
      return invalid(`No such payment_intent: '${payment_intent}'`, "resource_missing");
    }
    if (charge.isDisputed === true) return invalid("This charge has been charged back.", "charge_disputed");
    const amount = Number(form.get("amount"));
    const left = charge.amount_total - this.refundedOf(payment_intent);
    if (left === 0) return invalid("Charge has already been refunded.", "charge_already_refunded");
    if (amount > left) return invalid("Refund amount is greater than unrefunded amount.");
    const [id, status, metadata] = [this.idFor("re"), this.refundStatus, metadataOf(form)];
    const refund: Refund = {
      id,
      object: "refund",
      payment_intent,
      amount,
      created: nowS(),
      status,
      metadata,
    };
    this.onRefund(refund);
    return { status: 200, body: this.#book(refund) };
  }

  #book(refund: Refund): Refund {
    this.refunds.push(refund);
    return this.#announce("refund.created", refund);
  }

  #chargeOf(reference: string): Session | undefined {
    return [...this.sessions.values()].find(({ payment_intent }) => payment_intent === reference);
  }

  #announce<Subject extends object>(type: Stripe.Event.Type, subject: Subject): Subject {
    const [id, created] = [this.idFor("evt"), nowS()];
    const data = { object: { ...subject } };
    const event: StripeEvent = {
      id,
      object: "event",
      type,
      created,
      data,
      pending_webhooks: Number(this.hasEndpoint),
    };
    this.events.push(event);
    if (this.hasEndpoint) {
      this.onEvent(event);
    }
    return subject;
  }
}

/** Answers with one page of a list, the newest first. */
function pageOf<Entry extends { readonly id: string }>(
  all: readonly Entry[],
  query: URLSearchParams,
  isWanted = (entry: Entry): boolean =>
    ["payment_intent", "status"].every((field) =>
      [null, entry[field as keyof Entry]].includes(query.get(field) as never),
    ),
): Answer {
  const newest = all.toReversed();
  const rest = newest
    .slice(newest.findIndex(({ id }) => id === query.get("starting_after")) + 1)
    .filter(isWanted);
  const limit = Number(query.get("limit") ?? 10);
  return { status: 200, body: { object: "list", data: rest.slice(0, limit), has_more: rest.length > limit } };
}

const nowS = (): number => Math.floor(Date.now() / 1_000);

const valuesOf = (fields: URLSearchParams, list: string): string[] =>
  [...fields].flatMap(([name, value]) => (name.startsWith(`${list}[`) ? value : []));

const metadataOf = (form: URLSearchParams): Record<string, string> =>
  Object.fromEntries(
    [...form].flatMap(([name, value]) => {
      const [, key] = /^metadata\[(.+)\]$/.exec(name) ?? [];
      return key === undefined ? [] : [[key, value]];
    }),
  );

export const refusal = (status: number, type: string, message: string, code?: string): Answer => ({
  status,
  body: { error: { type, message, code } },
});
const invalid = (message: string, code?: string): Answer =>
  refusal(400, "invalid_request_error", message, code);
