import type { NodeCore } from "../node/node-parts.ts";
import { assert } from "../assert.ts";
import { Bootstrap } from "./bootstrap.ts";
import { decodeConfigurationEntry } from "./configuration-entry.ts";
import type { LogStore } from "../log/log-store.ts";
import { memberOf } from "./member-id.ts";
import { MemberIncarnation } from "./member-incarnation.ts";
import { type KnownConfiguration, Membership } from "./membership.ts";
import { MembershipChanges } from "./membership-changes.ts";
import type { Introduction, Member } from "../node/ports.ts";
import { isSameConfiguration } from "../raft/configuration.ts";
import type { Entry } from "../raft/storage.ts";

/** Interval at which this node stores what it knows of the others. */
const REMEMBER_PEERS_MS = 1_000;

export interface NodeMembershipParts extends NodeCore {
  /** Addresses of members, used until the log has them. */
  listed: readonly Member[];
  /** Configuration at the index that the core has applied. */
  known: KnownConfiguration;
  /** `undefined` if this node bootstraps no cluster. */
  bootstrap: Bootstrap | undefined;
  /** Returns an integer in [0, bound). */
  random: (bound: number) => number;
}

/** A node's part in membership: it follows the log, introduces itself to the others, and proposes changes when it leads. */
export class NodeMembership {
  readonly membership: Membership;
  readonly changes: MembershipChanges;
  private readonly incarnation: MemberIncarnation;
  /** Introductions received since the last turn. */
  private readonly introduced: { nodeId: number; introduction: Introduction }[] = [];
  private readonly strangersIntroduced: Introduction[] = [];
  private peersRememberedMs = 0;

  constructor(private readonly parts: NodeMembershipParts) {
    const { raft, log, sequencer, listed, known } = parts;
    const { votersMin } = parts.peers;
    const membership = new Membership(raft, listed, known, log.peersAcknowledged);
    this.membership = membership;
    this.changes = new MembershipChanges({ raft, log, sequencer, membership, votersMin });
    this.incarnation = new MemberIncarnation({ ...parts, membership });
  }

  /** True if the node has an incarnation: it may vote, when the configuration lets it. */
  get hasIncarnation(): boolean {
    return this.incarnation.isMember;
  }

  introductionTo(nodeId: number): Introduction {
    return this.incarnation.introductionTo(nodeId);
  }

  /** Queues the introduction of a member. */
  onMemberIntroduced(nodeId: number, introduction: Introduction): void {
    this.introduced.push({ nodeId, introduction });
  }

  /**
   * Handles the introduction of a node that is no member in this node's configuration: all members were replaced while
   * this node was away. This node uses only the addresses; the members introduce themselves when it has dialled them.
   */
  onStrangerIntroduced(introduction: Introduction): void {
    this.strangersIntroduced.push(introduction);
  }

  /** Returns whether the log has an entry that the leader counts as acknowledged; if not, the disk is an old copy. */
  checkAcknowledged(index: number, term: number): boolean {
    return this.incarnation.checkAcknowledged(index, term);
  }

  /**
   * Handles the queued introductions. Called once per turn, before messages: they may be for an incarnation that begins
   * or ends here.
   */
  handleIntroductions(): void {
    if (this.introduced.length + this.strangersIntroduced.length === 0) return;
    for (const { nodeId, introduction } of this.introduced.splice(0)) {
      this.incarnation.onIntroduction(nodeId, introduction);
      this.follow();
    }
    for (const introduction of this.strangersIntroduced.splice(0)) {
      this.membership.takeLaterMembers(introduction);
      this.follow();
    }
  }

  /** Proposes changes that are due or requested, and stores what is known of the others. Leader only, once per turn. */
  lead(nowMs: number): void {
    this.changes.propose();
    if (nowMs - this.peersRememberedMs < REMEMBER_PEERS_MS) return;
    this.peersRememberedMs = nowMs;
    this.parts.log.rememberPeers(this.membership.lookAtProgress());
  }

  /** Applies a configuration entry, which puts another configuration in force. */
  apply({ index, data }: Entry): void {
    const { raft, sequencer, peers, logger } = this.parts;
    const entry = decodeConfigurationEntry(data);
    const wasMember = raft.progressOf(raft.id) !== undefined;
    if (raft.memberIds.length === 0) raft.restoreConfiguration(entry.configuration);
    else raft.applyChange(index, entry.change);
    assert(isSameConfiguration(raft.configuration, entry.configuration));
    sequencer.passConfiguration(index);
    const waiting = this.membership.apply(index, entry);
    this.follow();
    for (const nodeId of waiting) peers.reintroduce?.(nodeId);
    const members = this.membership.status().map(({ nodeId, standing }) => `${nodeId} ${standing}`);
    logger.info({ members }, "the members changed");
    if (wasMember && raft.progressOf(raft.id) === undefined) {
      logger.warn({ members }, "this node is no longer a member: it can be stopped");
    }
  }

  /** Takes over the configuration of a snapshot. */
  beginBehind(known: KnownConfiguration): void {
    assert(isSameConfiguration(this.parts.raft.configuration, known.configuration));
    this.membership.beginBehind(known);
    this.follow();
  }

  /** Gives the clock and the connections the present voters and members. */
  follow(): void {
    const { raft, time, peers } = this.parts;
    time.setVoters(raft.configuration.voters.map(memberOf));
    peers.setMembers?.(this.membership.peers);
  }
}

/** @returns `undefined` when this node may not bootstrap a cluster. A node alone has bootstrapped it when this returns. */
export function bootstrapOf(options: {
  nodeId: number;
  members: readonly Member[];
  initToken?: number | undefined;
  log: LogStore;
}): Bootstrap | undefined {
  const { nodeId, members, initToken, log } = options;
  if (initToken === undefined) return undefined;
  const numbers = members.map((member) => member.nodeId);
  const bootstrap = new Bootstrap(nodeId, numbers, initToken);
  const isEmpty = log.lastIndex === 0 && log.hardState.term === 0 && log.identity.incarnation === 0;
  if (isEmpty && bootstrap.isProven) log.saveIdentity({ incarnation: 1, founders: [nodeId] });
  return bootstrap;
}
