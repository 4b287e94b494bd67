/*
 * At its start, a node compares the replay of its log with its own notes. It has none of the batches that it has missed, which on a
 * new disk are all, and its build or its settings may make something else of them than clients were told.
 *
 * Invariant: a new process that has joined the others serves neither state nor events, and as leader takes no command and starts no
 * effect, until it has applied all that was committed and its digest there is confirmed: by the leader, or by a majority if it leads
 * itself. A match at an earlier index would not do: the batch that differs may be the next. A node that has missed nothing waits, too,
 * because its last process may have ended before this check.
 */
import type { EventRing } from "../client-protocol/event-ring.ts";
import type { PendingQueries } from "../client-protocol/pending-queries.ts";
import type { Raft } from "../raft/raft.ts";
import type { Applier } from "../state-machine/applier.ts";
import { type Digest, isSameDigest } from "./digest-window.ts";

export interface CatchUpCheckParts {
  readonly raft: Pick<Raft, "id" | "leader" | "isLeader" | "lastIndex" | "configuration">;
  readonly sequencer: { readonly lastPosition: number };
  readonly applier: Pick<Applier, "machine" | "digests">;
  readonly queries: Pick<PendingQueries, "whenPresent">;
  readonly events: Pick<EventRing, "withhold" | "release">;
  /** Called with the end of the log, when the check has passed. */
  readonly onJoined: (index: number) => void;
}

/** Interval between requests: one may be lost, or name an index that the member has not applied or no longer knows. */
const ASK_MS = 50;
/** Time after which a leader goes on if nobody contradicts it. Members that are quarantined or halted vote, and confirm nothing. */
const UNOPPOSED_MS = 2_000;

/** Compares what a node has made of the batches that it missed with the others' result. */
export class CatchUpCheck {
  /** While it is alone, a node serves local queries from what it had. */
  private stage: "alone" | "pending" | "passed" = "alone";
  private readonly startIndex: number;
  /** Lowest index at which a match counts; `Infinity` until the node has caught up. */
  private presentIndex = Infinity;
  private askedMs = -Infinity;
  /** Raft ids of the members that have the same digest. */
  private readonly witnesses = new Set<number>();
  /** Last time at which this node followed, was behind, or got another digest than its own. */
  private doubtedMs = 0;

  /** @param ask asks a member for its digest at an index */
  constructor(
    private readonly parts: CatchUpCheckParts,
    private readonly ask: (raftId: number, index: number) => void,
  ) {
    this.startIndex = parts.applier.machine.appliedIndex;
  }

  /** True while queries and events must wait. A node that differs stays so until the comparison of all members quarantines it. */
  get isPending(): boolean {
    return this.stage === "pending";
  }

  /** True if this node, as leader, may take commands and start effects. */
  get mayLead(): boolean {
    return this.stage === "passed" || this.isConfirmed;
  }

  /** Requires another confirmation, after a disagreement that may have ended without a verdict on this node. */
  repeat(nowMs: number): void {
    this.witnesses.clear();
    this.presentIndex = Infinity;
    this.begin(nowMs);
  }

  /** Called once per turn, between the apply and the answers. */
  work(nowMs: number): void {
    if (this.stage === "passed") return;
    const { raft, applier } = this.parts;
    const { appliedIndex, halt } = applier.machine;
    if (this.isConfirmed) return this.pass();
    if (this.stage === "alone" && (raft.leader !== 0 || appliedIndex > this.startIndex)) this.begin(nowMs);
    const isPresent = this.presentIndex !== Infinity;
    // A halted leader never catches up, and must take the command that skips.
    if (!raft.isLeader || (!isPresent && halt === undefined)) this.doubtedMs = nowMs;
    if (nowMs - this.doubtedMs > UNOPPOSED_MS) return this.pass();
    if (raft.leader === 0 || !isPresent || nowMs - this.askedMs < ASK_MS) return;
    this.askedMs = nowMs;
    const asked = raft.isLeader ? raft.configuration.voters : [raft.leader];
    for (const raftId of asked) if (raftId !== raft.id) this.ask(raftId, appliedIndex);
  }

  /** @param digest `undefined` if the member does not know it */
  onAnswer(raftId: number, index: number, digest: Digest | undefined, nowMs: number): void {
    const own =
      this.isPending && index >= this.presentIndex ? this.parts.applier.digests.at(index) : undefined;
    if (own === undefined || digest === undefined) return;
    if (isSameDigest(own, digest)) this.witnesses.add(raftId);
    else this.doubtedMs = nowMs;
    if (this.isConfirmed) this.pass();
  }

  private get isConfirmed(): boolean {
    const { id, leader, isLeader, configuration } = this.parts.raft;
    if (!isLeader) return this.witnesses.has(leader);
    if (this.parts.sequencer.lastPosition === 0) return true; // There is nothing to compare.
    const agreeing = configuration.voters.filter((voter) => voter === id || this.witnesses.has(voter));
    return agreeing.length > configuration.voters.length / 2;
  }

  private begin(nowMs: number): void {
    const { applier, events, queries } = this.parts;
    this.stage = "pending";
    this.doubtedMs = nowMs;
    events.withhold();
    queries.whenPresent(() => (this.presentIndex = applier.machine.appliedIndex));
  }

  private pass(): void {
    this.stage = "passed";
    this.parts.events.release();
    this.parts.onJoined(this.parts.raft.lastIndex);
  }
}
