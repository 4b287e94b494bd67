import type { Service } from "@lockstep/domain/contract/context";
import { readU53 } from "@lockstep/domain/contract/values/integers";
import { type AnswerListener, type EventListener, Outcome } from "@lockstep/domain/contract/cluster-port";
import { Batch } from "../log/batches/batch.ts";
import { ClusterClient, type ClientWorld } from "../client/cluster-client.ts";
import { DiskSpace } from "../log/disk/disk-space.ts";
import { MemoryQuarantineMark } from "../consistency/quarantine.ts";
import { EventRing } from "../client-protocol/event-ring.ts";
import { type DamagedMemoryLog, recoverMemoryDisk } from "@lockstep/test-kit/memory/damaged-memory-log";
import { MemoryLog, MemoryLogDisk } from "../log/memory-log.ts";
import type { NodeLinks } from "../remote-services/link-tasks.ts";
import { LogRepair } from "../log/recovery/log-repair.ts";
import { LogCompletions } from "../log/log-writer.ts";
import { memberOf } from "../members/member-id.ts";
import type { NodeOptions } from "../node/node-options.ts";
import { Node } from "../node/node.ts";
import { recover } from "../node/node-recovery.ts";
import type { Clock, Member, PeerTransport, Scheduler, ServiceBuild } from "../node/ports.ts";
import type { Message } from "../raft/message.ts";
import { MemorySnapshotDisk, MemorySnapshots } from "@lockstep/test-kit/memory/memory-snapshots";
import { SnapshotCompletions } from "../snapshots/snapshot-tasks.ts";
import type { TransferMessage } from "../snapshots/transfer/transfer-messages.ts";
import type { SnapshotPolicy } from "../snapshots/snapshot-policy.ts";
import { SharedLogPeers, withoutPromises } from "../shared-log/shared-log-peers.ts";
import type { SupportedVersion } from "../state-machine/services/service-versions.ts";
import { StateMachine } from "../state-machine/state-machine.ts";
import { decodeRejected } from "../state-machine/system-messages.ts";
import type { Dialer } from "../transport/connection.ts";
import { PipeDialer } from "../transport/pipe.ts";
import type { MemorySharedLog } from "@lockstep/test-kit/memory/memory-shared-log";
import { Notes } from "./state-machine-notes.ts";

export const CLUSTER_ID = 77;

/** Time and turns that a test moves by hand: nothing happens by itself. */
export class TestWorld implements Clock, Scheduler, ClientWorld {
  nowUs = 1_000_000;
  /** Offset of the wall clock. */
  wallOffsetUs = 1_700_000_000_000_000;
  private soon: (() => void)[] = [];
  private turn: (() => void)[] = [];
  private timers: { atUs: number; intervalUs: number; run: () => void }[] = [];
  private seed = 12345;

  nowMs(): number {
    return this.nowUs / 1000;
  }
  monotonicUs(): number {
    return this.nowUs;
  }
  wallUs(): number {
    return this.nowUs + this.wallOffsetUs;
  }
  random(): number {
    this.seed = (Math.imul(this.seed, 1_103_515_245) + 12_345) >>> 0;
    return this.seed / 4_294_967_296;
  }
  randomBytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => Math.floor(this.random() * 256));
  }
  atEndOfTurn(run: () => void): void {
    this.turn.push(run);
  }
  every(intervalMs: number, run: () => void): () => void {
    const timer = { atUs: this.nowUs + intervalMs * 1000, intervalUs: intervalMs * 1000, run };
    this.timers.push(timer);
    return () => {
      this.timers = this.timers.filter((other) => other !== timer);
    };
  }
  defer = (run: () => void): void => {
    this.soon.push(run);
  };

  /** Runs what is due now: first what was deferred, then one turn's end, until nothing is left. */
  settle(afterTurn: () => void): void {
    for (let turns = 0; this.soon.length > 0 || this.turn.length > 0; turns++) {
      if (turns > 100_000) throw new Error("the world does not come to rest");
      while (this.soon.length > 0) this.soon.shift()!();
      for (const run of this.turn.splice(0)) run();
      afterTurn();
    }
  }

  fireTimers(): void {
    for (const timer of this.timers) {
      if (timer.atUs > this.nowUs || !this.timers.includes(timer)) continue;
      timer.atUs = this.nowUs + timer.intervalUs;
      timer.run();
    }
  }
}

