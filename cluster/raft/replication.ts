import { assert } from "../assert.ts";
import { type ConfigurationChange, isJoint, LEAVE_JOINT } from "./configuration.ts";
import type { RaftCore, StepResult } from "./core.ts";
import { offerLeadership, sendTimeoutNow, transferLeadership } from "./leadership-transfer.ts";
import { createMessage, type Message, MessageType } from "./message.ts";
import type { ChangeRefusal } from "./options.ts";
import { type Progress, ProgressState } from "./progress.ts";
import { jointVoteResult, VoteResult } from "./quorum.ts";
import { releaseEarlyReads, stepRead, stepReadAcknowledgement } from "./read-index.ts";
import { type Entry, EntryKind, payloadSizeBytes } from "./storage.ts";
import { broadcastAppend, sendAppend, broadcastHeartbeat } from "./broadcast.ts";

// Log replication by the leader (Raft, section 5.3), from a proposal to its commit. The other side is in follower.ts.

/** A leader receives a message of its term. */
export function stepLeader(core: RaftCore, message: Message): StepResult {
  if (message.type === MessageType.Propose) return stepProposal(core, message.entries);
  if (message.type === MessageType.ReadIndex) {
    stepRead(core, message);
    return "ok";
  }
  const member = core.progress.get(message.from);
  if (member === undefined) return "ok";
  switch (message.type) {
    case MessageType.AppendReply:
      member.isRecentlyActive = true;
      if (message.reject) stepRejection(core, message, member);
      else stepAcknowledgement(core, message, member);
      break;
    case MessageType.HeartbeatReply:
      stepHeartbeatReply(core, message, member);
      break;
    case MessageType.TransferLeader:
      transferLeadership(core, message.from, member);
      break;
  }
  return "ok";
}

/** Sends heartbeats, and checks once per election time-out that a majority still answers. */
export function tickLeader(core: RaftCore): void {
  core.heartbeatElapsedTicks++;
  core.electionElapsedTicks++;
  if (core.electionElapsedTicks >= core.settings.electionTimeoutTicks) {
    core.electionElapsedTicks = 0;
    if (core.settings.checkQuorum) checkQuorum(core);
    core.transferee = 0; // The successor had its time; this leader goes on.
    core.leaveJoint(); // The leader does not propose it during a transfer.
  }
  if (!core.isLeader) return;
  if (core.heartbeatElapsedTicks >= core.settings.heartbeatTicks) {
    core.heartbeatElapsedTicks = 0;
    broadcastHeartbeat(core);
    offerLeadership(core);
  }
}

/** A leader without contact to a majority steps down, so that its clients turn to another. (Dissertation, 6.2.) */
function checkQuorum(core: RaftCore): void {
  const activity = {
    ballotOf: (id: number): boolean => id === core.id || core.progress.get(id)!.isRecentlyActive,
  };
  if (jointVoteResult(core.configuration, activity) !== VoteResult.Won) {
    core.observe?.(core, { kind: "quorum-inactive" });
    core.becomeFollower(core.term, 0);
  }
  for (const [id, member] of core.progress) {
    if (id === core.id) continue;
    member.wasSilent = !member.isRecentlyActive;
    member.isRecentlyActive = false;
  }
}

/** A message to the member was lost: stops streaming, and probes where its log ends. */
export function peerUnreachable(core: RaftCore, peer: number): void {
  const member = core.isLeader ? core.progress.get(peer) : undefined;
  if (member?.state === ProgressState.Replicate) member.becomeProbe();
}

/** The transport has delivered a snapshot, or has given up. */
export function snapshotSent(core: RaftCore, peer: number, isDelivered: boolean): void {
  const member = core.isLeader ? core.progress.get(peer) : undefined;
  if (member?.state !== ProgressState.Snapshot) return;
  if (!isDelivered) member.pendingSnapshotIndex = 0; // Probes from what the member had before.
  member.becomeProbe();
  // Delivered: the member's acknowledgement follows. Failed: its next heartbeat reply resumes.
  member.isFlowPaused = true;
}

/** A follower's log does not match: goes back to where it may. (Raft, section 5.3, end.) */
function stepRejection(core: RaftCore, message: Message, member: Progress): void {
  // The follower's hint skips its entries above the term asked for; ours skips our entries above the hint's
  // term. So a long divergent suffix takes one round trip per term, not one per entry.
  const hint =
    message.logTerm > 0
      ? core.log.findMatchBelow(message.rejectHint, message.logTerm).index
      : message.rejectHint;
  if (!member.reject(message.index, hint)) return;
  if (member.state === ProgressState.Replicate) member.becomeProbe();
  sendAppend(core, message.from, true);
}

/** A member has more of the log: commits what a majority has, and sends the next entries. Hot path. */
function stepAcknowledgement(core: RaftCore, message: Message, member: Progress): void {
  const { from, index } = message;
  // A follower that lacks nothing acknowledges the index that is known: that ends the probe, too.
  const endsProbe = member.match === index && member.state === ProgressState.Probe;
  if (!member.acknowledge(index) && !endsProbe) return;

  if (member.state === ProgressState.Probe) {
    member.becomeReplicate();
  } else if (member.state === ProgressState.Replicate) {
    member.inflights.freeThrough(index);
  } else if (member.match + 1 >= core.log.firstIndex) {
    // The snapshot is installed; from here on the log is enough.
    member.becomeProbe();
    member.becomeReplicate();
  }

  if (core.tryCommit()) {
    releaseEarlyReads(core);
    broadcastAppend(core);
  } else if (from !== core.id && member.canRaiseCommit(core.log.commitIndex)) {
    sendAppend(core, from, true); // Heartbeats would carry it as well, but later.
  }
  if (from === core.id) return;
  while (sendAppend(core, from, false)); // The window may have room for several more.
  if (from === core.transferee && member.match === core.log.lastIndex) sendTimeoutNow(core, from);
}

