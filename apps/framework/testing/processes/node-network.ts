import { freePorts, freePortsInRow } from "@lockstep/cluster/transport/free-ports";

export interface CommandLine {
  readonly command: string;
  readonly args: readonly string[];
}

/** Addresses of a cluster's nodes, for each other and for their clients. */
export interface NodeNetwork {
  /** Value of a node's `--members`. */
  membersFor(nodeId: number, members: readonly number[]): string;
  /** Address for the other nodes: `host:port`. */
  peerAddress(nodeId: number): string;
  /** Address for clients of the native protocol. */
  clientAddress(nodeId: number): string;
  gatewayUrl(nodeId: number): string;
  /** Changes a command so that it runs in the node's environment. */
  at(nodeId: number, line: CommandLine): CommandLine;
}

interface Ports {
  readonly gateway: number;
  readonly client: number;
  readonly peer: number;
}

/** Nodes 1 to n on free ports of the loopback address. */
export class LoopbackPorts implements NodeNetwork {
  private readonly ports: Ports[] = [];

  static async take(nodes: number): Promise<LoopbackPorts> {
    const network = new LoopbackPorts();
    await network.add(nodes);
    return network;
  }

  /** Adds addresses for more nodes. */
  async add(nodes: number): Promise<void> {
    const free = await freePorts(nodes * 3);
    for (let at = 0; at < free.length; at += 3) {
      this.ports.push({ gateway: free[at], client: free[at + 1], peer: free[at + 2] });
    }
  }

  get nodeIds(): number[] {
    return this.ports.map((_, at) => at + 1);
  }

  membersFor(_nodeId: number, members: readonly number[]): string {
    return members
      .map((nodeId) => ({ nodeId, ...this.portsOf(nodeId) }))
      .map(({ nodeId, gateway, client, peer }) => `${nodeId}=127.0.0.1:${gateway}:${client}:${peer}`)
      .join(",");
  }

  peerAddress(nodeId: number): string {
    return `127.0.0.1:${this.portsOf(nodeId).peer}`;
  }

  clientAddress(nodeId: number): string {
    return `127.0.0.1:${this.portsOf(nodeId).client}`;
  }

  gatewayUrl(nodeId: number): string {
    return `http://127.0.0.1:${this.portsOf(nodeId).gateway}`;
  }

  at(_nodeId: number, line: CommandLine): CommandLine {
    return line;
  }

  protected portsOf(nodeId: number): Ports {
    const ports = this.ports[nodeId - 1];
    if (ports === undefined) throw new RangeError(`there is no node ${nodeId}`);
    return ports;
  }
}

/** Finds one first port for each of `kinds`, each followed by free ones for `count` nodes. */
export function firstOfFreePorts(kinds: number, count: number): Promise<number[]> {
  return Promise.all(Array.from({ length: kinds }, () => freePortsInRow(count)));
}
