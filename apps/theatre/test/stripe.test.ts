import { writeFileSync } from "node:fs";
import type {} from "../payments/payment-options.ts"; // NodeOptions.payments
import { join } from "node:path";
import { LockstepClient } from "../client/index.ts";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { Stripe } from "stripe";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { reportOutcomes, runPayments } from "../payments/payment-runner.ts";
import { StripeProvider } from "../payments/stripe/stripe-provider.ts";
import { type ApiKey, signedBy, startPublicNode } from "../../framework/host/test/public-node.ts";
import { SiteVisitor } from "./site-visitor.ts";
import { STRIPE_KEY, TestStripeServer } from "../testing/providers/stripe-server.ts";
import { application } from "../application.ts";

const accountId = 1;
const [OLD_SECRET, NEW_SECRET] = ["whsec_old", "whsec_new"];
/** Time for a node to start, with its demo, on a busy machine. */
const START_MS_MAX = 300_000;
const POLLING = { timeout: 60_000, interval: 20 };

let stripe: TestStripeServer;
let node: ApplicationNode;
let operator: ApiKey;
let client: LockstepClient;
beforeAll(async () => {
  stripe = await TestStripeServer.start();
  const secrets = makeDirectory();
  writeFileSync(join(secrets, "key"), `${STRIPE_KEY}\n`);
  writeFileSync(join(secrets, "webhook"), `${OLD_SECRET}\n${NEW_SECRET}\n`);
  ({ node, operator } = await startPublicNode(application, {
    payments: `stripe@${stripe.url}`,
    paymentsKeyFile: join(secrets, "key"),
    paymentsWebhookFile: join(secrets, "webhook"),
  }));
  client = new LockstepClient({ urls: node.url, ...operator });
}, START_MS_MAX);
afterAll(async () => {
  client.close();
  await node.stop();
  stripe.close();
});

/** Holds a seat and asks for its payment. */
async function order(buyerId = accountId): Promise<{
  readonly holdId: string;
  readonly paymentId: string;
  readonly amount: number;
}> {
  const wish = {
    showId: 1,
    accountId: buyerId,
    seatCount: 1,
    attributesAllowed: [],
    together: "row",
  } as const;
  const { holdId } = await client.command("ticketing.hold-best-available", wish);
  return client.command("ticketing.request-payment", { holdId });
}

async function pageOf(paymentId: string): Promise<string | undefined> {
  const url = `/v1/ticketing/payment-page?paymentId=${paymentId}`;
  const answer = await node.gateway.app.inject({ url, headers: signedBy(operator, "GET", url) });
  return answer.json<{ url?: string }>().url;
}

async function deliver(type: string, object: object, secret = NEW_SECRET, sentMs?: number): Promise<number> {
  const notice = stripe.noticeOf(type, object, secret, sentMs);
  return (await node.gateway.app.inject({ method: "POST", url: "/webhooks/stripe", ...notice })).statusCode;
}

const statusOf = async (paymentId: string): Promise<string> =>
  (await client.query("ticketing.payment", { paymentId })).status;

/** Chooses a seat on the site and goes on to the payment. @returns the address of the payment */
async function goToPayment(guest: SiteVisitor, mail: string): Promise<string> {
  await guest.submit("/shows/1/hold", { count: "1" });
  const [, total = ""] = /name="total" value="(\d+)"/.exec((await guest.open("/cart")).body) ?? [];
  return guest.submit("/cart/pay", { name: "Ann Lee", mail, total });
}

test("a guest pays on Stripe's page and comes back to the tickets", async () => {
  const guest = new SiteVisitor(node);
  const paying = await goToPayment(guest, "ann@example.org");
  const paymentId = paying.replace("/payments/", "");
  const { body } = await guest.open(paying);
  const session = stripe.sessionOf(paymentId);
  expect(body).toContain(`content="0; url=${session.url}"`);
  expect(session).toMatchObject({
    amount_total: (await client.query("ticketing.payment", { paymentId })).amount,
    currency: "usd",
    excluded_payment_method_types: expect.arrayContaining(["sepa_debit"]) as unknown,
    customer_email: "ann@example.org",
    success_url: `https://tickets.theatre.example${paying}?paid`,
  });
  expect(await deliver("checkout.session.completed", stripe.pay(paymentId))).toBe(200);
  expect((await guest.open(`${paying}?paid`)).headers.location).toBe("/tickets?said=thanks");
});

