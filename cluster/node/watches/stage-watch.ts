import type { LogStore } from "../../log/log-store.ts";
import type { Clock } from "../ports.ts";
import type { Raft } from "../../raft/raft.ts";
import { type BatchStages, StageLatencies, type StageLatency } from "./stage-latencies.ts";

interface StageWatchParts {
  readonly log: LogStore;
  readonly raft: Raft;
  readonly clock: Clock;
}

/**
 * Reads the clock when a batch goes from one stage into the next, while this node leads: twice for each sealed batch,
 * and three times a turn while one is under way. That costs 0.3 us for a batch of three nodes, all in all.
 */
export class StageWatch {
  private readonly latencies = new StageLatencies();

  constructor(private readonly parts: StageWatchParts) {}

  /** Begins anew when this node begins to lead, or ends. */
  reset(): void {
    this.latencies.reset(this.parts.raft.lastIndex);
  }

  nowUs(): number {
    return this.parts.clock.monotonicUs();
  }

  /**
   * Notes that a batch was sealed, and passed to the log and to the others.
   *
   * @param takenUs time at which the batch was taken
   */
  noteHanded(index: number, firstPosition: number, count: number, openedUs: number, takenUs: number): void {
    this.latencies.onHanded(index, firstPosition, count, openedUs, takenUs, this.nowUs());
  }

  /** Notes the batches that became durable, here and elsewhere, or committed. Called before the apply. */
  notePromises(): void {
    const { latencies, parts } = this;
    if (!latencies.isWaiting) return;
    const nowUs = this.nowUs();
    latencies.onAppended(parts.log.durableIndex, nowUs);
    const replicated = this.replicatedIndex();
    if (replicated > 0) latencies.onReplicated(replicated, nowUs);
    latencies.onCommitted(parts.raft.commitIndex, nowUs);
  }

  noteApplied(): void {
    if (this.latencies.isWaiting) this.latencies.onApplied(this.parts.raft.appliedIndex, this.nowUs());
  }

  /** Notes that replies and events of all applied batches were passed to the sockets. */
  noteSent(): void {
    if (this.latencies.isWaiting) this.latencies.onSent(this.nowUs());
  }

  summary(): StageLatency[] {
    return this.latencies.summary();
  }

  stagesAt(position: number): BatchStages {
    return this.latencies.stagesAt(position);
  }

  /** Returns the last index that enough others hold for a majority with this node; 0 when it needs no other. */
  private replicatedIndex(): number {
    const { raft } = this.parts;
    const { voters } = raft.configuration;
    const needed = voters.length >> 1;
    let found = 0;
    if (needed === 0) return found;
    for (const id of voters) {
      const match = id === raft.id ? 0 : (raft.progressOf(id)?.match ?? 0);
      if (match <= found) continue;
      let holders = 0;
      for (const other of voters) {
        if (other !== raft.id && (raft.progressOf(other)?.match ?? 0) >= match) holders++;
      }
      if (holders >= needed) found = match;
    }
    return found;
  }
}
