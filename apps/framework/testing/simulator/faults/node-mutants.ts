import { BATCH_HEADER_BYTES, type Batch, BatchKind } from "@lockstep/cluster/log/batches/batch";
import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { History } from "@lockstep/cluster/history/history";
import type { GivenIncarnation } from "@lockstep/cluster/node/ports";
import type { Node } from "@lockstep/cluster/node/node";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { Role } from "@lockstep/cluster/raft/role";
import { readU53 } from "@lockstep/domain/contract/values/integers";
import type { ClusterFaults } from "./cluster-faults.ts";
import type { SnapshotConditions } from "./snapshot-conditions.ts";
import { SNAPSHOT_MUTANTS } from "./snapshot-mutants.ts";

/** A deliberate bug in a node, added through its ports, to prove that the simulation finds it. */
export interface NodeMutant {
  readonly name: string;
  /** Seed to try first. If a change makes it miss the bug, the search only takes longer. */
  readonly foundBy?: number;
  readonly acknowledgesBeforeSync?: boolean;
  readonly forgetsVote?: boolean;
  readonly countsSnapshotsBeforeSync?: boolean;
  /** The identity stays on a disk that lost its content. */
  readonly keepsIdentity?: boolean;
  /** The log is cut off at a damaged batch, as if the later ones had never been acknowledged. */
  readonly cutsOffDamage?: boolean;
  /** The node stays leader, with its port closed, until no client is connected. */
  readonly stopsForClients?: boolean;
  /** The history takes a stretch of events wherever that begins. */
  readonly overlooksGaps?: boolean;
  /** Only a workload that keeps a history reveals the bug. */
  readonly needsHistory?: boolean;
  /** Conditions that reveal the bug soon; undefined if none are needed. */
  readonly conditions?: Partial<ClusterFaults>;
  readonly snapshots?: Partial<SnapshotConditions>;
  /** Patches every state machine, including the reference. */
  readonly patchMachine?: (machine: StateMachine) => void;
  /** Patches every node before it starts. */
  readonly patchNode?: (node: Node) => void;
  /** Patches every client. */
  readonly patchClient?: (client: ClusterClient) => void;
  /** Patches the history of every node at each start. */
  readonly patchHistory?: (history: History) => void;
  /** Patches one node's state machine. */
  readonly patchOneMachine?: (machine: StateMachine) => void;
}

export const NODE_MUTANTS: readonly NodeMutant[] = [
  { name: "acknowledges and counts itself before the disk has synced", acknowledgesBeforeSync: true },
  { name: "does not save its vote", forgetsVote: true },
  {
    name: "applies what was repeated instead of looking into the reply ring",
    foundBy: 2,
    patchMachine: forgetReplies,
  },
  { name: "answers linearizable queries without asking the leader", foundBy: 3, patchNode: answerAtOnce },
  { name: "has a model that reads the node's own clock", patchOneMachine: readOwnClock },
  {
    name: "leaves the timers of a snapshot out of its digest",
    foundBy: 2,
    patchMachine: overlookLoadedTimers,
  },
  { name: "appends nothing of its own when it begins to lead", patchNode: leadInSilence },
  {
    name: "votes as before when its disk has lost everything",
    keepsIdentity: true,
    patchNode: overlookLoss,
    conditions: { nodes: 3, wipeEveryMeanMs: 1_500, rotEveryMeanMs: 0, restoreEveryMeanMs: 0 },
  },
  {
    name: "cuts its log off where it is damaged",
    foundBy: 2,
    cutsOffDamage: true,
    patchNode: overlookLoss,
    conditions: {
      nodes: 3,
      rotEveryMeanMs: 700,
      crashEveryMeanMs: 700,
      downMeanMs: 50,
      thinkMeanMs: 20,
      wipeEveryMeanMs: 0,
      restoreEveryMeanMs: 0,
    },
  },
  {
    name: "takes a founder that is held up for one that lost its disk, for ever",
    foundBy: 8,
    patchNode: mistakeFounders,
    conditions: { nodes: 3, spares: 0, delayMeanMs: 1, lossRate: 0, foundingHoldUpMeanMs: 700 },
  },
  {
    name: "hands the lead over only when its clients have hung up",
    foundBy: 19,
    stopsForClients: true,
    conditions: { nodes: 3, stopEveryMeanMs: 1_000, crashEveryMeanMs: 0, transferEveryMeanMs: 0 },
  },
  { name: "activates a version without asking all voters", foundBy: 8, patchNode: activateUnasked },
  {
    name: "takes the last events again for its rows when it begins anew",
    patchHistory: stepBack,
    needsHistory: true,
    conditions: { nodes: 3, crashEveryMeanMs: 700, downMeanMs: 50, thinkMeanMs: 20 },
  },
  {
    name: "gives its rebuilt rows the events that were on their way to the old ones",
    overlooksGaps: true,
    needsHistory: true,
    conditions: { nodes: 3, crashEveryMeanMs: 0, thinkMeanMs: 20 },
  },
  ...SNAPSHOT_MUTANTS,
];

