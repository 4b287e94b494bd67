// What a stolen session must not do, and the log cannot judge: it sees principals, but neither sessions nor keys.
import { CREATED_KEY } from "@lockstep/gateway/access/access-keys";
import { expiringSignatureKey, signatureKey } from "@lockstep/gateway/access/signed-write";
import { replyOf } from "@lockstep/gateway/documentation/route-replies";
import { idempotencyKeyOf } from "@lockstep/gateway/http/http-routes";
import { Problem } from "@lockstep/gateway/problem";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Role } from "@lockstep/host/index";
import type { CustomerRoutes } from "../api.ts";
import { checkedDestination, startWithdrawal } from "./payees.ts";
import { AMOUNT, checkFresh, ID, Requests, routeSchema, TEXT, vouchedFor } from "./requests.ts";

type Route<Path extends keyof CustomerRoutes["commands"]> = {
  Body: CustomerRoutes["commands"][Path]["fields"];
};

const KEYS_MAX = 10;
const TRADERS = Role.Trader | Role.MarketMaker | Role.Operator;
const IN_BROWSER = { access: { right: "session", roles: TRADERS } } as const;

export function walletRoutes(app: FastifyInstance): void {
  const { cluster } = app;
  const accountOf = ({ body }: FastifyRequest): unknown =>
    (body as { readonly accountId?: unknown } | null | undefined)?.accountId;
  const wallet = { accountId: ID, assetId: ID, address: TEXT };

  app.post<Route<"customers.withdraw">>("/v1/customers/withdraw", {
    schema: routeSchema(
      "withdraw",
      "Withdraws to a saved destination. The fee is deducted from the amount. A browser needs a recent sign-in.",
      replyOf("customers.start-withdrawal"),
      "body",
      { ...wallet, amount: AMOUNT },
      { clientId: TEXT },
    ),
    config: { access: { right: "moveMoney", roles: TRADERS, accountOf } },
    async handler(request) {
      await checkFresh(request);
      const key = idempotencyKeyOf(request) ?? expiringSignatureKey(request);
      return startWithdrawal(new Requests(cluster, vouchedFor(request.principal!)), request.body, key);
    },
  });

  app.post<Route<"customers.save-destination">>("/v1/customers/save-destination", {
    schema: routeSchema(
      "save-destination",
      "Saves a destination, after a recent sign-in. API keys cannot.",
      replyOf("customers.store-destination"),
      "body",
      wallet,
      { holder: TEXT },
    ),
    config: IN_BROWSER,
    async handler(request) {
      await checkFresh(request);
      const requests = new Requests(cluster, vouchedFor(request.principal!));
      return requests.report("customers.store-destination", await checkedDestination(requests, request.body));
    },
  });

  const rights = { type: "array", minItems: 1, items: { enum: ["read", "trade", "moveMoney"] } };
  app.post<Route<"customers.create-key">>("/v1/customers/create-key", {
    schema: routeSchema(
      "create-key",
      "Creates an API key for a customer, after a recent sign-in, and returns its secret once.",
      CREATED_KEY,
      "body",
      { accountId: ID, rights },
      { addresses: TEXT },
    ),
    config: IN_BROWSER,
    async handler(request) {
      const { accountId, ...limits } = request.body;
      const { principalId } = request.principal!;
      const customer = await new Requests(cluster, request.principal).ask("customers.customer", {
        accountId,
      });
      if (customer.principalId !== principalId) {
        throw new Problem("FORBIDDEN", "Customers create only their own keys.");
      }
      // Anybody can sign up, and all keys share one table.
      const keysMax = customer.mayTrade ? KEYS_MAX : 1;
      if ((await activeKeys(request)).length >= keysMax) {
        throw new Problem(
          "FORBIDDEN",
          `At your level, the number of API keys is limited to ${keysMax}. Revoke one first.`,
        );
      }
      await checkFresh(request);
      await app.signInPolicy?.countEntry?.(request);
      return app.createKey!(
        { principalId, roles: Role.Operator },
        { ...limits, principalId },
        signatureKey(request),
      );
    },
  });

  app.post<Route<"customers.revoke-key">>("/v1/customers/revoke-key", {
    schema: routeSchema(
      "revoke-key",
      "Revokes one of the signed-in user's own API keys.",
      replyOf("access.revoke-api-key"),
      "body",
      {
        keyId: TEXT,
      },
    ),
    config: IN_BROWSER,
    async handler(request) {
      const { keyId } = request.body;
      if (!(await activeKeys(request)).includes(keyId)) {
        throw new Problem("INVALID_PARAMETER", "You have no such API key.", { field: "keyId" });
      }
      return new Requests(cluster, {
        principalId: request.principal!.principalId,
        roles: Role.Operator,
      }).send("access.revoke-api-key", { keyId });
    },
  });
}

async function activeKeys({ server, principal }: FastifyRequest): Promise<string[]> {
  const { keys } = await new Requests(server.cluster, principal).ask("access.api-keys", {
    principalId: principal!.principalId,
  });
  return keys.flatMap(({ keyId, isRevoked }) => (isRevoked ? [] : keyId));
}
