import { Role } from "@lockstep/domain/contract/context";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { defineEffects, EffectFailed } from "@lockstep/host/ports/effect-functions";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { sharedPlugin } from "@lockstep/gateway/shared-plugin";
import type {} from "@lockstep/host/node/node-plugin"; // app.nodeOptions
import { pollPaymentsUntilVersion5 } from "../legacy/payment-polling.ts";
import { onLeader, pollRarely } from "../polling.ts";
import { parsePaymentService } from "./payment-service.ts";
import { officeFor } from "../site/office.ts";
import type { HostedPayments } from "./payment-provider.ts";
import { reportOutcomes } from "./payment-runner.ts";

declare module "fastify" {
  interface FastifyInstance {
    /** Payment service of the venue; undefined if the options name none. */
    payments: HostedPayments | undefined;
  }
}

const CLUSTER_CHARACTERS = 16;
/** Time between two reads of Stripe's events. That makes 4,320 in 30 days, of the 10,000 that Stripe allows an idle account. */
const CATCH_UP_MS = 600_000;

/** Connects the payment service that the options name. The leader takes payments; every node gets the service's notices. */
export const payments: GatewayPlugin = sharedPlugin(async (app) => {
  const { payments: service, publicUrl, site } = app.nodeOptions;
  if (service === undefined) {
    const unwatched = { run: async () => ({ isWatched: false }) };
    app.effects.provideDefault(
      defineEffects(ticketingContract, {
        CheckPayment: unwatched,
        // @before ticketing 5
        CheckPayments: unwatched,
      }),
    );
    return void app.decorate("payments", undefined);
  }
  const { connectStripe } = await import("./stripe/connect-stripe.ts");
  const { StripeProvider } = await import("./stripe/stripe-provider.ts");
  const { stripeWebhook } = await import("./stripe/stripe-webhook.ts");
  const { paymentRoutes } = await import("./payment-routes.ts");
  const office = officeFor(app.cluster, { principalId: 0, roles: Role.Operator });
  const secret = Buffer.from(app.secretFor("name at the payment service"));
  const paymentService = parsePaymentService(service);
  const provider = new StripeProvider({
    ...connectStripe(paymentService, app.nodeOptions),
    cluster: secret.toString("hex").slice(0, CLUSTER_CHARACTERS),
    office,
    returnUrlOf: (paymentId) => (site === undefined ? `${publicUrl}/` : `${publicUrl}/payments/${paymentId}`),
    log: app.log,
    isPaused: () => app.effects.isPaused,
  });
  app.decorate("payments", provider);
  const options = onLeader(app, "a payment or refund at Stripe has to wait");
  reportOutcomes(office, provider, { ...options, warn: (message) => app.log.warn(message) });
  // @before ticketing 5
  pollPaymentsUntilVersion5(app, office, provider, options);
  const catching = onLeader(app, "Stripe's events cannot be handled now");
  async function catchUp(): Promise<void> {
    await provider.catchUp(catching);
  }
  void pollRarely(catching, catchUp, paymentService.catchUpMs ?? CATCH_UP_MS);
  app.effects.provide(
    defineEffects(ticketingContract, {
      CheckPayment: {
        attemptsMax: Number.MAX_SAFE_INTEGER, // While it waited for an operator, the payment would not be checked.
        backoffMsMax: 15_000,
        timeoutMs: 180_000,
        async run({ paymentId }) {
          await provider.check(String(paymentId));
          return { isWatched: true };
        },
      },
      RefundCard: {
        concurrency: 4, // Stripe limits the requests per second.
        timeoutMs: 180_000, // The library repeats requests that get no answer.
        idempotencyKeyOf: ({ refundId }) => provider.keyOfRefund(String(refundId)),
        async run({ refundId, paymentId, ...rest }) {
          const refund = { ...rest, refundId: String(refundId), paymentId: String(paymentId) };
          if (!(await provider.refund(refund))) throw new EffectFailed("Stripe has refused the refund");
        },
      },
    }),
  );
  await app.register(stripeWebhook(provider));
  await app.register(paymentRoutes(provider));
}) as GatewayPlugin;
