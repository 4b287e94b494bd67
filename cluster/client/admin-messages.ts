import type { SharedSetting } from "../consistency/shared-settings.ts";
import type { ClusterStatus } from "@lockstep/domain/contract/cluster-port";
import type { EffectFigures, EffectFilter, EffectList } from "../effects/effect-listing.ts";
import type { LinkFigures } from "../remote-services/courier.ts";
import type { ContractFingerprint, Member } from "../node/ports.ts";
import type { Quarantine } from "../consistency/quarantine.ts";
import type { MemberStatus } from "../members/membership.ts";
import type { BatchStages, StageLatency } from "../node/watches/stage-latencies.ts";
import type { SnapshotFacts } from "../snapshots/snapshot-tasks.ts";

/** Request of a client to a node beside commands and queries, as JSON. */
export type AdminRequest =
  | { readonly ask: "status" }
  /** Asks for the latencies of commands by stage, while the node led. */
  | { readonly ask: "stages" }
  /** Asks for the stages of one recent command, for its trace. */
  | { readonly ask: "stagesAt"; readonly position: number }
  /**
   * Asks for a hash of the whole state: milliseconds per thousand entities, in which the node does nothing else.
   * Refused when the state takes more than about `bytesMax`.
   */
  | { readonly ask: "stateHash"; readonly bytesMax?: number }
  /** Skips the position at which the apply has halted. */
  | { readonly ask: "skip"; readonly position: number }
  /**
   * Asks for the active versions of the services, and those that members support; only the leader knows the others'
   * builds.
   */
  | { readonly ask: "versions" }
  /**
   * Activates a version. Refused until all voters support it; answered when it is active.
   *
   * @param service name of the service; without one, each service that has the version gets it, and the others their
   *   highest below it
   */
  | { readonly ask: "activateVersion"; readonly version: number; readonly service?: string }
  /** Removes an extension with its state and timers, for good; answered when it is gone. */
  | { readonly ask: "removeService"; readonly service: string }
  | RetirementRequest
  /**
   * Makes all members take a snapshot. The leader answers when its own is verified; with `position`, any member answers
   * about the snapshot there.
   */
  | { readonly ask: "snapshot"; readonly position?: number }
  /** Lists effects that have not ended. */
  | { readonly ask: "effects"; readonly filter: EffectFilter }
  /** Makes the oldest selected effects due now, with all their attempts; answered when the log has it. */
  | { readonly ask: "retryEffects"; readonly filter: EffectFilter }
  /** Ends the oldest selected effects with the outcome `abandoned`. */
  | { readonly ask: "abandonEffects"; readonly filter: EffectFilter; readonly reason?: string }
  /** Declares a restored cluster the successor, whose effects then run. */
  | { readonly ask: "resumeEffects" }
  /** Asks for the keyring of personal data, or a page of it. Members send it, like the next two (keyring-courier.ts). */
  | { readonly ask: "fetchKeyring"; readonly keyringId: number; readonly page?: number }
  /** Asks for the checksums of a page's keys. */
  | { readonly ask: "compareKeyring"; readonly keyringId: number; readonly page: number }
  /** Proposes a new keyring; answered when it is durable. */
  | { readonly ask: "storeKeyring"; readonly keyring: string }
  /** Destroys the keys that no member has. Unless the loss is accepted, it only counts them, like the next one. */
  | { readonly ask: "giveUpKeys"; readonly isAccepted: boolean }
  /** Destroys the keys that no command has used for so long. */
  | { readonly ask: "expireKeys"; readonly unusedDays: number; readonly isAccepted: boolean }
  /** Transfers the leadership to a node, or to the follower with the longest log. */
  | { readonly ask: "transferLeader"; readonly nodeId?: number }
  /** Asks for the members; only the leader knows how long their logs are. */
  | { readonly ask: "members" }
  /** Adds a learner, which votes when it is promoted. */
  | { readonly ask: "addMember"; readonly member: NewMember }
  /** Changes the addresses of a member; those that are not given stay. */
  | { readonly ask: "moveMember"; readonly member: MovedMember }
  /** Lets a learner vote. Refused until it has caught up. */
  | { readonly ask: "promoteMember"; readonly nodeId: number }
  | { readonly ask: "removeMember"; readonly nodeId: number };

