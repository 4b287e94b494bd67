import type { RaftCore } from "@lockstep/cluster/raft/core";
import { createMessage, MessageType } from "@lockstep/cluster/raft/message";
import { majorityCommittedIndex, VoteResult } from "@lockstep/cluster/raft/quorum";
import { CHURN, type ClusterFaults } from "./cluster-faults.ts";
import type { NodeMutant } from "./node-mutants.ts";

/** Leaders that are cut off go on appending, and return with logs that are of no use. */
const RIVALS: Partial<ClusterFaults> = {
  ...CHURN,
  nodes: 3,
  spares: 0,
  wipeEveryMeanMs: 0,
  restoreEveryMeanMs: 0,
  rotEveryMeanMs: 0,
};

/** Members come, go, and lose their disks, which puts joint configurations in force. */
const MEMBERS: Partial<ClusterFaults> = {
  ...RIVALS,
  spares: 2,
  membersEveryMeanMs: 300,
  wipeEveryMeanMs: 1_500,
};

/**
 * Mistakes that others have made in Raft, put into the core of real nodes from outside. Mistakes that a node's other parts
 * hide are found by the tests of the core (cluster/test/raft-paper-*.test.ts).
 */
export const CORE_MUTANTS: readonly NodeMutant[] = [
  mutant("counts its own entries before they are durable", {}, (core) => {
    const send = core.send.bind(core);
    core.send = (message) => {
      if (message.type !== MessageType.AppendReply || message.to !== core.id) send(message);
      else core.step({ ...message, from: core.id, term: core.term });
    };
  }),
  mutant("commits entries of an earlier term by counting", RIVALS, ({ log }) => {
    log.tryCommit = (index) => {
      if (index <= log.commitIndex || index > log.lastIndex) return false;
      log.commitTo(index);
      return true;
    };
  }),
  {
    foundBy: 9,
    ...mutant("answers reads before the first commit of its term", {}, (core) => {
      const step = core.step.bind(core);
      core.step = (message) => {
        const isLeaderRead = message.type === MessageType.ReadIndex && core.isLeader;
        if (!isLeaderRead || core.configuration.voters.length === 1) return step(message);
        core.reads.add(message.from || core.id, message.context, core.log.commitIndex);
        return "ok";
      };
    }),
  },
  mutant("commits by a heartbeat what may not match", {}, (core) => {
    const send = core.send.bind(core);
    core.send = (message) => {
      if (message.type === MessageType.Heartbeat) message.commit = core.log.commitIndex;
      send(message);
    };
    const step = core.step.bind(core);
    core.step = (message) => {
      const isBeat = message.type === MessageType.Heartbeat;
      return step(isBeat ? { ...message, commit: Math.min(message.commit, core.log.lastIndex) } : message);
    };
  }),
  mutant("commits with the new half of a joint configuration only", MEMBERS, (core) => {
    core.tryCommit = () =>
      core.log.tryCommit(majorityCommittedIndex(core.configuration.voters, core), core.term);
  }),
  mutant("proposes a change of members while another is pending", MEMBERS, (core) => {
    Object.defineProperty(core, "pendingChangeIndex", { get: () => 0, set: (): void => {} });
  }),
  mutant("counts the votes of learners", MEMBERS, (core) => {
    const granted = new Set<number>();
    const reset = core.votes.reset.bind(core.votes);
    core.votes.reset = () => {
      granted.clear();
      reset();
    };
    core.votes.record = (id, isGranted) => {
      if (isGranted) granted.add(id);
    };
    core.votes.result = ({ voters }) =>
      granted.size > voters.length / 2 ? VoteResult.Won : VoteResult.Pending;
    const becomeCandidate = core.becomeCandidate.bind(core);
    core.becomeCandidate = () => {
      becomeCandidate();
      const { index, term: logTerm } = core.log.lastId;
      for (const [id, { isLearner }] of core.progress) {
        const request = { ...createMessage(MessageType.Vote, id), term: core.term, index, logTerm };
        if (isLearner) core.send(request);
      }
    };
  }),
];

function mutant(
  name: string,
  conditions: Partial<ClusterFaults>,
  patch: (core: RaftCore) => void,
): NodeMutant {
  return { name, conditions, patchNode: ({ raft }) => patch(raft.core) };
}
