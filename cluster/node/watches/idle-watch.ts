import type { NodeParts } from "../node-parts.ts";

/** Raft's heartbeat interval: a resting leader sends as many heartbeats as a busy one. */
export const RESTING_TICK_MS = 50;
/** Two rests, so that the node is awake before the deadline even if its timer is late. */
const DEADLINE_NOTICE_US = 2 * RESTING_TICK_MS * 1_000;
/** Three heartbeats. Even with one more rest, it is far below the election time-out, so no election begins at rest. */
const SILENT_TICKS_MAX = 15;

/** Decides whether a node may rest. Messages and completed writes wake it anyway, so only work that waits for a tick counts. */
export class IdleWatch {
  private lastIndex = 0;

  constructor(private readonly parts: NodeParts) {}

  /** Once per turn. @returns true if the log is as before, and nothing needs the next tick */
  look(): boolean {
    const { raft, builder, queries, ingress, snapshotTransfer, personal } = this.parts;
    const hasGrown = raft.lastIndex !== this.lastIndex;
    this.lastIndex = raft.lastIndex;
    if (hasGrown || raft.appliedIndex < raft.lastIndex) return false;
    if (!builder.isEmpty || queries.isWaiting || ingress.isHolding) return false;
    if (snapshotTransfer?.receiver.progress !== undefined || personal?.keeper.isLacking === true) {
      return false;
    }
    if (raft.isLeader) return this.isLeaderIdle;
    return raft.leader !== 0 && raft.core.electionElapsedTicks < SILENT_TICKS_MAX;
  }

  private get isLeaderIdle(): boolean {
    const { raft, applier, time, links } = this.parts;
    const { machine } = applier;
    if (raft.transferee !== 0 || machine.nextWakeUs - time.lastUs <= DEADLINE_NOTICE_US) return false;
    if (links !== undefined && machine.links.count > 0) return false; // Couriers dial and retry by this node's tick.
    return machine.effects.queues.every(({ effects }) => effects.size === 0);
  }
}
