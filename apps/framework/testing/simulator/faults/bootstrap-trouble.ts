import type { EventQueue } from "../world/event-queue.ts";
import type { Random } from "../../drawing/random.ts";
import type { SimulatedNode } from "../world/simulated-node.ts";
import { MS } from "../world/simulated-process.ts";

/** Share of the delayed founders that are killed and restarted. */
const KILLED_RATE = 0.2;
/**
 * Share of delayed founders: first among those that have not bootstrapped the cluster when another one has, then among those
 * that have when there is a leader.
 */
const HELD_UP_RATE = 0.5;

interface BootstrappingCluster {
  readonly events: EventQueue;
  readonly running: ReadonlyMap<number, SimulatedNode>;
  start(nodeId: number): void;
  crash(nodeId: number, salt?: number): void;
  note(what: string): void;
}

/**
 * Starts the nodes of a new cluster one after the other, and delays some at critical moments, as a busy machine does:
 * when the others have bootstrapped the cluster, and when they have elected a leader.
 */
export class BootstrapTrouble {
  private hasFounder = false;
  private hasLeader = false;

  /**
   * @param random a stream of its own, so that a repeated script has the same bootstrap
   * @param holdUpMeanMs 0 disables the delays: all nodes start at once
   */
  constructor(
    private readonly cluster: BootstrappingCluster,
    private readonly random: Random,
    private readonly holdUpMeanMs: number,
  ) {}

  start(nodeIds: Iterable<number>): void {
    for (const nodeId of nodeIds) this.later(() => this.cluster.start(nodeId));
  }

  /** Called after every turn of a node. */
  look({ node, log }: SimulatedNode): void {
    if (this.hasLeader || this.holdUpMeanMs === 0) return;
    if (!this.hasFounder && log.identity.incarnation > 0) {
      this.hasFounder = true;
      this.holdUpSome((one) => one.log.identity.incarnation === 0);
    }
    if (!node.nodeState.isLeader) return;
    this.hasLeader = true;
    this.holdUpSome((one) => one.site !== node.nodeId);
  }

  private holdUpSome(isMeant: (node: SimulatedNode) => boolean): void {
    const { cluster, random } = this;
    for (const one of cluster.running.values()) {
      if (!isMeant(one) || !random.chance(HELD_UP_RATE)) continue;
      const { site, process } = one;
      cluster.note(`node ${site} is held up`);
      if (random.chance(KILLED_RATE)) {
        cluster.events.after(0, () => cluster.crash(site, 0));
        this.later(() => cluster.start(site));
      } else {
        process.pause();
        this.later(() => {
          if (process.isPaused) process.resume();
        });
      }
    }
  }

  private later(what: () => void): void {
    const { cluster, random, holdUpMeanMs } = this;
    if (holdUpMeanMs === 0) what();
    else cluster.events.after(Math.round(random.exponential(holdUpMeanMs * MS)), what);
  }
}