export class TestNode {
  disk: MemoryLogDisk = new MemoryLogDisk();
  log!: MemoryLog;
  snapshotDisk: MemorySnapshotDisk = new MemorySnapshotDisk();
  snapshots!: MemorySnapshots;
  node!: Node;
  /** Peers on the shared log, when there is one. */
  agreement: SharedLogPeers | undefined;
  isUp = false;
  quarantine: MemoryQuarantineMark = new MemoryQuarantineMark();
  /** Repair of the node's disk while it is under way. */
  repair: LogRepair | undefined;
  /** Token that it was started with. */
  initToken: number | undefined;
  /** Nodes that it dials and accepts. */
  peers: ReadonlySet<number> = new Set();
  /** Log lines of the node. */
  readonly lines: string[] = [];
  /** Beside each of them. */
  readonly facts: object[] = [];
  readonly say = (facts: object, message: string): void => {
    this.lines.push(message);
    this.facts.push(facts);
  };
  readonly space: DiskSpace = new DiskSpace({ bytes: 1_000 });
  events!: EventRing;
}

interface RigOptions {
  nodes?: number;
  /** The nodes agree by it; a test then awaits `runAsync`. */
  sharedLog?: MemorySharedLog;
  /** Another cluster in the same world: both have the same time. */
  beside?: Rig;
  clusterId?: number;
  /** Links to the services of other clusters that its own call. */
  links?: NodeLinks;
  services?: (nodeId: number) => readonly Service[];
  /** The highest version of the services that a node's build supports, asked when it starts; default 1. */
  versionMax?: (nodeId: number) => number;
  /** The versions that every node's build supports, by service. */
  versions?: readonly SupportedVersion[];
  activate?: NodeOptions["activate"];
  observe?: (nodeId: number) => NodeOptions["observe"];
  /** The code of a node's build, asked when it starts. Default: unknown. */
  running?: (nodeId: number) => NodeOptions["running"];
  /** Writes complete only when a test says so. */
  manualLog?: boolean;
  eventRingBytes?: number;
  /** The mark of what is acknowledged lags for ever behind the logs. */
  isMarkStuck?: boolean;
  /** Snapshots do not trim the logs. */
  keepsLogs?: boolean;
  /** Default: none are taken but on demand. */
  snapshotPolicy?: Partial<SnapshotPolicy>;
  /** Snapshots count only when a test says so. */
  manualSnapshots?: boolean;
  /** The disks are empty at first, and the nodes are started with this token. */
  initToken?: number;
}

/** Nodes, clients, disks and wires in memory, on one test's time. */
export class Rig {
  readonly world: TestWorld;
  readonly clusterId: number;
  readonly nodes: Map<number, TestNode> = new Map();
  /** Messages from [from, to] that are lost. */
  readonly cut: Set<string> = new Set();
  /** Called with each message that leaves a node, before it is lost or delivered. */
  onSend: (message: Message) => void = () => {};
  /** Returns the message about a snapshot that arrives; `undefined` loses it. */
  onTransfer: (from: number, to: number, word: TransferMessage) => TransferMessage | undefined = (
    _from,
    _to,
    word,
  ) => word;
  /** Nodes whose disks do not complete. */
  readonly stuckDisks: Set<number> = new Set();
  /** Errors of the nodes' wall clocks. */
  readonly wallErrorsUs: Map<number, number> = new Map();
  readonly members: Member[] = [];
  private readonly clients: ClusterClient[] = [];

  constructor(private readonly options: RigOptions = {}) {
    this.world = options.beside?.world ?? new TestWorld();
    this.clusterId = options.clusterId ?? CLUSTER_ID;
    const count = options.nodes ?? 1;
    for (let nodeId = 1; nodeId <= count; nodeId++) {
      this.members.push({ nodeId, clientAddress: `node-${nodeId}`, gatewayUrl: `http://node-${nodeId}` });
      this.nodes.set(nodeId, new TestNode());
    }
    const founders = [...this.nodes.keys()];
    for (const test of this.nodes.values()) {
      test.initToken = options.initToken;
      if (options.initToken === undefined) test.disk.identity = { incarnation: 1, founders };
    }
    for (const nodeId of this.nodes.keys()) this.start(nodeId);
  }

