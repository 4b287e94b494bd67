import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { LoopbackPorts } from "@lockstep/test-kit/processes/node-network";
import { query, rawCommand } from "@lockstep/test-kit/processes/node-request";
import { type Ended, lockstep, makeDirectory } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { NODE_IDS } from "./move-orders.ts";

interface MachinesOptions {
  /** Value of `--log`. */
  readonly address: string;
  /** True for one data directory of all nodes; by default each has its own, as on three machines. */
  readonly isOneMachine?: boolean;
  readonly hasProcesses?: boolean;
  readonly args?: readonly string[];
}

/** Three nodes that an operator moves to NATS and back, and one account. The nth deposit is 2^n, so the balance names them all. */
export class MovingMachines {
  /** Sum of the acknowledged deposits. */
  acknowledged = 0;
  private deposits = 0;
  private readonly root: string = makeDirectory();
  private readonly running = new Map<number, ClusterProcesses>();
  private readonly data = new Map<number, string>();

  private constructor(
    private readonly network: LoopbackPorts,
    private readonly options: MachinesOptions,
  ) {}

  /** Bootstraps a cluster on the nodes' disks, or on NATS. */
  static async start(options: MachinesOptions, place: "disks" | "nats" = "disks"): Promise<MovingMachines> {
    const machines = new MovingMachines(await LoopbackPorts.take(3), options);
    const secrets = join(machines.root, "machine");
    await lockstep("init", "--data", secrets);
    for (const nodeId of NODE_IDS) {
      const data = options.isOneMachine === true ? secrets : `${secrets}-${nodeId}`;
      if (data !== secrets) cpSync(secrets, data, { recursive: true });
      machines.data.set(nodeId, data);
    }
    await machines.startAll(place);
    await machines.send("accounts/create-asset", { code: "USD", decimals: 2 });
    await machines.send("accounts/open-account", { ownerPrincipalId: 1 });
    await machines.deposit();
    await machines.balances();
    return machines;
  }

  dataOf(nodeId: number): string {
    return this.data.get(nodeId)!;
  }

  /** The running node, for questions about it. */
  node(nodeId: number): ClusterProcesses {
    return this.running.get(nodeId)!;
  }

  get runningIds(): number[] {
    return [...this.running.keys()];
  }

  /** @returns the node's output if it refuses to start */
  async start(
    nodeId: number,
    place: "disks" | "nats",
    address: string = this.options.address,
  ): Promise<string | undefined> {
    const { hasProcesses, args = [] } = this.options;
    const node = new ClusterProcesses(this.network, NODE_IDS, {
      data: this.dataOf(nodeId),
      args: ["--election-timeout-ms=1000", ...(place === "nats" ? ["--log", address] : []), ...args],
      ...(hasProcesses !== true && { inProcess: "all" }),
    });
    try {
      await node.startNodes(nodeId);
    } catch (error) {
      if (node.runningIds.length > 0) throw error;
      return node.outputOf(nodeId);
    }
    this.running.set(nodeId, node);
    return undefined;
  }

  /** Starts the nodes that do not run. @throws Error if one refuses */
  async startAll(place: "disks" | "nats", address?: string): Promise<void> {
    const stopped = NODE_IDS.filter((nodeId) => !this.running.has(nodeId));
    const refusals = await Promise.all(stopped.map((nodeId) => this.start(nodeId, place, address)));
    if (refusals.some((each) => each !== undefined)) throw new Error(refusals.join("\n"));
  }

  async stop(...nodeIds: readonly number[]): Promise<void> {
    const nodes = nodeIds.flatMap((nodeId) => this.running.get(nodeId) ?? []);
    for (const nodeId of nodeIds) this.running.delete(nodeId);
    await Promise.all(nodes.map((node) => node.stop()));
  }

  /** Stops node 3 as a follower, and lets the others acknowledge a deposit that it lacks. */
  async leaveBehind(): Promise<void> {
    await until(async () => {
      const { leaderId = 0 } = (await this.node(3).status(3)) ?? {};
      if (leaderId === 3) {
        await this.node(3)
          .ask(3, { ask: "transferLeader", nodeId: 1 })
          .catch(() => {}); // Asked again.
      }
      return leaderId === 1 || leaderId === 2;
    }, "node 3 follows");
    await this.stop(3);
    await this.deposit();
  }

  export(nodeId: number, address: string = this.options.address): Promise<Ended> {
    return lockstep("log", "export", "--to", address, "--data", this.dataOf(nodeId));
  }

  /** Imports on one machine. If that succeeds, each node gets its new directory for its next start. */
  async import(nodeId: number, ...options: string[]): Promise<Ended> {
    const into = join(makeDirectory(), "back");
    const from = ["--from", this.options.address, "--data", this.dataOf(nodeId)];
    const ended = await lockstep("log", "import", ...from, "--into", into, ...options);
    if (ended.code === 0) for (const each of NODE_IDS) this.data.set(each, into);
    return ended;
  }

  /** Gives a node another data directory for its next start. */
  useData(nodeId: number, data: string): void {
    mkdirSync(data, { recursive: true });
    this.data.set(nodeId, data);
  }

  /** Waits until a deposit is acknowledged. */
  async deposit(): Promise<void> {
    const amount = 2 ** this.deposits++;
    await this.send("accounts/deposit", { accountId: 1, assetId: 1, amount });
    this.acknowledged += amount;
  }

  /** Waits until every running node answers. @returns their balances */
  async balances(): Promise<number[]> {
    const balanceAt = async (nodeId: number): Promise<number> => {
      const { balances } = (await query(this.network.gatewayUrl(nodeId), "accounts/balances?accountId=1"))
        .body;
      return (balances as readonly { readonly free: number }[])[0]?.free ?? 0;
    };
    return Promise.all(this.runningIds.map(balanceAt));
  }

  /** Waits until a node names a failing task with this text. */
  async reports(nodeId: number, text: string): Promise<void> {
    await until(async () => {
      const { failingTasks = [] } = (await this.node(nodeId).status(nodeId)) ?? {};
      return failingTasks.some(({ problem }) => problem.includes(text));
    }, `node ${nodeId} reports "${text}"`);
  }

  async isReady(nodeId: number): Promise<boolean> {
    return (await fetch(`${this.network.gatewayUrl(nodeId)}/readyz`)).ok;
  }

  /** Repeats a command at whichever node leads, under one idempotency key. */
  private async send(path: string, body: object): Promise<void> {
    const key = `${path} ${JSON.stringify(body)}`.replaceAll(/\W/g, "-");
    await until(async () => {
      for (const nodeId of this.runningIds) {
        if ((await this.node(nodeId).status(nodeId))?.role !== "leader") continue;
        const { status } = await rawCommand(this.network.gatewayUrl(nodeId), path, body, {
          "idempotency-key": key,
        });
        if (status === 200) return true;
      }
      return false;
    }, `${path} is acknowledged`);
  }
}
