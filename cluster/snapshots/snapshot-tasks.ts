import type { SnapshotFigures } from "@lockstep/domain/contract/cluster-port";
import { Batch } from "../log/batches/batch.ts";
import type { LogStore } from "../log/log-store.ts";
import { memberOf } from "../members/member-id.ts";
import type { KnownConfiguration } from "../members/membership.ts";
import type { Logger } from "../node/ports.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { SnapshotCorruptError } from "./snapshot-errors.ts";
import { checkedSlices } from "./snapshot-slices.ts";
import { isSnapshotDue, type SnapshotPolicy } from "./snapshot-policy.ts";
import type { SnapshotCost, SnapshotInfo, SnapshotListener, SnapshotStore } from "./snapshot-store.ts";

/**
 * Due snapshots in a row that a leader passes over with `by: "followers"`. It takes the next one, because its log must
 * not grow for ever.
 */
const LEADER_PASSES_MAX = 3;
/**
 * Commands after which the memory for the copy is checked again: a node needs at least a quarter of a second for so
 * many.
 */
const PREPARE_EACH_COMMANDS = 262_144;

/** Least time between snapshots that are taken for a repair, which may keep failing. */
const UNSCHEDULED_PAUSE_MS = 10_000;

/**
 * Queues the reports of a snapshot store until the next poll. Created before the store, which is created before the
 * node.
 */
export class SnapshotCompletions implements SnapshotListener {
  /** Called when a report is to be delivered. */
  onNews: () => void = () => {};
  readonly counted: { readonly snapshot: SnapshotInfo; readonly cost: SnapshotCost }[] = [];
  readonly failed: Error[] = [];

  onSnapshot(snapshot: SnapshotInfo, cost: SnapshotCost): void {
    this.counted.push({ snapshot, cost });
    this.onNews();
  }

  onSnapshotFailed(error: Error): void {
    this.failed.push(error);
    this.onNews();
  }
}

/** Options of a node's snapshots. */
export interface NodeSnapshots {
  readonly store: SnapshotStore;
  /** The listener that the store was opened with. */
  readonly completions: SnapshotCompletions;
  readonly policy: SnapshotPolicy;
  /** Size of the pieces in which a snapshot is received; default PIECE_BYTES_MAX. */
  readonly pieceBytes?: number;
}

interface SnapshotDutiesParts extends NodeSnapshots {
  readonly nodeId: number;
  readonly logger: Logger;
  readonly isLeader: () => boolean;
  readonly log: Pick<LogStore, "termAt" | "hashAt">;
  /** Undefined while the state is halted, being rebuilt, or may be wrong. */
  readonly soundMachine: () => StateMachine | undefined;
  readonly nowMs: () => number;
  /** Returns the configuration after the batch that was applied last. */
  readonly membership: () => KnownConfiguration;
  /** Called with a verified snapshot: the log before the second-last one is not needed any more. */
  readonly onCounted: (snapshot: SnapshotInfo) => void;
  /** Called when a snapshot that was taken or received has failed. */
  readonly onFailed: (error: Error) => void;
}

/** Last verified snapshot, for display and metrics. */
export interface SnapshotFacts extends SnapshotFigures {
  /** Path of the snapshot. */
  readonly file: string;
  readonly index: number;
  readonly stateHash: string;
}

/** Outcome of a snapshot that is wanted at some position. */
export type SnapshotOutcome =
  | { readonly state: "pending" }
  | { readonly state: "counts"; readonly facts: SnapshotFacts }
  | { readonly state: "failed"; readonly reason: string };

/** Takes a node's snapshots when they are due, and logs them. */
export class SnapshotTasks {
  /** Snapshots that were verified, or failed, since the process started. */
  takenCount = 0;
  failedCount = 0;
  /** Why a snapshot has failed or was found damaged, until the next one is verified. */
  problem: string | undefined;
  /** Position behind the last TakeSnapshot that was applied. */
  wantedPosition = 0;
  private readonly batch = new Batch();
  private readonly costs = new Map<number, SnapshotCost>();
  /** Kept because clients ask for the status often. */
  private lastFacts: SnapshotFacts | undefined;
  private unscheduledMs = -Infinity;
  private passes = 0;
  private prepareAt = 0;
  /** Position of the last due snapshot, and the reason if it failed. */
  private duePosition = 0;
  private failure: string | undefined;
  /** Position of the last snapshot that was begun. Later ones may fall due, and be left out, while it is in progress. */
  private begunPosition = 0;

  constructor(private readonly parts: SnapshotDutiesParts) {}

  get store(): Pick<SnapshotStore, "list" | "read" | "isBusy"> {
    return this.parts.store;
  }

  /** Keeps the snapshot and the log that one more reader needs. @param after returns the position after which it begins */
  keepForReplay(after: () => number): void {
    const { store } = this.parts;
    const others = store.replayAfter;
    store.replayAfter = () => Math.min(after(), others?.() ?? Infinity);
  }

