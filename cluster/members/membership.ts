import {
  type ConfigurationEntry,
  decodeConfigurationEntry,
  encodeConfigurationEntry,
  type KnownMember,
} from "./configuration-entry.ts";
import { Batch, BatchKind } from "../log/batches/batch.ts";
import type { DiskIdentity } from "../log/log-store.ts";
import { incarnationOf, memberOf, raftIdOf } from "./member-id.ts";
import type { GivenIncarnation, Introduction, Member, PeerAddress, PeerMember } from "../node/ports.ts";
import {
  allVoters,
  type Configuration,
  type ConfigurationChange,
  EMPTY_CONFIGURATION,
  type MemberChange,
  Transition,
} from "../raft/configuration.ts";
import type { Raft } from "../raft/raft.ts";
import type { ReplayLog } from "../state-machine/replay.ts";

const READ_BYTES = 1_048_576;
const NO_LATER_MEMBERS = { index: 0, members: [] };

/** Configuration at an index, with what is known of the members. */
export interface KnownConfiguration {
  /** Index of its configuration entry; 0 for the beginning. */
  readonly index: number;
  readonly configuration: Configuration;
  readonly members: readonly KnownMember[];
}

/**
 * Reads the configuration at `index` from the log, or from a snapshot that stands for its beginning; before both, the
 * configuration of the bootstrap. A disk that joined later has none until the log has one.
 */
export function configurationAt(
  log: ReplayLog,
  index: number,
  { founders }: DiskIdentity,
  listed: readonly Member[],
  snapshot?: { readonly index: number; readonly membership: KnownConfiguration },
): KnownConfiguration {
  const batch = new Batch();
  let last: (ConfigurationEntry & { index: number }) | undefined;
  const from = Math.max(log.firstIndex, (snapshot?.index ?? 0) + 1);
  for (let next = from; next <= index;) {
    next = log.read(next, READ_BYTES, (bytes, at) => {
      if (at <= index && batch.wrap(bytes).kind === BatchKind.Configuration) {
        last = { ...decodeConfigurationEntry(bytes), index: at };
      }
    });
  }
  if (last !== undefined) return last;
  const isTold = snapshot !== undefined && (snapshot.membership.index > 0 || founders.length === 0);
  if (isTold) return snapshot.membership;
  const voters = founders.map((nodeId) => raftIdOf(nodeId, 1)).sort((a, b) => a - b);
  return {
    index: 0,
    configuration: { ...EMPTY_CONFIGURATION, voters },
    members: founders.map((nodeId) => ({
      ...knownFrom(listed.find((member) => member.nodeId === nodeId) ?? unlisted(nodeId)),
      incarnation: 1,
    })),
  };
}

/** Status of a member, for display. */
export interface MemberStatus {
  readonly nodeId: number;
  readonly incarnation: number;
  /**
   * joining: the member's new incarnation catches up. leaving: the member votes until the joint configuration is left.
   */
  readonly standing: "voter" | "learner" | "joining" | "leaving";
  readonly isLeader: boolean;
  /** Known to the leader only; `undefined` on other nodes. */
  readonly matchIndex: number | undefined;
  readonly isActive: boolean | undefined;
  readonly peerAddress: string;
  readonly clientAddress: string;
  readonly gatewayUrl: string;
}

/** Change of the configuration, and the members to store with it. */
export interface PlannedChange {
  readonly change: ConfigurationChange;
  readonly members: readonly KnownMember[];
}

/** The members by the applied log: their ids, their addresses, and what they announced of their disks. */
export class Membership {
  /** Addresses in the log that are older than `listed`: the operator has moved this node since. */
  private readonly outdated: readonly KnownMember[];
  /** Members in the log, removed ones included. */
  known: readonly KnownMember[];
  private readonly acknowledged: Map<number, number>;
  /** Last introduction of each member's disk. */
  readonly introduced: Map<number, Pick<Introduction, "incarnation" | "diskId">> = new Map();
  /** Index of the configuration entry applied last. */
  index = 0;
  /** A later configuration, received from another member; this node may not know its leader. */
  private laterMembers: { readonly index: number; readonly members: readonly PeerAddress[] } =
    NO_LATER_MEMBERS;
  /** Members of the configuration in force; before the first one, the members listed at start. */
  members: readonly Member[] = [];

  /** @param listed addresses of members that the operator gave at start */
  constructor(
    private readonly raft: Raft,
    /**
     * Addresses from the command line. They take precedence over the log, unless an operator placed the member while the
     * cluster ran.
     */
    private readonly listed: readonly Member[],
    known: KnownConfiguration,
    acknowledged: ReadonlyMap<number, number>,
  ) {
    this.known = known.members;
    this.index = known.index;
    this.acknowledged = new Map(acknowledged);
    this.outdated = this.isElsewhere(memberOf(raft.id)) ? known.members : [];
    this.refresh();
  }