  start(nodeId: number): void {
    const test = this.nodes.get(nodeId)!;
    const { world, options, clusterId } = this;
    const damaged = recoverMemoryDisk(test.disk, clusterId, nodeId);
    if (damaged !== undefined) {
      this.repair(nodeId, damaged);
      return;
    }
    const completions = new LogCompletions();
    const log = new MemoryLog({
      disk: test.disk,
      clusterId,
      listener: completions,
      completion: "manual",
    });
    const versionMax = options.versionMax?.(nodeId) ?? 1;
    const makeMachine = (skips?: ConstructorParameters<typeof StateMachine>[0]["skips"]): StateMachine =>
      new StateMachine({
        services: () => options.services?.(nodeId) ?? [new Notes()],
        versionMax,
        versions: options.versions ?? [],
        seed: 1,
        clusterId,
        ...(skips === undefined ? {} : { skips }),
      });
    const events = (test.events = new EventRing(options.eventRingBytes ?? 4 * 1024 * 1024));
    const snapshotCompletions = new SnapshotCompletions();
    const { say } = test;
    const notice = (message: string): void => say({}, message);
    const snapshots = new MemorySnapshots({
      disk: test.snapshotDisk,
      makeMachine,
      listener: snapshotCompletions,
      completion: "manual",
      notice,
    });
    const recovery = recover({ log, makeMachine, events, snapshots, notice });
    let step = recovery.next();
    while (step.done !== true) step = recovery.next();
    test.peers = new Set();
    const members: PeerTransport = {
      send: (message, wallUs) => this.carry(message, wallUs),
      transfer: (other, word) => this.carryWord(nodeId, other, word),
      setMembers: (members) => {
        const before = test.peers;
        test.peers = new Set(members.map((member) => member.nodeId));
        for (const other of test.peers) if (!before.has(other)) this.introduce(nodeId, other);
      },
      reintroduce: (other) => this.introduce(nodeId, other),
    };
    const { sharedLog } = options;
    test.agreement =
      sharedLog === undefined
        ? undefined
        : new SharedLogPeers({
            nodeId,
            clusterId,
            shared: sharedLog.seenBy(nodeId, (durationMs) => this.wait(durationMs)),
            log,
            members,
            raft: () => test.node.raft,
            deliver: (message) => test.node.inbox.onSharedLogMessage(message),
            onMessage: (message, wallUs) => test.node.inbox.onMessage(message, wallUs),
            onClock: (raftId, wallUs) => test.node.inbox.onClock(raftId, wallUs),
            hasClocks: () => test.node.nodeState.clockOffsetMs !== undefined,
            world: {
              nowMs: () => world.nowMs(),
              wallUs: () => world.wallUs() + (this.wallErrorsUs.get(nodeId) ?? 0),
              wait: (durationMs) => this.wait(durationMs),
            },
            logger: { info: say, warn: say, error: say },
          });
    test.log = log;
    test.snapshots = snapshots;
    if (options.keepsLogs === true) log.trimBefore = () => log.firstIndex;
    if (options.isMarkStuck === true) log.acknowledge = () => {};
    const observe = options.observe?.(nodeId);
    test.node = new Node({
      nodeId,
      clusterId,
      members: [...this.members],
      ...(test.initToken === undefined ? {} : { initToken: test.initToken }),
      log,
      completions,
      quarantine: test.quarantine,
      machine: step.value,
      events,
      makeMachine,
      activate: options.activate ?? "asked",
      contracts: (options.versions ?? []).map(({ schemaId, version }) => ({
        schemaId,
        version,
        fingerprint: "",
      })),
      space: test.space,
      running: options.running?.(nodeId),
      snapshots: {
        store: snapshots,
        completions: snapshotCompletions,
        policy: { commands: 0, bytes: 0, minutes: 0, by: "all", ...options.snapshotPolicy },
      },
      peers: test.agreement ?? members,
      ...(options.links === undefined ? {} : { links: options.links }),
      gatekeeper: { nonce: () => new Uint8Array(32), isProof: (proof) => proof[0] === 1 },
      clock: {
        monotonicUs: () => world.monotonicUs(),
        wallUs: () => world.wallUs() + (this.wallErrorsUs.get(nodeId) ?? 0),
      },
      scheduler: world,
      random: (bound) => Math.floor(world.random() * bound),
      logger: { info: say, warn: say, error: say },
      ...(observe === undefined ? {} : { observe }),
    });
    test.isUp = true;
    test.node.start();
    test.agreement?.start();
  }