function stepHeartbeatReply(core: RaftCore, message: Message, member: Progress): void {
  member.isRecentlyActive = true;
  member.isBarredFromLead = message.reject;
  member.isFlowPaused = false;
  // The member lacks entries, or a probe was lost: the leader sends again.
  if (member.match < core.log.lastIndex || member.state === ProgressState.Probe) {
    sendAppend(core, message.from, true);
  }
  stepReadAcknowledgement(core, message);
}

/**
 * Reason why a leader takes no proposal now. removed: it still leads, but is no member any more. transferring: a
 * successor is about to lead. uncommitted-full: too much is proposed and not yet applied; try again later.
 */
export type ProposalRefusal = "not-leader" | "removed" | "transferring" | "uncommitted-full";

/** @returns `undefined` if a proposal of that many payload bytes would be appended now */
export function proposalRefusal(core: RaftCore, payloadBytes: number): ProposalRefusal | undefined {
  if (!core.isLeader) return "not-leader";
  if (!core.progress.has(core.id)) return "removed";
  if (core.transferee !== 0) return "transferring";
  const { uncommittedBytes, settings } = core;
  // If nothing waits, one proposal of any size is taken; an empty entry always is.
  if (uncommittedBytes === 0 || payloadBytes === 0) return undefined;
  return uncommittedBytes + payloadBytes > settings.uncommittedBytesMax ? "uncommitted-full" : undefined;
}

/** Returns the reason why a configuration change cannot be proposed now; `undefined` if it can. (Raft, section 6.) */
export function changeRefusal(core: RaftCore, change: ConfigurationChange): ChangeRefusal | undefined {
  if (core.pendingChangeIndex > core.log.appliedIndex) return "change-pending";
  const leaves = change.changes.length === 0;
  if (isJoint(core.configuration) !== leaves) return leaves ? "not-joint" : "joint";
  // Nothing else is pending, so the configuration in force now is the one that the change will meet.
  return core.changeFault(change);
}

/**
 * Appends proposals to the leader's log and sends them to the followers.
 *
 * @param proposals kind and data; index and term are set here. A configuration change that is not allowed now becomes an
 *   empty entry, so that the entries behind it keep their indexes.
 */
function stepProposal(core: RaftCore, proposals: readonly Entry[]): StepResult {
  assert(proposals.length > 0);
  if (proposalRefusal(core, payloadSizeBytes(proposals)) !== undefined) return "dropped";

  const { term } = core;
  const first = core.log.lastIndex + 1;
  const entries: Entry[] = [];
  for (let i = 0; i < proposals.length; i++) {
    const { kind, data } = proposals[i]!;
    const index = first + i;
    const isAllowed = kind !== EntryKind.Configuration || isChangeAllowed(core, index, data);
    entries.push(
      isAllowed
        ? { index, term, kind, data }
        : { index, term, kind: EntryKind.Empty, data: core.settings.codec.empty(index, term) },
    );
  }
  appendEntries(core, entries);
  broadcastAppend(core);
  return "ok";
}

/** Appends a new leader's first entry: with it, all entries before are committed. (Raft, sections 5.4.2 and 8.) */
export function appendEmptyEntry(core: RaftCore): void {
  const index = core.log.lastIndex + 1;
  const data = core.settings.codec.empty(index, core.term);
  appendEntries(core, [{ index, term: core.term, kind: EntryKind.Empty, data }]);
}

/** Proposes the end of a joint configuration; the proposal is then the pending change. (Raft, section 6.) */
export function proposeLeaveJoint(core: RaftCore): void {
  // If refused, the leader tries again after the next applied entry, or election time-out.
  if (proposalRefusal(core, 0) !== undefined || changeRefusal(core, LEAVE_JOINT) !== undefined) return;
  const index = core.log.lastIndex + 1;
  const data = core.settings.codec.leaveJoint(index, core.term);
  core.pendingChangeIndex = index;
  appendEntries(core, [{ index, term: core.term, kind: EntryKind.Configuration, data }]);
  broadcastAppend(core);
}

/** Admits one configuration change at a time. (Raft, section 6; dissertation, 4.1.) */
function isChangeAllowed(core: RaftCore, index: number, data: Uint8Array): boolean {
  if (changeRefusal(core, core.settings.codec.decodeChange(data)) !== undefined) return false;
  core.pendingChangeIndex = index;
  return true;
}

function appendEntries(core: RaftCore, entries: readonly Entry[]): void {
  core.uncommittedBytes += payloadSizeBytes(entries);
  const lastIndex = core.log.append(entries);
  // The leader counts itself like any other member: when its entries are durable.
  const own = createMessage(MessageType.AppendReply, core.id);
  own.index = lastIndex;
  core.send(own);
}
