import type { NodeCore } from "./node-parts.ts";
import type { Leader, Welcome } from "../client-protocol/frame-codec.ts";
import { MemberRole, PROTOCOL_VERSION } from "../client-protocol/frame.ts";
import type { Quarantine, QuarantineMark } from "../consistency/quarantine.ts";
import type { SettingsCheck } from "../consistency/shared-settings.ts";
import type { DiskSpace } from "../log/disk/disk-space.ts";
import { memberOf } from "../members/member-id.ts";
import type { NodeMembership } from "../members/node-membership.ts";
import { Role } from "../raft/role.ts";

interface NodeStateParts extends NodeCore {
  readonly members: NodeMembership;
  readonly space: DiskSpace | undefined;
  readonly mark: QuarantineMark;
  /** True if a handler failed on this node only. */
  readonly hasHaltedAlone: () => boolean;
  /** Disconnects the clients: this node serves none from now on. */
  readonly onQuarantine: () => void;
  readonly settings: SettingsCheck;
  /** Disconnects the clients, for a reason that may pass. */
  readonly turnClientsAway: () => void;
}

/** A batch that a copy outside the cluster proves to be committed. */
export interface RequiredBatch {
  readonly index: number;
  readonly hash: number;
  /** Why a leader without it is halted. */
  readonly text: string;
}

/** The role of a node, its leader, and the reasons why it does not lead, apply or serve clients. */
export class NodeState {
  readonly nodeId: number;
  readonly clusterId: number;
  /** Monotonic time of the present turn. */
  nowMs = 0;
  /** True once the node has handed over its leadership in order to stop. */
  isStopping = false;
  /** Cleared once the log is seen to have it. */
  required: RequiredBatch | undefined;
  /** Set when the log has activated a version that this build does not support. */
  private outdated: Quarantine | undefined;
  /** Set while a secret of this node is not the cluster's. */
  private misconfigured: Quarantine | undefined;

  constructor(private readonly parts: NodeStateParts) {
    this.nodeId = parts.nodeId;
    this.clusterId = parts.clusterId;
  }

  /** True if the node takes commands. */
  get isLeader(): boolean {
    return this.parts.raft.isLeader && !this.isStopping && !this.isUnfitToLead;
  }

  get isUnfitToLead(): boolean {
    return this.quarantine !== undefined || this.parts.hasHaltedAlone();
  }

  /** Reason why this node serves no client; `undefined` if it does. */
  get quarantine(): Quarantine | undefined {
    return this.parts.mark.stored ?? this.outdated ?? this.misconfigured;
  }

  /** Reason why the node applies or answers nothing; `undefined` if it does. */
  get haltedReason(): string | undefined {
    return this.parts.applier.haltedReason ?? this.misconfigured?.text ?? this.lossOfRequired();
  }

  /** A leader has every committed batch (Raft, section 5.4), unless the cluster's disks have gone back in time. */
  private lossOfRequired(): string | undefined {
    if (this.required === undefined || !this.parts.raft.isLeader) return undefined;
    const { index, hash, text } = this.required;
    const { log } = this.parts;
    if (index > log.lastIndex || (index >= log.firstIndex - 1 && log.hashAt(index) !== hash)) return text;
    return (this.required = undefined);
  }

  /** Reason why this node cannot follow a shared log. It then names no leader, and so is not ready. */
  get logProblem(): string | undefined {
    return this.parts.peers.problem;
  }

  /** Reason why the disk has no room for commands; `undefined` if it has. */
  get shortage(): string | undefined {
    return this.parts.space?.shortage;
  }

  get appliedIndex(): number {
    return this.parts.applier.machine.appliedIndex;
  }

  get appliedPosition(): number {
    return this.parts.applier.machine.appliedPosition;
  }

  /** Cluster time as far as this node knows it; it advances while no command comes. */
  get clusterTimeUs(): number {
    const { time, clock } = this.parts;
    const monotonicUs = clock.monotonicUs(); // The last turn of a resting node is several ticks old.
    if (this.isLeader) return time.peek(monotonicUs);
    time.follow(monotonicUs);
    return time.followedUs;
  }

  /** Clock of this machine minus the time of the majority of the voters; `undefined` until those of a majority are known. */
  get clockOffsetMs(): number | undefined {
    const offsetUs = this.parts.time.offsetOf(this.nodeId);
    return offsetUs === undefined ? undefined : Math.round(offsetUs / 1_000);
  }

  get role(): MemberRole {
    const { raft, members } = this.parts;
    if (this.isLeader) return MemberRole.Leader;
    const own = raft.progressOf(raft.id);
    // A node that joins does not know yet that it is a member.
    const isRemoved = own === undefined && raft.memberIds.length > 0;
    if (!members.hasIncarnation || isRemoved) return MemberRole.None;
    if (own?.isLearner !== false) return MemberRole.Learner;
    return raft.role === Role.Follower ? MemberRole.Follower : MemberRole.Candidate;
  }

  /** Number 0 and an empty address stand for no leader. */
  leader(): Leader {
    const { raft, members } = this.parts;
    const isNone = this.isStopping || (raft.isLeader ? !this.isLeader : this.logProblem !== undefined);
    const leaderId = isNone ? 0 : memberOf(raft.leader);
    return { leaderId, leaderAddress: members.membership.addressOf(leaderId)?.clientAddress ?? "" };
  }

  welcome(): Welcome {
    const { nodeId, clusterId, role } = this;
    const clockMs = Math.floor(this.parts.clock.monotonicUs() / 1_000);
    return { version: PROTOCOL_VERSION, role, nodeId, clusterId, clockMs, ...this.leader() };
  }

  get settings(): SettingsCheck {
    return this.parts.settings;
  }

  /** Takes the node out of service while its secrets differ from the others': it stores, applies and votes as before. */
  compareSettings(): void {
    const { settings, logger, turnClientsAway } = this.parts;
    const difference = settings.compare();
    if (difference?.name === this.misconfigured?.setting) return;
    if (difference === undefined) {
      this.misconfigured = undefined;
      return;
    }
    const { name, nodeIds } = difference;
    const others = nodeIds.length === 0 ? "its log was written with" : `node ${nodeIds.join(" and node ")}`;
    const text =
      `SECRET_DIFFERS: this node has another ${name} than ${others}, and serves no clients. ` +
      "Copy the cluster's file into its data directory, and restart it.";
    this.misconfigured = { index: this.appliedIndex, position: undefined, setting: name, text };
    logger.error({ nodeIds }, text);
    turnClientsAway();
  }

  /** Takes a node out of service whose build is too old: it stores, acknowledges and votes as before. */
  standBack({ message }: Error, index: number): void {
    if (this.outdated !== undefined) return;
    this.outdated = { index, position: undefined, isOldBuild: true, text: `OLD BUILD: ${message}` };
    this.parts.logger.error({ index }, this.outdated.text);
    this.parts.onQuarantine();
  }
}
