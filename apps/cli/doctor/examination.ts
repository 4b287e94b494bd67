import { MEMBER_HEADER, memberProof } from "@lockstep/host/history/rows/member-proof";
import { type Deployment, DEPLOYMENT_PATH } from "@lockstep/host/node/deployment-route";
import type { NodeStatus, VersionReport } from "@lockstep/cluster/client/admin-messages";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import { statusOfAll } from "../connection/cluster-status.ts";
import type { NamedCluster } from "../connection/named-cluster.ts";

/** Why a node has refused to be examined. */
export const CLOCKS_FAR_APART = "its clock and this machine's differ by more than ten minutes";

/** Everything that `lockstep doctor` judges. A string in place of facts says why they are missing. */
export interface Examination {
  readonly nodes: readonly ExaminedNode[];
  readonly unreachable: readonly { readonly nodeId: number; readonly health: string }[];
  readonly versions: VersionReport | string;
  readonly nowMs: number;
}

export interface ExaminedNode extends NodeStatus {
  readonly health: string;
  readonly deployment: TimedDeployment | string;
}

export interface TimedDeployment extends Deployment {
  /** Least difference between the node's clock and this machine's that explains its answer. */
  readonly aheadMs: number;
}

const ANSWER_MS_MAX = 10_000;

/** Asks every member. @throws the errors of `NamedCluster.connect` if none answers */
export async function examine(cluster: NamedCluster): Promise<Examination> {
  const reports = await statusOfAll(cluster);
  const nodes = await Promise.all(
    reports
      .filter((node) => node.role !== "unreachable")
      .map(async (node) => ({
        ...node,
        deployment: await deploymentOf(node, cluster.secret()).catch(reasonOf),
      })),
  );
  const versions = nodes.some(({ role }) => role === "leader")
    ? await cluster.askLeader({ ask: "versions" }, "versions").then((reply) => reply.versions, reasonOf)
    : "no node leads";
  return {
    nodes,
    unreachable: reports.filter(({ role }) => role === "unreachable"),
    versions,
    nowMs: Date.now(),
  };
}

async function deploymentOf(
  { nodeId, members }: NodeStatus,
  secret: Uint8Array,
): Promise<TimedDeployment | string> {
  const url = members.find((member) => member.nodeId === nodeId)?.gatewayUrl;
  if (url === undefined) return "the cluster does not know its HTTP port";
  const askedMs = Date.now();
  const response = await outgoingFetch(url + DEPLOYMENT_PATH, {
    headers: { [MEMBER_HEADER]: memberProof(secret, askedMs, DEPLOYMENT_PATH) },
    redirect: "error",
    signal: AbortSignal.timeout(ANSWER_MS_MAX),
  });
  const text = await response.text();
  // The native port has accepted the secret, so only the proof's time can be wrong.
  if (response.status === 401) return CLOCKS_FAR_APART;
  if (response.status === 404) return "it runs an earlier release";
  if (!response.ok) return `${url} answers ${response.status}`;
  const deployment = JSON.parse(text) as Deployment;
  const { nowMs } = deployment;
  return { ...deployment, aheadMs: Math.max(0, nowMs - Date.now()) + Math.min(0, nowMs - askedMs) };
}

function reasonOf({ message, cause }: Error): string {
  return cause instanceof Error ? cause.message : message;
}