/** Reply to an administrative request: a status, the success, or the reason for a refusal. */
export type AdminReply =
  | { readonly status: NodeStatus }
  | { readonly stages: readonly StageLatency[] }
  | { readonly stagesAt: BatchStages }
  | StateDigest
  | { readonly members: readonly MemberStatus[]; readonly lastIndex: number }
  | { readonly snapshot: SnapshotFacts }
  | { readonly versions: VersionReport }
  | { readonly retirement: RetirementReport }
  | { readonly effects: EffectList }
  /** With `lastId`, more effects may be selected behind it. */
  | { readonly changed: { readonly count: number; readonly lastId?: number } }
  | { readonly keyring: string; readonly page?: number }
  | { readonly checksums: readonly number[] }
  | { readonly done: true }
  | { readonly error: { readonly code: string; readonly message: string } };

/** Status of a node, for operators and tools. */
export interface NodeStatus extends ClusterStatus {
  /** Addresses of the members, this node among them. */
  readonly members: readonly NodeAddress[];
  readonly clusterId: number;
  /**
   * Highest active version of any service, and the highest that this build supports. `services` has them separately.
   */
  readonly version: number;
  readonly versionMax: number;
  readonly services?: readonly ServiceVersionStatus[];
  /** Editions of contracts that it runs. A new version is activated only when all members run the same. */
  readonly contracts: readonly ContractFingerprint[];
  /** Settings that should be equal on all members; absent in earlier builds, like `build`. */
  readonly settings?: readonly SharedSetting[];
  /** Lockstep's version number; absent before 0.6.0. */
  readonly release?: string | undefined;
  /** Commit of the node's build, and the fingerprint of its compiled services. */
  readonly build?: { readonly commit: string; readonly code: string | undefined } | undefined;
  readonly sessions: number;
  /** Links to other clusters, on the leader. */
  readonly links: readonly LinkFigures[];
  /** Absent in earlier builds. */
  readonly effects?: readonly EffectFigures[];
  readonly connections: number;
  /**
   * Place and reason of a difference from the other nodes, because of which this one serves no client; `undefined`
   * without one.
   */
  readonly quarantine: Quarantine | undefined;
  /** Digest over all replies and events since position 1: equal on all nodes at the same position. */
  readonly outputDigest: string;
  /** Newest verified snapshot; `undefined` before the first. */
  readonly snapshot: SnapshotFacts | undefined;
  /** Absent when the node keeps no history. */
  readonly history?: HistoryFigures | undefined;
  /** Absent without a continuous backup. */
  readonly backup?: BackupFigures | undefined;
  /** Absent without `--publish`. */
  readonly publishing?: PublishFigures | undefined;
  /** Background tasks that fail now; absent in earlier builds. */
  readonly failingTasks?: readonly TaskFailure[];
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
}

/** Progress of `--publish`, as one node knows it. While another node writes, it learns of that every few seconds. */
export interface PublishFigures {
  /** Position up to which all events are published. */
  readonly position: number;
  /** Applied commands after that position. */
  readonly lag: number;
  /** Time for which the oldest of them has waited. */
  readonly lagSeconds: number;
}

/** State of the continuous backup, as one node knows it. The leader's is the most recent. */
export interface BackupFigures {
  /** Time since the backup was last known to be complete; about a second while all is well. */
  readonly lagSeconds: number;
  /** Position up to which the backup restores; 0 if it does not, or if that is unknown. */
  readonly position: number;
  /** When `lockstep backup verify` last succeeded, in ISO 8601; absent before the first time, and after a failure. */
  readonly verifiedAt?: string | undefined;
  /** When it failed, if it has not succeeded since. */
  readonly verificationFailedAt?: string | undefined;
  /** Why the last attempt has failed. */
  readonly problem?: string | undefined;
  /** Code of that error, such as `BACKUP_TAKEN`, if it has one. */
  readonly problemCode?: string | undefined;
}

