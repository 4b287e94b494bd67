import type { NodeCore, NodeParts } from "../node-parts.ts";
import type { ClusterStatus, LeaderState } from "@lockstep/domain/contract/cluster-port";
import type {
  BackupFigures,
  HistoryFigures,
  PublishFigures,
  NodeStatus,
} from "../../client/admin-messages.ts";
import { MemberRole } from "../../client-protocol/frame.ts";
import { effectFigures } from "../../effects/effect-listing.ts";
import { limits } from "../../limits.ts";
import type { NodeOptions } from "../node-options.ts";
import { TaskHealth } from "../watches/task-health.ts";
import type { RetirementCheck } from "./retirement.ts";

const roleNames = {
  [MemberRole.None]: "none",
  [MemberRole.Follower]: "follower",
  [MemberRole.Candidate]: "candidate",
  [MemberRole.Leader]: "leader",
  [MemberRole.Learner]: "learner",
} as const;

interface NodeReportParts
  extends
    NodeCore,
    Pick<
      NodeParts,
      "nodeState" | "members" | "majority" | "clockWatch" | "ingress" | "snapshots" | "links" | "personal"
    > {
  readonly options: NodeOptions;
}

/** Reports the status of a node to gateways, operators and monitoring. */
export class NodeReport {
  /** Set by the process that has the certificate; `undefined` without one. */
  certificateExpiresMs: () => number | undefined = () => undefined;
  /** Set by the process that keeps a history. */
  history: () => HistoryFigures | undefined = () => undefined;
  /** Set by the process that keeps a continuous backup. */
  backup: () => BackupFigures | undefined = () => undefined;
  /** Set by the process that publishes events. */
  publishing: () => PublishFigures | undefined = () => undefined;
  readonly tasks: TaskHealth = new TaskHealth();
  /** Added by the parts of the process that replay the log, or keep a copy of it. */
  readonly retirementChecks: RetirementCheck[] = [];
  private appliedTerm = 0;

  constructor(private readonly parts: NodeReportParts) {
    const { tasks } = this;
    tasks.watch("clock", () => parts.clockWatch.problem);
    tasks.watch("snapshots", () => parts.snapshots?.problem);
    tasks.watch("keyring", () => parts.personal?.keeper.status?.problem);
    tasks.watch("links", () => {
      const link = parts.links?.figures.find(({ problem, waiting }) => problem !== "" && waiting > 0);
      return link && `the cluster of ${link.name}: ${link.problem}`;
    });
  }

  /** True if the cluster was restored, and no operator has declared it the successor; also before the log says so. */
  get isPaused(): boolean {
    const { machine } = this.parts.applier;
    return machine.effects.isPaused || machine.appliedPosition <= (this.parts.options.restoredPosition ?? -1);
  }

  /** Undefined unless the node leads, and has applied an entry of its own term, and so all of earlier leaders. */
  leaderState(): LeaderState | undefined {
    const { nodeState, raft, applier } = this.parts;
    if (!nodeState.isLeader || !applier.isUpToDate || nodeState.haltedReason !== undefined) return undefined;
    if (this.appliedTerm !== raft.term) this.appliedTerm = raft.termAt(applier.machine.appliedIndex);
    return this.appliedTerm === raft.term ? applier.machine : undefined;
  }

  /** Status that gateways ask for with every request: no more than reading fields. */
  clusterStatus(): ClusterStatus {
    const { options, nodeState, raft, applier, builder, sequencer, members, majority, snapshots } =
      this.parts;
    const { leaderId } = nodeState.leader();
    const { lastPosition } = sequencer;
    const { appliedPosition } = applier.machine;
    return {
      clusterId: nodeState.clusterId,
      nodeId: nodeState.nodeId,
      role: roleNames[nodeState.role],
      term: raft.term,
      leaderId,
      leaderGatewayUrl: members.membership.addressOf(leaderId)?.gatewayUrl,
      lastPosition,
      commitPosition: raft.commitIndex === raft.lastIndex ? lastPosition : appliedPosition,
      appliedPosition,
      clusterTimeUs: nodeState.clusterTimeUs,
      ingressLoad: Math.min(1, builder.queuedBytes / limits.ingressQueueBytesMax),
      halted: nodeState.haltedReason,
      shortage: nodeState.shortage,
      keyring: this.parts.personal?.keeper.status,
      isQuarantined: nodeState.quarantine !== undefined,
      isPaused: this.isPaused,
      hasClientSessions: applier.machine.hasShares,
      keepsOrder: applier.machine.keepsOrder(),
      activeVersions: applier.machine.services.activeVersions,
      olderVersions: applier.machine.services.olderVersions,
      repairedBatches: options.repairedBatches ?? 0,
      clockOffsetMs: nodeState.clockOffsetMs,
      majorityLoss: majority.loss,
      certificateExpiresMs: this.certificateExpiresMs(),
      snapshot: snapshots?.last,
      snapshotsTaken: snapshots?.takenCount ?? 0,
      snapshotsFailed: snapshots?.failedCount ?? 0,
    };
  }

  status(): NodeStatus {
    const { options, nodeState, raft, applier, members, ingress, snapshots, links } = this.parts;
    const { machine } = applier;
    const services = machine.services.served.map(({ service, version }) => ({
      name: service.name,
      active: version,
    }));
    return {
      ...this.clusterStatus(),
      members: members.membership.members.map(({ nodeId, clientAddress, gatewayUrl }) => ({
        nodeId,
        clientAddress,
        gatewayUrl,
      })),
      clusterId: nodeState.clusterId,
      quarantine: nodeState.quarantine,
      version: Math.max(...services.map(({ active }) => active)),
      versionMax: machine.versionMax,
      services,
      contracts: options.contracts ?? [],
      settings: options.settings ?? [],
      release: options.build?.release,
      build: options.build && { commit: options.build.commit, code: options.build.code },
      sessions: machine.sessions.count,
      links: links?.figures ?? [],
      effects: effectFigures(machine, nodeState.clusterTimeUs),
      connections: ingress.clients.size,
      outputDigest: machine.outputs.digest,
      snapshot: snapshots?.last,
      history: this.history(),
      backup: this.backup(),
      publishing: this.publishing(),
      failingTasks: this.tasks.failures,
      lastIndex: raft.lastIndex,
      commitIndex: raft.commitIndex,
      appliedIndex: machine.appliedIndex,
    };
  }
}
