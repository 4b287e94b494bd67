import { assert } from "../assert.ts";
import {
  applyChange,
  type ChangeFault,
  type Configuration,
  type ConfigurationChange,
  ConfigurationChangeError,
  EMPTY_CONFIGURATION,
  isVoter,
  type Membership,
  restoreMembership,
} from "./configuration.ts";
import { answerVote, drawElectionTimeout, type ElectionCause, stepTerm, tickElection } from "./election.ts";
import { stepCandidate } from "./candidate.ts";
import { leaderRemoved } from "./leadership-transfer.ts";
import { stepFollower } from "./follower.ts";
import { LOCAL_APPEND, LOCAL_APPLY, type Message, MessageType } from "./message.ts";
import { type Observer, type RaftOptions, type RaftSettings, settle } from "./options.ts";
import { Inflights, Progress } from "./progress.ts";
import { type Acknowledged, jointCommittedIndex, Votes } from "./quorum.ts";
import { RaftLog } from "./raft-log.ts";
import { ReadIndex, type ReadState } from "./read-index.ts";
import { appendEmptyEntry, proposeLeaveJoint, stepLeader, tickLeader } from "./replication.ts";
import { broadcastAppend, sendNewEntries } from "./broadcast.ts";
import { entriesSizeBytes, type Entry, payloadSizeBytes, type Snapshot } from "./storage.ts";
import { Role } from "./role.ts";

/**
 * Result of a step. ok: the core took the message, or rightly ignored it. dropped: the proposal is not in the log and
 * never will be.
 */
export type StepResult = "ok" | "dropped";

/**
 * The state of one member, and its changes of role. (Raft, figure 2 and section 5.1.)
 *
 * `step` hands each message to the file of the section that has its rules: election.ts and candidate.ts (5.2), replication.ts and follower.ts
 * (5.3), read-index.ts (8). A node drives the core through raft.ts.
 */
export class RaftCore implements Acknowledged {
  id: number;
  readonly settings: RaftSettings;
  readonly observe: Observer | undefined;

  term = 0;
  /** The id voted for in `term`; 0 for none. */
  vote = 0;
  readonly log: RaftLog;
  role: Role = Role.Follower;
  /** The id of the leader of `term`; 0 when unknown. */
  leader = 0;

  /** The voters and learners. A change is in force when its entry is applied, not when it is appended. */
  configuration: Configuration = EMPTY_CONFIGURATION;
  /** Replication progress of each member, by ascending id. Only a leader keeps it up to date. */
  progress: ReadonlyMap<number, Progress> = new Map();
  /** One configuration change at a time: the next one may be proposed when this index is applied. */
  pendingChangeIndex = 0;
  /** Payload of the entries proposed in this term and not yet applied here. */
  uncommittedBytes = 0;
  /** The member that leadership is being transferred to; 0 for none. */
  transferee = 0;
  /** Time since a leader that was removed offers the leadership to others; negative on any other member. */
  removedElapsedTicks = -1;

  /** The answers to this member's own campaign. */
  readonly votes: Votes = new Votes();
  electionElapsedTicks = 0;
  heartbeatElapsedTicks = 0;
  /** Drawn anew for every term, so that candidates rarely meet. (Raft, section 5.2.) */
  randomizedElectionTimeoutTicks = 0;
  /** Cause of the shortened election time-out; `undefined` if the time-out has its drawn length. */
  hasteCause: ElectionCause | undefined = undefined;
  /** True if the member neither votes nor campaigns, because its disk is empty. Set by the node. */
  abstains = false;
  /**
   * True if the member's state is in doubt or its disk is full: it campaigns only after the others had the time to. Its
   * log is good, and may hold entries that no other log has, so the member votes, and leads if it must. Set by the
   * node, which transfers the leadership away.
   */
  isBarredFromLead = false;
  /** Lets the others campaign first, as above, and takes the leadership when it is handed over. Set by the node. */
  defersToOthers = false;

  reads: ReadIndex;
  /** Reads that arrived before the first commit of the leader's term. */
  earlyReads: Message[] = [];
  /** Answered reads, for the next `ready`. */
  readStates: ReadState[] = [];

  /** Messages that may leave at once. */
  messages: Message[] = [];
  /**
   * Messages that promise something about the log or the vote. They leave when everything appended before them is
   * durable.
   */
  messagesAfterAppend: Message[] = [];

