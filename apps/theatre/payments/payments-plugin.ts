import { Role } from "@lockstep/domain/contract/context";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { sharedPlugin } from "@lockstep/gateway/shared-plugin";
import type {} from "@lockstep/host/node-plugin"; // app.nodeOptions
import { parsePaymentService } from "./payment-service.ts";
import { officeFor } from "../site/office.ts";
import type { HostedPayments } from "./payment-provider.ts";
import { runPayments } from "./payment-runner.ts";

declare module "fastify" {
  interface FastifyInstance {
    /** Payment service of the venue; undefined if the options name none. */
    payments: HostedPayments | undefined;
  }
}

const CLUSTER_CHARACTERS = 16;

/** Connects the payment service that the options name. The leader takes payments; every node gets the service's notices. */
export const payments: GatewayPlugin = sharedPlugin(async (app) => {
  const { payments: service, publicUrl, site } = app.nodeOptions;
  if (service === undefined) return void app.decorate("payments", undefined);
  const { connectStripe } = await import("./stripe/connect-stripe.ts");
  const { StripeProvider } = await import("./stripe/stripe-provider.ts");
  const { stripeWebhook } = await import("./stripe/stripe-webhook.ts");
  const { paymentRoutes } = await import("./payment-routes.ts");
  const office = officeFor(app.cluster, { principalId: 0, roles: Role.Operator });
  const secret = Buffer.from(app.secretFor("name at the payment service"));
  const provider = new StripeProvider({
    ...connectStripe(parsePaymentService(service), app.nodeOptions),
    cluster: secret.toString("hex").slice(0, CLUSTER_CHARACTERS),
    office,
    returnUrlOf: (paymentId) => (site === undefined ? `${publicUrl}/` : `${publicUrl}/payments/${paymentId}`),
    log: app.log,
  });
  app.decorate("payments", provider);
  const stop = runPayments(office, provider, () => app.effects.mayAct);
  app.addHook("onClose", async () => stop());
  await app.register(stripeWebhook(provider));
  await app.register(paymentRoutes(provider));
}) as GatewayPlugin;
