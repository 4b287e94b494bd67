import type { Batch } from "@lockstep/cluster/log/batches/batch";
import type { AdminRequest } from "@lockstep/cluster/client/admin-messages";
import type { DamagedMemoryLog } from "../../memory/damaged-memory-log.ts";
import { memberOf, raftIdOf } from "@lockstep/cluster/members/member-id";
import type { Member } from "@lockstep/cluster/node/ports";
import { type Configuration, EMPTY_CONFIGURATION } from "@lockstep/cluster/raft/configuration";
import type { ServedClient } from "@lockstep/cluster/client-protocol/served-client";
import type { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { VersionUnsupportedError } from "@lockstep/cluster/state-machine/version-unsupported-error";
import type { Service } from "@lockstep/domain/contract/context";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { CLUSTER_ID } from "../../drawing/batch-maker.ts";
import {
  type ClusterFaults,
  drawClusterFaults,
  type FaultCounts,
  noFaultCounts,
} from "../faults/cluster-faults.ts";
import { ClusterHistory } from "../history/cluster-history.ts";
import type { ClusterSimulationOptions } from "../cluster-simulation.ts";
import { ClusterTrouble, type TroubledCluster } from "../faults/cluster-trouble.ts";
import { CommandHistory } from "../history/command-history.ts";
import { guardHandlers } from "@lockstep/host/node/determinism-guard";
import { BootstrapTrouble } from "../faults/bootstrap-trouble.ts";
import { EventHistory } from "../history/event-history.ts";
import { EventQueue } from "./event-queue.ts";
import { HistoryRecorder } from "../history/history-recorder.ts";
import { Random } from "../../drawing/random.ts";
import { ReadHistory } from "../history/read-history.ts";
import { SimulatedClient } from "./simulated-client.ts";
import { SimulatedDialer } from "./simulated-connection.ts";
import { SimulatedDisk } from "./simulated-disk.ts";
import { CLIENT_SITE, SimulatedNetwork } from "./simulated-network.ts";
import { SimulatedNode } from "./simulated-node.ts";
import { peerAddressOf, type PeerPorts } from "./simulated-peer-wire.ts";
import { MS, SECOND, SimulatedProcess } from "./simulated-process.ts";
import { SimulatedRows } from "./simulated-rows.ts";
import { SimulatedRepair } from "./simulated-repair.ts";
import { SimulatedSnapshotDisk } from "./simulated-snapshots.ts";
import { drawSnapshotConditions, type SnapshotConditions } from "../faults/snapshot-conditions.ts";
import { SnapshotHistory } from "../history/snapshot-history.ts";
import { InvariantViolation } from "../history/violation.ts";

/** Time until a node with an outdated build gets another one. */
const REPLACE_US = 500 * MS;
const NOTES_MAX = 40;

/** Real nodes and real clients on simulated clocks, disks and networks, with the faults and the checks. */
export class SimulatedCluster implements TroubledCluster {
  readonly events: EventQueue = new EventQueue();
  readonly random: Random;
  readonly workloadRandom: Random;
  readonly faults: ClusterFaults;
  readonly snapshotConditions: SnapshotConditions;
  readonly counts: FaultCounts = noFaultCounts();
  readonly network: SimulatedNetwork;
  readonly disks: Map<number, SimulatedDisk> = new Map();
  readonly running: Map<number, SimulatedNode> = new Map();
  /** History rows of each node. */
  private readonly rows = new Map<number, SimulatedRows>();
  readonly clients: SimulatedClient[] = [];
  readonly trouble: ClusterTrouble;
  private readonly bootstrap: BootstrapTrouble;
  readonly history: ClusterHistory;
  readonly recorder: HistoryRecorder = new HistoryRecorder(this.events);
  readonly commands: CommandHistory = new CommandHistory(this.recorder);
  readonly reads: ReadHistory;
  /** The last events in readable form. */
  readonly notes: string[] = [];
  /** Hash of all events in order. */
  traceHash = 0;
  /** Number of events that ran code of a node or a client. */
  turns = 0;
  private readonly root: Random;
  private readonly options: ClusterSimulationOptions;
  private readonly members: Member[] = [];
  private readonly ports: PeerPorts = new Map();
  /** Nodes that are repairing their logs before they start. */
  private readonly repairing = new Map<number, SimulatedRepair>();
  private readonly published = new EventHistory();
  private readonly snapshots: SnapshotHistory;
  /** Present build of each node, and the newest one that it ever ran. */
  private readonly deployed = new Map<number, number>();
  private readonly ran = new Map<number, number>();
  private version = 1;
  private readonly outdated = new WeakSet<SimulatedNode>();
  private lives = 0;

  constructor(seed: number, options: ClusterSimulationOptions) {
    this.options = options;
    this.root = new Random(seed);
    this.faults = { ...drawClusterFaults(this.stream(1), options.nodes), ...options.conditions };
    this.snapshotConditions = { ...drawSnapshotConditions(this.stream(5)), ...options.snapshots };
    this.snapshots = new SnapshotHistory(this.snapshotConditions);
    this.random = this.stream(2);
    this.workloadRandom = this.stream(3);
    this.network = new SimulatedNetwork(this.events, this.stream(4), this.faults);
    this.makeDisks();
    const reference = new StateMachine({
      services: () => this.makeServices(this.builds),
      versionMax: this.builds,
      seed: 1,
      clusterId: CLUSTER_ID,
    });
    options.mutant?.patchMachine?.(reference);
    const voters = this.members.slice(0, this.faults.nodes).map(({ nodeId }) => raftIdOf(nodeId, 1));
    const founders = { ...EMPTY_CONFIGURATION, voters };
    const { commands, published, disks, snapshots } = this;
    this.history = new ClusterHistory(reference, commands, published, disks, founders, snapshots);
    this.reads = new ReadHistory(reference, commands, this.recorder);
    this.trouble = new ClusterTrouble(this, options.script);
    this.bootstrap = new BootstrapTrouble(this, this.stream(6), this.faults.foundingHoldUpMeanMs);
  }

  private makeDisks(): void {
    const { faults } = this;
    const conditions = {
      ...faults,
      isHealed: (): boolean => this.isCalm,
      mutant: this.options.mutant,
      counts: this.counts,
      onAppend: (_nodeId: number, batch: Batch): void => this.history.appends(batch),
      onDeath: (nodeId: number, boundary: number): void => {
        this.counts.deathsInWrites++;
        this.trouble.note({ kind: "die", at: nodeId, amount: boundary });
      },
    };
    for (let nodeId = 1; nodeId <= faults.nodes + faults.spares; nodeId++) {
      this.members.push({
        nodeId,
        clientAddress: `node-${nodeId}:8000`,
        gatewayUrl: undefined,
        peerAddress: peerAddressOf(nodeId),
      });
      const random = this.stream(100 + nodeId);
      const snapshots = new SimulatedSnapshotDisk({
        ...conditions,
        conditions: this.snapshotConditions,
        counts: this.counts,
        random: this.stream(200 + nodeId),
      });
      this.disks.set(nodeId, new SimulatedDisk(nodeId, conditions, random, snapshots));
      const { mutant, workload } = this.options;
      if (workload.history === undefined) continue;
      const rows = new SimulatedRows(workload.history, this.published, this.stream(300 + nodeId), mutant);
      this.rows.set(nodeId, rows);
    }
  }

  get committedIndex(): number {
    return this.history.committedIndex;
  }

  get configuration(): Configuration {
    return this.history.configuration;
  }

  get isConfigurationKnown(): boolean {
    return this.history.isConfigurationKnown;
  }

  get memberIds(): readonly number[] {
    return [...this.configuration.voters, ...this.configuration.learners];
  }

  get builds(): number {
    return this.options.workload.builds ?? 1;
  }

  private get isCalm(): boolean {
    return this.trouble.isOver || this.trouble.isHoldingBreath;
  }

  /** Starts all nodes with empty disks. */
  found(): void {
    this.bootstrap.start(this.disks.keys());
  }

  start(nodeId: number): void {
    if (this.running.has(nodeId) || this.repairing.has(nodeId)) return;
    const damaged = this.disks.get(nodeId)!.assess(CLUSTER_ID);
    if (damaged === undefined) this.startNode(nodeId);
    else this.startRepair(nodeId, damaged);
  }

  crash(nodeId: number, salt?: number): void {
    const node = this.running.get(nodeId);
    if (this.repairing.has(nodeId)) {
      this.endRepair(nodeId);
      this.trouble.plan(nodeId);
    }
    if (node === undefined) return;
    this.running.delete(nodeId);
    this.counts.crashes++;
    node.kill();
    const lost = this.disks.get(nodeId)!.crash(salt);
    this.counts.writesLost += lost;
    if (lost > 0) this.counts.crashesLosingWrites++;
    this.note(`node ${nodeId} dies, ${lost} writes are lost`);
    this.network.resetRoutes(nodeId, () => true);
    this.trouble.plan(nodeId);
  }

  /** Ends a node's process as an operator does: none of its writes is lost. */
  close(nodeId: number): void {
    const node = this.running.get(nodeId);
    if (node === undefined) return;
    this.running.delete(nodeId);
    node.kill();
    this.disks.get(nodeId)!.close();
    this.note(`node ${nodeId} is closed`);
    this.network.resetRoutes(nodeId, () => true);
  }

  stop(nodeId: number, lingerMs: number): void {
    const node = this.running.get(nodeId);
    if (node === undefined || node.isStopping) return;
    this.counts.stops++;
    this.note(`node ${nodeId} is to stop`);
    const hangUp = (): void => this.network.resetRoutes(nodeId, (other) => other >= CLIENT_SITE);
    const onStopped = (): void => {
      this.close(nodeId);
      if (this.trouble.isOver) this.start(nodeId);
      else this.trouble.plan(nodeId);
    };
    node.process.happen(() => node.stop(lingerMs, hangUp, onStopped));
  }

  deploy(nodeId: number, build: number): void {
    this.note(`node ${nodeId} is given build ${build}`);
    this.deployed.set(nodeId, build);
  }

  /** Replaces a node's build by the newest one. */
  private replace(nodeId: number): void {
    this.counts.outdatedNodes++;
    this.deploy(nodeId, this.builds);
    this.crash(nodeId);
  }

  /**
   * Checks each node's rows, which must equal those of a single pass over all events, however often the node was
   * restarted.
   */
  compareRows(): void {
    const { history } = this.options.workload;
    if (history === undefined) return;
    const expected = new SimulatedRows(history, this.published, this.stream(300), undefined).finish();
    for (const [nodeId, { node }] of this.running) {
      if (node.consistency.catchUp.isPending) continue; // It was removed before the leader confirmed it.
      const rows = this.rows.get(nodeId)!.finish();
      if (node.nodeState.appliedIndex !== this.committedIndex || rows.digest === expected.digest) continue;
      throw new InvariantViolation(
        "rows have each event once",
        `node ${nodeId} has ${rows.rows} rows and ${rows.events} events, a replay has ${expected.rows} and ${expected.events}`,
      );
    }
  }

  /** Removes all faults of these nodes, their links and the clients. */
  heal(nodeIds: readonly number[]): void {
    this.network.openWays(() => true);
    for (const nodeId of nodeIds) {
      const disk = this.disks.get(nodeId)!;
      disk.slowness = 1;
      disk.isFull = false;
      const process = this.running.get(nodeId)?.process;
      process?.thawClocks();
      if (process?.isPaused === true) process.resume();
      if (this.running.get(nodeId)?.node.nodeState.quarantine !== undefined) this.replace(nodeId);
      this.start(nodeId);
    }
    for (const { process } of this.clients) if (process.isPaused) process.resume();
  }

  addClient(): SimulatedClient {
    const client = this.newClient(this.clients.length);
    this.clients.push(client);
    return client;
  }

  restartClient(client: number): void {
    this.clients[client]!.stop();
    this.network.resetRoutes(CLIENT_SITE + client, () => true);
    this.clients[client] = this.newClient(client);
  }

  clientProcess(client: number): SimulatedProcess | undefined {
    return this.clients[client]?.process;
  }

  /** Changes members at once or not at all, and never at a paused leader: the limit on losses depends on it. */
  ask(request: AdminRequest): void {
    if (request.ask === "transferLeader") {
      const client = this.clients[0]!;
      client.process.happen(() => client.request(request));
      return;
    }
    const leader = [...this.running.values()].find(
      ({ node, process }) => node.nodeState.isLeader && !process.isPaused,
    );
    const nobody = { send: () => {} } as unknown as ServedClient;
    leader?.process.happen(() => leader.node.admin.onRequest(nobody, 1, JSON.stringify(request)));
  }

  note(what: string): void {
    this.notes.push(`${(this.events.now / SECOND).toFixed(6)} ${what}`);
    if (this.notes.length > NOTES_MAX) this.notes.shift();
  }

  trace(what: number): void {
    this.traceHash = (Math.imul(this.traceHash, 31) + what + this.events.now) >>> 0;
  }

  /** Describes the running nodes. */
  describe(): string {
    const nodes = [...this.running.values()].map(({ site, node }) => {
      const { raft } = node;
      return `node ${site}: role ${raft.role}, term ${raft.term}, last ${raft.lastIndex}, commit ${raft.commitIndex}, applied ${node.nodeState.appliedIndex}`;
    });
    return nodes.join("; ");
  }

  private startNode(nodeId: number): void {
    const process = this.newProcess(
      () => this.onTurn(nodeId),
      () => this.crash(nodeId),
    );
    const build = this.deployed.get(nodeId) ?? this.options.workload.firstBuild ?? 1;
    const node = this.begin(nodeId, build, process);
    if (node === undefined) return this.startNode(nodeId);
    this.note(`node ${nodeId} starts at index ${node.log.lastIndex}, term ${node.log.hardState.term}`);
    this.running.set(nodeId, node);
    this.rows.get(nodeId)?.begin(node.events);
    this.ran.set(nodeId, Math.max(build, this.ran.get(nodeId) ?? 1));
    this.history.started(node);
    this.options.workload.onNodeStart?.(node, this.stream(1_000_000 + this.lives));
    process.happen(() => node.start());
  }

  /** @returns undefined if its build does not support the active version on its disk: it then gets another build */
  private begin(nodeId: number, build: number, process: SimulatedProcess): SimulatedNode | undefined {
    const { faults, counts, network, ports } = this;
    try {
      return new SimulatedNode(
        {
          nodeId,
          members: this.members.filter((member) => member.nodeId <= faults.nodes || member.nodeId === nodeId),
          isFounder: nodeId <= faults.nodes,
          disk: this.disks.get(nodeId)!,
          network,
          ports,
          conditions: { ...faults, isHealed: () => this.isCalm },
          counts,
          onLeave: (message) => {
            this.history.leaves(nodeId, message);
            this.trace(message.type * 7_919 + message.index);
          },
          random: this.stream(2_000 + this.lives),
          makeMachine: (skips) => this.makeMachine(nodeId, build, skips),
          onSnapshot: (snapshot) => {
            this.snapshots.counted(nodeId, snapshot);
            this.trace(snapshot.checksum);
          },
        },
        process,
      );
    } catch (error) {
      if (!(error instanceof VersionUnsupportedError)) throw error;
      this.counts.outdatedNodes++;
      this.disks.get(nodeId)!.crash(0);
      this.deploy(nodeId, this.builds);
      return undefined;
    }
  }

  /** Starts a repair of the node's log with batches from the other members. */
  private startRepair(nodeId: number, damaged: DamagedMemoryLog): void {
    const process = this.newProcess(
      () => this.turns++,
      () => this.crash(nodeId),
    );
    const repair = new SimulatedRepair(
      {
        nodeId,
        members: this.members.filter((member) => this.memberIds.some((id) => memberOf(id) === member.nodeId)),
        damaged,
        network: this.network,
        ports: this.ports,
        random: this.stream(2_000 + this.lives),
        onLeave: (message) => this.trace(message.type * 7_919 + message.index),
        onWhole: () => {
          this.note(`the log of node ${nodeId} is repaired`);
          this.counts.repairedDisks++;
          this.endRepair(nodeId);
          this.start(nodeId);
        },
        onHopeless: () => {
          this.note(`the log of node ${nodeId} cannot be repaired: it begins with an empty disk`);
          this.endRepair(nodeId);
          this.disks.get(nodeId)!.wipe();
          this.start(nodeId);
        },
      },
      process,
    );
    this.note(`node ${nodeId} has a damaged log`);
    this.repairing.set(nodeId, repair);
    process.happen(() => repair.start());
  }

  private endRepair(nodeId: number): void {
    this.repairing.get(nodeId)?.kill();
    this.repairing.delete(nodeId);
    this.network.resetRoutes(nodeId, () => true);
  }

  private newClient(number: number): SimulatedClient {
    const process = this.newProcess(
      () => this.turns++,
      () => {},
    );
    const dialer = new SimulatedDialer(this.network, CLIENT_SITE + number, process, (endpoint) => {
      const site = Number(endpoint.slice("node-".length, endpoint.indexOf(":")));
      const node = this.running.get(site);
      return { site, node: node?.isPortShut === true ? undefined : node };
    });
    const client = new SimulatedClient({
      number,
      process,
      dialer,
      endpoints: this.members.map(({ clientAddress }) => clientAddress),
      sessionTimeoutMs: this.faults.sessionTimeoutMs,
      random: this.workloadRandom,
      workload: this.options.workload,
      commands: this.commands,
      reads: this.reads,
      events: this.published.listener(),
      mutant: this.options.mutant,
    });
    client.onOutcome = (outcome, position): void =>
      this.trace(outcome === Outcome.Replied ? position : 104_729 + outcome);
    return client;
  }

  private newProcess(onTurn: () => void, onDeath: () => void): SimulatedProcess {
    const random = this.stream(1_000 + this.lives);
    this.lives++;
    const { driftPpmMax, turnUs } = this.faults;
    return new SimulatedProcess({
      events: this.events,
      random,
      restAfterMs: this.options.restAfterMs,
      turnUs,
      driftPpm: random.between(-driftPpmMax, driftPpmMax),
      wallOffsetUs: random.between(-50, 50) * MS,
      onTurn,
      onDeath,
    });
  }

  private makeMachine(nodeId: number, build: number, skips: Skips | undefined): StateMachine {
    const { mutant } = this.options;
    const machine = new StateMachine({
      services: () => this.makeServices(build),
      versionMax: build,
      seed: 1,
      clusterId: CLUSTER_ID,
      ...(skips === undefined ? {} : { skips }),
    });
    mutant?.patchMachine?.(machine);
    if (nodeId === this.faults.nodes) mutant?.patchOneMachine?.(machine);
    return machine;
  }

  private makeServices(build: number): Service[] {
    return this.options.workload.makeServices(build).map((service) => guardHandlers(service));
  }

  private onTurn(nodeId: number): void {
    this.turns++;
    const node = this.running.get(nodeId);
    if (node === undefined) return;
    const { elections } = this.history;
    const { voters } = this.configuration;
    this.history.look(node);
    this.rows.get(nodeId)?.look();
    this.bootstrap.look(node);
    this.checkVersion([...voters, ...this.configuration.voters].map(memberOf));
    if (node.node.nodeState.quarantine !== undefined) this.replaceSoon(node);
    if (this.history.elections === elections) return;
    this.counts.elections++;
    this.trouble.onLeader();
  }

  /** A member that never ran a build with support for the version cannot have announced it. */
  private checkVersion(voters: readonly number[]): void {
    const { version } = this.history;
    if (version === this.version) return;
    this.version = version;
    this.counts.versionsActivated++;
    this.note(`version ${version} is active`);
    const unable = new Set(voters.filter((nodeId) => (this.ran.get(nodeId) ?? 1) < version));
    if (unable.size === 0) return;
    throw new InvariantViolation(
      "a version is active when all voters support it",
      `version ${version} is active at index ${this.committedIndex}, and node ${[...unable].join(", ")} never supported it`,
    );
  }

  private replaceSoon(outdated: SimulatedNode): void {
    const { site, process } = outdated;
    if (this.outdated.has(outdated)) return;
    this.outdated.add(outdated);
    this.events.after(REPLACE_US, () => {
      if (this.running.get(site)?.process !== process) return;
      this.replace(site);
      this.start(site);
    });
  }

  private stream(number: number): Random {
    return this.root.stream(number);
  }
}
