import type { RaftCore } from "@lockstep/cluster/raft/core";
import { createMessage, MessageType } from "@lockstep/cluster/raft/message";

/** Makes a leader answer reads without a round of heartbeats. The core has no such mode, and a mutant needs it. */
export function readByLease(core: RaftCore): void {
  core.reads.add = (from, request, index) => {
    if (from === core.id) core.readStates.push({ request, index });
    else core.send({ ...createMessage(MessageType.ReadIndexReply, from), index, context: request });
  };
}
