import type { RaftCore, StepResult } from "./core.ts";
import { Role } from "./role.ts";
import { handleAppend, handleHeartbeat, handleSnapshot } from "./follower.ts";
import { type Message, MessageType } from "./message.ts";
import { countVote } from "./election.ts";

// A candidate counts votes, or follows the member that was elected in its place. (Raft, section 5.2.)

/** A candidate or pre-candidate receives a message of its term. (Raft, section 5.2.) */
export function stepCandidate(core: RaftCore, message: Message): StepResult {
  const ownReply = core.role === Role.PreCandidate ? MessageType.PreVoteReply : MessageType.VoteReply;
  switch (message.type) {
    case MessageType.Propose:
      return "dropped";
    case MessageType.Append:
      core.becomeFollower(message.term, message.from); // Another candidate was elected in this term.
      handleAppend(core, message);
      break;
    case MessageType.Heartbeat:
      core.becomeFollower(message.term, message.from);
      handleHeartbeat(core, message);
      break;
    case MessageType.Snapshot:
      core.becomeFollower(message.term, message.from);
      handleSnapshot(core, message);
      break;
    case ownReply:
      countVote(core, message);
      break;
  }
  return "ok";
}
