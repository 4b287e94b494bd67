import { allVoters } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { Role } from "./role.ts";
import { CONTEXT_TRANSFER, createMessage, type Message, MessageType } from "./message.ts";
import { VoteResult } from "./quorum.ts";
import { broadcastAppend } from "./broadcast.ts";
import { EntryKind } from "./storage.ts";

// Leader election and the comparison of terms (Raft, 5.1, 5.2, 5.4.1).

/** Reason for a campaign. */
export type ElectionCause =
  | "election-timeout"
  | "leader-disconnected"
  | "cluster-founded"
  | "leadership-transfer"
  | "requested";

/** A member that had better not lead waits this many time-outs, so that the others campaign first. */
const BARRED_TIMEOUTS = 4;

/** A follower or candidate campaigns when its election time-out passes without a leader. (Raft, section 5.2.) */
export function tickElection(core: RaftCore): void {
  core.electionElapsedTicks++;
  const timeoutTicks = core.randomizedElectionTimeoutTicks * (comesLast(core) ? BARRED_TIMEOUTS : 1);
  if (!core.isPromotable || core.electionElapsedTicks < timeoutTicks) return;
  core.electionElapsedTicks = 0;
  const { hasteCause } = core;
  if (hasteCause !== undefined) hastenElection(core, core.randomizedElectionTimeoutTicks * 2, hasteCause);
  campaign(core, hasteCause ?? "election-timeout");
}

/** True if the other members should campaign before this one. */
export function comesLast(core: RaftCore): boolean {
  return core.isBarredFromLead || core.defersToOthers;
}

/** Between one and two election time-outs, at random: split votes are rare and soon resolved. (Raft, section 5.2.) */
export function drawElectionTimeout(core: RaftCore): void {
  const { electionTimeoutTicks, random } = core.settings;
  core.randomizedElectionTimeoutTicks = electionTimeoutTicks + random(electionTimeoutTicks);
  core.hasteCause = undefined;
}

/** Campaigns after so many ticks, unless an ordinary time-out is shorter. */
export function hastenElection(core: RaftCore, ticks: number, cause: ElectionCause): void {
  if (ticks >= core.settings.electionTimeoutTicks) {
    drawElectionTimeout(core);
  } else {
    core.electionElapsedTicks = 0;
    core.randomizedElectionTimeoutTicks = ticks;
    core.hasteCause = cause;
  }
}

/** Starts an election, unless this member must not lead. (Raft, section 5.2.) */
export function campaign(core: RaftCore, cause: ElectionCause): void {
  if (core.role === Role.Leader || !core.isPromotable) return;
  if (hasUnappliedChange(core)) return; // The member would campaign in a configuration that is no longer in force.
  core.observe?.(core, { kind: "election-started", cause });
  // A leader that transfers its leadership knows that its successor is not cut off: no pre-vote.
  const isTransfer = cause === "leadership-transfer";
  requestVotes(core, core.settings.preVote && !isTransfer, isTransfer ? CONTEXT_TRANSFER : 0);
}

/** @param context CONTEXT_TRANSFER if the leader has asked for the campaign, else 0 */
function requestVotes(core: RaftCore, isPreVote: boolean, context: number): void {
  if (isPreVote) core.becomePreCandidate();
  else core.becomeCandidate();
  const term = isPreVote ? core.term + 1 : core.term;
  const last = core.log.lastId;
  for (const id of allVoters(core.configuration)) {
    if (id === core.id) {
      // Its own vote is a promise like any other, and counts when it is durable.
      const own = createMessage(isPreVote ? MessageType.PreVoteReply : MessageType.VoteReply, id);
      own.term = term;
      core.send(own);
      continue;
    }
    const request = createMessage(isPreVote ? MessageType.PreVote : MessageType.Vote, id);
    request.term = term;
    request.index = last.index;
    request.logTerm = last.term;
    request.commit = core.log.commitIndex;
    request.context = context;
    core.send(request);
  }
}

/** True if a configuration change is known to be committed, and not in force here yet. */
function hasUnappliedChange(core: RaftCore): boolean {
  const { log, settings } = core;
  let next = log.appliedIndex + 1;
  while (next <= log.commitIndex) {
    const entries = log.slice(next, log.commitIndex + 1, settings.applyingBytesMax);
    if (entries === null || entries.length === 0) return true; // An unreadable entry may be a change.
    if (entries.some((entry) => entry.kind === EntryKind.Configuration)) return true;
    next += entries.length;
  }
  return false;
}

/** Votes once a term, for the first candidate whose log has all that may be committed. (Raft, 5.2 and 5.4.1.) */
export function answerVote(core: RaftCore, message: Message): void {
  if (core.abstains) return;
  learnCommitOfCandidate(core, message);
  const isPreVote = message.type === MessageType.PreVote;
  const isFree =
    core.vote === message.from ||
    (core.vote === 0 && core.leader === 0) ||
    (isPreVote && message.term > core.term);
  const reply = createMessage(isPreVote ? MessageType.PreVoteReply : MessageType.VoteReply, message.from);
  if (isFree && core.log.isUpToDate(message.index, message.logTerm)) {
    core.observe?.(core, { kind: "vote-cast", message });
    reply.term = message.term; // The reply to a pre-vote names the term that would come: the candidate's own is lower.
    core.send(reply);
    if (isPreVote) return;
    core.electionElapsedTicks = 0;
    core.vote = message.from;
  } else {
    core.observe?.(core, { kind: "vote-refused", message });
    reply.term = core.term;
    reply.reject = true;
    reply.index = core.log.commitIndex;
    reply.logTerm = core.log.term(reply.index);
    core.send(reply);
  }
}

