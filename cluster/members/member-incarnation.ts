import type { NodeMembershipParts } from "./node-membership.ts";
import type { Bootstrap } from "./bootstrap.ts";
import { raftIdOf } from "./member-id.ts";
import { configurationAt, type Membership } from "./membership.ts";
import type { GivenIncarnation, Introduction } from "../node/ports.ts";
import { allVoters, EMPTY_CONFIGURATION } from "../raft/configuration.ts";

/** Ticks, times its rank, that a founder waits before it campaigns: the others then know of the bootstrap too. */
const TICKS_PER_RANK = 5;

interface MemberIncarnationParts extends NodeMembershipParts {
  readonly membership: Membership;
}

/**
 * Incarnation of this node's disk. The disk gets one by bootstrapping a cluster with others that are empty, or from
 * the log of an existing cluster. Without one the node neither votes, campaigns nor acknowledges.
 *
 * The disk loses its incarnation when another member remembers more than the disk: a committed entry that this node
 * acknowledged and its log lacks, or a later incarnation. The disk is then an old copy. The length of its log proves
 * nothing, because the copy may end in entries of a deposed leader.
 */
export class MemberIncarnation {
  /** Random id of this disk, until a leader gives it an incarnation. */
  private diskId = 0;

  constructor(private readonly parts: MemberIncarnationParts) {
    if (parts.log.identity.incarnation === 0) this.wait();
  }

  /** True if the disk has an incarnation, so that the node may take part. */
  get isMember(): boolean {
    return this.parts.log.identity.incarnation > 0;
  }

  /** Returns the introduction that this node sends to a member. */
  introductionTo(nodeId: number): Introduction {
    const { log, bootstrap, membership } = this.parts;
    return {
      incarnation: log.identity.incarnation,
      diskId: this.isMember ? 0 : this.diskId,
      bootstrap: this.hasPromisedNothing && bootstrap !== undefined ? bootstrap.proof : 0,
      given: membership.givenTo(nodeId),
      ...membership.announced,
    };
  }

  /** Handles the introduction of a member. */
  onIntroduction(nodeId: number, introduction: Introduction): void {
    const { log, bootstrap, membership } = this.parts;
    const { given } = introduction;
    const { incarnation } = log.identity;
    bootstrap?.onIntroduction(nodeId, introduction);
    membership.setIntroduction(nodeId, introduction);
    if (incarnation === 0) {
      const isGiven = given.incarnation > 0 && given.diskId === this.diskId;
      // The others may have bootstrapped the cluster with this disk as a founder: then it bootstraps the cluster too,
      // whichever proofs it has missed.
      const isFounder = this.isEmpty && (isGiven ? given.incarnation === 1 : bootstrap?.isProven === true);
      if (isFounder && bootstrap !== undefined) this.bootstrapCluster(bootstrap);
      else if (isGiven) this.begin(given.incarnation);
    } else if (given.incarnation > incarnation) {
      if (this.isNews(given)) {
        this.end(`node ${nodeId} knows a later incarnation of this node, ${given.incarnation}`);
      }
    } else if (given.incarnation === incarnation) {
      this.checkAcknowledged(given.index, given.term ?? 0);
    }
  }

  /**
   * True if a later incarnation was given to this node while this disk was away: the disk is then an old copy. False if
   * the disk's own log has that incarnation while the disk still votes. That happens at a bootstrap in which the leader
   * took this node for one that had lost its disk; the leader takes the incarnation back (membership-plans.ts).
   */
  private isNews(given: GivenIncarnation): boolean {
    const { nodeId, log, raft, membership } = this.parts;
    if (given.diskId === this.diskId && this.diskId > 0) return false;
    const applied = { index: raft.appliedIndex, membership: membership.asApplied };
    const written = configurationAt(log, log.lastIndex, log.identity, [], applied);
    const own = written.members.find((member) => member.nodeId === nodeId);
    const isVoter = allVoters(written.configuration).includes(raft.id);
    return !isVoter || own === undefined || own.incarnation < given.incarnation;
  }

