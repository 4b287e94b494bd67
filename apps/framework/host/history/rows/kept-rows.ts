import { join } from "node:path";
import type { EventStretch, EventTaker } from "@lockstep/cluster/history/event-taker";
import type { EventsDigest, PositionRange } from "@lockstep/cluster/history/events-digest";
import { History } from "@lockstep/cluster/history/history";
import type { HistoryFile, HistoryFormat, HistoryStore } from "@lockstep/cluster/history/history-store";
import { ConvertibleStore } from "@lockstep/cluster/history/legacy/convertible-store";
import { type HistoryDamage, HistoryDamagedError } from "@lockstep/cluster/history/store/history-damage";
import { StoredKeys } from "@lockstep/cluster/personal/stored-keys";
import type { EventCursor } from "@lockstep/domain/contract/projection";
import { type Application, historyOf } from "../../application.ts";
import { threadPort } from "../thread-port.ts";
import { storeNote, takeOver } from "./history-directory.ts";
import { forgetUnverifiedRuns, verifyHistory } from "./verify-history.ts";

export interface KeptRowsOptions {
  /** Format of a new file. */
  readonly format?: HistoryFormat | undefined;
  /** What a check of the file has found. */
  readonly damage?: HistoryDamage | undefined;
  /** Called whenever damage is met. */
  readonly onDamage?: () => void;
}

const NO_VALUES = { get: () => undefined, set() {}, delete() {}, range: () => [] };
/** Stands in for a file that cannot be opened. */
const NO_STORE: HistoryStore = {
  rows: NO_VALUES,
  events: NO_VALUES,
  transaction() {},
  close: async () => {},
};

/**
 * A node's history rows, which can be replaced by another set while the node runs.
 *
 * Invariant: a `History` whose work was interrupted by damage neither answers nor commits again. Its projections may
 * be half updated, and would give wrong rows a valid checksum.
 */
export class KeptRows implements EventTaker {
  /** Use its store through `read` and `write`. */
  history: History;
  /** True if these rows had to leave out events, which a member that did not answer then may have. */
  hasLeftOut = false;
  /** Damage that was found in the file. */
  damage: HistoryDamage | undefined;
  /** "interrupted": by a query, which new events need not repeat. "broken": only other rows help. */
  private state: "usable" | "interrupted" | "broken" = "usable";
  private file: HistoryFile | undefined;
  private store: HistoryStore = NO_STORE;
  /** Digests in progress, which read the store between their pauses. */
  private readonly digests = new Set<Promise<unknown>>();

  constructor(
    private readonly nodeDirectory: string,
    directory: string,
    private readonly application: Application,
    private readonly notice: (text: string) => void,
    private readonly options: KeptRowsOptions = {},
  ) {
    if (options.damage !== undefined) this.note(new HistoryDamagedError(options.damage));
    this.history = this.openFile(directory);
  }

  get cursor(): EventCursor {
    return this.history.cursor;
  }

  get isUsable(): boolean {
    return this.state === "usable";
  }

  get isBroken(): boolean {
    return this.state === "broken";
  }

  get canReopen(): boolean {
    return this.state === "interrupted";
  }

  /** Continues from the last commit after a query has met damage, so that the other rows answer until the repair. */
  reopen(): void {
    if (!this.canReopen) return;
    this.state = "usable";
    this.write(() => (this.history = this.open(this.store)));
  }

  /** @returns undefined if damage prevents it */
  read<Result>(work: (history: History) => Result): Result | undefined {
    return this.guard(work, "interrupted");
  }

  /** @returns undefined if damage prevents it */
  write<Result>(work: (history: History) => Result): Result | undefined {
    return this.guard(work, "broken");
  }

  take(stretch: EventStretch): void {
    this.write((history) => history.take(stretch));
  }

  beginAfter(position: number, timeUs: number): void {
    this.write((history) => history.beginAfter(position, timeUs));
    this.hasLeftOut = true;
  }