  constructor(options: RaftOptions) {
    this.id = options.id;
    this.settings = settle(options);
    this.observe = options.observe;
    this.reads = new ReadIndex(options.id);
    this.log = new RaftLog(options.storage, this.settings.applyingBytesMax);

    const { hardState, configuration } = options.storage.initialState();
    this.switchMembership(restoreMembership(configuration, this.makeProgress));
    this.log.commitTo(hardState.commitIndex); // It may lag behind the snapshot.
    this.term = hardState.term;
    this.vote = hardState.vote;
    if (options.appliedIndex !== undefined && options.appliedIndex > 0) {
      this.log.commitTo(options.appliedIndex); // Only what was committed was ever applied.
      this.log.appliedTo(options.appliedIndex, 0);
    }
    this.becomeFollower(this.term, 0);
  }

  get isLeader(): boolean {
    return this.role === Role.Leader;
  }

  /** True if the member may campaign: it votes, and its log does not wait for a snapshot. */
  get isPromotable(): boolean {
    const own = this.progress.get(this.id);
    return own !== undefined && !own.isLearner && !this.abstains && this.log.tail.snapshot === null;
  }

  step(message: Message): StepResult {
    if (!stepTerm(this, message)) return "ok";
    switch (message.type) {
      case MessageType.StorageAppended:
        this.appended(message);
        return "ok";
      case MessageType.StorageApplied:
        this.applied(message.entries);
        return "ok";
      case MessageType.Vote:
      case MessageType.PreVote:
        answerVote(this, message);
        return "ok";
    }
    if (this.role === Role.Leader) return stepLeader(this, message);
    return this.role === Role.Follower ? stepFollower(this, message) : stepCandidate(this, message);
  }

  tick(): void {
    if (this.role === Role.Leader) tickLeader(this);
    else tickElection(this);
  }

  becomeFollower(term: number, leader: number): void {
    this.reset(term);
    this.leader = leader;
    this.role = Role.Follower;
    this.observe?.(this, { kind: "became-follower" });
  }

  /**
   * Asks the voters whether this member would win. Term and vote stay as they are, so that a member that was cut off
   * disturbs none.
   */
  becomePreCandidate(): void {
    assert(this.role !== Role.Leader);
    this.votes.reset();
    this.leader = 0;
    this.role = Role.PreCandidate;
  }

  becomeCandidate(): void {
    assert(this.role !== Role.Leader);
    this.reset(this.term + 1);
    this.vote = this.id;
    this.role = Role.Candidate;
    this.observe?.(this, { kind: "became-candidate" });
  }

  becomeLeader(): void {
    assert(this.role === Role.Candidate || this.role === Role.PreCandidate);
    this.reset(this.term);
    this.leader = this.id;
    this.role = Role.Leader;
    const own = this.progress.get(this.id)!;
    own.becomeReplicate();
    own.isRecentlyActive = true;
    // The log may hold a change of an earlier term: no other is proposed until all of it is applied.
    this.pendingChangeIndex = this.log.lastIndex;
    // Entries of earlier terms are committed by committing one of the own term. (Raft, sections 5.4.2 and 8.)
    appendEmptyEntry(this);
    this.observe?.(this, { kind: "became-leader" });
  }

  /** Sends at once, or, if the message promises something, when everything appended so far is durable. */
  send(message: Message): void {
    const { type } = message;
    message.from = message.from || this.id;
    const isVote =
      type === MessageType.Vote ||
      type === MessageType.VoteReply ||
      type === MessageType.PreVote ||
      type === MessageType.PreVoteReply;
    if (isVote) {
      assert(message.term !== 0); // A pre-vote names a term that has not begun.
    } else if (type !== MessageType.Propose && type !== MessageType.ReadIndex) {
      message.term = this.term;
    }
    if (
      type === MessageType.AppendReply ||
      type === MessageType.VoteReply ||
      type === MessageType.PreVoteReply
    ) {
      this.messagesAfterAppend.push(message);
    } else {
      assert(message.to !== this.id);
      this.messages.push(message);
    }
  }

  /** The highest index that the member has acknowledged to this leader in this term. */
  indexOf(id: number): number {
    const member = this.progress.get(id);
    return member === undefined ? 0 : member.match;
  }

  /** Commits what a majority has. (Raft, section 5.3.) @returns whether the commit index moved */
  tryCommit(): boolean {
    return this.log.tryCommit(jointCommittedIndex(this.configuration, this), this.term);
  }

  /**
   * Puts a change in force; called for each configuration entry as it is applied, in order. (Raft, section 6.)
   *
   * @returns the configuration now in force
   * @throws ConfigurationChangeError
   */
  applyChange(index: number, change: ConfigurationChange): Configuration {
    // A snapshot has overtaken the entry: its configuration is newer.
    if (this.log.tail.snapshot !== null && index <= this.log.tail.snapshot.index) return this.configuration;
    if (index <= this.log.appliedIndex) return this.configuration;
    const membership: Membership = { configuration: this.configuration, progress: this.progress };
    this.switchMembership(applyChange(membership, change, this.makeProgress));
    return this.configuration;
  }

