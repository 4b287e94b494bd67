import { Egress } from "../client-protocol/egress.ts";
import { frames } from "../client-protocol/frame-codec.ts";
import { Ingress } from "../client-protocol/ingress.ts";
import { PendingQueries } from "../client-protocol/pending-queries.ts";
import { NodeConsistency } from "../consistency/node-consistency.ts";
import { SettingsCheck } from "../consistency/shared-settings.ts";
import { MemoryQuarantineMark } from "../consistency/quarantine.ts";
import { type RunningCode, Seniority, UNKNOWN_CODE } from "../consistency/seniority.ts";
import { EffectRunner } from "../effects/effect-runner.ts";
import { assertLimits } from "../limits.ts";
import { BatchBuilder } from "../log/batches/batch-builder.ts";
import { ClusterTime } from "../log/batches/cluster-time.ts";
import { LogWriter } from "../log/log-writer.ts";
import { RaftStorage } from "../log/raft-storage.ts";
import { sealedEntryCodec } from "../log/batches/sealed-entry-codec.ts";
import { Sequencer } from "../log/batches/sequencer.ts";
import { Activation } from "../members/activation.ts";
import { memberOf, raftIdOf } from "../members/member-id.ts";
import { configurationAt } from "../members/membership.ts";
import { bootstrapOf, NodeMembership } from "../members/node-membership.ts";
import { allVoters } from "../raft/configuration.ts";
import type { Message } from "../raft/message.ts";
import { Raft } from "../raft/raft.ts";
import { LinkTasks } from "../remote-services/link-tasks.ts";
import { SnapshotTasks } from "../snapshots/snapshot-tasks.ts";
import { SnapshotTransfer } from "../snapshots/transfer/snapshot-transfer.ts";
import { Applier } from "../state-machine/applier.ts";
import type { Halt } from "../state-machine/state-machine-halt.ts";
import type { Outputs } from "../state-machine/tables/outputs.ts";
import { AdminRequests } from "./administration/admin-requests.ts";
import { ClockWatch } from "./watches/clock-watch.ts";
import { logElections } from "./watches/election-log.ts";
import { LeaderTasks } from "./leader-tasks.ts";
import { LeadershipTransfer } from "./leadership-transfer.ts";
import { MajorityWatch } from "./watches/majority-watch.ts";
import { MemberInbox } from "./member-inbox.ts";
import type { NodeOptions } from "./node-options.ts";
import { NodeReport } from "./administration/node-report.ts";
import { NodeState } from "./node-state.ts";
import { PastStates } from "./administration/past-states.ts";
import { SteadyLoad } from "./steady-load.ts";
import { stateQueries } from "./state-queries.ts";
import { SlowTurns } from "./watches/slow-turns.ts";
import type { Batch } from "../log/batches/batch.ts";
import { TrafficCounts } from "./watches/traffic-counts.ts";
import { StageWatch } from "./watches/stage-watch.ts";
import { SyncWatch } from "./watches/sync-watch.ts";
import { KeyAssignment } from "../personal/key-assignment.ts";
import { KeyringKeeper } from "../personal/keyring-keeper.ts";
import { KeyringRequests } from "../personal/keyring-requests.ts";
import { PersonalData } from "../personal/personal-data.ts";
import { RunEncryption } from "../personal/run-encryption.ts";

/** Ports and parts of a node that most of its other parts use. */
export interface NodeCore extends Pick<
  NodeOptions,
  "nodeId" | "clusterId" | "log" | "peers" | "clock" | "logger"
> {
  readonly raft: Raft;
  readonly applier: Applier;
  readonly builder: BatchBuilder;
  readonly sequencer: Sequencer;
  readonly time: ClusterTime;
}

