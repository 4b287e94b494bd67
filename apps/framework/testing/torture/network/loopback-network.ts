import { LinkProxy } from "./link-proxy.ts";
import { LoopbackPorts } from "../../processes/node-network.ts";
import type { FaultyLink, LinkFault, Network, Place } from "./network.ts";
import type { UndoList } from "../undo-list.ts";

const HEALTHY: LinkFault = {};

/**
 * A network in which all nodes use the loopback address. Each reaches the others through its own proxies, so that every
 * link between two nodes can be broken alone, in each direction. The proxies hold back, delay and change bytes; they
 * cannot lose packets.
 */
export class LoopbackNetwork extends LoopbackPorts implements Network {
  readonly mode = "loopback proxies";
  readonly can: ReadonlySet<"cut" | "delay" | "corruption" | "resets"> = new Set([
    "cut",
    "delay",
    "corruption",
    "resets",
  ]);
  /** Proxies by connecting side and target. */
  private readonly proxies: { readonly from: Place; readonly to: number; readonly proxy: LinkProxy }[] = [];

  /** @param undo collects the steps of the clean-up @param random returns numbers in [0, 1) */
  static async open(
    nodeIds: readonly number[],
    undo: UndoList,
    random: () => number,
  ): Promise<LoopbackNetwork> {
    const network = new LoopbackNetwork();
    undo.add("proxies", async () => {
      await Promise.all(network.proxies.map(({ proxy }) => proxy.close()));
    });
    await network.add(nodeIds.length);
    for (const to of nodeIds) {
      const { client, peer } = network.portsOf(to);
      await network.link("clients", to, client, random);
      for (const from of nodeIds) if (from !== to) await network.link(from, to, peer, random);
    }
    return network;
  }

  override membersFor(nodeId: number, members: readonly number[]): string {
    return members
      .map((other) => {
        const { gateway, client, peer } = this.portsOf(other);
        const seen =
          other === nodeId
            ? { client, peer }
            : { client: portOf(this.clientAddress(other)), peer: portOf(this.proxy(nodeId, other).address) };
        return `${other}=127.0.0.1:${gateway}:${seen.client}:${seen.peer}`;
      })
      .join(",");
  }

  setFaults(links: readonly FaultyLink[]): Promise<void> {
    const faultOf = (from: Place, to: Place): LinkFault =>
      links.find((link) => link.from === from && link.to === to) ?? HEALTHY;
    for (const { from, to, proxy } of this.proxies) proxy.setFaults(faultOf(from, to), faultOf(to, from));
    return Promise.resolve();
  }

  resetAll(): Promise<void> {
    for (const { proxy } of this.proxies) proxy.resetAll();
    return Promise.resolve();
  }

  private async link(from: Place, to: number, port: number, random: () => number): Promise<void> {
    this.proxies.push({ from, to, proxy: await LinkProxy.open(port, random) });
  }

  private proxy(from: Place, to: number): LinkProxy {
    const found = this.proxies.find((one) => one.from === from && one.to === to);
    if (found === undefined) throw new Error(`there is no link from ${from} to node ${to}`);
    return found.proxy;
  }
}

function portOf(address: string): string {
  return address.slice(address.lastIndexOf(":") + 1);
}
