import type { RunningNode } from "@lockstep/cluster/node/start-node";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import type { Caller, ClusterPort } from "@lockstep/domain/contract/cluster-port";
import type { Demo } from "../../application.ts";
import { ClusterChannel, type ClusterChannelOptions, ClusterRequestError } from "../../cluster-channel.ts";
import type { NodeHooks, NodeSetup } from "../../feature.ts";
import { DEVELOPER } from "../../node/developer.ts";

const TIMEOUT_MS = 10_000;
const LOOK_AGAIN_MS = 25;

/** Fills the demo while the gateway is created. */
export function demoHooks({ application: { demo, protocols }, options }: NodeSetup): NodeHooks {
  if (!options.demo || options.production || demo === undefined) return {};
  let filler: DemoFiller | undefined;
  return {
    onStarted: (node, port) => (filler = new DemoFiller(demo, node, port, DEVELOPER, protocols)).filled,
    onStopping: () => filler?.stop(),
  };
}

/**
 * Fills a new log with the demo. Every node has a filler; the leader's sends the commands, and the others wait. If the
 * leader fails halfway, the next leader's filler starts over: commands that were applied before are answered, and not
 * applied again.
 */
export class DemoFiller {
  /** Settled when the demo is complete, or when it cannot be because the apply is halted. */
  readonly filled: Promise<void>;
  private readonly channelOptions: ClusterChannelOptions;
  private isStopped = false;

  constructor(
    private readonly demo: Demo,
    private readonly node: RunningNode,
    port: ClusterPort,
    caller: Caller,
    protocols: readonly Protocol[],
  ) {
    this.channelOptions = { port, caller, protocols, timeoutMs: TIMEOUT_MS, idempotencyPrefix: "demo" };
    this.filled = this.fill();
    this.filled.catch(() => {}); // The error reaches the callers that await it.
  }

  stop(): void {
    this.isStopped = true;
  }

  private async fill(): Promise<void> {
    while (!this.isStopped) {
      const { role, leaderId, halted, shortage } = this.node.status();
      // A node that refuses commands starts all the same, so that an operator can reach it through its ports.
      if (halted !== undefined || shortage !== undefined) return;
      if (leaderId !== 0 && (await this.isThere(role === "leader"))) return;
      await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS));
    }
  }

  private async isThere(mayFill: boolean): Promise<boolean> {
    const channel = new ClusterChannel(this.channelOptions);
    try {
      if (await this.demo.isThere(channel)) return true;
      if (!mayFill) return false;
      await this.demo.fill(channel, Date.now() * 1_000);
      return true;
    } catch (error) {
      if (error instanceof ClusterRequestError) return false; // The node is halted or has no leader: look again later.
      throw error;
    }
  }
}
