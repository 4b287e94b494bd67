import type { NodeView } from "./nodes.ts";

/**
 * Detects that the nodes were restarted with empty directories. The data on this page then
 * belongs to a lost log, and the page would wait for events behind a position that the new log has not reached.
 */
export class LogWatch {
  /** The highest applied position of each node. */
  private readonly applied = new Map<number, number>();

  /** @returns true if the leader lacks positions that it had before, which never happens in one log */
  isOther(views: readonly NodeView[]): boolean {
    const isOther = views.some(
      ({ nodeId, report }) =>
        report?.role === "leader" && report.lastPosition < (this.applied.get(nodeId) ?? 0),
    );
    for (const { nodeId, report } of views) {
      const furthest = Math.max(this.applied.get(nodeId) ?? 0, report?.appliedPosition ?? 0);
      this.applied.set(nodeId, furthest);
    }
    return isOther;
  }
}