/** Lets every node that considers itself the leader answer, and every follower claim to know everything. */
function answerAtOnce(node: Node): void {
  node["queries"]["host"].readIndex = (request: number): void => {
    node["queries"].onReadIndex(request, Math.max(1, node.nodeState.appliedIndex));
  };
}

/** Replaces becomeLeader by a version without the empty entry. */
function leadInSilence({ raft: { core } }: Node): void {
  core.becomeLeader = (): void => {
    core["reset"](core.term);
    core.leader = core.id;
    core.role = Role.Leader;
    const own = core.progress.get(core.id)!;
    own.becomeReplicate();
    own.isRecentlyActive = true;
    core.pendingChangeIndex = core.log.lastIndex;
  };
}

/** Activates a version without asking the voters. */
function activateUnasked({ activation, applier }: Node): void {
  activation.refusal = (version) =>
    version > applier.machine.version ? undefined : { code: "VERSION_NOT_HIGHER", message: "it is active" };
}

/** Ignores what others know about the node's lost acknowledgements. */
function overlookLoss(node: Node): void {
  node.members["incarnation"]["end"] = (): void => {};
}

/** Simulates a place that is stored separately from the rows, and before them. */
function stepBack(history: History): void {
  const { reached } = history as unknown as { reached: { position: number } };
  history["reached"] = { ...history["reached"], position: Math.max(0, reached.position - 20) };
}

/**
 * Forgets the founders' disks and never withdraws an incarnation, so that a new one makes other disks look like old
 * copies.
 */
function mistakeFounders(node: Node): void {
  const { membership, changes } = node.members;
  const incarnation = node.members["incarnation"];
  const found = membership.found.bind(membership);
  membership.found = (): void => found(new Map());
  changes["plans"]["withdrawal"] = () => undefined;
  incarnation["isNews"] = (given: GivenIncarnation) => given.diskId !== incarnation["diskId"];
}

/** Makes sessions forget before each batch which of its commands they had already. */
function forgetReplies(machine: StateMachine): void {
  const apply = machine.apply.bind(machine);
  machine.apply = (batch: Batch, toPosition?: number) => {
    const { view, length } = batch;
    let offset = batch.kind === BatchKind.Commands ? BATCH_HEADER_BYTES : length;
    for (; offset < length; offset += view.getUint32(offset, true)) {
      const session = machine.sessions.get(readU53(view, offset + 8));
      const first = readU53(view, offset + 16);
      if (session !== undefined && first <= session.lastCorrelationId) session.lastCorrelationId = first - 1;
    }
    return apply(batch, toPosition);
  };
}

/** Simulates a digest that counts only what this process has written. No reply, event or state hash shows that. */
function overlookLoadedTimers(machine: StateMachine): void {
  const load = machine.load.bind(machine);
  machine.load = (...saved: Parameters<StateMachine["load"]>): void => {
    load(...saved);
    machine.timers.digest = 0;
  };
}

function readOwnClock(machine: StateMachine): void {
  for (const service of machine.services.inOrder) {
    const onCommand = service.onCommand.bind(service);
    service.onCommand = (view, offset, length, context) => {
      const wrong = context as { now: number };
      const { now } = context;
      wrong.now = now + 1;
      onCommand(view, offset, length, context);
      wrong.now = now;
    };
  }
}
