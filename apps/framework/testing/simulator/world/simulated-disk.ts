import { Batch, BatchKind, verifyBatch } from "@lockstep/cluster/log/batches/batch";
import { type DamagedMemoryLog, recoverMemoryDisk } from "../../memory/damaged-memory-log.ts";
import { LogCorruptError } from "@lockstep/cluster/log/log-errors";
import { MemoryLog, MemoryLogDisk } from "@lockstep/cluster/log/memory-log";
import type {
  BatchVisitor,
  DiskIdentity,
  HardState,
  LogListener,
  LogPoint,
} from "@lockstep/cluster/log/log-store";
import type { NodeMutant } from "../faults/node-mutants.ts";
import { Random } from "../../drawing/random.ts";
import type { FaultCounts } from "../faults/cluster-faults.ts";
import type { SimulatedSnapshotDisk } from "./simulated-snapshots.ts";
import { ProcessDeath, type SimulatedProcess } from "./simulated-process.ts";

/** Greatest number of batches by which the high-water mark of a real disk lags (log/high-water-mark.ts). */
const MARK_LAG_MAX = 64;

/** Conditions of all disks. */
export interface DiskConditions {
  readonly writeDelayMeanUs: number;
  readonly deathInWriteRate: number;
  readonly isHealed: () => boolean;
  readonly mutant: NodeMutant | undefined;
  readonly counts: FaultCounts;
  /** Called with every batch that a node appends to its log, before it is durable. */
  readonly onAppend: (nodeId: number, batch: Batch) => void;
  /** Called when a process dies at a disk boundary. @param boundary number of the boundary in this process */
  readonly onDeath: (nodeId: number, boundary: number) => void;
}

/** A disk with its own random stream, which decides the duration of writes and the effect of a crash. */
export class SimulatedDisk {
  stored: MemoryLogDisk = new MemoryLogDisk();
  /** Factor by which it is slower than usual. */
  slowness = 1;
  log: SimulatedLog | undefined;
  /** True while writes fail for lack of space. */
  isFull = false;
  /** True if some of its content is damaged; the disk then counts as lost until it is wiped. */
  isRotten = false;
  /** State before a backup replaced the content. */
  private before: MemoryLogDisk | undefined;
  /** Boundaries at which a script lets the process die. */
  readonly deadlyBoundaries: Set<number> = new Set();
  private boundaries = 0;
  /** Highest mark so far: the lag counts from it, and not from an earlier lagging mark. */
  private markMax = 0;
  /** Copy of its content, as a backup. */
  private copy: MemoryLogDisk | undefined;
  /** Contents before each wipe. */
  private readonly lives: MemoryLogDisk[] = [];
  private readonly batch = new Batch();

  constructor(
    readonly nodeId: number,
    private readonly conditions: DiskConditions,
    private readonly random: Random,
    readonly snapshots: SimulatedSnapshotDisk,
  ) {}

  /** Checks the content at a start. @returns undefined if a process may open it */
  assess(clusterId: number): DamagedMemoryLog | undefined {
    if (this.mutant?.cutsOffDamage === true) this.cutOffDamage();
    const damaged = recoverMemoryDisk(this.stored, clusterId, this.nodeId);
    if (damaged === undefined) this.isRotten = false;
    return damaged;
  }

  /** Opens the log for a new process. */
  open(clusterId: number, listener: LogListener, process: Pick<SimulatedProcess, "post">): SimulatedLog {
    this.log = new SimulatedLog(this, clusterId, listener, process);
    return this.log;
  }

  /**
   * Simulates a crash. Each batch that was not synced may survive, be lost or be torn, in any order: the
   * log then ends before the first batch that is not intact. The mark may be an older one.
   *
   * @param salt decides the result; drawn unless given
   * @returns the number of lost writes
   */
  crash(salt: number = this.random.nextUint32()): number {
    const log = this.log!;
    const random = new Random(salt);
    const keepRate = random.pick([0, 0.5, 0.9, 1]);
    const pending = log.pendingWrites;
    let isTorn = false;
    while (!isTorn && log.pendingWrites > 0) {
      const count = log.pendingBatches;
      let kept = 0;
      while (kept < count && random.chance(keepRate)) kept++;
      isTorn = kept < count;
      if (isTorn) log.tear(kept);
      else log.complete(1);
      if (isTorn && (kept > 0 || log.pendingWrites < pending - 1)) this.conditions.counts.tornTails++;
    }
    const lost = log.pendingWrites + (isTorn ? 1 : 0);
    log.crash();
    this.log = undefined;
    this.snapshots.crash(new Random(salt).stream(1), this.stored.base.index);
    this.lagMark(random);
    return lost;
  }

  /** Closes the log in good order: all writes survive, and the mark does not lag. */
  close(): void {
    const log = this.log!;
    log.complete();
    log.crash();
    this.log = undefined;
    this.snapshots.crash(new Random(0), this.stored.base.index);
  }

