import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";

/** Removes the other examples, and raises the daily limit, so that its hooks do all their work and reject nothing. */
export async function keepDailyLimit(cluster: ClusterProcesses): Promise<void> {
  const leaderId = await cluster.leader();
  const limit = { limit: Number.MAX_SAFE_INTEGER };
  const { status, body } = await cluster.command(leaderId, "daily-limit/set-daily-limit", limit);
  if (status !== 200) throw new Error(`the daily limit is not raised: ${JSON.stringify(body)}`);
  for (const service of ["maker-rebates", "strategy-id"]) {
    await cluster.ask(leaderId, { ask: "removeService", service });
  }
}