test("a guest who leaves Stripe's page can go on there, or take the seats back to the cart", async () => {
  const guest = new SiteVisitor(node);
  const paying = await goToPayment(guest, "ben@example.org");
  const { body } = await guest.open(`${paying}?back`);
  const session = stripe.sessionOf(paying.replace("/payments/", ""));
  expect(body).not.toContain('http-equiv="refresh"');
  expect(body).toContain(`href="${session.url}"`);
  expect(await guest.submit(`${paying}/give-up`)).toBe("/cart");
  expect(session.status).toBe("expired");
  expect((await guest.open("/cart")).body).toContain('action="/cart/pay"');
});

test("a guest waits for Stripe's page while Stripe does not answer", async () => {
  const guest = new SiteVisitor(node);
  const paying = await goToPayment(guest, "cy@example.org");
  stripe.isDown = true;
  expect((await guest.open(paying)).body).toContain('http-equiv="refresh" content="2"');
  stripe.isDown = false;
  expect((await guest.open(paying)).body).toContain('content="0; url=https://checkout.stripe.com/');
});

/** Makes the object of a notice about a page that is still open at Stripe, where the node would find a payment by itself. */
const asIfPaid = (paymentId: string) => ({
  ...stripe.sessionOf(paymentId),
  status: "complete",
  payment_status: "paid",
  payment_intent: `pi_of_${paymentId}`,
});

test("notices count with the old and the new secret, and not unsigned, changed or minutes late", async () => {
  const { paymentId } = await order();
  await pageOf(paymentId);
  const session = asIfPaid(paymentId);
  expect(await deliver("checkout.session.completed", session, "whsec_other")).toBe(401);
  expect(await deliver("checkout.session.completed", session, NEW_SECRET, Date.now() - 600_000)).toBe(401);
  expect(await statusOf(paymentId)).toBe("requested");
  expect(await deliver("checkout.session.completed", session, OLD_SECRET)).toBe(200);
  expect(await deliver("checkout.session.completed", session)).toBe(200); // Stripe repeats notices.
  expect(await statusOf(paymentId)).toBe("bought");
  expect(stripe.refunds.filter((refund) => refund.payment_intent === session.payment_intent)).toEqual([]);
});

test("a notice about another cluster's payment changes nothing", async () => {
  const { paymentId } = await order();
  await pageOf(paymentId);
  const foreign = { ...asIfPaid(paymentId), metadata: { lockstep: "other", payment: paymentId } };
  expect(await deliver("checkout.session.completed", foreign)).toBe(200);
  expect(await statusOf(paymentId)).toBe("requested");
});

test("money that arrives for released seats goes back once", async () => {
  const { paymentId, holdId, amount } = await order();
  await pageOf(paymentId);
  await client.command("ticketing.release-hold", { holdId });
  const { payment_intent } = stripe.pay(paymentId);
  await deliver("checkout.session.completed", stripe.sessionOf(paymentId));
  expect(await statusOf(paymentId)).toBe("refunded");
  const refunded = (): number[] =>
    stripe.refunds.filter((each) => each.payment_intent === payment_intent).map((each) => each.amount);
  await vi.waitFor(() => expect(refunded()).toEqual([amount]), POLLING);
  const due = async () => (await client.query("ticketing.due-payments", {})).refunds;
  await vi.waitFor(async () => expect(await due()).toEqual([]), POLLING);
});

/** Continues the work of the node's own provider, as the next leader does. */
function takeOver(lookMs = 200): StripeProvider {
  const { port, hostname } = new URL(stripe.url);
  const [session] = stripe.sessions.values();
  return new StripeProvider({
    stripe: new Stripe(STRIPE_KEY, { host: hostname, port, protocol: "http" }),
    webhookSecrets: [],
    cluster: session!.metadata["lockstep"]!,
    office: client,
    returnUrlOf: (paymentId) => `https://tickets.theatre.example/payments/${paymentId}`,
    log: { warn: () => undefined, error: () => undefined },
    lookMs,
  });
}

