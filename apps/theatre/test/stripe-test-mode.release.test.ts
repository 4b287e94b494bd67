import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test, vi } from "vitest";
import { signedBy, startPublicNode } from "../../framework/host/test/public-node.ts";
import { application } from "../application.ts";
import { LockstepClient } from "../client/index.ts";
import type {} from "../payments/payment-options.ts"; // NodeOptions.payments
import { connectStripe } from "../payments/stripe/connect-stripe.ts";
import { readDispute } from "../payments/stripe/dispute-outcome.ts";
import { MissedEvents } from "../payments/stripe/missed-events.ts";

const key = process.env["STRIPE_TEST_KEY"] ?? "";
const POLLING = { timeout: 120_000, interval: 3_000 };

// Stripe has no API that pays on a Checkout page, so the charge is a PaymentIntent of its own.
test.skipIf(key === "")(
  "Stripe's test mode opens and closes a page, refunds, and lists a lost dispute",
  async () => {
    expect(/^[sr]k_test_/.test(key), "STRIPE_TEST_KEY must be a key of the test mode").toBe(true);
    const paymentsKeyFile = join(makeDirectory(), "key");
    writeFileSync(paymentsKeyFile, key);
    const secrets = { paymentsKeyFile, paymentsWebhookFile: undefined };
    const { stripe } = connectStripe({ name: "stripe" }, secrets);
    const { node, operator } = await startPublicNode(application, { payments: "stripe", ...secrets });
    const client = new LockstepClient({ urls: node.url, ...operator });
    onTestFinished(async () => {
      client.close();
      await node.stop();
    });

    const party = { showId: 1, accountId: 1, seatCount: 1, attributesAllowed: [], together: "row" } as const;
    async function requestPayment(): Promise<{ holdId: string; paymentId: string; amount: number }> {
      const { holdId } = await client.command("ticketing.hold-best-available", party);
      return client.command("ticketing.request-payment", { holdId });
    }
    const charge = (amount: number, payment_method: string) =>
      stripe.paymentIntents.create(
        {
          amount,
          currency: "usd",
          payment_method,
          confirm: true,
          automatic_payment_methods: { enabled: true, allow_redirects: "never" },
        },
        { idempotencyKey: randomUUID() },
      );

    const abandoned = await requestPayment();
    const url = `/v1/ticketing/payment-page?paymentId=${abandoned.paymentId}`;
    const page = await node.gateway.app.inject({ url, headers: signedBy(operator, "GET", url) });
    expect(page.json<{ url: string }>().url).toMatch(/^https:\/\/checkout\.stripe\.com\//);
    await client.command("ticketing.release-hold", { holdId: abandoned.holdId });
    const payment = (paymentId: string) => client.query("ticketing.payment", { paymentId });
    await vi.waitFor(async () => expect((await payment(abandoned.paymentId)).status).toBe("failed"), POLLING);

    const { paymentId, amount } = await requestPayment();
    const { id: reference } = await charge(amount, "pm_card_visa");
    await client.command("ticketing.report-payment", { paymentId, outcome: "captured", reference, amount });
    await client.command("ticketing.return-tickets", {
      tickets: [{ ticketId: (await payment(paymentId)).firstTicketId! }],
    });
    const refunds = async () => (await stripe.refunds.list({ payment_intent: reference })).data;
    await vi.waitFor(async () => expect(await refunds()).toMatchObject([{ amount }]), POLLING);

    const disputed = await charge(amount, "pm_card_createDispute");
    await vi.waitFor(async () => {
      const { data } = await stripe.disputes.list({ payment_intent: disputed.id });
      await stripe.disputes.close(data[0]!.id);
    }, POLLING);
    const readings: unknown[] = [];
    const events = new MissedEvents(
      () => stripe,
      async ({ data: { object } }) => {
        if (object.object === "dispute" && object.payment_intent === disputed.id) {
          readings.push(readDispute(object));
        }
      },
    );
    await vi.waitFor(async () => {
      await events.catchUp(new AbortController().signal);
      expect(readings).toContainEqual({ status: "chargedBack", amount });
    }, POLLING);
  },
);
