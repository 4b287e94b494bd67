import { assert } from "../assert.ts";
import type { AnswerKeeper } from "../consistency/answer-notes.ts";
import { DigestWindow } from "../consistency/digest-window.ts";
import { Batch } from "../log/batches/batch.ts";
import type { LogStore } from "../log/log-store.ts";
import type { Outputs } from "./tables/outputs.ts";
import { skipsIn } from "./replay.ts";
import type { StateMachine } from "./state-machine.ts";
import { type Halt, skipFor } from "./state-machine-halt.ts";

/** Bytes of the log that one turn replays while a state is being rebuilt. */
const REBUILD_BYTES = 1_048_576;

interface ApplierOptions {
  log: LogStore;
  /** State machine at the point to which recovery brought it. */
  machine: StateMachine;
  /** Makes a machine to replay the log on, up to this index: from a snapshot, or new. */
  restore: (toIndex: number) => StateMachine;
  /** Notes the answers of each batch. */
  answers?: AnswerKeeper | undefined;
  /** Called with the outputs of an applied batch, which are to be sent. */
  onOutputs: (outputs: Outputs, batch: Batch) => void;
  onHalt: (halt: Halt) => void;
  /** Called when a rebuild is over. If `differs`, the log may now lead to other events than were published before. */
  onRebuilt: (differs: boolean) => void;
}

/**
 * Applies committed batches to the state machine. When a handler fails, the apply stops, but the log does not: later
 * batches are scanned, and a SkipCommand among them makes a new machine, which replays the log, from a snapshot on, up
 * to the point where the old one failed and continues from there.
 */
export class Applier {
  machine: StateMachine;
  readonly digests: DigestWindow = new DigestWindow();
  private readonly batch = new Batch();
  /** Index of the last batch that was committed and passed to `apply`; the machine may be behind it. */
  private committedIndex: number;
  private reportedHalt: Halt | undefined;
  /** Index up to which batches were answered before the machine was rebuilt. */
  private answeredIndex: number;
  private isRebuilding = false;
  /** Reason why nothing is to be applied for now. */
  private holdReason: string | undefined;
  private differs = false;

  constructor(private readonly options: ApplierOptions) {
    this.machine = options.machine;
    this.recordDigest();
    this.committedIndex = this.machine.appliedIndex;
    this.answeredIndex = this.machine.appliedIndex;
  }

  /** Reason why nothing is applied; `undefined` while the apply runs. */
  get haltedReason(): string | undefined {
    if (this.holdReason !== undefined) return this.holdReason;
    if (this.isRebuilding) {
      return `the state is being rebuilt; ${this.machine.appliedPosition} commands are replayed`;
    }
    return this.machine.halt?.text;
  }

  /** True if the machine has applied every batch that was passed on. */
  get isUpToDate(): boolean {
    return this.machine.halt === undefined && this.machine.appliedIndex === this.committedIndex;
  }

  /** True if there is work without news from outside. */
  get isBehind(): boolean {
    return this.isRebuilding && this.holdReason === undefined;
  }

  get isHeld(): boolean {
    return this.holdReason !== undefined;
  }

  /** Keeps the state as it is, whatever is committed. @param reason `undefined` lets the apply continue */
  hold(reason: string | undefined): void {
    this.holdReason = reason;
    if (reason === undefined && !this.isUpToDate && this.machine.halt === undefined) this.isRebuilding = true;
  }

  /** Reports a machine that halted during recovery, once the node's callbacks are connected. */
  start(): void {
    if (this.machine.halt !== undefined) this.reportHalt(this.machine.halt);
  }

  /** Takes the next committed batch. Hot path: once per batch. */
  apply(bytes: Uint8Array): void {
    const batch = this.batch.wrap(bytes);
    assert(batch.index === this.committedIndex + 1);
    this.committedIndex = batch.index;
    if (this.isRebuilding) return; // The rebuild reads the batch from the log.
    if (this.machine.halt !== undefined) this.lookForSkip(batch);
    else if (this.holdReason === undefined) this.applyOne(batch);
  }

  /**
   * Continues from the snapshot of another node. It stands for the batches that are not applied here, and for a handler
   * that failed.
   */
  beginBehind(machine: StateMachine): void {
    this.machine = machine;
    this.recordDigest();
    this.committedIndex = machine.appliedIndex;
    this.answeredIndex = machine.appliedIndex;
    this.reportedHalt = undefined;
    this.isRebuilding = false;
    this.differs = false;
  }

  /** Replays a slice of the log after a skip. Called once per turn. */
  rebuild(): void {
    if (!this.isBehind) return;
    this.options.log.read(this.machine.appliedIndex + 1, REBUILD_BYTES, (bytes, index) => {
      if (index > this.committedIndex || this.machine.halt !== undefined) return;
      if (index !== this.machine.appliedIndex + 1) return; // The batch had another skip: the rebuild begins anew.
      this.applyOne(this.batch.wrap(bytes));
    });
    if (this.machine.halt === undefined && this.machine.appliedIndex < this.committedIndex) return;
    this.isRebuilding = false;
    this.options.onRebuilt(this.differs);
    this.differs = false;
  }

  private applyOne(batch: Batch): void {
    const outputs = this.machine.apply(batch);
    if (outputs === undefined) {
      this.reportHalt(this.machine.halt!);
      if (this.reportedHalt?.kind === "skip") this.begin(this.reportedHalt);
      return;
    }
    this.recordDigest();
    const isAnswered = outputs.index <= this.answeredIndex;
    if (!isAnswered || this.differs) this.options.answers?.add(batch, outputs);
    if (isAnswered) return;
    this.answeredIndex = outputs.index;
    this.options.onOutputs(outputs, batch);
  }

  private recordDigest(): void {
    const { appliedIndex, outputs, storedDigest } = this.machine;
    this.digests.record(appliedIndex, outputs, storedDigest);
  }

  private reportHalt(halt: Halt): void {
    if (this.reportedHalt?.position === halt.position && this.reportedHalt.kind === halt.kind) return;
    this.reportedHalt = halt;
    this.options.onHalt(halt);
  }

  private lookForSkip(batch: Batch): void {
    const halt = this.machine.halt!;
    const wanted = skipFor(halt);
    const isSkipped = skipsIn(batch).some(
      (skip) =>
        skip.position === wanted.position &&
        skip.timer?.schemaId === wanted.timer?.schemaId &&
        skip.timer?.kind === wanted.timer?.kind &&
        skip.timer?.key === wanted.timer?.key,
    );
    if (isSkipped) this.begin(halt);
  }

  private begin(halt: Halt): void {
    this.isRebuilding = true;
    this.differs ||= halt.kind === "skip";
    this.reportedHalt = undefined;
    this.machine = this.options.restore(this.committedIndex);
    this.digests.beginAgain(this.committedIndex);
  }
}
