/*
 * At its start, a node compares the replay of its log with its own notes. It has none of the batches that it has missed, which on a
 * new disk are all, and its build or its settings may make something else of them than clients were told.
 *
 * Invariant: a new process that has joined the others serves neither state nor events until it has applied all that was committed,
 * and the leader has confirmed its digest there. A match at an earlier index would not do: the batch that differs may be the next.
 * A node that has missed nothing waits, too, because its last process may have ended before this check.
 */
import type { EventRing } from "../client-protocol/event-ring.ts";
import type { PendingQueries } from "../client-protocol/pending-queries.ts";
import type { Raft } from "../raft/raft.ts";
import type { Applier } from "../state-machine/applier.ts";
import { type Digest, isSameDigest } from "./digest-window.ts";

export interface CatchUpCheckParts {
  readonly raft: Pick<Raft, "leader" | "isLeader" | "lastIndex">;
  readonly applier: Pick<Applier, "machine" | "digests">;
  readonly queries: Pick<PendingQueries, "whenPresent">;
  readonly events: Pick<EventRing, "withhold" | "release">;
  /** Called with the end of the log, when the check has passed. */
  readonly onJoined: (index: number) => void;
}

/** Interval between requests: one may be lost, or name an index that the leader has not applied or no longer knows. */
const ASK_MS = 50;

/** Compares what a node has made of the batches that it missed with the leader's result, once in the life of a process. */
export class CatchUpCheck {
  /** While it is alone, a node serves local queries from what it had. */
  private stage: "alone" | "pending" | "passed" = "alone";
  private readonly startIndex: number;
  /** Lowest index at which a match counts; `Infinity` until the node has caught up. */
  private presentIndex = Infinity;
  private askedMs = -Infinity;

  /** @param ask asks the leader for its digest at an index */
  constructor(
    private readonly parts: CatchUpCheckParts,
    private readonly ask: (index: number) => void,
  ) {
    this.startIndex = parts.applier.machine.appliedIndex;
  }

  /** True while queries and events must wait. A node that differs never passes: the comparison of all members quarantines it. */
  get isPending(): boolean {
    return this.stage === "pending";
  }

  /** Called once per turn, between the apply and the answers. */
  work(nowMs: number): void {
    if (this.stage === "passed") return;
    const { raft, applier } = this.parts;
    const { appliedIndex } = applier.machine;
    if (raft.isLeader) return this.pass(); // Its results are the ones that clients are told.
    if (this.stage === "alone" && (raft.leader !== 0 || appliedIndex > this.startIndex)) this.begin();
    if (raft.leader === 0 || this.presentIndex === Infinity || nowMs - this.askedMs < ASK_MS) return;
    this.askedMs = nowMs;
    this.ask(appliedIndex);
  }

  /** Takes the leader's answer. @param digest `undefined` if it does not know it */
  onAnswer(index: number, digest: Digest | undefined): void {
    const own =
      this.isPending && index >= this.presentIndex ? this.parts.applier.digests.at(index) : undefined;
    if (own !== undefined && digest !== undefined && isSameDigest(own, digest)) this.pass();
  }

  private begin(): void {
    const { applier, events, queries } = this.parts;
    this.stage = "pending";
    events.withhold();
    queries.whenPresent(() => (this.presentIndex = applier.machine.appliedIndex));
  }

  private pass(): void {
    this.stage = "passed";
    this.parts.events.release();
    this.parts.onJoined(this.parts.raft.lastIndex);
  }
}
