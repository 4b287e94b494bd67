import type { RaftCore } from "./core.ts";
import { createMessage, MessageType } from "./message.ts";
import type { Progress } from "./progress.ts";
import { broadcastHeartbeat, sendAppend } from "./broadcast.ts";

// Leadership transfer (dissertation, 3.10), on request or because the leader was removed.

/**
 * Transfers leadership to a voter: the leader brings its log up to date, then asks it to campaign at once. Until then, or
 * for one election time-out, the leader takes no proposals. (Dissertation, 3.10.)
 */
export function transferLeadership(core: RaftCore, peer: number, member: Progress): void {
  if (member.isLearner || core.transferee === peer) return;
  core.transferee = 0;
  if (peer === core.id) return; // Asked for itself, the leader only ends the transfer to another.
  core.observe?.(core, { kind: "transfer-started", peer });
  core.electionElapsedTicks = 0; // The successor has one election time-out.
  core.transferee = peer;
  if (member.match === core.log.lastIndex) {
    sendTimeoutNow(core, peer);
  } else {
    sendAppend(core, peer, true);
  }
}

/** Asks a follower to campaign without waiting for its election time-out. */
export function sendTimeoutNow(core: RaftCore, peer: number): void {
  core.send(createMessage(MessageType.TimeoutNow, peer));
}

/**
 * Begins to hand over: the leader has applied the change that removes it, or that makes it a learner. (Raft, section 6.) The
 * others then wait for no time-out.
 */
export function leaderRemoved(core: RaftCore): void {
  if (core.removedElapsedTicks >= 0) return;
  core.removedElapsedTicks = 0;
  core.transferee = 0;
  broadcastHeartbeat(core); // The others must know that the change is committed, or they cannot campaign.
}

/** A removed leader asks the voter with the longest log to campaign, at each heartbeat for one election time-out. */
export function offerLeadership(core: RaftCore): void {
  if (core.removedElapsedTicks < 0) return;
  core.removedElapsedTicks += core.settings.heartbeatTicks;
  if (core.removedElapsedTicks > core.settings.electionTimeoutTicks) {
    core.becomeFollower(core.term, 0);
    return;
  }
  const successor = longestLog(core);
  if (successor !== 0) sendTimeoutNow(core, successor);
}

function longestLog(core: RaftCore): number {
  let best = 0;
  for (const id of core.configuration.voters) {
    if (id !== core.id && (best === 0 || core.indexOf(id) > core.indexOf(best))) best = id;
  }
  return best;
}
