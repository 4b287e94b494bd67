import type { Configuration } from "../../raft/configuration.ts";
import type { AppendTask } from "../../raft/raft.ts";
import type { Entry, Snapshot } from "../../raft/storage.ts";
import { MemoryStorage } from "../../raft/memory-storage.ts";

/**
 * A memory log whose snapshots are made by the state machine on request: the state after the last applied entry.
 */
export class InteractionStorage extends MemoryStorage {
  /** The state after each applied entry, from the bootstrap on. */
  readonly history: Snapshot[];

  constructor(bootstrap: Snapshot) {
    super();
    this.history = [bootstrap];
    if (bootstrap.index > 0) this.install(bootstrap);
  }

  override snapshot(): Snapshot | null {
    return this.history.at(-1)!;
  }

  /** One write: term and vote, then either a snapshot or entries. */
  write({ hardState, entries, snapshot }: AppendTask): void {
    if (hardState !== null) this.setHardState(hardState);
    if (snapshot === null) this.append(entries);
    else if (entries.length > 0) throw new Error("can't apply snapshot and entries at the same time");
    else this.install(snapshot);
  }

  /** The state machine of these tests appends the data of each entry to its state. */
  recordApplied(entry: Entry, configuration: Configuration | undefined, update: Uint8Array): void {
    const last = this.history.at(-1)!;
    this.history.push({
      index: entry.index,
      term: entry.term,
      configuration: configuration ?? last.configuration,
      data: Uint8Array.from([...last.data, ...update]),
    });
  }
}