/** Reads Stripe's events as a new leader does. */
async function catchUp(next = takeOver()): Promise<void> {
  const ending = new AbortController();
  reportOutcomes(client, next, {
    signal: ending.signal,
    isActive: () => true,
    onError: console.error,
    warn() {},
  });
  await next.catchUp(ending);
}

test("the next leader finds the same page, and learns of a payment whose notice was lost", async () => {
  const { paymentId } = await order();
  const url = await pageOf(paymentId);
  const next = takeOver();
  expect(await next.pageOf(paymentId)).toBe(url);
  stripe.pay(paymentId);
  const stop = runPayments(client, next);
  await vi.waitFor(async () => expect(await statusOf(paymentId)).toBe("bought"), POLLING);
  stop();
});

test("the page closes when the seats are free again", async () => {
  const { paymentId, holdId } = await order();
  await pageOf(paymentId);
  await client.command("ticketing.release-hold", { holdId });
  const stop = runPayments(client, takeOver());
  await vi.waitFor(async () => expect(await statusOf(paymentId)).toBe("failed"), POLLING);
  stop();
  expect(stripe.sessionOf(paymentId).status).toBe("expired");
});

test("the last check closes the page of a payment that has failed in another way", async () => {
  const { paymentId } = await order();
  await pageOf(paymentId);
  await client.command("ticketing.report-payment", { paymentId, outcome: "failed", reference: "" });
  await takeOver().check(paymentId);
  expect(stripe.sessionOf(paymentId).status).toBe("expired");
});

test("the checks find a lost payment among many open checkouts with a few requests", async () => {
  const orders = [];
  for (let nth = 0; nth < 8; nth++) {
    const buyer = await client.command("accounts.open-account", { ownerPrincipalId: 1_000 + nth });
    orders.push(await order(buyer.accountId));
  }
  for (const { paymentId } of orders) await pageOf(paymentId);
  const { paymentId } = orders[3]!;
  stripe.pay(paymentId);
  const next = takeOver(60_000);
  next.onOutcome(async (outcome) => void (await client.command("ticketing.report-payment", outcome)));
  const before = stripe.requestCount;
  await Promise.all(orders.map((each) => next.check(each.paymentId)));
  expect(stripe.requestCount - before).toBeLessThan(orders.length);
  expect(await statusOf(paymentId)).toBe("bought");
  for (const each of orders.toSpliced(3, 1)) await next.close(each.paymentId);
});

test("a refund is paid once, also when the next leader repeats it after days", async () => {
  const { paymentId } = await order();
  await pageOf(paymentId);
  const { payment_intent: reference } = stripe.pay(paymentId);
  const refund = { refundId: "900", paymentId, reference: reference!, amount: 100 };
  expect(await takeOver().refund(refund)).toBe(true);
  stripe.forgetKeys();
  expect(await takeOver().refund(refund)).toBe(true);
  expect(stripe.refunds.filter((each) => each.payment_intent === reference)).toHaveLength(1);
});

test("a refund that the guest's bank sends back is owed again, and the office pays it", async () => {
  const { paymentId, amount } = await order();
  await pageOf(paymentId);
  const { payment_intent } = stripe.pay(paymentId);
  await deliver("checkout.session.completed", stripe.sessionOf(paymentId));
  const { firstTicketId } = await client.query("ticketing.payment", { paymentId });
  await client.command("ticketing.return-tickets", { tickets: [{ ticketId: firstTicketId! }] });
  const paid = await vi.waitFor(() => {
    const refund = stripe.refunds.find((each) => each.payment_intent === payment_intent);
    expect(refund).toBeDefined();
    return refund!;
  }, POLLING);
  const owed = async () =>
    (await client.query("ticketing.owed-money", {})).refunds.filter(
      (refund) => refund.accountId === accountId,
    );
  await vi.waitFor(async () => expect(await owed()).toEqual([]), POLLING);
  expect(await deliver("refund.failed", { ...paid, status: "failed" })).toBe(200);
  expect(await owed()).toMatchObject([{ amount, isRefused: true }]);
  await client.command("ticketing.pay-refund", { refundId: (await owed())[0]!.refundId });
  expect(await deliver("refund.failed", { ...paid, status: "failed" })).toBe(200);
  expect(await owed()).toEqual([]);
});