/** The parts of a node that its loop calls. */
export interface NodeParts extends NodeCore {
  readonly nodeState: NodeState;
  readonly storage: RaftStorage;
  readonly writer: LogWriter;
  readonly ingress: Ingress;
  readonly egress: Egress;
  readonly queries: PendingQueries;
  readonly admin: AdminRequests;
  readonly report: NodeReport;
  /** Takes what the other members send. */
  readonly inbox: MemberInbox;
  readonly members: NodeMembership;
  readonly activation: Activation;
  readonly majority: MajorityWatch;
  readonly clockWatch: ClockWatch;
  readonly syncWatch: SyncWatch;
  readonly consistency: NodeConsistency;
  readonly leaderTasks: LeaderTasks;
  readonly leadershipTransfer: LeadershipTransfer;
  /** `undefined` if the node takes no snapshots. */
  readonly snapshots: SnapshotTasks | undefined;
  readonly snapshotTransfer: SnapshotTransfer | undefined;
  /** `undefined` if no service calls one of another cluster. */
  readonly links: LinkTasks | undefined;
  readonly effects: EffectRunner;
  /** `undefined` if no service has personal fields. */
  readonly personal: PersonalData | undefined;
  readonly keyAssignment: KeyAssignment | undefined;
  /** Measures where the time of commands goes while this node leads. */
  readonly stages: StageWatch;
  readonly steady: SteadyLoad;
  readonly slowTurns: SlowTurns;
  readonly traffic: TrafficCounts;
}

/** Functions of the loop that the parts call. */
interface NodeLoop {
  /** Asks for a poll at the end of this event-loop turn. */
  wake(): void;
  /** Handles a completed write, or a message, at once. @returns false if that needs a whole turn */
  tryShortTurn(message?: Message): boolean;
  /** Does what the Raft core asks for. */
  agree(): void;
  /** Waits for a condition, checked once per tick, but not longer than given; then continues. */
  until(isDone: () => boolean, waitMsMax: number, goOn: () => void): void;
}

