import type { ConfirmedSettings, SharedSetting } from "../consistency/shared-settings.ts";
import type { Build } from "../maintenance/build-notes.ts";
import type { AnswerKeeper } from "../consistency/answer-notes.ts";
import type { OwnCode } from "../consistency/seniority.ts";
import type { QuarantineMark } from "../consistency/quarantine.ts";
import type { ActivationPolicy } from "../members/activation.ts";
import type { DiskSpace } from "../log/disk/disk-space.ts";
import type { EventRing } from "../client-protocol/event-ring.ts";
import type { Gatekeeper } from "../client-protocol/ingress.ts";
import type { NodeLinks } from "../remote-services/link-tasks.ts";
import type { LogCompletions } from "../log/log-writer.ts";
import type { LogStore } from "../log/log-store.ts";
import type { Clock, ContractFingerprint, Logger, Member, PeerTransport, Scheduler } from "./ports.ts";
import type { Skips } from "../state-machine/tables/skips.ts";
import type { NodeSnapshots } from "../snapshots/snapshot-tasks.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { KeyringCourier } from "../personal/keyring-courier.ts";
import type { KeyringPeers } from "../personal/keyring-repair.ts";
import type { PersonalMessages } from "../personal/personal-messages.ts";

/** Parts of a node: everything outside that it needs, so that sockets and a simulator can both supply it. */
export interface NodeOptions {
  nodeId: number;
  clusterId: number;
  /** Addresses of members, this node among them; used until the log has members. */
  members: readonly Member[];
  /** Token that lets a node whose disk is empty bootstrap a cluster with `members` (bootstrap.ts). Above 0. */
  initToken?: number | undefined;
  /** Undefined for Raft's default. */
  electionTimeoutTicks?: number | undefined;
  log: LogStore;
  /** The listener that the log was opened with. */
  completions: LogCompletions;
  /** State machine as far as recovery brought it, with the events that it published. */
  machine: StateMachine;
  events: EventRing;
  makeMachine: (skips: Skips) => StateMachine;
  /** Notes answers, for later builds to compare theirs with. Default: no notes. */
  answers?: AnswerKeeper | undefined;
  /** Compiled services that the node runs. Default: unknown. */
  running?: OwnCode | undefined;
  /** Free space on the disk. Default: always enough. */
  space?: DiskSpace | undefined;
  /** Number of batches that the log had lost, and others supplied, when it was opened. */
  repairedBatches?: number | undefined;
  /** Storage for the fact that this node differs from the others. Default: in memory. */
  quarantine?: QuarantineMark | undefined;
  /** `undefined` if the node takes no snapshots, and its log only grows. */
  snapshots?: NodeSnapshots | undefined;
  peers: PeerTransport;
  /** `undefined` if no service of this cluster calls one of another. */
  links?: NodeLinks | undefined;
  /** Editions of its services' contracts. */
  contracts?: readonly ContractFingerprint[] | undefined;
  /** Default "asked". */
  activate?: ActivationPolicy | undefined;
  /** Position at which the log ended when it was restored; `undefined` if it never was. */
  restoredPosition?: number | undefined;
  /** Settings that all members should have alike, and where confirmed ones are stored. */
  settings?: readonly SharedSetting[] | undefined;
  confirmedSettings?: ConfirmedSettings | undefined;
  /** Name of the build, for operators. */
  build?: Pick<Build, "release" | "commit" | "code"> | undefined;
  /** Default: personal fields stay plain text. */
  personal?: PersonalOptions | undefined;
  gatekeeper: Gatekeeper;
  clock: Clock;
  scheduler: Scheduler;
  /** Returns an integer in [0, bound) that spreads elections. */
  random: (bound: number) => number;
  logger: Logger;
  /** Called at each step of a command's way, for tests and diagnostics. */
  observe?: ((step: string, facts: Readonly<Record<string, unknown>>) => void) | undefined;
  /** Batches between two ticks from which the load counts as steady (steady-load.ts); lower in simulations. */
  steadyBatches?: number | undefined;
}

/** Parts with which a node encrypts personal fields. */
export interface PersonalOptions {
  readonly messages: PersonalMessages;
  /** The node's directory, for the keyring. */
  readonly directory: string;
  readonly courier: KeyringPeers & Pick<KeyringCourier, "wrap" | "unwrap">;
}