  /** Takes a snapshot if one is due behind this batch. Hot path: once per batch. */
  afterBatch(machine: StateMachine, bytes: Uint8Array): void {
    const batch = this.batch.wrap(bytes);
    const { store, logger, policy } = this.parts;
    const position = machine.appliedPosition;
    if (position >= this.prepareAt) {
      this.prepareAt = position + PREPARE_EACH_COMMANDS;
      store.prepare(machine);
    }
    if (!isSnapshotDue(policy, machine, batch)) return;
    if (machine.isSnapshotWanted) this.wantedPosition = position;
    const isPassedOver = policy.by === "followers" && this.parts.isLeader() && !machine.isSnapshotWanted;
    if (isPassedOver && this.passes < LEADER_PASSES_MAX) {
      this.passes++;
      return;
    }
    this.duePosition = position;
    if (store.isBusy) {
      this.failure = `another snapshot was in progress at position ${position}`;
      logger.warn({ position }, "no snapshot is taken: the previous one is still in progress");
      return;
    }
    const membership = this.parts.membership();
    if (membership.configuration.voters.length === 0) {
      // This node's disk was lost, and the founders are in no entry. Later changes of the members are in the log, and
      // it learns the members from them.
      this.failure = `this node did not yet know the members at position ${position}`;
      logger.info({ position }, "no snapshot is taken: this node does not know the members yet");
      return;
    }
    this.passes = 0;
    this.failure = undefined;
    this.begunPosition = position;
    // An operator that asked for a snapshot waits for it.
    const turn = machine.isSnapshotWanted ? 0 : this.turnAmong(membership.configuration.voters);
    store.take(machine, { term: batch.term, hash: batch.hash, membership }, turn);
  }

  /** Takes a snapshot on this node alone, if it can. An idle cluster has no next batch to wait for. Call it between turns. */
  takeNow(): void {
    const { store, log, soundMachine, nowMs } = this.parts;
    const [machine, membership] = [soundMachine(), this.parts.membership()];
    if (machine === undefined || store.isBusy || membership.configuration.voters.length === 0) return;
    const index = machine.appliedIndex;
    if (index <= (store.list[0]?.index ?? 0) || nowMs() - this.unscheduledMs < UNSCHEDULED_PAUSE_MS) return;
    this.unscheduledMs = nowMs();
    store.take(machine, { term: log.termAt(index), hash: log.hashAt(index), membership });
  }

  /** Reads a snapshot, and replaces it if it is damaged. @throws SnapshotCorruptError, also if it is gone */
  *readChecked(snapshot: SnapshotInfo): Generator<Uint8Array> {
    const { store, logger } = this.parts;
    const name = store.nameOf(snapshot);
    let isListed = true;
    const read = (offset: number, length: number): Uint8Array => {
      isListed = store.list.includes(snapshot);
      const bytes = store.read(snapshot, offset, length);
      if (bytes === undefined) {
        throw new SnapshotCorruptError(name, undefined, "it is gone, or cannot be read");
      }
      return bytes;
    };
    try {
      yield* checkedSlices({ ...snapshot, name, read });
    } catch (error) {
      if (isListed) {
        store.reject(snapshot);
        logger.error({}, `${(error as Error).message}. It is replaced by a new snapshot`);
        if (snapshot.index > (store.list[0]?.index ?? 0)) this.problem = (error as Error).message;
        this.takeNow();
      }
      throw error;
    }
  }

  /**
   * Returns this node's turn. All members copy their state behind the same batch, and write their snapshots one after
   * the other: a majority is never busy with it.
   */
  private turnAmong(voters: readonly number[]): number {
    const { nodeId } = this.parts;
    return voters.map(memberOf).filter((other) => other < nodeId).length;
  }

  /** Handles the snapshots that were completed since the last turn. Called once per turn. */
  deliver(): void {
    const { completions, logger, store } = this.parts;
    for (const { snapshot, cost } of completions.counted.splice(0)) {
      this.takenCount++;
      this.problem = undefined;
      this.costs.set(snapshot.index, cost);
      this.lastFacts = undefined;
      for (const index of this.costs.keys()) {
        if (!store.list.some((one) => one.index === index)) this.costs.delete(index);
      }
      const { writtenUs } = cost;
      const facts = {
        ...this.factsOf(snapshot),
        ...(Object.keys(writtenUs).length > 0 ? { writtenUs } : {}),
      };
      logger.info(facts, "snapshot verified");
      this.parts.onCounted(snapshot);
    }
    for (const error of completions.failed.splice(0)) {
      this.failedCount++;
      this.failure = this.problem = error.message;
      logger.error({ position: this.duePosition }, error.message);
      this.parts.onFailed(error);
    }
  }

  /** Newest snapshot; `undefined` before the first. */
  get last(): SnapshotFacts | undefined {
    const [newest] = this.parts.store.list;
    if (newest?.index !== this.lastFacts?.index) {
      this.lastFacts = newest === undefined ? undefined : this.factsOf(newest);
    }
    return this.lastFacts;
  }

  /** Returns the outcome of the snapshot that is wanted at this position; "pending" before the node has applied it. */
  outcomeAt(position: number, appliedPosition: number): SnapshotOutcome {
    const snapshot = this.parts.store.list.find((one) => one.position === position);
    if (snapshot !== undefined) return { state: "counts", facts: this.factsOf(snapshot) };
    const isInProgress = position === this.begunPosition && this.parts.store.isBusy;
    if (appliedPosition < position || isInProgress) return { state: "pending" };
    if (this.duePosition !== position) {
      return { state: "failed", reason: `there is no snapshot at position ${position}` };
    }
    return this.failure === undefined ? { state: "pending" } : { state: "failed", reason: this.failure };
  }

  private factsOf(snapshot: SnapshotInfo): SnapshotFacts {
    const { index, position, stateHash, bytes } = snapshot;
    const { pauseUs = 0, seconds = 0 } = this.costs.get(index) ?? {};
    return { file: this.parts.store.nameOf(snapshot), index, position, stateHash, bytes, pauseUs, seconds };
  }
}
