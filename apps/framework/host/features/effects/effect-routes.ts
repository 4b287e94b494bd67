import type { AdminReply, AdminRequest } from "@lockstep/cluster/client/admin-messages";
import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { EffectFilter } from "@lockstep/cluster/effects/effect-listing";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import { Role } from "@lockstep/domain/contract/context";
import type { GatewayPlugin, RouteAccess } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/gateway/http-server"; // request.principal
import { Problem, type ProblemCode } from "@lockstep/gateway/problem";
import { READ_PARAMETERS } from "@lockstep/gateway/requests/request-options";

type Given = Readonly<Record<string, unknown>>;

const FOR_OPERATORS: RouteAccess = {
  roles: Role.Operator,
  right: "operate",
  refusal: "Only operators may manage effects.",
};
const ROUTE = { schema: { hide: true } as object, config: { access: FOR_OPERATORS } };

const PROBLEMS: Readonly<Record<string, ProblemCode>> = {
  NO_EFFECT: "NOT_FOUND",
  EFFECT_RUNNING: "EFFECT_RUNNING",
  HALTED: "HALTED",
  LEAD_LOST: "OUTCOME_UNKNOWN",
  NOT_LEADER: "NO_LEADER",
};

/**
 * Routes for operators, which any node passes on to the leader. They select by `id`, `kind`, `unknown` and `after`.
 *
 * - `GET /v1/cluster/effects`
 * - `POST /v1/cluster/effects/retry`
 * - `POST /v1/cluster/effects/abandon`, with an optional `reason`
 */
export function effectRoutes(node: RunningNode): GatewayPlugin {
  return async (app) => {
    let client: ClusterClient | undefined;
    app.addHook("onClose", async () => client?.stop());

    async function ask(request: AdminRequest): Promise<AdminReply> {
      client ??= node.connect({ owner: { principalId: 0, roles: Role.Gateway } });
      const reply = await client.ask(request, "leader").catch((error: Error) => {
        throw new Problem(request.ask === "effects" ? "NO_LEADER" : "OUTCOME_UNKNOWN", error.message);
      });
      if ("error" in reply) throw new Problem(PROBLEMS[reply.error.code] ?? "INTERNAL", reply.error.message);
      return reply;
    }

    app.get("/v1/cluster/effects", ROUTE, async ({ query }) => {
      const given = Object.entries(query as Given).filter(
        ([name]) => !READ_PARAMETERS.includes(name as never),
      );
      const reply = await ask({ ask: "effects", filter: filterOf(Object.fromEntries(given)) });
      return "effects" in reply && reply.effects;
    });
    for (const action of ["retry", "abandon"] as const) {
      app.post(`/v1/cluster/effects/${action}`, ROUTE, async ({ body, principal }) => {
        const { principalId } = principal!;
        const { reason = `abandoned by principal ${principalId}`, ...given } = (body ?? {}) as Given;
        if (typeof reason !== "string") throw invalid("reason", "The reason must be a string.");
        const filter = filterOf(given);
        if (Object.keys(filter).every((name) => name === "afterId")) {
          throw invalid("id", "Name the effects by id, kind or unknown.");
        }
        app.log.info({ principalId, ...filter }, `an operator asks to ${action} effects`);
        const reply = await ask(
          action === "retry" ? { ask: "retryEffects", filter } : { ask: "abandonEffects", filter, reason },
        );
        return "changed" in reply && reply.changed;
      });
    }
  };
}

function filterOf({ id, kind, unknown, after, ...others }: Given): EffectFilter {
  const [other] = Object.keys(others);
  if (other !== undefined) throw invalid(other, "Select effects by id, kind, unknown or after.");
  if (kind !== undefined && typeof kind !== "string") throw invalid("kind", "The kind must be a name.");
  if (unknown !== undefined && unknown !== true && unknown !== "true") {
    throw invalid("unknown", "Set unknown to true, or omit it.");
  }
  return {
    ...(id !== undefined && { id: idOf("id", id) }),
    ...(kind !== undefined && { kind }),
    ...(unknown !== undefined && { isUnknown: true }),
    ...(after !== undefined && { afterId: idOf("after", after) }),
  };
}

function idOf(field: string, value: unknown): number {
  const id = typeof value === "string" && /^\d{1,16}$/.test(value) ? Number(value) : value;
  if (Number.isSafeInteger(id) && (id as number) >= 1) return id as number;
  throw invalid(field, "The id of an effect is a whole number from 1.");
}

const invalid = (field: string, detail: string): Problem =>
  new Problem("INVALID_PARAMETER", detail, { field });
