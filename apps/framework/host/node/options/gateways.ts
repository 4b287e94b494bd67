import { availableParallelism } from "node:os";
import type { ClusterMember } from "@lockstep/cluster/node/start-node";
import { hostAndPort } from "./members.ts";

export interface GatewaysOption {
  /** Number of gateway processes in front of the node; by default the node answers its clients by itself. */
  readonly gateways?: number | undefined;
}

/** Most gateway processes of a node. */
export const GATEWAYS_MAX = 64;
/** Processors up to which a node answers its clients by itself. */
const PROCESSORS_ALONE = 4;
/** Processors that a node takes for each gateway process: as many clients' programs run beside it. */
const PROCESSORS_EACH = 2;
const DEFAULT_MAX = 8;

/**
 * Returns the number of gateway processes of a node that was given none: the nodes of this machine share its
 * processors.
 *
 * @param members undefined for a node that is a cluster by itself
 */
export function defaultGateways(
  members: readonly ClusterMember[] | undefined,
  node: number,
  processors: number = availableParallelism(),
): number {
  const isDeveloped = process.env["LOCKSTEP_DEV"] === "1"; // `lockstep dev` restarts the node at each change.
  if (processors <= PROCESSORS_ALONE || isDeveloped) return 0;
  const hostOf = ({ clientAddress }: ClusterMember): string => hostAndPort(clientAddress).host;
  const own = members?.find(({ nodeId }) => nodeId === node);
  const nodes = own === undefined ? 1 : members!.filter((member) => hostOf(member) === hostOf(own)).length;
  return Math.min(DEFAULT_MAX, Math.max(1, Math.floor((processors - nodes) / (PROCESSORS_EACH * nodes))));
}
