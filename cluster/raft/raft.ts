import { assert } from "../assert.ts";
import { allVoters } from "./configuration.ts";
import type { Configuration, ConfigurationChange } from "./configuration.ts";
import { RaftCore } from "./core.ts";
import { Role } from "./role.ts";
import type { StepResult } from "./core.ts";
import { campaign, comesLast, hastenElection } from "./election.ts";
import { createMessage, isLocal, isReply, LOCAL_APPEND, LOCAL_APPLY, MessageType } from "./message.ts";
import type { Message } from "./message.ts";
import type { ChangeRefusal, RaftOptions } from "./options.ts";
import { ProgressState } from "./progress.ts";
import type { Progress } from "./progress.ts";
import type { ReadState } from "./read-index.ts";
import { changeRefusal, peerUnreachable, proposalRefusal, snapshotSent } from "./replication.ts";
import { broadcastHeartbeat } from "./broadcast.ts";
import type { ProposalRefusal } from "./replication.ts";
import { entriesSizeBytes, EntryKind } from "./storage.ts";
import type { Entry, HardState, Snapshot } from "./storage.ts";

/**
 * One member of a Raft group, as its node drives it: deterministic and synchronous, without clock or I/O.
 *
 * The node calls `step` for each message and `tick` at a steady pace. After that, while `hasReady`, it takes `ready()`
 * and does what it says: sends messages, writes the log, applies entries. When a write or an apply is complete, the node
 * steps the response that came with it. Several writes may be under way.
 *
 * The protocol itself is in core.ts and the files that it names.
 */
export class Raft {
  /** State for diagnostics and tests. The node changes it only through the methods below. */
  readonly core: RaftCore;
  private softState: SoftState;
  private hardState: HardState;

  constructor(options: RaftOptions) {
    this.core = new RaftCore(options);
    this.softState = { leader: this.core.leader, role: this.core.role };
    this.hardState = this.currentHardState();
  }

  get id(): number {
    return this.core.id;
  }
  get term(): number {
    return this.core.term;
  }
  get role(): Role {
    return this.core.role;
  }
  get isLeader(): boolean {
    return this.core.isLeader;
  }
  /** The leader's id; 0 when unknown. */
  get leader(): number {
    return this.core.leader;
  }
  get commitIndex(): number {
    return this.core.log.commitIndex;
  }
  get appliedIndex(): number {
    return this.core.log.appliedIndex;
  }
  /** The next proposal becomes the entry behind it. */
  get lastIndex(): number {
    return this.core.log.lastIndex;
  }
  get configuration(): Configuration {
    return this.core.configuration;
  }

  /** Returns the term of an entry; 0 if the entry is trimmed, or beyond the end. */
  termAt(index: number): number {
    return Math.max(0, this.core.log.term(index));
  }

  /** Takes a message from a member, or a completion from the node's own storage. */
  step(message: Message): DeliveryResult {
    const isFromStorage = message.from === LOCAL_APPEND || message.from === LOCAL_APPLY;
    if (isLocal(message.type) && !isFromStorage) return "local-only";
    if (isReply(message.type) && !this.core.progress.has(message.from)) return "not-a-member";
    return this.core.step(message);
  }

  /** One tick of the node's clock: elections and heartbeats are counted in them. */
  tick(): void {
    this.core.tick();
  }

  /** Campaigns now. A single voter does so at start instead of waiting. */
  campaign(): void {
    campaign(this.core, "requested");
  }

  /** Returns the reason why a proposal of that many bytes would be dropped now; `undefined` if it would be appended. */
  proposalRefusal(payloadBytes: number): ProposalRefusal | undefined {
    return proposalRefusal(this.core, payloadBytes);
  }

  /**
   * Appends a sealed batch as the entry at (lastIndex + 1, term) and sends it to the members.
   *
   * @returns dropped if `proposalRefusal` has a reason; nothing happened then
   */
  propose(data: Uint8Array): StepResult {
    return this.proposeEntry(EntryKind.Commands, data);
  }

  /** Returns the reason why a configuration change cannot be proposed now; `undefined` if it can. */
  changeRefusal(change: ConfigurationChange): ChangeRefusal | undefined {
    return changeRefusal(this.core, change);
  }

  /** True if a configuration change may be in the log that is not in force yet. Leader only. */
  get isChangePending(): boolean {
    return this.core.pendingChangeIndex > this.core.log.appliedIndex;
  }

  /** Like `propose`, for a configuration change. One that is not allowed now becomes an empty entry. */
  proposeChange(data: Uint8Array): StepResult {
    return this.proposeEntry(EntryKind.Configuration, data);
  }

  /**
   * Puts a configuration change in force. The node calls it for each configuration entry that it applies, in order, and
   * before it steps the task's response.
   *
   * @param index of the entry. If a snapshot has overtaken it, nothing changes.
   * @returns the configuration now in force
   * @throws ConfigurationChangeError when the change does not fit; the leader has refused such a change
   */
  applyChange(index: number, change: ConfigurationChange): Configuration {
    return this.core.applyChange(index, change);
  }

