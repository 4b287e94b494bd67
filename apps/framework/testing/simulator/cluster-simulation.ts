import { AssertionError } from "@lockstep/cluster/assert";
import { memberOf } from "@lockstep/cluster/members/member-id";
import { isJoint } from "@lockstep/cluster/raft/configuration";
import type { ClusterFaults, FaultCounts } from "./faults/cluster-faults.ts";
import { isWhole } from "./faults/cluster-trouble.ts";
import { judgeHistory } from "./history/history-judgement.ts";
import type { NodeMutant } from "./faults/node-mutants.ts";
import { SimulatedCluster } from "./world/simulated-cluster.ts";
import { MS, SECOND } from "./world/simulated-process.ts";
import type { SnapshotConditions } from "./faults/snapshot-conditions.ts";
import type { TimedAction } from "./faults/trouble-action.ts";
import { type Invariant, InvariantViolation } from "./history/violation.ts";
import type { Workload } from "./workloads/workload.ts";

const ELECTION_TIMEOUT_US = 500 * MS;
/** Time within which a healed cluster must commit a new command. */
const HEALED_US = 20 * ELECTION_TIMEOUT_US;
const SETTLING_US = 60 * SECOND;
/**
 * Time for the setup. The network has its faults from the beginning: with a third of all messages lost, leaders change
 * often.
 */
const SETUP_US = 600 * SECOND;
const LOOK_US = 10 * MS;
const COMPARE_STATES_US = 10 * SECOND;
const ASK_RATE = 0.3;
/** Simulated clients seldom pause for long: with every other seed, nodes rest between commands, so that faults meet them at rest. */
const EARLY_REST_MS = 30;

export interface ClusterSimulationOptions {
  readonly workload: Workload;
  /** Duration of the trouble, in seconds of the simulation. */
  readonly seconds: number;
  /** Drawn from the seed unless given. */
  readonly nodes?: number;
  readonly mutant?: NodeMutant;
  /** Idle time after which timers slow down. Chosen by the seed unless given. */
  readonly restAfterMs?: number;
  /** Conditions that replace those drawn from the seed. */
  readonly conditions?: Partial<ClusterFaults>;
  /** Actions that replace the drawn trouble. */
  readonly script?: readonly TimedAction[];
  readonly snapshots?: Partial<SnapshotConditions>;
}

/** Result of one seed. */
export interface ClusterSimulationResult {
  readonly seed: number;
  readonly faults: ClusterFaults;
  readonly snapshots: SnapshotConditions;
  /** The first broken invariant; undefined if all held. */
  readonly violation: InvariantViolation | undefined;
  /** Hash of all events in order: the same seed gives the same value. */
  readonly traceHash: number;
  readonly simulatedUs: number;
  /** Number of events that ran code of a node or a client. */
  readonly events: number;
  readonly acknowledged: number;
  /** Number of answered queries. */
  readonly reads: number;
  /** Number of operations that were compared with models of the services at the end. */
  readonly judged: number;
  readonly counts: FaultCounts;
  /** The last events in readable form. */
  readonly notes: readonly string[];
  /** Actions of the trouble, for a repetition. */
  readonly record: readonly TimedAction[];
}

/** Runs one seed to its end, or to the first broken invariant. */
export function simulateCluster(seed: number, options: ClusterSimulationOptions): ClusterSimulationResult {
  return new ClusterSimulation(seed, options).run();
}

/** Course of a run: the cluster is set up, has trouble for a while, and must recover from all of it. */
class ClusterSimulation {
  private readonly cluster: SimulatedCluster;

  constructor(
    private readonly seed: number,
    private readonly options: ClusterSimulationOptions,
  ) {
    this.cluster = new SimulatedCluster(seed, {
      ...(seed % 2 === 0 && { restAfterMs: EARLY_REST_MS }),
      ...options,
    });
  }