  /** Makes a backup of the content. */
  copyContent(): void {
    this.copy = copyOf(this.stored);
    this.snapshots.copyContent();
  }

  /**
   * Replaces the content by the backup; only while no process runs on it. The backup must belong to the same
   * incarnation, without a later vote: otherwise no member could detect the loss.
   *
   * @returns true if there was such a backup
   */
  restore(): boolean {
    const { copy, stored } = this;
    const isSameVote =
      copy?.hardState.term === stored.hardState.term && copy.hardState.vote === stored.hardState.vote;
    if (copy === undefined || !isSameVote || copy.identity.incarnation !== stored.identity.incarnation) {
      return false;
    }
    this.lives.push(stored);
    this.stored = copyOf(copy);
    this.snapshots.restore();
    this.before = stored;
    return true;
  }

  /** True if a backup has replaced newer content, which was neither detected nor caught up since. */
  get isAged(): boolean {
    const { before, stored } = this;
    if (before?.identity.incarnation !== stored.identity.incarnation) return false;
    return lastIndexOf(stored) < lastIndexOf(before) || lastTermOf(stored) < lastTermOf(before);
  }

  /**
   * Flips a bit of a batch, or replaces it by another one; only a batch that the mark certainly covers.
   *
   * @param indexMax highest index of the batch
   */
  rot(salt: number, indexMax: number, isMisdirected: boolean): boolean {
    const { stored, log } = this;
    const random = new Random(salt);
    const count = Math.min(stored.highWater.index - MARK_LAG_MAX, indexMax) - stored.base.index;
    if (count < 2) return false;
    const at = random.below(count);
    const batch = stored.batches[at].slice();
    batch[random.below(batch.byteLength)] ^= 1 << random.below(8);
    const wrong = isMisdirected ? stored.batches[at === 0 ? 1 : at - 1] : batch;
    stored.batches[at] = wrong;
    if (log !== undefined) log["batches"][at] = wrong;
    this.isRotten = true;
    return true;
  }

  /** True if its log has a change of the members behind this index. */
  hasChangeAfter(index: number): boolean {
    const { base, batches } = this.stored;
    const all = this.log?.["batches"] ?? batches;
    return all
      .slice(Math.max(0, index - base.index))
      .some((bytes: Uint8Array) => new Batch(bytes).kind === BatchKind.Configuration);
  }

  /** Removes the whole content; only while no process runs on it. */
  wipe(): void {
    this.lives.push(this.stored);
    this.stored = new MemoryLogDisk();
    if (this.mutant?.keepsIdentity === true) this.stored.identity = this.lives.at(-1)!.identity;
    this.isRotten = false;
    this.markMax = 0;
    this.before = undefined;
    this.copy = undefined;
    this.snapshots.wipe();
  }

  /** True if the batch with this hash survives a crash. */
  holds(index: number, hash: number): boolean {
    return isStored(this.stored, index, hash);
  }

  /** True if the disk had the batch in this incarnation: an acknowledgement from before a wipe was correct. */
  heldIn(incarnation: number, index: number, hash: number): boolean {
    return [this.stored, ...this.lives].some(
      (stored) => stored.identity.incarnation === incarnation && isStored(stored, index, hash),
    );
  }

  drawDelayUs(): number {
    const { conditions, random } = this;
    if (conditions.isHealed()) return 100;
    return random.delay(10) * Math.ceil(conditions.writeDelayMeanUs / 10) * this.slowness;
  }

  /** Called before and after writes that must be durable; the process may die there. */
  passBoundary(): void {
    const { conditions, random, nodeId } = this;
    const boundary = ++this.boundaries;
    const isDrawn =
      conditions.deathInWriteRate > 0 && !conditions.isHealed() && random.chance(conditions.deathInWriteRate);
    if (!isDrawn && !this.deadlyBoundaries.has(boundary)) return;
    conditions.onDeath(nodeId, boundary);
    throw new ProcessDeath();
  }

  appends(bytes: Uint8Array): void {
    this.conditions.onAppend(this.nodeId, this.batch.wrap(bytes));
  }

  get mutant(): NodeMutant | undefined {
    return this.conditions.mutant;
  }

  private cutOffDamage(): void {
    const { stored } = this;
    const good = stored.batches.findIndex(
      (bytes, at) => verifyBatch(bytes) !== "valid" || new Batch(bytes).index !== stored.base.index + 1 + at,
    );
    if (good < 0) return;
    stored.batches.length = good;
    const last = good === 0 ? undefined : new Batch(stored.batches[good - 1]);
    const point = last === undefined ? stored.base : { index: last.index, term: last.term, hash: last.hash };
    if (stored.highWater.index > point.index) stored.highWater = { ...point };
  }

