import { setImmediate as nextTurn } from "node:timers/promises";

/** Time that background work may take, as a share of the node's last turn. */
const SHARE_MAX = 0.5;
/** Time that it gets on an idle node, so that small slices do not each cost a turn. */
const SHARE_MS_MIN = 0.2;

/**
 * Paces work between the turns of a node. A fixed slice per turn would fall behind for good under full load: the turns
 * grow longer, and each appends more than a slice to the log.
 */
export class TurnShare {
  private untilMs = -Infinity;

  /** Call it after each slice. */
  async yieldIfUsed(): Promise<void> {
    const yieldedMs = performance.now();
    if (yieldedMs < this.untilMs) return;
    await nextTurn();
    const nowMs = performance.now();
    this.untilMs = nowMs + Math.max(SHARE_MS_MIN, SHARE_MAX * (nowMs - yieldedMs));
  }
}