  run(): ClusterSimulationResult {
    const { cluster, options, seed } = this;
    let violation: InvariantViolation | undefined;
    let judged = 0;
    try {
      cluster.found();
      for (let client = 0; client < cluster.faults.clients; client++) cluster.addClient();
      this.setUp();
      cluster.trouble.begin();
      this.talk();
      this.runFor(options.seconds * SECOND);
      cluster.trouble.end();
      this.healSome();
      this.expectProgress();
      this.healAll();
      this.expectAgreement();
      this.expectLeaderOfMajority();
      this.expectAgreementAfterRestart();
      judged = judgeHistory(cluster.recorder, options.workload.newHistorian());
    } catch (error) {
      violation = asViolation(error);
      cluster.note(`${violation.invariant}`);
    }
    const { commands, counts, faults, history, notes, reads, trouble } = cluster;
    counts.membersChanged = history.membersChanged;
    counts.unknownOutcomes = commands.unknown;
    return {
      seed,
      faults,
      snapshots: cluster.snapshotConditions,
      violation,
      traceHash: cluster.traceHash,
      simulatedUs: cluster.events.now,
      events: cluster.turns,
      acknowledged: commands.acknowledged,
      reads: reads.answered,
      judged,
      counts,
      notes,
      record: trouble.record,
    };
  }

  private setUp(): void {
    const { setup } = this.options.workload;
    const [client] = this.cluster.clients;
    for (const command of setup) client!.submit(command, Infinity);
    this.runUntil(() => client!.isIdle, SETUP_US, "a new cluster answers");
  }

  private talk(): void {
    for (let client = 0; client < this.cluster.clients.length; client++) this.think(client);
  }

  private think(number: number): void {
    const { clients, events, faults, trouble, workloadRandom } = this.cluster;
    events.after(workloadRandom.delay(faults.thinkMeanMs) * MS, () => {
      if (trouble.isOver) return;
      const client = clients[number]!;
      const count = workloadRandom.between(1, faults.burstMax);
      const asks = workloadRandom.chance(ASK_RATE);
      if (!client.process.isPaused) {
        client.process.happen(() => {
          client.burst(count);
          if (asks) client.ask();
        });
      }
      this.think(number);
    });
  }

  /** Heals a majority of the voters; the others stay broken. */
  private healSome(): void {
    const { cluster } = this;
    const { configuration, disks, network, running } = cluster;
    const isChanging =
      isJoint(configuration) ||
      !cluster.isConfigurationKnown ||
      [...disks.values()].some((disk) => disk.hasChangeAfter(cluster.committedIndex)) ||
      [...running.values()].some(({ node }) => node.members.changes["requests"].length > 0);
    const majority = isChanging ? undefined : this.drawMajority();
    network.isHealed = true;
    if (majority === undefined) return this.healAll();
    cluster.note(`node ${majority.join(", ")} work from now on`);
    for (const nodeId of disks.keys()) if (!majority.includes(nodeId)) cluster.crash(nodeId);
    cluster.heal(majority);
  }

  /**
   * Selects the smallest set of voters that can elect a leader, all with intact disks; `undefined` if there are too
   * few.
   */
  private drawMajority(): readonly number[] | undefined {
    const { configuration, disks, random } = this.cluster;
    const { voters } = configuration;
    const whole = voters.filter((id) => isWhole(disks.get(memberOf(id))!, id)).map(memberOf);
    const majority: number[] = [];
    while (whole.length > 0 && majority.length <= voters.length / 2) {
      majority.push(whole.splice(random.below(whole.length), 1)[0]!);
    }
    return majority.length > voters.length / 2 ? majority : undefined;
  }

  private healAll(): void {
    const { cluster } = this;
    // A node with rotten batches must repair them, so one that has not detected them is restarted.
    for (const disk of cluster.disks.values()) if (disk.isRotten) cluster.crash(disk.nodeId);
    cluster.heal([...cluster.disks.keys()]);
  }

  /** Checks that a new command is committed in time. */
  private expectProgress(): void {
    const fresh = this.cluster.addClient();
    fresh.burst(1);
    this.runUntil(() => fresh.isIdle, HEALED_US, "a command is answered");
  }

