import type { EventRing } from "@lockstep/cluster/client-protocol/event-ring";
import type { EventStretch } from "@lockstep/cluster/history/event-taker";
import { History, type HistoryDefinition } from "@lockstep/cluster/history/history";
import { digestOf, type HistoryDigest } from "@lockstep/cluster/history/history-digest";
import { HistoryFeed } from "@lockstep/cluster/history/history-feed";
import { continues } from "@lockstep/cluster/history/stretch-events";
import { MemoryHistoryStore } from "../../memory/memory-history-store.ts";
import type { NodeMutant } from "../faults/node-mutants.ts";
import type { EventHistory } from "../history/event-history.ts";
import type { Random } from "../../drawing/random.ts";

const LOOK_RATE = 0.05;
const COMMIT_RATE = 0.3;
const REBUILD_RATE = 0.03;
/** Chance that a rebuild ends in a turn, with the events that it has by then. */
const TAKE_OVER_RATE = 0.3;

/** Rows that are made anew from the archive, beside those that answer. */
interface Rebuild {
  readonly store: MemoryHistoryStore;
  readonly history: History;
}

/**
 * History rows of a node. Committed ones survive a restart; the node then processes the later events again. Now and then
 * they are rebuilt, and the new rows take over while events for the old ones are on their way to the history's thread.
 */
export class SimulatedRows {
  private store = new MemoryHistoryStore();
  private history: History;
  private feed: HistoryFeed | undefined;
  /** The stretch that the node has sent, and the thread has not received yet. */
  private inFlight: EventStretch | undefined;
  private rebuild: Rebuild | undefined;

  constructor(
    private readonly definition: HistoryDefinition,
    private readonly published: EventHistory,
    private readonly random: Random,
    private readonly mutant: NodeMutant | undefined,
  ) {
    this.history = this.open(this.store);
  }

  /** Continues after a restart of the node. */
  begin(events: EventRing): void {
    this.history = this.open(this.store);
    this.inFlight = undefined;
    this.rebuild = undefined;
    this.feed = new HistoryFeed(events, true);
    this.feed.beginAfter(this.history.cursor);
  }

  /** Gives the history's thread a turn, by chance; it commits at times of its own. */
  look(): void {
    if (!this.random.chance(LOOK_RATE)) return;
    this.take();
    if (this.random.chance(COMMIT_RATE)) this.history.commit();
    this.continueRebuild();
  }

  /** Processes all applied events. */
  finish(): HistoryDigest {
    while (this.take()) {}
    this.history.commit();
    return digestOf(this.store);
  }

  /** @returns true if more events may be waiting */
  private take(): boolean {
    const { feed, history } = this;
    if (this.inFlight !== undefined) this.receive(this.inFlight);
    this.inFlight = undefined;
    const stretch = feed?.next() ?? "gone";
    if (stretch === "nothing") return false;
    if (stretch !== "gone") this.inFlight = stretch;
    else {
      // The node has dropped the events from memory, so they come from the archive.
      this.published.giveTo(history, feed?.position);
      feed?.beginAfter(history.cursor);
    }
    return feed !== undefined;
  }

  private receive(sent: EventStretch): void {
    const { feed, history, mutant } = this;
    const stretch = mutant?.overlooksGaps === true ? { ...sent, after: history.cursor } : sent;
    if (continues(stretch, history.cursor)) history.take(stretch);
    else feed?.beginAfter(history.cursor);
  }

  private continueRebuild(): void {
    const { rebuild, random } = this;
    if (rebuild === undefined) {
      if (!random.chance(REBUILD_RATE)) return;
      const store = new MemoryHistoryStore();
      this.rebuild = { store, history: this.open(store) };
    } else if (rebuild.history.position === 0 || !random.chance(TAKE_OVER_RATE)) {
      this.published.giveTo(rebuild.history, this.history.position);
      rebuild.history.commit();
    } else {
      ({ store: this.store, history: this.history } = rebuild);
      this.rebuild = undefined;
      this.feed?.beginAfter(this.history.cursor);
    }
  }

  private open(store: MemoryHistoryStore): History {
    const history = new History(store, this.definition, (error) => {
      throw error;
    });
    this.mutant?.patchHistory?.(history);
    return history;
  }
}