  /** Configuration of the entry applied last, for a snapshot: the same on all nodes. */
  get asApplied(): KnownConfiguration {
    const { index, known, raft } = this;
    // Before the log has addresses, each node uses those it was given.
    const members =
      index > 0 ? known : known.map(({ nodeId }) => ({ ...knownFrom(unlisted(nodeId)), incarnation: 1 }));
    return { index, configuration: raft.configuration, members };
  }

  /** Takes over the configuration of a snapshot after which the log restarts. */
  beginBehind({ index, members }: KnownConfiguration): void {
    this.index = index;
    if (this.laterMembers.index <= index) this.laterMembers = NO_LATER_MEMBERS;
    this.known = members;
    this.refresh();
  }

  /** Bootstraps a cluster of all listed members. @param diskIds of the disks that they proved to be empty */
  found(diskIds: ReadonlyMap<number, number>): void {
    this.known = this.listed.map((member) => ({
      ...knownFrom(member),
      incarnation: 1,
      diskId: diskIds.get(member.nodeId) ?? 0,
    }));
    this.refresh();
  }

  /**
   * Applies a configuration entry.
   *
   * @returns the members that it gave an incarnation, and those that wait to learn theirs
   */
  apply(index: number, entry: ConfigurationEntry): readonly number[] {
    this.index = index;
    if (this.laterMembers.index <= index) this.laterMembers = NO_LATER_MEMBERS;
    this.known = entry.members;
    this.refresh();
    return entry.members
      .filter(({ nodeId, diskId }) => diskId !== 0 && this.introduced.get(nodeId)?.diskId === diskId)
      .map(({ nodeId }) => nodeId);
  }

  /** Handles the introduction of a member. */
  setIntroduction(nodeId: number, { incarnation, diskId, membersIndex, members }: Introduction): void {
    this.introduced.set(nodeId, { incarnation, diskId });
    this.takeLaterMembers({ membersIndex, members });
  }

  /** Takes over a later list of members from a node that has applied more. */
  takeLaterMembers({ membersIndex, members }: Pick<Introduction, "membersIndex" | "members">): void {
    if (membersIndex > Math.max(this.index, this.laterMembers.index)) {
      this.laterMembers = { index: membersIndex, members };
    }
  }

  /** Index and addresses of the configuration in force here, for introductions. */
  get announced(): Pick<Introduction, "membersIndex" | "members"> {
    const members = this.members.flatMap(({ nodeId, peerAddress = "" }) =>
      peerAddress === "" ? [] : [{ nodeId, peerAddress }],
    );
    return { membersIndex: this.index, members };
  }

  /**
   * Nodes to connect to: the members, and nodes that may have become members while this node was away. It gets the log
   * from the leader, which may be one of those.
   */
  get peers(): readonly PeerMember[] {
    const { known, laterMembers: hearsay, listed, members } = this;
    const strangers = listed.filter(({ nodeId }) => !known.some((one) => one.nodeId === nodeId));
    const numbers = new Set([...members, ...strangers, ...hearsay.members].map(({ nodeId }) => nodeId));
    return [...numbers].map((nodeId) => {
      // The newest first. An outdated one does no harm: the node there introduces itself with another number.
      const [peerAddress = "", ...otherAddresses] = new Set(
        [hearsay.members, members, listed, known].flatMap((list: readonly PeerMember[]) =>
          list.flatMap((one) => (one.nodeId === nodeId && one.peerAddress ? [one.peerAddress] : [])),
        ),
      );
      return { nodeId, peerAddress, otherAddresses };
    });
  }

  /** Returns the incarnation of a member in the log, which the introduction sends to the member. */
  givenTo(nodeId: number): GivenIncarnation {
    const member = this.known.find((one) => one.nodeId === nodeId);
    if (member === undefined) return { incarnation: 0, diskId: 0, index: 0 };
    const { diskId } = member;
    // An incarnation that was taken back is not in the configuration any more.
    const [incarnation = member.incarnation] = this.idsOf(nodeId).map(incarnationOf).reverse();
    this.lookAtProgress();
    const index = this.acknowledged.get(raftIdOf(nodeId, incarnation)) ?? 0;
    const term = this.raft.termAt(index);
    return { incarnation, diskId, index, ...(term === 0 ? {} : { term }) };
  }

  /**
   * Notes how much of the committed log each member has acknowledged. Leader only.
   *
   * @returns the index by Raft id, of all members
   */
  lookAtProgress(): ReadonlyMap<number, number> {
    const { raft, acknowledged } = this;
    const ids = raft.memberIds.filter((id) => id !== raft.id);
    for (const id of acknowledged.keys()) if (!ids.includes(id)) acknowledged.delete(id);
    if (!raft.isLeader) return acknowledged;
    for (const id of ids) {
      // What is not committed may be replaced by another leader, and then is rightly gone.
      const index = Math.min(raft.progressOf(id)!.match, raft.commitIndex);
      if (index > (acknowledged.get(id) ?? 0)) acknowledged.set(id, index);
    }
    return acknowledged;
  }