  /** Checks that no request waits any more, and that all nodes have applied everything. */
  private expectAgreement(): void {
    const { clients } = this.cluster;
    this.runUntil(() => clients.every(({ isIdle }) => isIdle), SETTLING_US, "all commands are answered");
    this.runUntil(() => this.areAllMembers, SETTLING_US, "all disks are repaired, and members again");
    this.options.workload.finish?.(this.cluster, (isDone, what) => this.runUntil(isDone, SETTLING_US, what));
    this.agree("equal digests at equal indexes");
  }

  /** Checks that any majority elects a leader after all nodes were closed, also right after a change of the members. */
  private expectLeaderOfMajority(): void {
    const { cluster } = this;
    for (const nodeId of cluster.disks.keys()) cluster.close(nodeId);
    for (const nodeId of this.drawMajority() ?? cluster.disks.keys()) cluster.start(nodeId);
    this.expectLeader("a majority that is started again elects a leader");
  }

  /** Checks that a node reaches the same state from its newest snapshot, the older one or the whole log. */
  private expectAgreementAfterRestart(): void {
    const { cluster } = this;
    const { disks, random } = cluster;
    for (const [nodeId, disk] of disks) {
      cluster.crash(nodeId);
      if (nodeId % 3 === 1) disk.snapshots.rot(random, disk.stored.base.index);
      if (nodeId % 3 === 2 && disk.stored.base.index === 0) disk.snapshots.wipe();
    }
    for (const nodeId of disks.keys()) cluster.start(nodeId);
    this.expectLeader("a leader is found after a restart");
    this.agree("equal states after a restart");
  }

  /** Waits until a leader's first entry is committed. */
  private expectLeader(what: string): void {
    const { history } = this.cluster;
    const before = history.committedIndex;
    this.runUntil(() => history.committedIndex > before, HEALED_US, what);
  }

  private agree(invariant: Invariant): void {
    const { cluster } = this;
    const { history, running } = cluster;
    const hasAll = (nodeId: number): boolean => {
      const node = running.get(nodeId)?.node;
      return node?.nodeState.appliedIndex === history.committedIndex && !node.consistency.catchUp.isPending;
    };
    const isEven = (): boolean => cluster.memberIds.map(memberOf).every(hasAll);
    this.runUntil(isEven, HEALED_US, "all nodes apply what is committed, and serve it");
    history.compareStates(running.values(), invariant);
    history.checkServices();
    cluster.compareRows();
    cluster.trace(Number.parseInt(history.stateHash.slice(0, 8), 16));
  }

  /** True if each member that lost its disk votes again, under a new incarnation. */
  private get areAllMembers(): boolean {
    const { configuration, disks } = this.cluster;
    if (isJoint(configuration)) return false;
    const isThere = (id: number): boolean => isWhole(disks.get(memberOf(id))!, id);
    return [...configuration.voters, ...configuration.learners].every(isThere);
  }

  private runFor(durationUs: number): void {
    const { events, history, running } = this.cluster;
    const end = events.now + durationUs;
    let compareUs = events.now + COMPARE_STATES_US;
    while (!events.isEmpty && events.now < end) {
      events.runNext();
      if (events.now < compareUs) continue;
      compareUs = events.now + COMPARE_STATES_US;
      history.compareStates(running.values(), "equal digests at equal indexes");
      history.checkServices();
    }
  }

  private runUntil(isDone: () => boolean, timeoutUs: number, what: string): void {
    const { events } = this.cluster;
    const end = events.now + timeoutUs;
    let lookUs = events.now;
    while (events.now < end) {
      if (events.now >= lookUs) {
        if (isDone()) return;
        lookUs = events.now + LOOK_US;
      }
      events.runNext();
    }
    throw new InvariantViolation(
      "a healed group makes progress",
      `not within ${timeoutUs / SECOND} s: ${what}; ${this.cluster.describe()}`,
    );
  }
}

function asViolation(error: unknown): InvariantViolation {
  if (error instanceof InvariantViolation) return error;
  if (error instanceof AssertionError || error instanceof Error) {
    return new InvariantViolation("no assertion breaks", error.stack ?? error.message);
  }
  throw error;
}