/** State of a node's history. */
export interface HistoryFigures {
  /** Position up to which the rows are complete. */
  readonly position: number;
  /** Cluster time of that position, in microseconds since 1970; absent without rows, and in earlier builds. */
  readonly timeUs?: number;
  /** Number of positions that are applied and not in the rows. */
  readonly lag: number;
  /** Position before which the history is unknown; 0 when nothing is missing. */
  readonly completeSince: number;
  /** Size on the disk. */
  readonly bytes: number;
  /** Position that a rebuild of the rows has reached, which other versions of the projections need. */
  readonly remadePosition?: number;
  /** Present while the rows are known to differ from the log or from those of a member. */
  readonly isDamaged?: true;
}

/** Service with the version that the log has activated. */
export interface ServiceVersionStatus {
  readonly name: string;
  readonly active: number;
}

/** Versions of the services that run, and those that may be activated. */
export interface VersionReport {
  /** Lowest active version of a service that can be raised; the highest when none can. */
  readonly active: number;
  /** Highest version that may be activated now; `active` when there is no higher. */
  readonly possible: number;
  readonly members: readonly MemberVersion[];
  /**
   * Versions by service. Absent while one number counts all services, because of a log and voters of earlier builds.
   */
  readonly services?: readonly ServiceVersions[];
}

/** Versions of one service. `active` of an extension may be NOT_ADDED or REMOVED (service-versions.ts). */
export interface ServiceVersions extends ServiceVersionStatus {
  /** Highest version that may be activated now; `active` when there is no higher. */
  readonly possible: number;
  /** Highest version that the build of each connected member supports, by the member's number. */
  readonly supported: Readonly<Record<string, number>>;
}

/** Asks a member what still needs the versions of a service up to this one. Without `cut`, it changes nothing. */
export interface RetirementRequest {
  readonly ask: "retireVersion";
  readonly service: string;
  readonly version: number;
  /** Makes the member do what it can to do without the log before the cut. */
  readonly cut?: LogCut;
}

/** The end of the log that a build with a retired version cannot replay. */
export interface LogCut {
  /** A batch after which no command needs the version. Snapshots must be later, and the log must begin after it. */
  readonly index: number;
  /** Position of a later snapshot. A reader of events that has not reached it would need an earlier one. */
  readonly position: number;
}

export interface RetirementReport {
  /** Only the leader knows about the backup and the log's servers. */
  readonly isLeader: boolean;
  readonly obstacles: readonly RetirementObstacle[];
  /** Position from which the continuous backup restores without the log before the cut. */
  readonly restorePosition?: number | undefined;
}

export interface RetirementObstacle {
  /** What needs the version, and what to do about it. */
  readonly text: string;
  /** What ends it: the node's work in the background, two more snapshots, or the operator. */
  readonly endedBy: "node" | "snapshots" | "operator";
}

export interface MemberVersion {
  readonly nodeId: number;
  readonly isVoter: boolean;
  /** Highest version of any service that its build supports; `undefined` while it is not connected. */
  readonly versionMax?: number | undefined;
}

/** New member with its addresses. */
export interface NewMember {
  readonly nodeId: number;
  /** Address for the other members, `host:port`. */
  readonly peerAddress: string;
  readonly clientAddress: string;
  /** Address of its gateway, `http://host:port`. */
  readonly gatewayUrl?: string;
}

/** Member with its new addresses; those that are left out stay. */
export type MovedMember = Partial<NewMember> & Pick<NewMember, "nodeId">;

/** Member with its addresses for clients. */
export type NodeAddress = Pick<Member, "nodeId" | "clientAddress" | "gatewayUrl">;

/** Facts that two nodes, or a node and a replay, have in common at one position. */
export interface StateDigest {
  readonly position: number;
  /** 16 hex digits over the canonical state. */
  readonly stateHash: string;
  /** 16 hex digits over all replies and events so far. */
  readonly outputDigest: string;
}

export interface TaskFailure {
  readonly task: string;
  /** For operators only: it may name files and servers. */
  readonly problem: string;
}