/** Buys a ticket by card. */
async function buy() {
  const buyer = await client.command("accounts.open-account", {
    ownerPrincipalId: 2_000 + stripe.sessions.size,
  });
  const { paymentId, amount } = await order(buyer.accountId);
  await pageOf(paymentId);
  const session = stripe.pay(paymentId);
  await deliver("checkout.session.completed", session);
  const { firstTicketId } = await client.query("ticketing.payment", { paymentId });
  const giveBack = () =>
    client.command("ticketing.return-tickets", { tickets: [{ ticketId: firstTicketId! }] });
  return {
    buyerId: buyer.accountId,
    paymentId,
    amount,
    session,
    payment_intent: session.payment_intent!,
    giveBack,
  };
}

const owedMoney = () => client.query("ticketing.owed-money", {});

test("a disputed charge is refunded neither by Stripe nor in cash, until the venue has won", async () => {
  const { session, amount, payment_intent, giveBack } = await buy();
  const dispute = { id: "dp_1", object: "dispute", amount, payment_intent };
  session.isDisputed = true;
  await deliver("charge.dispute.created", { ...dispute, status: "needs_response" });
  await giveBack();
  const waiting = [{ isUnknown: false, isDisputed: true, isRefused: false }];
  await vi.waitFor(async () => expect((await owedMoney()).refunds).toMatchObject(waiting), POLLING);
  session.isDisputed = false;
  await deliver("charge.dispute.closed", { ...dispute, status: "won" });
  await vi.waitFor(async () => expect((await owedMoney()).refunds).toEqual([]), POLLING);
  expect(stripe.refunds.filter((each) => each.payment_intent === payment_intent)).toMatchObject([{ amount }]);
});

test.each([true, false])(
  "a refund that a dispute has refused is paid once after it (replays marked: %s)",
  async (isMarked) => {
    const { paymentId, session, payment_intent: reference } = await buy();
    const refund = { refundId: `91${Number(isMarked)}`, paymentId, reference, amount: 100 };
    const first = takeOver();
    stripe.marksReplays = isMarked;
    session.isDisputed = true;
    for (const _attempt of [1, 2]) {
      await expect(first.refund(refund)).rejects.toThrow("the charge is disputed");
    }
    session.isDisputed = false;
    for (const provider of [isMarked ? takeOver() : first, takeOver()]) {
      expect(await provider.refund(refund)).toBe(true);
    }
    stripe.marksReplays = true;
    expect(stripe.refunds.filter((each) => each.payment_intent === reference)).toHaveLength(1);
  },
);

test("a leader finds the paid page after the hold has ended and Stripe has forgotten the key", async () => {
  const { paymentId, holdId } = await order();
  await pageOf(paymentId);
  await client.command("ticketing.release-hold", { holdId });
  const session = stripe.pay(paymentId);
  stripe.forgetKeys();
  expect(await takeOver().pageOf(paymentId)).toBeUndefined();
  expect(stripe.sessionOf(paymentId)).toBe(session);
});

test("each automatic refund is logged once, with its cause", async () => {
  const warn = vi.spyOn(node.gateway.app.log, "warn");
  const { paymentId, session } = await buy();
  const other = { ...session, id: "cs_second", payment_intent: "pi_second" };
  const lost = {
    ...session,
    id: "cs_lost",
    payment_intent: "pi_lost",
    metadata: { ...session.metadata, payment: "99999" },
  };
  for (const each of [other, lost]) {
    stripe.sessions.set(each.id, each);
    expect(await deliver("checkout.session.completed", each)).toBe(200);
  }
  await deliver("checkout.session.completed", session);
  expect(warn.mock.calls.flat().filter((line) => /^charge pi_[a-z]/.test(String(line)))).toEqual([
    `charge pi_second of payment ${paymentId} is refunded, because another charge has settled the payment`,
    expect.stringMatching(/^charge pi_lost of payment 99999 is refunded, because .* a restore has lost it/),
  ]);
  warn.mockRestore();
});