  /** As `History.forgetBefore`. It ends early at any damage. */
  async forgetBefore(timeUs: number, pause: () => Promise<void>): Promise<void> {
    try {
      await this.history.forgetBefore(timeUs, async () => {
        await pause();
        this.assertIntact();
      });
    } catch (error) {
      this.note(error, "interrupted");
    }
  }

  /** Digests as much of a range as the rows have. @returns undefined if they have nothing of it, or are damaged */
  async digest(range: PositionRange, pause: () => Promise<void>): Promise<EventsDigest | undefined> {
    const { history } = this;
    const after = Math.max(range.after, history.completeSince);
    const through = Math.min(range.through, history.position);
    if (!(after < through) || this.damage !== undefined) return undefined;
    const digesting = history
      .digest({ after, through }, pause)
      .catch((error: unknown) => void (history === this.history && this.note(error)));
    this.digests.add(digesting);
    const digest = await digesting.finally(() => this.digests.delete(digesting));
    const isCurrent = history === this.history && history.completeSince <= after;
    return isCurrent ? digest : undefined;
  }

  size(): { readonly usedBytes: number; readonly fileBytes: number } {
    return this.write(() => this.file?.size()) ?? { usedBytes: 0, fileBytes: 0 };
  }

  /** Makes a verified copy of the committed rows. @throws HistoryDamagedError */
  copyTo(directory: string): Promise<void> {
    return this.verify(directory);
  }

  /** Reads the whole file. @throws HistoryDamagedError */
  async verify(copyTo?: string): Promise<void> {
    const { file } = this;
    this.assertIntact();
    try {
      await verifyHistory(join(this.nodeDirectory, "history"), copyTo);
      if (copyTo === undefined) forgetUnverifiedRuns(this.nodeDirectory);
    } catch (error) {
      if (file === this.file) this.note(error);
      // The file was replaced under the check, so its failure says nothing.
      else if (copyTo === undefined) return;
      throw error;
    }
  }

  /** Undefined unless the rows have the unchecked format. */
  get convertible(): ConvertibleStore | undefined {
    return this.store instanceof ConvertibleStore ? this.store : undefined;
  }

  /** Switches to the rows in another directory of the node and removes the old ones. */
  async replaceBy(made: string): Promise<void> {
    const before = this.file;
    this.damage = this.file = undefined;
    this.state = "usable";
    this.hasLeftOut = false;
    this.history = this.openFile(made);
    takeOver(this.nodeDirectory, made);
    await Promise.allSettled(this.digests); // They read the old file, and their callers get any error.
    await before?.close();
  }

  async close(): Promise<void> {
    await this.file?.close();
    forgetUnverifiedRuns(this.nodeDirectory);
  }

  private assertIntact(): void {
    if (this.damage !== undefined) throw new HistoryDamagedError(this.damage);
  }

  private guard<Result>(work: (history: History) => Result, onDamage: typeof this.state): Result | undefined {
    try {
      return this.isUsable ? work(this.history) : undefined;
    } catch (error) {
      this.note(error, onDamage);
      return undefined;
    }
  }

  /** Records damage. @throws any other error */
  private note(error: unknown, state = this.state): void {
    if (!(error instanceof HistoryDamagedError)) throw error;
    if (this.isBroken) return;
    if (this.damage === undefined) this.notice(error.message);
    this.damage = error.damage;
    this.state = error.damage.isContained ? state : "broken";
    this.options.onDamage?.();
  }

  private openFile(directory: string): History {
    const opened = this.write(() => {
      const file = (this.file = threadPort.openStore(directory, this.options.format));
      if (file.format === "checked") storeNote(directory, file);
      this.store = file.format === "checked" ? file : new ConvertibleStore(file);
      return this.open(this.store);
    });
    return opened ?? this.open(NO_STORE);
  }

  private open(store: HistoryStore): History {
    const keys = new StoredKeys(this.nodeDirectory);
    return new History(store, { ...historyOf(this.application), keys }, (error) => {
      if (error instanceof HistoryDamagedError) throw error;
      this.notice(`a query handler of the history failed: ${String(error)}`);
    });
  }
}
