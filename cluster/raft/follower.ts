import { assert } from "../assert.ts";
import type { RaftCore, StepResult } from "./core.ts";
import { Role } from "./role.ts";
import { campaign, drawElectionTimeout } from "./election.ts";
import { createMessage, type Message, MessageType } from "./message.ts";

// Log replication by a follower (Raft, section 5.3): it appends what the leader sends, learns what is committed, and begins
// anew behind a snapshot (section 7).

/** A follower receives a message of its term. */
export function stepFollower(core: RaftCore, message: Message): StepResult {
  switch (message.type) {
    case MessageType.Append:
      followLeader(core, message.from);
      handleAppend(core, message);
      break;
    case MessageType.Heartbeat:
      followLeader(core, message.from);
      handleHeartbeat(core, message);
      break;
    case MessageType.Snapshot:
      followLeader(core, message.from);
      handleSnapshot(core, message);
      break;
    case MessageType.Propose:
      return "dropped"; // Only a leader can seal a batch.
    case MessageType.TransferLeader:
      if (core.leader !== 0) forward(core, message);
      break;
    case MessageType.TimeoutNow:
      if (core.isBarredFromLead) break; // The leader picks another successor.
      campaign(core, "leadership-transfer");
      break;
    case MessageType.ReadIndex:
      if (core.leader !== 0) {
        forward(core, message);
      } else if (message.from === 0 || message.from === core.id) {
        core.readStates.push({ request: message.context, index: 0 });
      }
      break;
    case MessageType.ReadIndexReply:
      core.readStates.push({ request: message.context, index: message.index });
      break;
  }
  return "ok";
}

/** A message of the leader arrived: the election time-out begins anew. */
function followLeader(core: RaftCore, leader: number): void {
  core.electionElapsedTicks = 0;
  core.leader = leader;
  if (core.hasteCause !== undefined) drawElectionTimeout(core);
}

function forward(core: RaftCore, message: Message): void {
  core.send({ ...message, to: core.leader });
}

/**
 * Appends the entries if the log has the one before them. (Raft, section 5.3.) The reply has the last index that matches the
 * leader's log, or, rejected, the last one that may.
 */
export function handleAppend(core: RaftCore, message: Message): void {
  const { log } = core;
  const reply = createMessage(MessageType.AppendReply, message.from);
  if (message.index < log.commitIndex) {
    reply.index = log.commitIndex; // A late message. What is committed is in the log of every leader.
    core.send(reply);
    return;
  }
  const lastNew = log.tryAppend(message.index, message.logTerm, message.entries, message.commit);
  if (lastNew >= 0) {
    reply.index = lastNew;
    core.send(reply);
    return;
  }
  // Entries of higher terms cannot match the leader's entry: the hint skips all of them at once.
  const hint = log.findMatchBelow(Math.min(message.index, log.lastIndex), message.logTerm);
  reply.index = message.index;
  reply.reject = true;
  reply.rejectHint = hint.index;
  reply.logTerm = hint.term;
  core.send(reply);
}

/** Learns the commit index, which the leader sends only as far as the logs are known to match. */
export function handleHeartbeat(core: RaftCore, message: Message): void {
  core.log.commitTo(message.commit);
  const reply = createMessage(MessageType.HeartbeatReply, message.from);
  reply.context = message.context;
  reply.reject = core.isBarredFromLead; // The leader then transfers its leadership to other members only.
  core.send(reply);
}

/**
 * Begins the log anew behind a snapshot, unless the log has that much already. (Raft, section 7.)
 *
 * Takes also a snapshot from before this node became a member: the log behind it makes it one.
 */
export function handleSnapshot(core: RaftCore, message: Message): void {
  assert(core.role === Role.Follower); // A leader would step down before it lost its log.
  const { log } = core;
  const snapshot = message.snapshot!;
  if (log.matches(snapshot.index, snapshot.term)) {
    log.commitTo(snapshot.index);
  } else if (snapshot.index > log.commitIndex) {
    log.restore(snapshot);
    core.restoreMembership(snapshot.configuration);
  }
  const reply = createMessage(MessageType.AppendReply, message.from);
  reply.index = log.commitIndex;
  core.send(reply);
}