test("a refund in Stripe's dashboard is recorded, and the ticket's refund is less by it", async () => {
  const { paymentId, amount, payment_intent, giveBack } = await buy();
  const outside = {
    id: "re_outside",
    object: "refund",
    payment_intent,
    amount: 100,
    created: 0,
    status: "succeeded",
    metadata: {},
  } as const;
  stripe.refunds.push(outside);
  expect(await deliver("refund.created", outside)).toBe(200);
  expect((await owedMoney()).reversals).toMatchObject([{ paymentId, status: "refunded", openAmount: 100 }]);
  await giveBack();
  const amounts = () =>
    stripe.refunds.filter((each) => each.payment_intent === payment_intent).map((each) => each.amount);
  await vi.waitFor(() => expect(amounts()).toEqual([100, amount - 100]), POLLING);
});

test("a refund that waits for the guest's bank account counts neither as paid nor as refused", async () => {
  const { paymentId, payment_intent: reference } = await buy();
  stripe.refundStatus = "requires_action";
  const refunding = takeOver().refund({ refundId: "901", paymentId, reference, amount: 100 });
  await expect(refunding).rejects.toThrow("the refund is requires_action");
  stripe.refundStatus = "succeeded";
});

const amountsOf = (reference: string): number[] =>
  stripe.refunds.filter((each) => each.payment_intent === reference).map((each) => each.amount);

test("a refund in the dashboard whose notice is lost is not paid again", async () => {
  const { amount, payment_intent, giveBack } = await buy();
  stripe.refundInDashboard(payment_intent, 100);
  await giveBack();
  await vi.waitFor(() => expect(amountsOf(payment_intent)).toEqual([100, amount - 100]), POLLING);
});

test("an inquiry does not hold back the refund that ends it", async () => {
  const { amount, payment_intent, giveBack } = await buy();
  await deliver("charge.dispute.created", stripe.dispute(payment_intent, "warning_needs_response"));
  await giveBack();
  await vi.waitFor(() => expect(amountsOf(payment_intent)).toEqual([amount]), POLLING);
});

test("a dispute whose notices are all lost makes the refund wait, and its end is fetched", async () => {
  const { amount, payment_intent, giveBack } = await buy();
  const dispute = stripe.dispute(payment_intent, "needs_response");
  await giveBack();
  const waiting = [{ isUnknown: false, isDisputed: true, isRefused: false }];
  await vi.waitFor(async () => expect((await owedMoney()).refunds).toMatchObject(waiting), POLLING);
  stripe.decide(dispute, "won");
  await catchUp();
  await vi.waitFor(() => expect(amountsOf(payment_intent)).toEqual([amount]), POLLING);
});

// @before ticketing 9
test("before version 5, a refund that finds one from the dashboard is left to the office", async () => {
  const { paymentId, amount, payment_intent: reference } = await buy();
  stripe.refundInDashboard(reference, 100);
  const inactive = Object.assign(new Error("not active"), { code: "UNSUPPORTED" });
  const command = client.command.bind(client);
  const spy = vi.spyOn(client, "command");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation((path, ...rest) =>
    path === "ticketing.begin-refund" ? Promise.reject(inactive) : command(path, ...rest),
  );
  expect(await takeOver().refund({ refundId: "902", paymentId, reference, amount })).toBe(false);
  expect(amountsOf(reference)).toEqual([100]);
});

const reversalsOf = async (paymentId: string) =>
  (await owedMoney()).reversals.filter((each) => each.paymentId === paymentId && each.status !== "void");

function withoutEndpoint(): void {
  stripe.hasEndpoint = false;
  onTestFinished(() => void (stripe.hasEndpoint = true));
}

