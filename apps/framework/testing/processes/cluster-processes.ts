import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type {
  AdminReply,
  AdminRequest,
  NodeStatus,
  StateDigest,
} from "@lockstep/cluster/client/admin-messages";
import { ClusterClient, type ClusterClientOptions } from "@lockstep/cluster/client/cluster-client";
import { nodeWorld } from "@lockstep/cluster/client/node-world";
import { openClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { TcpDialer } from "@lockstep/cluster/transport/tcp";
import { Role } from "@lockstep/domain/contract/context";
import type { Application } from "@lockstep/host/application";
import { ClusterChannel } from "@lockstep/host/cluster-channel";
import { DEVELOPER } from "@lockstep/host/node/developer";
import { application as accountsOnly } from "../application.ts";
import { until } from "../until.ts";
import { LoopbackPorts, type NodeNetwork } from "./node-network.ts";
import {
  LONG_ELECTION_TIMEOUT,
  mainOf,
  NO_HOURLY_SNAPSHOTS,
  type NodeProgram,
  nodeProgram,
} from "./node-program.ts";
import { command, historyCaughtUp, type NodeAnswer, query, rawCommand, rawQuery } from "./node-request.ts";
import { firstLeaderOf } from "./node-start.ts";
import { type Ended, makeDirectory, Program, type ProgramOptions } from "./program.ts";
import { InProcessNode, processOf } from "./in-process-node.ts";

const ASK_MS_MAX = 1_000;
const ASK_LONG_MS_MAX = 30_000;

export interface ClusterOptions {
  /** Data directory of all nodes; by default a new one, which `stopProcesses` removes. */
  readonly data?: string;
  /** Default: the application with accounts and access only. */
  readonly application?: Application;
  /** Default: the application's `main.js`. */
  readonly program?: NodeProgram;
  /** Starts with the application's demo data. */
  readonly demo?: boolean;
  /** Arguments for every node. */
  readonly args?: readonly string[];
  /** Further arguments for one node. */
  readonly argsOf?: (nodeId: number) => readonly string[];
  /** Nodes that run in the test's process, which is cheaper; they cannot be killed or paused. */
  readonly inProcess?: "all" | readonly number[];
  /** Options for a node's runtime by node number, for example to simulate another build. */
  readonly nodeFlags?: ReadonlyMap<number, readonly string[]>;
  /** Leaves elections, snapshots and the history to the nodes, with their own timeouts: for load tests, torture and examples. */
  readonly isAsDeployed?: boolean;
  readonly processOptions?: (nodeId: number) => ProgramOptions;
}

/** The members of a cluster in processes of this machine, which tests kill, pause and restart. */
export class ClusterProcesses {
  readonly data: string;
  readonly application: Application;
  private readonly program: NodeProgram;
  private readonly secret: Uint8Array;
  private readonly programs = new Map<number, Program | InProcessNode>();
  private readonly clients = new Set<ClusterClient>();

  /** Creates the cluster without starting a node. */
  constructor(
    readonly network: NodeNetwork,
    /** Members as a node gets them at its start. */
    public members: readonly number[],
    private readonly options: ClusterOptions = {},
  ) {
    this.application = options.application ?? accountsOnly;
    this.program = options.program ?? nodeProgram(mainOf(this.application));
    this.data = options.data ?? makeDirectory();
    mkdirSync(this.data, { recursive: true });
    this.secret = openClientSecret(this.data); // One secret for all nodes, created before one of them does so.
  }

  /** Starts a cluster with empty logs, and waits for the demo, the leader that the seed chooses, and the histories. */
  static async start(nodes: number, options: ClusterOptions = {}): Promise<ClusterProcesses> {
    const network = await LoopbackPorts.take(nodes);
    const cluster = new ClusterProcesses(network, network.nodeIds, options);
    await cluster.startNodes(...cluster.members);
    await cluster.leader();
    if (options.demo === true) await cluster.awaitDemo();
    if (options.isAsDeployed === true) return cluster;
    await cluster.makeLeader(firstLeaderOf(cluster.members));
    await cluster.awaitHistories(cluster.members);
    return cluster;
  }

  get nodeIds(): readonly number[] {
    return this.members;
  }

  /** Nodes whose processes exist, paused ones included. */
  get runningIds(): number[] {
    return [...this.programs].filter(([, { ending }]) => ending === undefined).map(([nodeId]) => nodeId);
  }

  /** Adds an address for one more node, unknown to the running ones. @returns its number */
  async addSeat(): Promise<number> {
    const { network } = this;
    if (!(network instanceof LoopbackPorts)) {
      throw new TypeError("the nodes of this network are fixed from the start");
    }
    await network.add(1);
    const nodeId = network.nodeIds.at(-1)!;
    this.members = [...this.members, nodeId];
    return nodeId;
  }

  /** URL of the node's gateway. */
  urlOf(nodeId: number): string {
    return this.network.gatewayUrl(nodeId);
  }

  addressOf(nodeId: number): string {
    return this.network.clientAddress(nodeId);
  }

  peerAddressOf(nodeId: number): string {
    return this.network.peerAddress(nodeId);
  }

  directoryOf(nodeId: number): string {
    return join(this.data, `node-${nodeId}`);
  }

  /** Returns the node's present or last process. @throws Error if it has had none */
  programOf(nodeId: number): Program {
    return processOf(this.nodeOf(nodeId));
  }

  /** Returns the node's present or last run, in whichever process. @throws Error if it was never started */
  nodeOf(nodeId: number): Program | InProcessNode {
    const program = this.programs.get(nodeId);
    if (program === undefined) throw new Error(`node ${nodeId} was never started`);
    return program;
  }

  /** Starts the nodes that do not run, with their present directories, and waits for them and their histories. */
  async startNodes(...nodeIds: readonly number[]): Promise<void> {
    await this.rawStartNodes(...nodeIds);
    await this.awaitHistories(nodeIds);
  }

  /** As `startNodes`, but does not wait for the histories: for tests in which one cannot catch up. */
  async rawStartNodes(...nodeIds: readonly number[]): Promise<void> {
    const { runningIds } = this;
    const { ready, readySeconds } = this.program;
    const stopped = nodeIds.filter((nodeId) => !runningIds.includes(nodeId));
    const { inProcess = [] } = this.options;
    const nodes = stopped.map((nodeId) =>
      inProcess === "all" || inProcess.includes(nodeId) ? this.host(nodeId) : this.launch(nodeId),
    );
    await Promise.all(nodes.map((node) => node.prints(ready, readySeconds)));
  }

  /** Starts stopped nodes in the test's process, for a test that will not kill them again. */
  async startInProcess(...nodeIds: readonly number[]): Promise<void> {
    const { ready, readySeconds } = this.program;
    await Promise.all(nodeIds.map((nodeId) => this.host(nodeId).prints(ready, readySeconds)));
    await this.awaitHistories(nodeIds);
  }

  /** Starts a node that is expected to fail. */
  startAndFail(nodeId: number, ...args: readonly string[]): Promise<Ended> {
    return this.launch(nodeId, args).ended;
  }

  /** Kills all of them at once with kill -9, and waits for their end. */
  async kill(...nodeIds: readonly number[]): Promise<void> {
    await Promise.all(nodeIds.map((nodeId) => this.programOf(nodeId).kill()));
  }

  /** Returns the complete output of the node's process. */
  outputOf(nodeId: number): string {
    return this.nodeOf(nodeId).output;
  }

  signal(nodeId: number, signal: NodeJS.Signals): void {
    this.programOf(nodeId).signal(signal);
  }

  terminate(nodeId: number): Promise<Ended> {
    return this.nodeOf(nodeId).terminate();
  }

  /** Stops clients and nodes in good order. */
  async stop(): Promise<void> {
    this.stopClients();
    await Promise.all(this.runningIds.map((nodeId) => this.nodeOf(nodeId).stop()));
  }

  /** Creates a client of the whole cluster, unless endpoints are given. */
  client(options: Partial<ClusterClientOptions> = {}): ClusterClient {
    const client = new ClusterClient({
      dialer: new TcpDialer(),
      endpoints: this.members.map((nodeId) => this.addressOf(nodeId)),
      secret: this.secret,
      owner: { principalId: 0, roles: Role.Gateway },
      world: nodeWorld,
      sessionWhenNeeded: true,
      ...options,
    });
    this.clients.add(client);
    return client;
  }

  /** Creates a client that connects only to that node. */
  clientOf(nodeId: number): ClusterClient {
    return this.client({ endpoints: [this.addressOf(nodeId)] });
  }

  disconnect(client: ClusterClient): void {
    client.stop();
    this.clients.delete(client);
  }

  stopClients(): void {
    for (const client of this.clients) this.disconnect(client);
  }

  /**
   * Sends a node an administrator's request; the node need not lead.
   *
   * @throws Error with its refusal
   */
  async ask(nodeId: number, request: AdminRequest, timeoutMs: number = ASK_LONG_MS_MAX): Promise<AdminReply> {
    const client = this.clientOf(nodeId);
    try {
      const answer = await client.ask(request, "near", timeoutMs);
      if ("error" in answer) throw new Error(`${answer.error.code}: ${answer.error.message}`);
      return answer;
    } finally {
      this.disconnect(client);
    }
  }

  /** @returns undefined if it does not answer in time */
  async status(nodeId: number): Promise<NodeStatus | undefined> {
    // Tests kill and pause nodes, and poll until one answers.
    const answer = await this.ask(nodeId, { ask: "status" }, ASK_MS_MAX).catch(() => undefined);
    return answer !== undefined && "status" in answer ? answer.status : undefined;
  }

  async digest(nodeId: number): Promise<StateDigest | undefined> {
    // As for `status`.
    const answer = await this.ask(nodeId, { ask: "stateHash" }, 5 * ASK_MS_MAX).catch(() => undefined);
    return answer !== undefined && "stateHash" in answer ? answer : undefined;
  }

  /** Waits for the leader that all running nodes follow. */
  async leader(): Promise<number> {
    let leaderId = 0;
    await until(async () => {
      const { runningIds } = this;
      const all = await Promise.all(runningIds.map((nodeId) => this.status(nodeId)));
      const leaders = new Set(all.map((status) => status?.leaderId ?? 0));
      [leaderId = 0] = leaders;
      return leaders.size === 1 && runningIds.includes(leaderId);
    }, "a leader that all know");
    return leaderId;
  }

  /** Makes a node the leader, such as the only one that can be killed. @returns its number */
  async makeLeader(nodeId: number): Promise<number> {
    let refusal: unknown = "none";
    const isLeading = async (): Promise<boolean> => {
      const leaderId = await this.leader();
      if (leaderId === nodeId) return true;
      await this.ask(leaderId, { ask: "transferLeader", nodeId }).catch(
        (error: unknown) => (refusal = error),
      );
      return false;
    };
    await until(isLeading, () => `node ${nodeId} leads; last refusal: ${String(refusal)}`);
    return nodeId;
  }

  async followers(): Promise<number[]> {
    const [, ...followers] = await this.leaderAndFollowers();
    return followers;
  }

  /**
   * Returns leader and followers from a single look, because leadership may change between two. @returns the leader
   * first
   */
  async leaderAndFollowers(): Promise<[number, ...number[]]> {
    const leaderId = await this.leader();
    const others = this.runningIds.filter((nodeId) => nodeId !== leaderId);
    return [leaderId, ...others.toSorted((a, b) => a - b)];
  }

  /** Returns the position up to which the cluster's log is committed. */
  async commitPosition(): Promise<number> {
    let position: number | undefined;
    await until(async () => {
      position = (await this.status(await this.leader()))?.commitPosition;
      return position !== undefined;
    }, "the leader's position");
    return position!;
  }

  /** Waits until a node has applied everything that is committed now. */
  async caughtUp(nodeId: number): Promise<void> {
    const target = await this.commitPosition();
    const isThere = async (): Promise<boolean> =>
      ((await this.status(nodeId))?.appliedPosition ?? -1) >= target;
    await until(isThere, `node ${nodeId} at position ${target}`);
  }

  /** Returns the digests of all members at one position. */
  async digests(): Promise<StateDigest[]> {
    let digests: (StateDigest | undefined)[] = [];
    const isOnePosition = async (): Promise<boolean> => {
      digests = await Promise.all(this.members.map((nodeId) => this.digest(nodeId)));
      const positions = new Set(digests.map((digest) => digest?.position));
      return positions.size === 1 && !positions.has(undefined);
    };
    const positions = (): string =>
      digests.map((digest, at) => `node ${this.members[at]} at ${digest?.position ?? "none"}`).join("; ");
    await until(isOnePosition, () => `all members are at one position; ${positions()}`);
    return digests as StateDigest[];
  }

  /**
   * Waits until all members have one state. They may differ briefly at one position: a new leader's first entry has no
   * command, but advances the cluster's time.
   *
   * @throws Error if they keep differing
   */
  async equalDigests(): Promise<StateDigest[]> {
    let digests: StateDigest[] = [];
    const kinds = (): string[] =>
      digests.map(({ stateHash, outputDigest }) => `state ${stateHash}, outputs ${outputDigest}`);
    const isOneState = async (): Promise<boolean> => {
      digests = await this.digests();
      return new Set(kinds()).size === 1;
    };
    const each = (): string =>
      kinds()
        .map((kind, at) => `node ${this.members[at]} ${kind}`)
        .join("; ");
    await until(isOneState, () => `all members have one state; ${each()}`);
    return digests;
  }

  /** @param path such as "accounts/deposit" */
  command(nodeId: number, path: string, body: object): Promise<NodeAnswer> {
    return command(this.urlOf(nodeId), path, body);
  }

  query(nodeId: number, path: string): Promise<NodeAnswer> {
    return query(this.urlOf(nodeId), path);
  }

  rawCommand(nodeId: number, path: string, body: object): Promise<NodeAnswer> {
    return rawCommand(this.urlOf(nodeId), path, body);
  }

  rawQuery(nodeId: number, path: string): Promise<NodeAnswer> {
    return rawQuery(this.urlOf(nodeId), path);
  }

  private async awaitHistories(nodeIds: readonly number[]): Promise<void> {
    if (this.options.isAsDeployed === true) return;
    await Promise.all(nodeIds.map((nodeId) => historyCaughtUp(this.urlOf(nodeId))));
  }

  private async awaitDemo(): Promise<void> {
    const { demo, protocols } = this.application;
    const port = this.client();
    const channel = new ClusterChannel({ port, caller: DEVELOPER, protocols, timeoutMs: ASK_LONG_MS_MAX });
    await until(async () => (await demo?.isThere(channel)) !== false, "the demo");
    this.disconnect(port);
  }

  protected launch(nodeId: number, args: readonly string[] = []): Program {
    const { nodeFlags, processOptions } = this.options;
    const launched = new Program(this.scriptOf(nodeId), [...this.argumentsOf(nodeId), ...args], {
      nodeFlags: nodeFlags?.get(nodeId) ?? [],
      at: (line) => this.network.at(nodeId, line),
      ...processOptions?.(nodeId),
    });
    this.programs.set(nodeId, launched);
    return launched;
  }

  private host(nodeId: number): InProcessNode {
    const application = this.options.program === undefined ? this.application : this.scriptOf(nodeId);
    const node = new InProcessNode(application, this.argumentsOf(nodeId));
    this.programs.set(nodeId, node);
    return node;
  }

  private scriptOf(nodeId: number): string {
    const { script } = this.program;
    return typeof script === "string" ? script : script(nodeId);
  }

  private argumentsOf(nodeId: number): string[] {
    const { demo = false, isAsDeployed = false, args = [], argsOf } = this.options;
    return [
      ...(isAsDeployed ? [] : [LONG_ELECTION_TIMEOUT, NO_HOURLY_SNAPSHOTS]), // First, so that a test can give others.
      ...this.program.args.filter((arg) => !demo || arg !== "--no-demo"),
      `--node=${nodeId}`,
      `--members=${this.network.membersFor(nodeId, this.members)}`,
      `--data=${this.data}`,
      ...args,
      ...(argsOf?.(nodeId) ?? []),
    ];
  }
}