  /** The configuration after a change that `changeRefusal` allows. */
  configurationAfter(change: ConfigurationChange): Configuration {
    return this.core.configurationAfter(change);
  }

  /** Puts the first configuration in force on a member that joined without one. */
  restoreConfiguration(configuration: Configuration): void {
    assert(allVoters(this.core.configuration).length === 0);
    this.core.restoreMembership(configuration);
  }

  /**
   * Gives the member another id, because its disk lost what it had promised under the old one, or it had none. Log, term
   * and vote stay. Messages of the old id that have not left are dropped.
   */
  takeId(id: number): void {
    this.core.takeId(id);
  }

  /** Voters and learners, of both halves of a joint configuration, ascending. */
  get memberIds(): readonly number[] {
    return [...this.core.progress.keys()];
  }

  /**
   * Asks for the index that must be applied before a linearizable read. The answer is a ReadState in a later `ready`. If
   * its index is 0, the leader was lost: ask again, and also when no answer comes in time.
   *
   * @param request the node's number for it, above 0
   */
  readIndex(request: number): void {
    const message = createMessage(MessageType.ReadIndex, 0);
    message.context = request;
    this.core.step(message);
  }

  /** Asks the leader, this member or another, to transfer its leadership to `successor`. */
  transferLeadership(successor: number): void {
    const message = createMessage(MessageType.TransferLeader, 0);
    message.from = successor;
    this.core.step(message);
  }

  /** The member that leadership is being transferred to; 0 for none. */
  get transferee(): number {
    return this.core.transferee;
  }

  /** A follower forgets its leader, and so may vote for another; its election time-out runs on. */
  forgetLeader(): void {
    if (this.core.role === Role.Follower) this.core.leader = 0;
  }

  /**
   * The connection to the leader closed, most likely because its process ended. The follower forgets the leader and
   * campaigns after its rank among the remaining voters times `ticksPerRank`, so that they do not collide. The first
   * in rank also tries at once, which succeeds if the others have lost their connections already. Each failed attempt
   * doubles the wait, up to an ordinary election time-out. A message from a leader ends this.
   */
  leaderConnectionClosed(ticksPerRank: number): void {
    const { core } = this;
    const lost = core.leader;
    if (core.role !== Role.Follower || lost === 0) return;
    this.forgetLeader();
    const rank = 1 + allVoters(core.configuration).filter((id) => id !== lost && id < core.id).length;
    hastenElection(core, rank * ticksPerRank, "leader-disconnected");
    if (rank === 1 && !comesLast(core)) campaign(core, "leader-disconnected");
  }

  /**
   * The cluster was bootstrapped a moment ago: there is no leader to wait for. The founders campaign by rank, as after
   * `leaderConnectionClosed`.
   */
  clusterBootstrapped(ticksPerRank: number): void {
    const { core } = this;
    const rank = 1 + core.configuration.voters.filter((id) => id < core.id).length;
    hastenElection(core, rank * ticksPerRank, "cluster-founded");
  }

  /** A message to the member was not sent, or was dropped from its queue. */
  reportUnreachable(member: number): void {
    peerUnreachable(this.core, member);
  }

  /** A snapshot to the member was delivered, or sending it was given up. */
  reportSnapshot(member: number, isDelivered: boolean): void {
    snapshotSent(this.core, member, isDelivered);
  }

  /** Replication progress of a member; `undefined` if the id is no member. Only a leader keeps it up to date. */
  progressOf(member: number): Readonly<Progress> | undefined {
    return this.core.progress.get(member);
  }

  /** True if a learner's log is so near the end that the learner can vote without holding up commits. Leader only. */
  isCaughtUp(member: number, entriesBehindMax: number): boolean {
    const progress = this.core.isLeader ? this.core.progress.get(member) : undefined;
    return (
      progress !== undefined &&
      !progress.isSilent &&
      progress.state === ProgressState.Replicate &&
      progress.match + entriesBehindMax >= this.core.log.lastIndex
    );
  }

  /** Lets the member lead only if no other can: its state is in doubt, or its disk is full. */
  set isBarredFromLead(isBarred: boolean) {
    this.core.isBarredFromLead = isBarred;
  }

  /** Lets other members lead if they can; this one still takes the leadership when it is transferred. */
  set defersToOthers(defers: boolean) {
    this.core.defersToOthers = defers;
  }

  /** Keeps the member from voting and campaigning: its disk is empty. */
  set abstains(abstains: boolean) {
    this.core.abstains = abstains;
  }

  get hasReady(): boolean {
    const { core } = this;
    return (
      core.messages.length > 0 ||
      core.messagesAfterAppend.length > 0 ||
      core.log.tail.hasNextEntries ||
      core.log.hasNextCommitted ||
      core.readStates.length > 0 ||
      core.reads.needsRound ||
      core.log.tail.nextSnapshot() !== null ||
      this.isSoftStateChanged() ||
      this.isHardStateChanged()
    );
  }

