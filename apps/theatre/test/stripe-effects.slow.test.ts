import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ForcedRecovery } from "@lockstep/cluster/maintenance/forced-recovery";
import { Role } from "@lockstep/domain/contract/context";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test, vi } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { type ApiKey, demoData, PUBLIC_URL, signedBy } from "../../framework/host/test/public-node.ts";
import { LockstepClient } from "../client/index.ts";
import { application } from "../application.ts";
import type {} from "../payments/payment-options.ts"; // NodeOptions.payments
import { SiteVisitor } from "./site-visitor.ts";
import { STRIPE_KEY, TestStripeServer } from "../testing/providers/stripe-server.ts";

const SECRET = "whsec_test";

/** Starts a public site with a stand-in for Stripe. */
function startSite(stripe: TestStripeServer, data: string, cluster: number): Promise<ApplicationNode> {
  const secrets = makeDirectory();
  writeFileSync(join(secrets, "key"), STRIPE_KEY);
  writeFileSync(join(secrets, "webhook"), SECRET);
  return startNodeInProcess(application, {
    data,
    cluster,
    publicUrl: PUBLIC_URL,
    site: makeDirectory(),
    payments: `stripe@${stripe.url}`,
    paymentsKeyFile: join(secrets, "key"),
    paymentsWebhookFile: join(secrets, "webhook"),
  });
}

/** Starts a site, and lets a guest go to the payment. */
async function paying(data: string, cluster = 1) {
  const stripe = await TestStripeServer.start();
  const node = await startSite(stripe, data, cluster);
  let stopping: Promise<unknown> | undefined;
  const stop = () => (stopping ??= node.stop());
  onTestFinished(async () => {
    await stop();
    stripe.close();
  });
  const guest = new SiteVisitor(node);
  await guest.submit("/shows/1/hold", { count: "1" });
  const [, total = ""] = /name="total" value="(\d+)"/.exec((await guest.open("/cart")).body) ?? [];
  const page = await guest.submit("/cart/pay", { name: "Ann Lee", mail: "ann@example.org", total });
  return { stripe, node, stop, guest, page, paymentId: page.replace("/payments/", "") };
}

async function get({ gateway }: ApplicationNode, key: ApiKey, url: string): Promise<unknown> {
  return (await gateway.app.inject({ url, headers: signedBy(key, "GET", url) })).json();
}

async function restore(data: string): Promise<{ copy: string; cluster: number }> {
  const copy = makeDirectory();
  cpSync(data, copy, { recursive: true, filter: (path) => path === data || path.endsWith(".secret") });
  const recovery = await ForcedRecovery.open(join(data, "node-1"));
  const cluster = await recovery.run(
    join(copy, "node-1"),
    () => 1,
    () => expect.unreachable(),
  );
  await recovery.close();
  return { copy, cluster };
}

test("the leader learns of a payment whose notice was lost", async () => {
  const { stripe, guest, page, paymentId } = await paying((await demoData(application)).data);
  await guest.open(page);
  stripe.pay(paymentId);
  const next = async () => (await guest.open(`${page}?paid`)).headers.location;
  await vi.waitFor(async () => expect(await next()).toBe("/tickets?said=thanks"), {
    timeout: 120_000,
    interval: 1_000,
  });
});

test("a paused restore does not call Stripe, and says why", async () => {
  const { data, operator } = await demoData(application);
  const { copy, cluster } = await restore(data);
  const { stripe, node, guest, page, paymentId } = await paying(copy, cluster);

  expect((await guest.open(page)).body).toContain("Card payments are paused");
  expect(await get(node, operator, `/v1/ticketing/payment-page?paymentId=${paymentId}`)).toMatchObject({
    code: "EFFECTS_PAUSED",
    detail: expect.stringContaining("lockstep effects resume") as unknown,
  });
  const dispute = { id: "dp_1", object: "dispute", amount: 100, payment_intent: "pi_1" };
  const notice = stripe.noticeOf("charge.dispute.created", dispute, SECRET);
  const answer = await node.gateway.app.inject({ method: "POST", url: "/webhooks/stripe", ...notice });
  expect(answer.statusCode).toBe(409); // Stripe repeats it.
  const waiting = { effects: [{ kind: "ticketing.CheckPayment" }] };
  const effects = () => get(node, operator, "/v1/cluster/effects");
  await vi.waitFor(async () => expect(await effects()).toMatchObject(waiting), {
    timeout: 120_000,
    interval: 500,
  });
  expect(stripe.requestCount).toBe(0);
});

test("a restored cluster finds a page that was paid in the lost time, and lists a refund with Stripe's key", async () => {
  const { data, operator } = await demoData(application);
  const { stripe, stop, guest, page, paymentId } = await paying(data);
  await guest.open(page);
  await stop();
  const { metadata } = stripe.pay(paymentId);
  stripe.forgetKeys();
  const { copy, cluster } = await restore(data);
  const node = await startSite(stripe, copy, cluster);
  const client = new LockstepClient({ urls: node.url, ...operator });
  const native = node.node.connect({ owner: { principalId: 0, roles: Role.Gateway } });
  onTestFinished(async () => {
    client.close();
    native.stop();
    await node.stop();
  });
  await native.ask({ ask: "resumeEffects" }, "leader");
  const payment = () => client.query("ticketing.payment", { paymentId });
  await vi.waitFor(async () => expect((await payment()).status).toBe("bought"), {
    timeout: 120_000,
    interval: 500,
  });
  expect(stripe.sessions.size).toBe(1);

  stripe.isDown = true;
  await client.command("ticketing.return-tickets", {
    tickets: [{ ticketId: (await payment()).firstTicketId! }],
  });
  const { refunds } = await client.query("ticketing.owed-money", {});
  expect(await get(node, operator, "/v1/cluster/effects?kind=RefundCard")).toMatchObject({
    effects: [{ idempotencyKey: `${metadata["lockstep"]} refund ${refunds[0]!.refundId}` }],
  });
});
