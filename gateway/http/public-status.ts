import type { ClusterStatus } from "../cluster-port.ts";

/** Returns a node's status for clients that must not learn the cluster's inner addresses. */
export function withoutAddresses(
  status: ClusterStatus & { readonly members?: readonly { readonly nodeId: number }[] },
): object {
  const members = status.members?.map(({ nodeId }) => ({ nodeId }));
  return {
    ...status,
    members,
    leaderGatewayUrl: undefined,
    majorityLoss: undefined,
    keyring: status.keyring?.problem === undefined ? undefined : { problem: "see lockstep status" },
    links: undefined,
    effects: undefined,
    backup: undefined,
    publishing: undefined,
    failingTasks: undefined,
  };
}
