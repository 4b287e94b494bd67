import type { Random } from "@lockstep/test-kit/drawing/random";
import type { SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import type { Dispute, Session } from "../providers/stripe-account.ts";
import type { TestStripeServer } from "../providers/stripe-server.ts";

export const PRICE = 3_000;
const SEATS = 2;

/** What all guests of a run share. */
export interface Venue {
  readonly cluster: SystemCluster;
  readonly stripe: TestStripeServer;
  /** Shows whose cancellation has been sent. */
  readonly cancelledIds: Set<number>;
}

/** One purchase by card, and what the guest, the guest's bank and the venue's staff do about it afterwards. */
export class Guest {
  accountId = 0;
  /** Money that a clerk has handed over. */
  cash = 0;
  #paymentId: string | undefined;
  readonly #random: Random;

  constructor(
    private readonly venue: Venue,
    readonly number: number,
    readonly mail: string,
    private readonly showId: number,
  ) {
    this.#random = venue.cluster.world.newRandom();
  }

  async visit(): Promise<void> {
    const [random, { cluster, stripe, cancelledIds }] = [this.#random, this.venue];
    const charge = await this.#pay();
    if (charge === undefined) return;
    const { world } = cluster;
    const reference = charge.payment_intent!;
    await world.within(20_000, async () => (await this.#payment()).status !== "requested");
    await world.sleep(random.exponential(1_000));

    // The dashboard is used while no refund is under way: nothing could order it with one that Stripe is about to make.
    const isSettled = (await this.#payment()).status === "bought" && this.#charges.length === 1;
    const story = isSettled && !cancelledIds.has(this.showId) ? random.below(5) : -1;
    let dispute: Dispute | undefined;
    if (story === 0 || story === 1) {
      stripe.refundInDashboard(reference, random.pick([1_000, PRICE, SEATS * PRICE]));
    }
    if (story === 2) dispute = stripe.dispute(reference, "warning_needs_response");
    if (story === 3) dispute = stripe.dispute(reference, "needs_response");
    world.note(`guest ${this.number} has paid ${reference}; story ${story}`);

    for (const ticketId of await this.validTickets()) {
      await world.sleep(random.exponential(500));
      if (random.chance(0.5)) await this.#attempt("ticketing.return-tickets", { tickets: [{ ticketId }] });
    }
    if (dispute === undefined) return;
    await world.sleep(random.exponential(2_000));
    if (story === 2 && stripe.refundedOf(reference) === 0 && random.chance(0.3)) {
      stripe.decide(dispute, "needs_response");
      await world.sleep(random.exponential(2_000));
    }
    // An inquiry may stay open for months.
    if (dispute.status === "needs_response") stripe.decide(dispute, random.pick(["won", "lost"] as const));
  }

  async validTickets(): Promise<string[]> {
    const { status, firstTicketId } = this.#paymentId === undefined ? NO_PAYMENT : await this.#payment();
    if (status !== "bought") return [];
    const valid: string[] = [];
    for (let nth = 0; nth < SEATS; nth++) {
      const ticketId = String(Number(firstTicketId) + nth);
      const ticket = await this.venue.cluster.operator.query("ticketing.ticket", { ticketId });
      if (ticket.status === "valid") valid.push(ticketId);
    }
    return valid;
  }

  /** Compares the guest's tickets with Stripe's books and the cash. @returns what is wrong; undefined if they agree */
  async imbalance(): Promise<string | undefined> {
    const { refunds, disputes } = this.venue.stripe;
    const references = new Set(this.#charges.map(({ payment_intent }) => payment_intent));
    const own = refunds.filter(({ payment_intent }) => references.has(payment_intent));
    const good = own.filter(({ status }) => status !== "failed");
    const lost = disputes.filter(
      ({ payment_intent, status }) => references.has(payment_intent) && status === "lost",
    );
    const ticketCount = (await this.validTickets()).length;
    const paid = references.size * SEATS * PRICE;
    const owed = paid - ticketCount * PRICE;
    const unasked = sumOf(good.filter(({ metadata }) => metadata["refund"] === undefined));
    const back = sumOf(good) + sumOf(lost) + this.cash;
    // A lost dispute takes all that is left. A clerk may have paid a failed refund before anybody knew of it.
    const most =
      lost.length === 0 ? Math.max(owed, unasked) : paid + Math.min(this.cash, sumOf(own) - sumOf(good));
    if (owed >= 0 && back >= owed && back <= most) return undefined;
    const ways = `${sumOf(good) - unasked} by the office, ${unasked} in the dashboard, ${sumOf(lost)} by dispute, ${this.cash} in cash`;
    const open = disputes
      .filter(({ payment_intent }) => references.has(payment_intent))
      .map(({ status }) => `; dispute ${status}`);
    return `guest ${this.number} paid ${paid} for payment ${this.#paymentId}, has ${ticketCount} tickets, and got ${back} back (${ways}${open.join("")})`;
  }

  get #charges(): Session[] {
    return [...this.venue.stripe.sessions.values()].filter(
      ({ metadata, status }) => status === "complete" && metadata["payment"] === this.#paymentId,
    );
  }

  /** @returns undefined if the guest has not paid */
  async #pay(): Promise<Session | undefined> {
    const [random, { cluster, stripe }, { number, mail, showId }] = [this.#random, this.venue, this];
    const { operator, world } = cluster;
    const { accountId } = await operator.command("accounts.open-account", {
      ownerPrincipalId: cluster.newPrincipalId(),
    });
    this.accountId = accountId;
    await operator.command("ticketing.store-contact", { accountId, name: `Guest ${number}`, mail });
    const party = { showId, accountId, seatCount: SEATS, together: "row" };
    const held = await this.#attempt("ticketing.hold-best-available", party);
    this.#paymentId =
      held && (await this.#attempt("ticketing.request-payment", { holdId: held["holdId"] }))?.["paymentId"];
    if (this.#paymentId === undefined) return undefined;
    const tabs = new Set([await this.#openPage()]);
    if (random.chance(0.2)) {
      stripe.forgetKeys(Infinity); // So another node opens a second page, and the guest pays on both.
      tabs.add(await this.#openPage());
    }
    await world.sleep(random.exponential(700));
    if (random.chance(0.1)) await this.#attempt("ticketing.release-hold", { holdId: held!["holdId"] });
    const open = [...tabs].filter((page) => page?.status === "open") as Session[];
    if (random.chance(0.1)) return undefined;
    world.count("charges", open.length);
    return open.map((page) => stripe.pay(page))[0];
  }

  async #openPage(): Promise<Session | undefined> {
    const { cluster, stripe } = this.venue;
    const address = `${this.#random.pick(cluster.urls)}/v1/ticketing/payment-page?paymentId=${this.#paymentId}`;
    try {
      const answer = await cluster.fetch(address, 5_000);
      const { url } = (await answer.json()) as { url?: string };
      return [...stripe.sessions.values()].find((session) => session.url === url);
    } catch (error) {
      cluster.world.note(`guest ${this.number} gives up: ${(error as Error).message}`);
      return undefined;
    }
  }

  #payment(): Promise<{ status: string; firstTicketId?: string }> {
    return this.venue.cluster.operator.query("ticketing.payment", { paymentId: this.#paymentId });
  }

  /** Sends a command that the office may reject, such as for a show that was cancelled meanwhile. */
  async #attempt(path: string, fields: object): Promise<Record<string, string> | undefined> {
    const { operator, world } = this.venue.cluster;
    try {
      return await operator.command(path, fields);
    } catch (error) {
      const { status, code } = error as { status?: number; code?: string };
      if (status !== 422) throw error;
      world.note(`guest ${this.number}: ${path} is rejected with ${code}`);
      return undefined;
    }
  }
}

const NO_PAYMENT = { status: "", firstTicketId: undefined };

const sumOf = (entries: readonly { readonly amount: number }[]): number =>
  entries.reduce((sum, { amount }) => sum + amount, 0);
