import type { RetirementCheck } from "@lockstep/cluster/node/administration/retirement";
import { Role } from "@lockstep/domain/contract/context";
import type { FastifyInstance } from "fastify";

const NODE = { principalId: 0, roles: Role.Operator };

/** Refuses to retire a version while a migration of the service still has rows to read: the next build may delete it. */
export function pendingMigrationsCheck(app: FastifyInstance): RetirementCheck {
  return async ({ service }) => {
    const { cluster } = app;
    const { activeVersions, role } = cluster.port.status();
    const contract = cluster.catalog.protocol(service)?.contract;
    const query = contract?.queries["PendingMigrations"];
    const hasQuery = query !== undefined && (activeVersions?.[contract!.schemaId] ?? 0) >= (query.since ?? 1);
    if (role !== "leader" || !hasQuery) return { obstacles: [] };
    const { body } = await cluster.query(NODE, `${service}.pending-migrations`, {}, { consistency: "local" });
    const advice = `GET /v1/${service}/pending-migrations shows its progress`;
    const pending = body["pending"] as readonly { readonly name: string }[];
    const failed = (body["failed"] ?? []) as typeof pending;
    const texts = [
      ...pending.map(({ name }) => `the migration ${name} has not ended. Wait for it: ${advice}`),
      ...new Set(
        failed.map(({ name }) => `the migration ${name} has failed rows. Retry or skip them: ${advice}`),
      ),
    ];
    return { obstacles: texts.map((text) => ({ text, endedBy: "operator" })) };
  };
}
