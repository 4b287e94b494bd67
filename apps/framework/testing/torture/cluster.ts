import { join } from "node:path";
import type { ClusterClient, ClusterClientOptions } from "@lockstep/cluster/client/cluster-client";
import { ClusterProcesses } from "../processes/cluster-processes.ts";
import { mainOf, nodeProgram } from "../processes/node-program.ts";
import type { Program } from "../processes/program.ts";
import { until } from "../until.ts";
import type { Network } from "./network/network.ts";
import { application } from "./tortured-products.ts";

const RATE_LIMIT = 1_000_000;

export interface TortureOptions {
  readonly directory: string;
  /** Nodes that are started at first. */
  readonly members: readonly number[];
  /** Node that may become a member later. */
  readonly spare: number;
  readonly network: Network;
  /** Arguments of every node, in addition to the usual ones. */
  readonly nodeArguments: readonly string[];
  /** Additional environment variables of a node's process. */
  readonly environmentOf: (nodeId: number) => Readonly<Record<string, string>>;
}

/** A cluster under torture, in which some nodes may not answer, or may not know the leader. */
export class Cluster extends ClusterProcesses {
  readonly spare: number;
  private isClosed = false;

  constructor({ directory, members, spare, network, nodeArguments, environmentOf }: TortureOptions) {
    const args = ["--init", "1", "--no-demo", "--rate-limit", `${RATE_LIMIT}`, ...nodeArguments];
    super(network, members, {
      data: directory,
      application,
      isAsDeployed: true,
      program: { ...nodeProgram(mainOf(application)), args },
      processOptions: (nodeId) => ({
        environment: environmentOf(nodeId),
        logPath: join(directory, `node-${nodeId}.log`),
        isDetached: true,
      }),
    });
    this.spare = spare;
  }

  /** Ends all processes, paused or not, and closes all connections. */
  async close(): Promise<void> {
    this.isClosed = true;
    this.stopClients();
    await this.kill(...this.runningIds);
  }

  /** Nodes that ended without being told to. */
  get endedByThemselves(): number[] {
    return this.members.filter((nodeId) => {
      const { ending, isToEnd } = this.programOf(nodeId);
      return ending !== undefined && !isToEnd;
    });
  }

  /** @param first node to which the client connects first */
  connect(first: number, options: Partial<ClusterClientOptions> = {}): ClusterClient {
    const nodeIds = [...this.members.filter((id) => id >= first), ...this.members.filter((id) => id < first)];
    return this.client({ endpoints: nodeIds.map((nodeId) => this.addressOf(nodeId)), ...options });
  }

  /** Returns the node that leads the highest term by its own status; 0 if there is none. */
  async highestLeader(): Promise<number> {
    const all = await Promise.all(this.runningIds.map((nodeId) => this.status(nodeId)));
    const known = all.filter((status) => status !== undefined);
    const term = Math.max(0, ...known.map((status) => status.term));
    return known.find((status) => status.role === "leader" && status.term === term)?.nodeId ?? 0;
  }

  async awaitLeader(): Promise<number> {
    let leader = 0;
    await until(async () => (leader = await this.highestLeader()) !== 0, "a node leads");
    return leader;
  }

  /** Returns the highest term that any answering node knows. */
  async term(): Promise<number> {
    const all = await Promise.all(this.runningIds.map((nodeId) => this.status(nodeId)));
    return Math.max(0, ...all.map((status) => status?.term ?? 0));
  }

  protected override launch(nodeId: number, args?: readonly string[]): Program {
    if (this.isClosed) throw new Error(`node ${nodeId} is not started: the run is being ended`);
    return super.launch(nodeId, args);
  }
}
