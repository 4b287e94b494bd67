import { objectOf, valueOf } from "@lockstep/gateway/documentation/route-replies";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/gateway/http-server"; // request.principal
import type { HostedPayments } from "./payment-provider.ts";

const pageSchema = {
  tags: ["ticketing"],
  summary: "The page of the payment service on which the customer pays a requested payment.",
  querystring: {
    type: "object",
    properties: { paymentId: { type: "string", description: "the payment" } },
    required: ["paymentId"],
  },
  reply: objectOf(
    { paymentId: valueOf("string", "the payment") },
    { url: valueOf("string", "address of the page; absent unless the payment is open") },
  ),
};

/** Route for shops of their own, which send their customers to the payment service. */
export function paymentRoutes(provider: HostedPayments): GatewayPlugin {
  return async (app) => {
    const options = { schema: pageSchema, config: { access: "caller" } } as const;
    app.get<{ Querystring: { paymentId: string } }>(
      "/v1/ticketing/payment-page",
      options,
      async ({ principal, query: { paymentId } }) => {
        // Refuses payments of others.
        const { body } = await app.cluster.query(principal, "ticketing.payment", { paymentId });
        const isOpen = (body as { readonly status?: string }).status === "requested";
        return { paymentId, url: isOpen ? await provider.pageOf(paymentId) : undefined };
      },
    );
  };
}
