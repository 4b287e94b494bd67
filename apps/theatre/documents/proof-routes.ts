import { Role } from "@lockstep/domain/contract/context";
import { objectOf, replyOf, valueOf } from "@lockstep/gateway/documentation/route-replies";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/gateway/http-server"; // request.principal
import { Problem } from "@lockstep/gateway/problem";
import type {} from "@lockstep/host/node/node-plugin"; // app.secretFor
import type { FastifyRequest } from "fastify";
import type { ProofChecker } from "./proof-of-work.ts";

const accountOf = ({ body }: FastifyRequest): unknown => (body as { accountId?: unknown } | null)?.accountId;

const accountId = { type: "integer", minimum: 1, description: "the customer's account" };
const challengeSchema = {
  tags: ["ticketing"],
  summary:
    "Returns the challenge that a customer must solve before holding seats for a show with bot protection.",
  querystring: {
    type: "object",
    properties: {
      accountId: { type: "string", pattern: "^[1-9]\\d{0,9}$", description: "the customer's account" },
    },
    required: ["accountId"],
  },
  reply: objectOf(
    {},
    {
      challenge: valueOf("string", "beginning of the proof; absent if another service sets the task"),
      bits: valueOf("integer", "number of zero bits with which the proof's SHA-256 must begin"),
    },
  ),
};
const proveSchema = {
  tags: ["ticketing"],
  summary: "Submits the solution to a bot protection challenge.",
  body: {
    type: "object",
    properties: { accountId, proof: { type: "string", maxLength: 4_000, description: "the solution" } },
    required: ["accountId", "proof"],
    additionalProperties: false,
  },
  reply: replyOf("ticketing.confirm-customer"),
};

/** Routes by which customers prove to be human. @param makeChecker gets a secret of the cluster */
export function proofRoutes(makeChecker: (secret: Uint8Array) => ProofChecker): GatewayPlugin {
  return async (app) => {
    const checker = makeChecker(app.secretFor("proofs of customers"));
    app.get<{ Querystring: { accountId: string } }>(
      "/v1/ticketing/proof-challenge",
      { schema: challengeSchema, config: { access: "caller" } },
      ({ query }) => Promise.resolve(checker.challenge?.(Number(query.accountId)) ?? {}),
    );
    app.post<{ Body: { accountId: number; proof: string } }>(
      "/v1/ticketing/prove",
      { schema: proveSchema, config: { access: { right: "trade", accountOf } } },
      async ({ body, principal }) => {
        const { principalId } = principal!;
        const { roles } = principal!.limits ?? principal!;
        // Refuses the account of another principal.
        await app.cluster.query({ principalId, roles }, "accounts.account", { accountId: body.accountId });
        const isGood = await checker.check(body.accountId, body.proof);
        if (!isGood) throw new Problem("OUT_OF_RANGE", "The proof is invalid or has expired.");
        // The command is an operator's, because the service cannot check a proof.
        const witness = { principalId, roles: Role.Operator };
        return (await app.cluster.send(witness, "ticketing.confirm-customer", { accountId: body.accountId }))
          .body;
      },
    );
  };
}