  /** Encodes a change as a batch to be sealed. */
  encode({ change, members }: PlannedChange): Uint8Array {
    return encodeConfigurationEntry({
      change,
      configuration: this.raft.configurationAfter(change),
      members,
    });
  }

  /** Plans a change that leaves the stored members as they are. */
  unchanged(changes: readonly MemberChange[]): PlannedChange {
    return { change: { transition: Transition.Auto, changes }, members: this.knownToday };
  }

  addressOf(nodeId: number): Member | undefined {
    return this.members.find((member) => member.nodeId === nodeId);
  }

  /** Returns the Raft id under which a member votes; 0 if it does not vote. */
  voterOf(nodeId: number): number {
    return this.raft.configuration.voters.find((id) => memberOf(id) === nodeId) ?? 0;
  }

  status(): readonly MemberStatus[] {
    const { raft } = this;
    return raft.memberIds.map((id) => {
      const nodeId = memberOf(id);
      const progress = raft.isLeader ? raft.progressOf(id) : undefined;
      const { peerAddress, clientAddress, gatewayUrl } = knownFrom(
        this.addressOf(nodeId) ?? unlisted(nodeId),
      );
      return {
        nodeId,
        incarnation: incarnationOf(id),
        standing: this.standingOf(id),
        isLeader: raft.leader === id,
        matchIndex: progress?.match,
        isActive: progress === undefined ? undefined : id === raft.id || !progress.isSilent,
        peerAddress,
        clientAddress,
        gatewayUrl,
      };
    });
  }

  private standingOf(id: number): MemberStatus["standing"] {
    const { voters, votersOutgoing } = this.raft.configuration;
    if (voters.includes(id)) return "voter";
    if (votersOutgoing.includes(id)) return "leaving";
    return this.idsOf(memberOf(id)).length > 1 ? "joining" : "learner";
  }

  /** True if the member's last introduction has no incarnation: its disk lost its past. */
  isLost(nodeId: number): boolean {
    return this.introduced.get(nodeId)?.incarnation === 0;
  }

  /** True if the log names the member's present disk, so that the disk only has to learn its incarnation. */
  isExpected(nodeId: number): boolean {
    const { diskId = 0 } = this.introduced.get(nodeId) ?? {};
    return diskId !== 0 && this.known.some((member) => member.nodeId === nodeId && member.diskId === diskId);
  }

  /** Raft ids of a member: two while a new incarnation replaces the old one. */
  idsOf(nodeId: number): readonly number[] {
    return this.raft.memberIds.filter((id) => memberOf(id) === nodeId);
  }

  /** Members to store in the log, with the addresses in use. */
  get knownToday(): readonly KnownMember[] {
    return this.known.map((member) => {
      const inUse = this.addressOf(member.nodeId);
      return inUse === undefined ? member : { ...member, ...addressesOf(inUse) };
    });
  }

  private isElsewhere(nodeId: number): boolean {
    const [listed, known] = [this.listed, this.known].map(
      (list: readonly Member[]) => list.find((member) => member.nodeId === nodeId)?.peerAddress,
    );
    return Boolean(listed) && Boolean(known) && listed !== known;
  }

  private refresh(): void {
    const { raft, known, listed, outdated } = this;
    if (allVoters(raft.configuration).length === 0) {
      this.members = listed;
      return;
    }
    const numbers = [...new Set(raft.memberIds.map(memberOf))];
    this.members = numbers.map((nodeId) => {
      const log = known.find((member) => member.nodeId === nodeId);
      const isListed =
        log?.isPlaced !== true || outdated.some((one) => one.nodeId === nodeId && hasAddressesOf(one, log));
      const start = listed.find((member) => isListed && member.nodeId === nodeId) ?? unlisted(nodeId);
      return {
        nodeId,
        clientAddress: start.clientAddress || (log?.clientAddress ?? ""),
        gatewayUrl: start.gatewayUrl ?? (log?.gatewayUrl || undefined),
        peerAddress: start.peerAddress ?? log?.peerAddress ?? "",
      };
    });
  }
}

/** Converts a listed member, which has no incarnation yet, to the form in the log. */
export function knownFrom(member: Member): KnownMember {
  return { nodeId: member.nodeId, incarnation: 0, diskId: 0, ...addressesOf(member), isPlaced: false };
}

function addressesOf({
  peerAddress = "",
  clientAddress,
  gatewayUrl = "",
}: Member): Pick<KnownMember, "peerAddress" | "clientAddress" | "gatewayUrl"> {
  return { peerAddress, clientAddress, gatewayUrl };
}

function hasAddressesOf(one: KnownMember, other: KnownMember): boolean {
  return (
    one.peerAddress === other.peerAddress &&
    one.clientAddress === other.clientAddress &&
    one.gatewayUrl === other.gatewayUrl
  );
}

function unlisted(nodeId: number): Member {
  return { nodeId, clientAddress: "", gatewayUrl: undefined };
}