  /** Returns the configuration that the change would lead to. @throws ConfigurationChangeError */
  configurationAfter(change: ConfigurationChange): Configuration {
    const membership: Membership = { configuration: this.configuration, progress: this.progress };
    return applyChange(membership, change, this.makeProgress).configuration;
  }

  /** Returns the reason why the change cannot be applied to the configuration in force; `undefined` if it can. */
  changeFault(change: ConfigurationChange): ChangeFault | undefined {
    try {
      this.configurationAfter(change);
      return undefined;
    } catch (error) {
      if (error instanceof ConfigurationChangeError) return error.fault;
      throw error;
    }
  }

  /** Puts the configuration of a snapshot in force. */
  restoreMembership(configuration: Configuration): void {
    this.switchMembership(restoreMembership(configuration, this.makeProgress));
  }

  /** Takes another id, as a follower: no promise of the old id is repeated under the new one. */
  takeId(id: number): void {
    this.becomeFollower(this.term, 0);
    this.id = id;
    this.reads = new ReadIndex(id);
    const isOwn = (message: Message): boolean =>
      message.from === LOCAL_APPEND || message.from === LOCAL_APPLY;
    this.messages = [];
    this.messagesAfterAppend = this.messagesAfterAppend.filter(isOwn);
  }

  /** A snapshot is durable and loaded. That holds in any term, because it was committed. */
  appliedSnapshot(snapshot: Snapshot): void {
    this.log.tail.stableSnapshot(snapshot.index);
    this.appliedTo(snapshot.index, 0);
  }

  /** Proposes to leave a joint configuration that is to be left by itself, once it is applied. */
  leaveJoint(): void {
    if (this.isLeader && this.configuration.autoLeave && this.log.appliedIndex >= this.pendingChangeIndex) {
      proposeLeaveJoint(this);
    }
  }

  private appended(message: Message): void {
    if (message.index !== 0) this.log.tail.stableThrough(message.index, message.logTerm);
    if (message.snapshot !== null) this.appliedSnapshot(message.snapshot);
  }

  private applied(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    this.appliedTo(entries[entries.length - 1]!.index, entriesSizeBytes(entries));
    this.uncommittedBytes = Math.max(0, this.uncommittedBytes - payloadSizeBytes(entries));
  }

  private appliedTo(index: number, sizeBytes: number): void {
    this.log.appliedTo(Math.max(index, this.log.appliedIndex), sizeBytes);
    this.leaveJoint();
  }

  private reset(term: number): void {
    if (this.term !== term) {
      assert(term > this.term);
      this.term = term;
      this.vote = 0; // In the same term a vote stays: it must not be given twice.
    }
    this.leader = 0;
    this.electionElapsedTicks = 0;
    this.heartbeatElapsedTicks = 0;
    this.removedElapsedTicks = -1;
    drawElectionTimeout(this);
    this.transferee = 0;
    this.votes.reset();
    const next = this.log.lastIndex + 1;
    const progress = new Map<number, Progress>();
    for (const [id, member] of this.progress) {
      const match = id === this.id ? next - 1 : 0;
      progress.set(id, new Progress(match, next, member.isLearner, this.makeInflights()));
    }
    this.progress = progress;
    this.pendingChangeIndex = 0;
    this.uncommittedBytes = 0;
    this.abandonReads();
  }

  /** Answers the reads that can no longer be confirmed with index 0: the next leader has to be asked. */
  private abandonReads(): void {
    for (const { from, request } of this.reads.reset()) {
      if (from === this.id) this.readStates.push({ request, index: 0 });
    }
    for (const { from, context } of this.earlyReads) {
      if (from === this.id) this.readStates.push({ request: context, index: 0 });
    }
    this.earlyReads = [];
  }

  private switchMembership(membership: Membership): void {
    this.configuration = membership.configuration;
    this.progress = membership.progress;
    if (!this.isLeader) return;
    const own = this.progress.get(this.id);
    if (own === undefined || own.isLearner) {
      leaderRemoved(this);
      return;
    }
    // Fewer voters may have committed more; new members need not wait for the next heartbeat.
    if (this.tryCommit()) broadcastAppend(this);
    else sendNewEntries(this);
    if (this.transferee !== 0 && !isVoter(this.configuration, this.transferee)) this.transferee = 0;
  }

  private readonly makeProgress = (_id: number, isLearner: boolean): Progress => {
    const member = new Progress(0, Math.max(this.log.lastIndex, 1), isLearner, this.makeInflights());
    // A new member has as much time to reply as any other before it counts as silent.
    member.isRecentlyActive = true;
    return member;
  };

  private makeInflights(): Inflights {
    return new Inflights(this.settings.appendsInFlightMax, this.settings.appendsInFlightBytesMax);
  }
}
