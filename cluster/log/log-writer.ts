import type { LogListener, LogStore } from "./log-store.ts";
import type { Entry, Snapshot } from "../raft/storage.ts";
import type { Message } from "../raft/message.ts";
import type { AppendTask } from "../raft/raft.ts";
import { decodeOffer } from "../snapshots/transfer/snapshot-offer.ts";
import type { RaftStorage } from "./raft-storage.ts";

// Syncing on the main thread would save two thread wake-ups. But a hung disk would then freeze the node, so a leader could not
// hand over.

/** Queues the log's reports until the next poll. Created before the log, which is created before the node. */
export class LogCompletions implements LogListener {
  /** Called when a report is to be delivered. */
  onNews: () => void = () => {};
  fatal: (error: Error) => void = (error) => {
    throw error;
  };

  onDurable(): void {
    this.onNews(); // The log itself knows its durable index.
  }

  onFatal(error: Error): void {
    this.fatal(error);
  }
}

interface PendingTask {
  /** Last index of the log after this task: its responses leave when the log is durable up to here. */
  throughIndex: number;
  responses: readonly Message[];
  /** True if part of its entries was replaced before it was durable: its promises to others are void. */
  overtaken: boolean;
}

/** Writes the Raft core's append tasks to the log, and delivers their responses when they are durable. */
export class LogWriter {
  private readonly tasks: PendingTask[] = [];

  /** @param isOwn returns true if a Raft id is one of this node's, also of an earlier incarnation */
  constructor(
    private readonly log: LogStore,
    private readonly storage: RaftStorage,
    private readonly isOwn: (raftId: number) => boolean,
  ) {}

  get isIdle(): boolean {
    return this.tasks.length === 0;
  }

  /** Begins a task. Term and vote are durable when it returns: they change rarely. */
  write(task: AppendTask): void {
    const { hardState, entries, snapshot } = task;
    if (hardState !== null) {
      const stored = this.log.hardState;
      if (stored.term !== hardState.term || stored.vote !== hardState.vote) {
        this.log.saveHardState({ term: hardState.term, vote: hardState.vote });
      }
    }
    if (snapshot !== null) this.restartAfterSnapshot(snapshot);
    if (entries.length > 0) this.append(entries);
    this.tasks.push({ throughIndex: this.log.lastIndex, responses: task.responses, overtaken: false });
  }

  /** Delivers the responses of all tasks that are durable now, in order. */
  deliver(deliverOne: (message: Message) => void): void {
    while (this.tasks.length > 0 && this.tasks[0].throughIndex <= this.log.durableIndex) {
      const task = this.tasks.shift()!;
      this.storage.stable(task.throughIndex);
      for (const message of task.responses) {
        if (!task.overtaken || this.isOwn(message.to)) deliverOne(message);
      }
    }
  }

  /** Restarts the log after a snapshot: promises to other members are void, as in `append`. */
  private restartAfterSnapshot({ index, term, data }: Snapshot): void {
    this.log.restartBehind({ index, term, hash: decodeOffer(data)!.hash });
    this.storage.beginAnew();
    for (const task of this.tasks) {
      task.throughIndex = Math.min(task.throughIndex, index);
      task.overtaken = true;
    }
  }

  private append(entries: readonly Entry[]): void {
    const first = entries[0].index;
    if (first === this.log.lastIndex + 1) {
      for (const entry of entries) this.log.append(entry.data);
      return;
    }
    this.log.truncateAndAppend(entries.map((entry) => entry.data));
    for (const task of this.tasks) {
      if (task.throughIndex < first) continue;
      task.throughIndex = first - 1;
      task.overtaken = true;
    }
  }
}