  /** Repairs a node's disk with the others' batches, and then starts the node. */
  private repair(nodeId: number, damaged: DamagedMemoryLog): void {
    const test = this.nodes.get(nodeId)!;
    const { world } = this;
    const { say } = test;
    const repair = new LogRepair({
      damaged,
      others: [...this.nodes.keys()].filter((other) => other !== nodeId),
      peers: { send: (message) => this.carry(message, 0) },
      clock: world,
      scheduler: world,
      logger: { info: say, warn: say, error: say },
    });
    test.repair = repair;
    repair.start();
    const stopLooking = world.every(1, () => {
      if (!damaged.isWhole) return;
      stopLooking();
      repair.stop();
      test.repair = undefined;
      this.start(nodeId);
    });
  }

  /** Kills a node as kill -9 does: everything that is not on the disk is gone, and the connections are dead. */
  crash(nodeId: number): void {
    const test = this.nodes.get(nodeId)!;
    test.isUp = false;
    test.node.halt();
    test.agreement?.stop();
    test.log.crash();
    test.snapshots.crash();
    for (const client of test.node.ingress.clients) client.connection.destroy();
  }

  /** Deletes a node's directory. */
  wipe(nodeId: number): void {
    const test = this.nodes.get(nodeId)!;
    test.disk = new MemoryLogDisk();
    test.quarantine = new MemoryQuarantineMark();
    this.nodes.get(nodeId)!.snapshotDisk = new MemorySnapshotDisk();
  }

  /** A machine that is no member yet, with an empty disk. */
  addNode(nodeId: number): void {
    this.members.push({ nodeId, clientAddress: `node-${nodeId}`, gatewayUrl: `http://node-${nodeId}` });
    this.nodes.set(nodeId, new TestNode());
    this.start(nodeId);
  }

  node(nodeId: number = 1): Node {
    return this.nodes.get(nodeId)!.node;
  }

  get leader(): Node | undefined {
    const up = [...this.nodes.values()].filter((test) => test.isUp && test.node.nodeState.isLeader);
    return up.sort((a, b) => b.node.raft.term - a.node.raft.term)[0]?.node;
  }

  settle(): void {
    this.world.settle(() => this.completeLogs());
  }

  /** Lets time pass, a millisecond at a time. */
  run(durationMs: number): void {
    for (let ms = 0; ms < durationMs; ms++) {
      this.settle();
      this.world.nowUs += 1_000;
      this.world.fireTimers();
      this.settle();
    }
  }

  /** Runs nodes on a shared log, whose answers are promises. */
  async runAsync(durationMs: number): Promise<void> {
    for (let ms = 0; ms < durationMs; ms++) {
      this.run(1);
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  async runAsyncUntil(isDone: () => boolean, what: string, maxMs: number = 20_000): Promise<void> {
    for (let ms = 0; !isDone(); ms++) {
      if (ms === maxMs) throw new Error(`not within ${maxMs} ms: ${what}`);
      await this.runAsync(1);
    }
  }

  private wait(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      const stop = this.world.every(Math.max(1, durationMs), () => {
        stop();
        resolve();
      });
    });
  }

  runUntil(isDone: () => boolean, what: string, maxMs: number = 20_000): void {
    for (let ms = 0; !isDone(); ms++) {
      if (ms === maxMs) throw new Error(`not within ${maxMs} ms: ${what}`);
      this.run(1);
    }
  }