/** Makes the parts of a node and connects them. */
export function joinParts(options: NodeOptions, loop: NodeLoop): NodeParts {
  assertLimits();
  const { nodeId, clusterId, log, machine, makeMachine, events, peers, clock, random, logger } = options;
  const { contracts = [], activate = "asked", quarantine: mark = new MemoryQuarantineMark() } = options;
  const { restoredPosition } = options;
  const store = options.snapshots?.store;
  const wake = (): void => loop.wake();

  // The newest snapshot that is not ahead of the machine, which was filled from it or has applied the batches before
  // it.
  const snapshot = store?.list.find(({ index }) => index <= machine.appliedIndex);
  const bootstrap = bootstrapOf(options);
  const known = configurationAt(log, machine.appliedIndex, log.identity, options.members, snapshot);
  const time = new ClusterTime(known.configuration.voters.map(memberOf));
  const builder = new BatchBuilder(() => clock.monotonicUs());
  const sequencer = new Sequencer(log, time, clusterId, {
    position: machine.appliedPosition,
    clusterTimeUs: machine.clusterTimeUs,
  });
  const storage = new RaftStorage(log, known.configuration, store);
  const writer = new LogWriter(log, storage, (raftId) => memberOf(raftId) === nodeId);
  const past = new PastStates({ log, makeMachine, snapshots: store, logger });
  const applier = new Applier({
    log,
    machine,
    restore: (toIndex) => past.upTo(toIndex),
    answers: options.answers,
    onOutputs,
    onHalt,
    onRebuilt,
  });
  const raft = new Raft({
    id: raftIdOf(nodeId, log.identity.incarnation),
    storage,
    codec: sealedEntryCodec(sequencer, () => members.membership),
    random,
    appliedIndex: machine.appliedIndex,
    observe: logElections(logger),
    ...(options.electionTimeoutTicks !== undefined && { electionTimeoutTicks: options.electionTimeoutTicks }),
  });
  const core: NodeCore = {
    nodeId,
    clusterId,
    log,
    raft,
    applier,
    builder,
    sequencer,
    time,
    peers,
    clock,
    logger,
  };

  const members = new NodeMembership({ ...core, listed: options.members, known, bootstrap, random });
  const { membership } = members;
  const allVoterNumbers = (): readonly number[] => allVoters(raft.configuration).map(memberOf);
  const activation = new Activation({
    nodeId,
    build: { versionMax: machine.versionMax, fingerprints: contracts },
    voters: allVoterNumbers,
    isChanging: () => raft.isChangePending,
    activeVersion: () => applier.machine.version,
    services: () => applier.machine.services.all,
    hasRetired: (schemaId, version) => applier.machine.services.find(schemaId)?.hasRetired(version) === true,
  });
  const isConnected = (other: number): boolean => activation.buildOf(other) !== undefined;
  const majority = new MajorityWatch({
    voters: allVoterNumbers,
    troubleOf: (other) => {
      if (other === nodeId) return members.hasIncarnation ? undefined : "disk lost";
      if (membership.isLost(other)) return membership.isExpected(other) ? "no answer" : "disk lost";
      return isConnected(other) ? undefined : "no answer";
    },
    logger,
  });
  const nodeState = new NodeState({
    ...core,
    members,
    space: options.space,
    mark,
    hasHaltedAlone: () => consistency.hasHaltedAlone,
    onQuarantine,
    settings: new SettingsCheck({
      nodeId,
      own: options.settings ?? [],
      confirmed: options.confirmedSettings ?? { stored: {}, save: () => {} },
      voters: allVoterNumbers,
    }),
    turnClientsAway,
  });
  const leaderTasks = new LeaderTasks({ ...core, activation, activate, restoredPosition, random });
  const stages = new StageWatch({ log, raft, clock });
  const traffic = new TrafficCounts();

  const nowMs = (): number => clock.monotonicUs() / 1_000;
  const personal =
    options.personal &&
    new PersonalData(
      options.personal.messages,
      new KeyringKeeper({
        directory: options.personal.directory,
        peers: options.personal.courier,
        nodeId,
        table: () => applier.machine.keys,
        members: () => membership.members.map((member) => member.nodeId),
        voters: () => (raft.isChangePending ? undefined : allVoterNumbers()),
        log: raft,
        wasRestored: restoredPosition !== undefined,
        nowMs: () => nodeState.nowMs,
        logger,
      }),
      () => applier.machine,
    );
  const assignment = personal && new KeyAssignment(personal, core);
  const keyring =
    assignment &&
    new KeyringRequests({
      ...core,
      keeper: personal.keeper,
      assignment,
      courier: options.personal!.courier,
      nowMs,
    });
  const egress = new Egress(events, personal);
  const slowTurns = new SlowTurns(
    () => clock.monotonicUs(),
    options.logger,
    () => applier.machine.services,
  );
  const queries = new PendingQueries(
    nodeState,
    {
      readIndex: (request) => raft.readIndex(request),
      runQuery: stateQueries(applier, personal, slowTurns),
      awaitsActivation: () => applier.machine.services.retired !== undefined,
      awaitsComparison: () => consistency.catchUp.isPending,
      personal,
    },
    clock.wallUs(),
  );
  const ingress = new Ingress({
    nodeState,
    builder,
    queries,
    egress,
    gatekeeper: options.gatekeeper,
    encryption: assignment && new RunEncryption(personal, assignment),
    validate: (view, offset, length) =>
      applier.machine.validate(view, offset, length, activation.versionAtLogEnd),
    hasClientSessions: () => applier.machine.willHaveShares(activation.versionAtLogEnd),
    keepsOrder: () => applier.machine.keepsOrder(activation.versionAtLogEnd),
    onRequest: (client, requestId, json) => admin.onRequest(client, requestId, json),
    onSessionActive: (sessionId) => {
      if (nodeState.isLeader) leaderTasks.onSessionActive(sessionId, nodeState.nowMs);
    },
    wake,
  });

  const running = (): RunningCode => {
    const { code, sinceIndex } = options.running ?? UNKNOWN_CODE;
    return { code, sinceIndex, isLeaving: leadershipTransfer.hasHandedOver };
  };
  const voters = (): readonly number[] => raft.configuration.voters.map(memberOf);
  const seniority = new Seniority({ nodeId, own: running, voters, isConnected });
  const consistency: NodeConsistency = new NodeConsistency({
    ...core,
    queries,
    events,
    onJoined: (index) => options.running?.onJoined?.(index),
    wallUs: () => clock.wallUs(),
    snapshots: store,
    machineBefore: (index) => past.before(index, raft.appliedIndex),
    seniority,
    running,
    handOver: (to) => void leadershipTransfer.handOver(to),
    mark,
    onQuarantine,
  });
  const leadershipTransfer = new LeadershipTransfer({
    raft,
    voterOf: (memberId) => membership.voterOf(memberId),
    isInDoubt: (memberId) => consistency.isInDoubt(memberId),
    isPreferred: (memberId) => seniority.seniors.includes(memberId),
    until: (isDone, waitMsMax, goOn) => loop.until(isDone, waitMsMax, goOn),
  });

  const snapshotTransfer = options.snapshots && new SnapshotTransfer({ ...core, ...options.snapshots });
  const snapshots =
    options.snapshots &&
    new SnapshotTasks({
      ...options.snapshots,
      nodeId,
      logger,
      isLeader: () => raft.isLeader,
      log,
      soundMachine: () =>
        nodeState.haltedReason === undefined && !nodeState.isUnfitToLead ? applier.machine : undefined,
      nowMs,
      membership: () => membership.asApplied,
      onCounted: (counted) => {
        consistency.compareState(counted.index, nodeState.nowMs);
        snapshotTransfer!.onCounted(counted);
        // A node in quarantine keeps all data that may explain the difference.
        if (mark.stored === undefined) snapshotTransfer!.trimLog();
      },
      onFailed: ({ cause }) => {
        snapshotTransfer!.receiver.onFailed();
        const isOldBuild = cause instanceof Error && "code" in cause && cause.code === "VERSION_UNSUPPORTED";
        if (isOldBuild) nodeState.standBack(cause, applier.machine.appliedIndex + 1);
      },
    });
  const append = (command: Uint8Array): void => {
    builder.addOwn(command);
    wake();
  };
  const effects = new EffectRunner({
    machine: () => applier.machine,
    append,
    wake,
    nowMs,
    random,
    logger,
    personal,
  });
  const links =
    options.links &&
    new LinkTasks({
      ...options.links,
      clusterId,
      machine: () => applier.machine,
      append,
      nowMs,
      random: () => random(2 ** 30) / 2 ** 30,
      logger,
    });
  const inbox = new MemberInbox({
    ...core,
    members,
    activation,
    consistency,
    nodeState,
    snapshots: store,
    snapshotTransfer,
    agree: () => loop.agree(),
    tryShortTurn: (message) => loop.tryShortTurn(message),
    wake,
  });
  const clockWatch = new ClockWatch({ ...core, isConnected });
  const reported = { nodeState, members, ingress, majority, clockWatch, snapshots, links, effects };
  const report = new NodeReport({ ...core, ...reported, personal, options });
  const asked = { nodeState, members, activation, leadershipTransfer, snapshots, stages, report, effects };
  const admin = new AdminRequests({ ...core, ...asked, keyring, wake });
  options.completions.onNews = () => {
    if (!loop.tryShortTurn()) wake();
  };
  if (options.snapshots !== undefined) options.snapshots.completions.onNews = wake;
  return {
    ...core,
    ...reported,
    ...asked,
    storage,
    writer,
    egress,
    queries,
    admin,
    inbox,
    personal,
    keyAssignment: assignment,
    consistency,
    leaderTasks,
    snapshotTransfer,
    slowTurns,
    traffic,
    syncWatch: new SyncWatch(log, logger),
    steady: new SteadyLoad({ ...core, ingress, queries }, options.steadyBatches),
  };

  function onOutputs(outputs: Outputs, batch: Batch): void {
    options.observe?.("5 answer", {
      index: outputs.index,
      replies: outputs.replies.records,
      events: outputs.events.records,
    });
    const sealedHere = storage.bufferOf(outputs.index);
    egress.reply(outputs, sealedHere);
    egress.publish(outputs);
    if (sealedHere !== undefined) traffic.add(batch, outputs);
  }

  function onHalt({ position, schemaId, templateId, error, text, kind, index }: Halt): void {
    logger.error({ position, schemaId, templateId, stack: error.stack }, text);
    if (kind === "version") {
      nodeState.standBack(error, index);
      return;
    }
    const frame = frames.Halted.encode({ position, text });
    for (const client of ingress.clients) if (client.proven) client.send(frame);
  }

  /** Restarts the events after a rebuild that may publish other ones than before. */
  function onRebuilt(differs: boolean): void {
    const { appliedPosition: position } = applier.machine;
    logger.info({ position }, "the state is rebuilt");
    if (!differs) return;
    events.startAfter(position);
    egress.resyncAll(ingress.clients);
  }

  /** Sends clients to other nodes; administrators may connect again. */
  function onQuarantine(): void {
    storage.withholdSnapshots();
    turnClientsAway();
  }

  function turnClientsAway(): void {
    builder.dropAll();
    ingress.turnAway();
    wake();
  }
}