  /** The work that is due. It is handed out once. */
  ready(): Ready {
    const { core } = this;
    const { log } = core;
    if (core.reads.needsRound && core.isLeader) broadcastHeartbeat(core);

    const entries = log.tail.nextEntries();
    const snapshot = log.tail.nextSnapshot();
    const softState = this.isSoftStateChanged() ? { leader: core.leader, role: core.role } : null;
    const hardState = this.isHardStateChanged() ? this.currentHardState() : null;
    const { messages, messagesAfterAppend: responses, readStates: reads } = core;
    const mustSync =
      entries.length > 0 ||
      snapshot !== null ||
      core.term !== this.hardState.term ||
      core.vote !== this.hardState.vote;
    const needsAppend = entries.length > 0 || hardState !== null || snapshot !== null || responses.length > 0;
    if (log.tail.entries.length > 0 || snapshot !== null) responses.push(this.appendedMessage());
    const append = needsAppend ? { entries, hardState, snapshot, responses, mustSync } : null;
    const apply = log.hasNextCommitted ? this.applyTask() : null;

    if (softState !== null) this.softState = softState;
    if (hardState !== null) this.hardState = hardState;
    core.messages = [];
    core.messagesAfterAppend = [];
    core.readStates = [];
    log.tail.acceptInProgress();
    return { softState, messages, reads, append, apply };
  }

  private proposeEntry(kind: EntryKind, data: Uint8Array): StepResult {
    const message = createMessage(MessageType.Propose, 0);
    message.entries = [{ index: 0, term: 0, kind, data }];
    return this.core.step(message);
  }

  private isSoftStateChanged(): boolean {
    return this.core.leader !== this.softState.leader || this.core.role !== this.softState.role;
  }

  private isHardStateChanged(): boolean {
    const { core, hardState } = this;
    return (
      core.term !== hardState.term ||
      core.vote !== hardState.vote ||
      core.log.commitIndex !== hardState.commitIndex
    );
  }

  private currentHardState(): HardState {
    return { term: this.core.term, vote: this.core.vote, commitIndex: this.core.log.commitIndex };
  }

  /**
   * Makes the completion of this write, which says how far the log is durable then.
   *
   * The completion covers the whole tail, not this task's entries alone. An entry may be handed out, replaced, and
   * handed out again with the same content: the core then ignores the first completion, and a later one, even without
   * entries, makes up for it.
   */
  private appendedMessage(): Message {
    const { core } = this;
    const message = createMessage(MessageType.StorageAppended, core.id);
    message.from = LOCAL_APPEND;
    message.term = core.term;
    if (core.log.tail.entries.length > 0) {
      const last = core.log.lastId;
      message.index = last.index;
      message.logTerm = last.term;
    }
    message.snapshot = core.log.tail.nextSnapshot();
    return message;
  }

  private applyTask(): ApplyTask {
    const { log, id } = this.core;
    const entries = log.nextCommitted();
    const response = createMessage(MessageType.StorageApplied, id);
    response.from = LOCAL_APPLY;
    response.entries = entries;
    log.acceptApplying(entries.at(-1)!.index, entriesSizeBytes(entries));
    return { entries, response };
  }
}

/**
 * Result of a delivery. not-a-member: a reply from a node that is no member, ignored. local-only: a message that only
 * the node's own storage may send, refused.
 */
export type DeliveryResult = StepResult | "not-a-member" | "local-only";

/** Work that a node has to do now. */
export interface Ready {
  /** `null` when unchanged. */
  readonly softState: SoftState | null;
  /** Messages to other members. They may leave at once. */
  readonly messages: readonly Message[];
  readonly reads: readonly ReadState[];
  /** `null` when there is nothing to write, as `apply` when there is nothing to apply. */
  readonly append: AppendTask | null;
  readonly apply: ApplyTask | null;
}

/** State that need not survive a crash. */
export interface SoftState {
  /** Id of the leader; 0 when unknown. */
  readonly leader: number;
  readonly role: Role;
}

/** One write to the log. Writes are done in the order in which they were handed out. */
export interface AppendTask {
  /** The first one may be in the log already, with other content: the log is then truncated there, in the same write. */
  readonly entries: readonly Entry[];
  /** `null` when unchanged. */
  readonly hardState: HardState | null;
  /** Replaces the whole log, before the entries are written; `null` for none. */
  readonly snapshot: Snapshot | null;
  /**
   * Messages to deliver in this order when all of the above is durable: by `step` if to the own id, else to other
   * members.
   */
  readonly responses: readonly Message[];
  /** False if at most the commit index changed: the responses then wait only for the writes before this one. */
  readonly mustSync: boolean;
}

/** Committed entries for the state machine, in order. */
export interface ApplyTask {
  readonly entries: readonly Entry[];
  /** Message to step when the entries are applied. */
  readonly response: Message;
}