test("without an endpoint, a leader finds a failed refund, a chargeback and a dashboard refund, and the next one adds nothing", async () => {
  const [returned, disputed, refunded] = [await buy(), await buy(), await buy()];
  await returned.giveBack();
  const owed = async () => (await owedMoney()).refunds.filter((each) => each.accountId === returned.buyerId);
  await vi.waitFor(async () => expect(await owed()).toEqual([]), POLLING);
  withoutEndpoint();
  stripe.settle(
    stripe.refunds.find((each) => each.payment_intent === returned.payment_intent)!,
    "failed",
  );
  stripe.decide(stripe.dispute(disputed.payment_intent, "needs_response"), "lost");
  stripe.refundInDashboard(refunded.payment_intent, 100);
  for (const _leader of [1, 2]) {
    await catchUp();
    expect(await owed()).toMatchObject([{ amount: returned.amount, isRefused: true }]);
    expect(await reversalsOf(disputed.paymentId)).toMatchObject([
      { status: "chargedBack", openAmount: disputed.amount },
    ]);
    expect(await reversalsOf(refunded.paymentId)).toMatchObject([{ status: "refunded", openAmount: 100 }]);
  }
});

test("the listed charge of an unknown payment is refunded only while its event is undelivered", async () => {
  const { session } = await buy();
  const leader = takeOver();
  await catchUp(leader);
  const payLost = (payment: string): string => {
    const page = {
      ...session,
      id: `cs_${payment}`,
      status: "open" as const,
      metadata: { ...session.metadata, payment },
    };
    stripe.sessions.set(page.id, page);
    return stripe.pay(page).payment_intent!;
  };
  const undelivered = payLost("88881");
  withoutEndpoint();
  const other = payLost("88882");
  await catchUp(leader);
  expect([amountsOf(undelivered), amountsOf(other)]).toEqual([[session.amount_total], []]);
});

test("a dispute that was prevented by a refund leaves nothing to pay, and one that was blocked leaves all", async () => {
  const [resolved, blocked] = [await buy(), await buy()];
  await deliver(
    "charge.dispute.created",
    stripe.dispute(resolved.payment_intent, "prevented", resolved.amount),
  );
  await deliver("charge.dispute.created", stripe.dispute(blocked.payment_intent, "prevented"));
  await resolved.giveBack();
  await blocked.giveBack();
  await vi.waitFor(() => expect(amountsOf(blocked.payment_intent)).toEqual([blocked.amount]), POLLING);
  expect((await owedMoney()).refunds.filter((each) => each.accountId === resolved.buyerId)).toEqual([]);
  expect(amountsOf(resolved.payment_intent)).toEqual([]);
});

test.each(["in order", "backwards"])(
  "a chargeback counts with what is still withdrawn, when its events come %s",
  async (order) => {
    const { paymentId, amount, payment_intent } = await buy();
    const dispute = stripe.dispute(payment_intent, "lost");
    const states = [{ ...dispute }];
    stripe.decide(dispute, "lost", amount - 100);
    states.push({ ...dispute });
    for (const state of order === "in order" ? states : states.toReversed()) {
      await deliver("charge.dispute.closed", state);
    }
    expect(await reversalsOf(paymentId)).toMatchObject([{ status: "chargedBack", openAmount: amount - 100 }]);
    stripe.decide(dispute, "won");
    await deliver("charge.dispute.closed", dispute);
    expect(await reversalsOf(paymentId)).toEqual([]);
  },
);

test("a dispute with an unknown status makes the refund wait until staff report its end", async () => {
  const { buyerId, paymentId, amount, payment_intent: reference, giveBack } = await buy();
  const dispute = { id: "dp_new", object: "dispute", amount, payment_intent: reference, status: "settled" };
  await deliver("charge.dispute.closed", dispute);
  await giveBack();
  const owed = (await owedMoney()).refunds.filter((each) => each.accountId === buyerId);
  expect(owed).toMatchObject([{ isDisputed: true, isRefused: false }]);
  const report = { paymentId, reference, reversalId: dispute.id, status: "void", amount } as const;
  await client.command("ticketing.report-reversal", report);
  await vi.waitFor(() => expect(amountsOf(reference)).toEqual([amount]), POLLING);
});
