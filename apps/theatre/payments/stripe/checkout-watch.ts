import { setTimeout as delay } from "node:timers/promises";
import type { Stripe } from "stripe";
import { type Office, unlessUnknown } from "../../site/office.ts";
import { inParallel, REQUESTS_MAX } from "../in-parallel.ts";
import { isClosed } from "./order.ts";

type Session = Stripe.Checkout.Session;

interface WatchOptions {
  readonly office: Office;
  /** Time between two rounds. */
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

interface Task {
  readonly paymentId: string;
  readonly run: () => Promise<void>;
}

const PAGE_SIZE = 100;

/**
 * Finds the payments whose webhooks are lost, and closes the pages whose seats are gone.
 *
 * Asking about each open checkout takes minutes at an on-sale. So a round lists the open sessions, a hundred per request, and
 * asks only about those that have left the list without a webhook.
 */
export class CheckoutWatch {
  readonly #options: WatchOptions;
  /** Sessions that were open, and whose end the log may lack, by id. */
  readonly #watched = new Map<string, Session>();
  /** Payments of which the last round knew no session. */
  #unopened = new Set<string>();
  /** Payments whose task is still running, possibly since an earlier round. */
  readonly #busy = new Set<string>();
  #nextMs = 0;

  constructor(options: WatchOptions) {
    this.#options = options;
  }

  /**
   * Runs a round, unless the last one is recent. A task that hangs or fails holds up no other, and a later round repeats it.
   *
   * @param dueIds open payments; the log lists only the oldest
   */
  async look(dueIds: readonly string[], onError: (error: unknown) => void): Promise<void> {
    const { lookMs, sessions, paymentOf } = this.#options;
    if (performance.now() < this.#nextMs) return;
    this.#nextMs = performance.now() + lookMs;
    const open = new Map<string, Session>();
    for await (const session of sessions().list({ status: "open", limit: PAGE_SIZE })) {
      if (session.status === "open" && paymentOf(session) !== undefined) open.set(session.id, session);
    }
    for (const [id, session] of open) this.#watched.set(id, session);
    const tasks = [
      ...(await this.#endings(open, dueIds)),
      // The oldest first: they are the late ones, and the round may not reach the last.
      ...[...open.values()]
        .toReversed()
        .map((session) => this.#taskOf(session, () => this.#closeIfLate(session))),
    ];
    const over = new AbortController();
    const working = inParallel(tasks, (task) => this.#run(task), { signal: over.signal, onError });
    await Promise.race([working, delay(lookMs, undefined, { ref: false })]);
    over.abort();
  }

  /** Plans the reports of the payments that the log has as open, and Stripe does not. */
  async #endings(open: ReadonlyMap<string, Session>, dueIds: readonly string[]): Promise<Task[]> {
    const { paymentOf, sessions } = this.#options;
    const left = [...this.#watched.values()].filter(({ id }) => !open.has(id));
    const isMissing = await Promise.all(left.map((session) => this.#lacksEnd(session)));
    for (const [nth, { id }] of left.entries()) if (!isMissing[nth]) this.#watched.delete(id);
    const ended = left.filter((_, nth) => isMissing[nth]);

    const known = new Set([...open.values(), ...left].map(paymentOf));
    const before = this.#unopened;
    this.#unopened = new Set(dueIds.filter((paymentId) => !known.has(paymentId)));
    const paid = await this.#latestPaid(ended.length + this.#unopened.size);
    const tasks = ended.map(({ id }) =>
      this.#taskOf(this.#watched.get(id)!, async () =>
        this.#report(paid.find((session) => session.id === id) ?? (await sessions().retrieve(id))),
      ),
    );
    for (const paymentId of this.#unopened) {
      const session = paid.find((each) => paymentOf(each) === paymentId);
      if (session !== undefined) tasks.push({ paymentId, run: () => this.#report(session) });
      else if (before.has(paymentId)) tasks.push({ paymentId, run: () => this.lookAt(paymentId) });
    }
    return tasks;
  }

  /** Asks about one payment. The idempotency key leads to its session, whichever node has opened it. */
  async lookAt(paymentId: string): Promise<void> {
    const opened = await this.#options.open(paymentId);
    if (opened === undefined) return;
    const session = await this.#options.sessions().retrieve(opened.id);
    await (session.status === "open" ? this.#closeIfLate(session) : this.#report(session));
  }

  /** Lists the newest completed sessions, for no longer than asking about `count` sessions would take. */
  async #latestPaid(count: number): Promise<Session[]> {
    if (count === 0) return [];
    const limit = Math.min(Math.ceil(count / REQUESTS_MAX) * PAGE_SIZE, 2_000);
    const listed = this.#options.sessions().list({ status: "complete", limit: PAGE_SIZE });
    return (await listed.autoPagingToArray({ limit })).filter(({ status }) => status === "complete");
  }

  /** False if the log has a charge for the session's payment, so that a webhook has done the work. */
  async #lacksEnd(session: Session): Promise<boolean> {
    const { office, paymentOf } = this.#options;
    const paymentId = paymentOf(session)!;
    // A payment with two pages may have two charges.
    if ([...this.#watched.values()].some((other) => other !== session && paymentOf(other) === paymentId)) {
      return true;
    }
    const payment = await unlessUnknown(office.query("ticketing.payment", { paymentId }));
    return payment?.status !== "bought" && payment?.status !== "refunded";
  }

  async #closeIfLate(session: Session): Promise<void> {
    const { office, paymentOf, expire } = this.#options;
    if (await isClosed(office, paymentOf(session)!)) await this.#report(await expire(session));
  }

  async #report(session: Session): Promise<void> {
    if (session.status === "open") return;
    const isDebit = session.status === "complete" && session.payment_status === "unpaid";
    if (!isDebit) await this.#options.tell(session); // The money of a debit arrives days later, and needs no report until then.
    this.#watched.delete(session.id);
  }

  #taskOf(session: Session, run: Task["run"]): Task {
    return { paymentId: this.#options.paymentOf(session)!, run };
  }

  async #run({ paymentId, run }: Task): Promise<void> {
    if (this.#busy.has(paymentId)) return;
    this.#busy.add(paymentId);
    await run().finally(() => this.#busy.delete(paymentId));
  }
}