/** Counts the reply to a vote or pre-vote, and acts on the result once a quorum has decided. */
export function countVote(core: RaftCore, message: Message): void {
  if (learnCommitOfVoter(core, message)) return; // The configuration of this campaign is no longer in force.
  core.votes.record(message.from, !message.reject);
  const result = core.votes.result(core.configuration);
  if (result === VoteResult.Lost) {
    core.becomeFollower(core.term, 0); // A refused pre-vote does not end the own term.
  } else if (result === VoteResult.Won && core.role === Role.PreCandidate) {
    requestVotes(core, false, 0);
  } else if (result === VoteResult.Won) {
    core.becomeLeader();
    broadcastAppend(core);
  }
}

/**
 * Compares the message's term with the own one, before the role looks at the message: a higher term makes a follower, a
 * message of a lower one is out of date. (Raft, section 5.1.)
 *
 * @returns false when nothing is left to do with the message
 */
export function stepTerm(core: RaftCore, message: Message): boolean {
  if (message.term === 0 || message.term === core.term) return true;
  return message.term > core.term ? stepHigherTerm(core, message) : stepLowerTerm(core, message);
}

function stepHigherTerm(core: RaftCore, message: Message): boolean {
  const { type } = message;
  if (type === MessageType.Vote || type === MessageType.PreVote) {
    // A member that was cut off or removed must not disturb the others: while they are in contact with a leader, they
    // elect no other, unless the leader itself has asked for the campaign. (Raft, section 6; dissertation, 4.2.3.)
    const isInContact =
      core.settings.checkQuorum &&
      core.leader !== 0 &&
      core.electionElapsedTicks < core.settings.electionTimeoutTicks;
    if (isInContact && message.context !== CONTEXT_TRANSFER) {
      core.observe?.(core, { kind: "vote-ignored-in-lease", message });
      return false;
    }
  }
  if (type === MessageType.PreVote) return true; // A pre-vote asks about a term that may never begin.
  if (type === MessageType.PreVoteReply && !message.reject) return true; // A granted pre-vote carries this member's next term, which has not begun.
  core.observe?.(core, { kind: "higher-term", message });
  const isFromLeader =
    type === MessageType.Append || type === MessageType.Heartbeat || type === MessageType.Snapshot;
  core.becomeFollower(message.term, isFromLeader ? message.from : 0);
  return true;
}

function stepLowerTerm(core: RaftCore, message: Message): boolean {
  const { type } = message;
  const { checkQuorum, preVote } = core.settings;
  if ((checkQuorum || preVote) && (type === MessageType.Heartbeat || type === MessageType.Append)) {
    // This member's term ran ahead, and its campaigns are ignored while the others are in contact with this leader.
    // The reply's term deposes the leader, so that one election brings them together again.
    core.send(createMessage(MessageType.AppendReply, message.from));
  } else if (type === MessageType.PreVote) {
    // A candidate with a higher term and a shorter log could otherwise block this one for ever.
    core.observe?.(core, { kind: "vote-refused", message });
    const reply = createMessage(MessageType.PreVoteReply, message.from);
    reply.term = core.term;
    reply.reject = true;
    core.send(reply);
  } else if (type === MessageType.StorageAppended) {
    // The entries may have been replaced in a later term, and the replacement may not be durable.
    if (message.snapshot !== null) core.appliedSnapshot(message.snapshot);
  }
  return false;
}

/*
 * Vote requests and refusals carry commit indexes. Without them, a group can be stuck for ever if a leader commits a change
 * of voters and falls silent before the others know: their old configuration needs the vote of a member that has a longer
 * log, but is no voter any more and does not campaign. An index is taken over only where both logs are known to be equal.
 * (TiKV's raft-rs does likewise.)
 */

/** @returns whether the candidate gave up, because a configuration change is committed that it did not know of */
function learnCommitOfVoter(core: RaftCore, refusal: Message): boolean {
  return refusal.reject && core.log.tryCommit(refusal.index, refusal.logTerm) && giveUpIfChanged(core);
}

/** The candidate's commit index holds here as well if its last entry is in this log. */
function learnCommitOfCandidate(core: RaftCore, request: Message): void {
  const { log } = core;
  if (core.role === Role.Leader) return;
  if (request.commit <= log.commitIndex || !log.matches(request.index, request.logTerm)) return;
  log.commitTo(Math.min(request.commit, request.index));
  giveUpIfChanged(core);
}

function giveUpIfChanged(core: RaftCore): boolean {
  if (core.role === Role.Follower || !hasUnappliedChange(core)) return false;
  core.becomeFollower(core.term, 0);
  return true;
}