  /** Lets time pass until the promise is settled. */
  async resolve<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const watched = promise.finally(() => {
      isSettled = true;
    });
    watched.catch(() => {}); // It is awaited below.
    for (let ms = 0; !isSettled && ms < 20_000; ms++) {
      this.run(1);
      await Promise.resolve();
    }
    return watched;
  }

  /** Opens connections to its nodes. */
  get dialer(): Dialer {
    return new PipeDialer((endpoint) => {
      const test = this.nodes.get(Number(/^node-(\d+)/.exec(endpoint)![1]));
      return test?.isUp === true ? test.node.ingress : undefined;
    }, this.world.defer);
  }

  client(options: Partial<ConstructorParameters<typeof ClusterClient>[0]> = {}): ClusterClient {
    const client = new ClusterClient({
      dialer: this.dialer,
      endpoints: this.members.map((member) => member.clientAddress),
      owner: { principalId: 1, roles: 0 },
      world: this.world,
      ...options,
    });
    this.clients.push(client);
    return client;
  }

  completeLogs(): void {
    this.options.beside?.completeLogs();
    if (this.options.manualLog === true) return;
    for (const [nodeId, test] of this.nodes) {
      if (!test.isUp || this.stuckDisks.has(nodeId)) continue;
      test.log.complete();
      if (this.options.manualSnapshots !== true) test.snapshots.complete();
    }
  }

  /** Begins a connection between two nodes: both know each other as members, and introduce themselves. */
  introduce(one: number, other: number): void {
    if (one === other) return;
    this.world.defer(() => {
      const [a, b] = [this.nodes.get(one), this.nodes.get(other)];
      if (a?.isUp !== true || b?.isUp !== true) return;
      if (!a.peers.has(other) || !b.peers.has(one) || this.cut.has(`${one}-${other}`)) return;
      const isShared = this.options.sharedLog !== undefined;
      const [saidByA, saidByB] = [
        a.node.members.introductionTo(other),
        b.node.members.introductionTo(one),
      ].map((said) => (isShared ? withoutPromises(said) : said));
      a.node.inbox.onIntroduced(other, { ...saidByB, ...buildOf(b) });
      b.node.inbox.onIntroduced(one, { ...saidByA, ...buildOf(a) });
    });
  }

  private carryWord(from: number, to: number, word: TransferMessage): void {
    const carried = this.onTransfer(from, to, word);
    if (carried === undefined || this.cut.has(`${from}-${to}`)) return;
    this.world.defer(() => {
      const test = this.nodes.get(to);
      if (test?.isUp === true && test.peers.has(from)) test.node.inbox.onTransfer(from, carried);
    });
  }

  private carry(message: Message, wallUs: number): void {
    this.onSend(message);
    if (this.cut.has(`${memberOf(message.from)}-${memberOf(message.to)}`)) return;
    const copy: Message = {
      ...message,
      entries: message.entries.map((entry) => ({ ...entry, data: entry.data.slice() })),
    };
    this.world.defer(() => {
      const test = this.nodes.get(memberOf(message.to));
      test?.repair?.onPeerMessage(copy);
      if (test?.isUp !== true || !test.peers.has(memberOf(message.from))) return;
      if (test.agreement === undefined) test.node.inbox.onMessage(copy, wallUs);
      else test.agreement.receive(copy, wallUs);
    });
  }
}

function buildOf({ node }: TestNode): ServiceBuild {
  return node.activation.buildOf(node.nodeId)!;
}

export interface HeardAnswer {
  tag: number;
  outcome: string;
  /** First number of the reply, or the rejection code, or the reason. */
  value: number | string;
  position: number;
}

const names = new Map<number, string>(Object.entries(Outcome).map(([name, code]) => [code, name]));

/** Remembers answers to notes. */
export class Ear implements AnswerListener {
  readonly answers: HeardAnswer[] = [];

  onAnswer(tag: number, outcome: Outcome, bytes: Uint8Array, position: number): void {
    let value: number | string = new TextDecoder().decode(bytes);
    if (outcome === Outcome.Replied) {
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      const rejected = decodeRejected(view, 0);
      value = rejected === undefined ? readU53(view, 8) : `rejected ${rejected.schemaId}/${rejected.code}`;
    }
    this.answers.push({ tag, outcome: names.get(outcome)!, value, position });
  }

  get values(): (number | string)[] {
    return this.answers.map((answer) => answer.value);
  }

  get outcomes(): string[] {
    return this.answers.map((answer) => answer.outcome);
  }
}

/** Remembers where events were. */
export class EventEar implements EventListener {
  readonly places: string[] = [];
  readonly firstNumbers: number[] = [];
  readonly resyncs: string[] = [];

  onEvent(view: DataView, offset: number, _length: number, position: number, step: number): void {
    this.places.push(`${position}.${step}`);
    this.firstNumbers.push(readU53(view, offset + 8));
  }

  onResync(place: { position: number; step: number }): void {
    this.resyncs.push(`${place.position}.${place.step}`);
  }
}

/** Counts the commands in each batch of a log. */
export function batchCounts(log: MemoryLog): number[] {
  const counts: number[] = [];
  let next = log.firstIndex;
  while (next <= log.lastIndex) {
    next = log.read(next, 1 << 20, (bytes) => {
      counts.push(new Batch(bytes).count);
    });
  }
  return counts;
}