  private lagMark(random: Random): void {
    const { stored } = this;
    this.markMax = Math.max(this.markMax, stored.highWater.index);
    const lagging = Math.max(stored.base.index, this.markMax - random.below(MARK_LAG_MAX + 1));
    const index = Math.min(stored.highWater.index, lagging);
    if (index === stored.base.index) {
      stored.highWater = { ...stored.base };
    } else if (index < stored.highWater.index) {
      const batch = new Batch(stored.batches[index - stored.base.index - 1]);
      stored.highWater = { index, term: batch.term, hash: batch.hash };
    }
  }
}

/** @throws LogCorruptError if it is not the batch of that index as it was sealed */
function checkBatch(bytes: Uint8Array, index: number): void {
  if (verifyBatch(bytes) === "valid" && new Batch(bytes).index === index) return;
  throw new LogCorruptError({
    file: "simulated",
    reason: "a batch is not what was written",
    advice: "",
    index,
  });
}

function copyOf(disk: MemoryLogDisk): MemoryLogDisk {
  return Object.assign(new MemoryLogDisk(), disk, {
    batches: [...disk.batches],
    peersAcknowledged: new Map(disk.peersAcknowledged),
  });
}

function lastIndexOf({ base, batches }: MemoryLogDisk): number {
  return base.index + batches.length;
}

function lastTermOf({ base, batches }: MemoryLogDisk): number {
  return batches.length === 0 ? base.term : new Batch(batches.at(-1)).term;
}

function isStored({ batches, base }: MemoryLogDisk, index: number, hash: number): boolean {
  if (index <= base.index) return true; // A snapshot covers it.
  const bytes = batches[index - base.index - 1];
  return bytes !== undefined && new Batch(bytes).hash === hash;
}

/** Log of one process on a simulated disk: writes complete after the disk's delay. */
export class SimulatedLog extends MemoryLog {
  private isSyncing = false;
  /** State of a mutant that reports unsaved data to the node as saved. */
  private unsaved: HardState | undefined;

  constructor(
    private readonly device: SimulatedDisk,
    clusterId: number,
    listener: LogListener,
    private readonly process: Pick<SimulatedProcess, "post">,
  ) {
    super({ disk: device.stored, clusterId, listener, completion: "manual" });
  }

  override get durableIndex(): number {
    return this.device.mutant?.acknowledgesBeforeSync === true ? this.lastIndex : super.durableIndex;
  }
  override get hardState(): HardState {
    return this.unsaved ?? super.hardState;
  }

  override append(bytes: Uint8Array): void {
    this.device.passBoundary();
    super.append(this.own(bytes));
    this.device.appends(bytes);
    this.sync();
  }

  override truncateAndAppend(batches: readonly Uint8Array[]): void {
    this.device.passBoundary();
    super.truncateAndAppend(batches.map((bytes) => this.own(bytes)));
    for (const bytes of batches) this.device.appends(bytes);
    this.sync();
  }

  override saveHardState(state: HardState): void {
    const forgetsVote = this.device.mutant?.forgetsVote === true;
    this.device.passBoundary();
    if (forgetsVote) this.unsaved = { ...state };
    super.saveHardState(forgetsVote ? { term: state.term, vote: 0 } : state);
    this.device.passBoundary();
  }

  override saveIdentity(identity: DiskIdentity): void {
    this.device.passBoundary();
    super.saveIdentity(identity);
    this.device.passBoundary();
  }

  override acknowledge(index: number): void {
    // A mutant treats data as durable that is not.
    super.acknowledge(this.device.mutant === undefined ? index : Math.min(index, super.durableIndex));
  }

  override read(fromIndex: number, bytesMax: number, visit: BatchVisitor, toIndex?: number): number {
    const checked: BatchVisitor = (bytes, index) => {
      if (this.device.isRotten) checkBatch(bytes, index);
      visit(bytes, index);
    };
    return super.read(fromIndex, bytesMax, checked, toIndex);
  }

  kindAt(index: number): BatchKind {
    return new Batch(this.bytesAt(index)).kind;
  }

  override restartBehind(point: LogPoint): void {
    this.device.passBoundary();
    super.restartBehind(point);
    this.device.passBoundary();
  }

  /** Copies the bytes for a mutant that treats a batch as durable too early, and so reuses its memory too early. */
  private own(bytes: Uint8Array): Uint8Array {
    return this.device.mutant?.acknowledgesBeforeSync === true ? bytes.slice() : bytes;
  }

  /** Runs one group commit after another: each includes all writes from before its start. */
  private sync(): void {
    if (this.isSyncing) return;
    this.isSyncing = true;
    const count = this.pendingWrites;
    this.process.post(this.device.drawDelayUs(), () => {
      this.isSyncing = false;
      if (this.device.isFull) return this.fail(new Error("ENOSPC: the simulated disk is full"));
      this.complete(count);
      if (this.pendingWrites > 0) this.sync();
    });
  }
}