  /**
   * Ends the incarnation unless the log has a committed entry that this node is known to have acknowledged. A member may
   * learn of the acknowledgement after its introduction: the last messages of this node's earlier process can be on their
   * way while the next process greets.
   *
   * @param term of the entry; 0 if unknown
   * @returns whether the log has it
   */
  checkAcknowledged(index: number, term: number): boolean {
    const { raft } = this.parts;
    if (index > raft.lastIndex) {
      this.end(`this node acknowledged batches up to ${index}, and its log ends at ${raft.lastIndex}`);
      return false;
    }
    const ownTerm = raft.termAt(index);
    if (term === 0 || ownTerm === 0 || ownTerm === term) return true;
    this.end(`this node acknowledged batch ${index} of term ${term}, and its log has one of term ${ownTerm}`);
    return false;
  }

  /** True if the disk holds no batch, never voted and bootstrapped no cluster that could count on it. */
  private get isEmpty(): boolean {
    const { log } = this.parts;
    return log.lastIndex === 0 && log.hardState.term === 0 && log.identity.founders.length === 0;
  }

  /**
   * True if the founders of the cluster may count this disk as empty. A disk that has bootstrapped the cluster itself
   * is as good as empty until it votes: its earlier proof may be lost with a connection, and the others could not
   * begin without it.
   */
  private get hasPromisedNothing(): boolean {
    const { lastIndex, hardState, identity } = this.parts.log;
    const hasJustBootstrapped = identity.incarnation === 1 && identity.founders.length > 0;
    return this.isEmpty || (hasJustBootstrapped && lastIndex === 0 && hardState.term === 0);
  }

  private wait(): void {
    const { raft, random, bootstrap, logger, log } = this.parts;
    this.diskId = random(2 ** 32) * 2 ** 20 + random(2 ** 20) + 1;
    raft.abstains = true;
    const waitsFor =
      this.isEmpty && bootstrap !== undefined
        ? `bootstraps a cluster once nodes ${bootstrap.waitsFor.join(", ")} prove to be empty too, or joins the one that has it as a member`
        : "waits for the leader of the cluster that has it as a member";
    logger.warn(
      { batches: log.lastIndex },
      `this node's disk is empty or has lost data: the node ${waitsFor}`,
    );
  }

  private bootstrapCluster({ members, diskIds }: Bootstrap): void {
    const { nodeId, log, raft, membership, logger } = this.parts;
    log.saveIdentity({ incarnation: 1, founders: members });
    raft.takeId(raftIdOf(nodeId, 1));
    const voters = members.map((member) => raftIdOf(member, 1));
    raft.restoreConfiguration({ ...EMPTY_CONFIGURATION, voters });
    membership.found(diskIds);
    raft.abstains = false;
    raft.clusterBootstrapped(TICKS_PER_RANK);
    logger.info({ members }, "the cluster is founded: all members were empty");
    this.introduceToAll();
  }

  private begin(incarnation: number): void {
    const { nodeId, log, raft, logger } = this.parts;
    log.saveIdentity({ ...log.identity, incarnation });
    raft.takeId(raftIdOf(nodeId, incarnation));
    raft.abstains = false;
    this.diskId = 0;
    logger.info({ incarnation }, "this node joins with a new incarnation; it votes when it has caught up");
    this.introduceToAll();
  }

  private end(reason: string): void {
    const { nodeId, log, raft, logger } = this.parts;
    logger.error(
      { incarnation: log.identity.incarnation },
      `this node's data directory is an old copy and counts as lost: ${reason}`,
    );
    log.saveIdentity({ ...log.identity, incarnation: 0 });
    raft.takeId(raftIdOf(nodeId, 0));
    this.wait();
    this.introduceToAll();
  }

  private introduceToAll(): void {
    const { nodeId, membership, peers } = this.parts;
    for (const member of membership.peers) {
      if (member.nodeId !== nodeId) peers.reintroduce?.(member.nodeId);
    }
  }
}
