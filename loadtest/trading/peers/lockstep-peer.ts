import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { OutboundRun, RunListener } from "@lockstep/cluster/client/outbound-run";
import { Role } from "@lockstep/domain/contract/context";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { decoders } from "@lockstep/domain/exchange/exchange-messages";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { echoNode, startCluster } from "../../bench/cluster-processes.ts";
import type { Server, Workplace } from "../../workplace.ts";
import { startJetStream } from "./jetstream-servers.ts";
import { type OnAnswer, PAYLOAD_BYTES, type Peer } from "./peer.ts";

const PRINCIPAL_ID = 1;
const TIMEOUT_MS = 30_000;
/** Version of the contract: the only one that is active in a new cluster. */
const VERSION = 1;
/** Most requests under way whose state is kept; there are never as many. */
const REQUESTS_MAX = 65_536;

/**
 * Three nodes whose service echoes 64 bytes: the other systems do nothing with theirs either. Requests of one turn
 * share a run, as with any user of the client.
 */
export class LockstepPeer implements Peer, RunListener {
  readonly name: string;
  readonly promise: string;
  readonly batch = 512;
  readonly window = 126; // As much as a session may have under way.
  private readonly payload: Uint8Array;
  private readonly answers: (OnAnswer | undefined)[] = Array.from({ length: REQUESTS_MAX });
  private readonly missing = new Uint16Array(REQUESTS_MAX);
  private readonly hasFailed = new Uint8Array(REQUESTS_MAX);
  private requests = 0;
  private run: OutboundRun | undefined;
  private isFlushDue = false;

  private constructor(
    private readonly cluster: ClusterProcesses,
    private readonly client: ClusterClient,
    /** Servers that have its log. */
    private readonly servers: readonly Server[] = [],
  ) {
    const isOnJetStream = servers.length > 0;
    this.name = `lockstep, ${isOnJetStream ? "log on JetStream" : `${cluster.nodeIds.length} nodes`}`;
    this.promise = isOnJetStream
      ? "in the page caches of a majority of the servers, and on the writer's disk, synced"
      : "on the disks of a majority, synced, before it is acknowledged";
    this.payload = new Uint8Array(PAYLOAD_BYTES);
    const view = new DataView(this.payload.buffer);
    view.setUint16(0, PAYLOAD_BYTES - 8, true);
    view.setUint16(2, decoders.PlaceOrder.templateId, true);
    view.setUint16(4, exchangeContract.schemaId, true);
    view.setUint16(6, VERSION, true);
  }

  static async start(workplace: Workplace, nodes: number): Promise<LockstepPeer> {
    const cluster = await startCluster(workplace, nodes, [], echoNode);
    await cluster.leader();
    return new LockstepPeer(cluster, cluster.client());
  }

  /** Starts the same nodes with their log on three NATS servers. */
  static async startOnJetStream(workplace: Workplace, nodes: number): Promise<LockstepPeer> {
    const { servers, addresses } = await startJetStream(workplace, "now and then");
    const program = { ...echoNode, args: ["--log", `nats://${addresses.join(",")}`] };
    const cluster = await startCluster(workplace, nodes, [], program);
    await cluster.leader();
    return new LockstepPeer(cluster, cluster.client(), servers);
  }

  send(payloads: number, onAnswer: OnAnswer): void {
    const request = this.requests++ % REQUESTS_MAX;
    this.answers[request] = onAnswer;
    this.missing[request] = payloads;
    this.hasFailed[request] = 0;
    const deadlineMs = performance.now() + TIMEOUT_MS;
    for (let n = 0; n < payloads; n++) {
      if (this.run !== undefined && !this.run.hasRoom(PAYLOAD_BYTES)) this.flush();
      this.run ??= this.client.openRun();
      if (this.run === undefined) {
        this.missing[request] -= payloads - n - 1; // The window is full: the sent payloads are answered all the same.
        this.hasFailed[request] = 1;
        setImmediate(() => this.note(request));
        return;
      }
      const at = this.run.claim(PRINCIPAL_ID, Role.Trader, PAYLOAD_BYTES, deadlineMs, this, request);
      this.run.bytes.set(this.payload, at);
    }
    if (this.isFlushDue) return;
    this.isFlushDue = true;
    setImmediate(() => this.flush());
  }

  onRunAnswer(request: number, outcome: Outcome): void {
    if (outcome !== Outcome.Replied) this.hasFailed[request] = 1;
    this.note(request);
  }

  async killLeader(): Promise<void> {
    this.cluster.signal(await this.cluster.leader(), "SIGKILL");
  }

  async stop(): Promise<void> {
    this.client.stop();
    await this.cluster.stop();
    await Promise.all(this.servers.map((server) => server.stop()));
  }

  private flush(): void {
    this.isFlushDue = false;
    const { run } = this;
    this.run = undefined;
    if (run !== undefined) this.client.sendRun(run);
  }

  private note(request: number): void {
    if (--this.missing[request]! > 0) return;
    this.answers[request]!(this.hasFailed[request] === 0);
  }
}
