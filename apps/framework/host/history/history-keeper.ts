import type { HistoryFormat } from "@lockstep/cluster/history/history-store";
import type { FileVerdict } from "@lockstep/cluster/history/store/file-check";
import type { Application } from "../application.ts";
import { EventIntake } from "./event-intake.ts";
import { HistoryQuestions } from "./history-questions.ts";
import { CommitSchedule } from "./rows/commit-schedule.ts";
import { DiskQuota } from "./rows/disk-quota.ts";
import { historyDirectories, projectionsLackingIn, projectionsNote } from "./rows/history-directory.ts";
import { KeptRows } from "./rows/kept-rows.ts";
import { RowsRenewal } from "./rows/rows-renewal.ts";
import { Scrubber } from "./rows/scrubber.ts";
import { Throttle } from "./rows/throttle.ts";
import { checkBeforeUse } from "./rows/verify-history.ts";
import type { FromHistory, HistoryThreadData, ToHistory } from "./thread-messages.ts";

export interface HistoryKeeperOptions extends Omit<HistoryThreadData, "application"> {
  readonly application: Application;
  /** Last position whose events the node had when it looked. */
  readonly end: Float64Array;
  /** Sends a message to the node. @param memory buffers to transfer with it */
  readonly tell: (word: FromHistory, memory?: ArrayBuffer[]) => void;
  /** Called when the rows are closed. */
  readonly exit: () => void;
}

/** Interval at which the members are asked again for events that were left out. */
const LENGTHEN_MS = 60_000;
/** Time after a failed repair. It doubles, because an attempt may download the whole backup. */
const REPAIR_PAUSE_MS = { min: 2_000, max: 3_600_000 };

/** The work of the history's thread: it turns events into rows, answers queries from them, and keeps them intact. */
export class HistoryKeeper {
  private readonly rows: KeptRows;
  private readonly questions: HistoryQuestions;
  private readonly room: DiskQuota;
  private readonly schedule: CommitSchedule;
  private readonly throttle: Throttle;
  private readonly scrubber: Scrubber;
  private readonly intake: EventIntake;
  private readonly renewal: RowsRenewal;
  private members: readonly string[];
  private format: HistoryFormat | undefined;
  /** True while the rows are of other projection versions. */
  private isOutdated: boolean;
  /** True while the rows are checked or replaced; one such job runs at a time. */
  private isRenewing = false;
  private isPreparing = false;
  private isStopping = false;
  private lengthenedMs = -Infinity;
  private repairDueMs = -Infinity;
  private repairPauseMs = REPAIR_PAUSE_MS.min;
  /** Position of the node's newest snapshot. */
  private snapshotPosition = 0;
  private fileBytes: number;
  /** Those who wait for a download of the backup, by its directory. */
  private readonly fetches = new Map<string, (isThere: boolean) => void>();

  static async open(options: HistoryKeeperOptions): Promise<HistoryKeeper> {
    return new HistoryKeeper(options, await checkBeforeUse(options.directory, options.application));
  }

  private constructor(
    private readonly options: HistoryKeeperOptions,
    { damage, isPartial = false }: FileVerdict,
  ) {
    const { directory, application, end, tell, format } = options;
    const { answering, making } = historyDirectories(directory, application);
    const notice = (text: string): void => tell({ kind: "notice", text });
    const onDamage = (): void => void this.onDamage();
    const rows = (this.rows = new KeptRows(directory, answering, application, notice, {
      format,
      damage,
      onDamage,
    }));
    this.members = options.members;
    this.format = format;
    this.isOutdated = making !== undefined;
    this.fileBytes = rows.size().fileBytes;
    this.questions = new HistoryQuestions(rows, application, tell);
    this.questions.unmade = projectionsLackingIn(answering, application);
    this.room = new DiskQuota({ ...options, rows, notice, goOn: () => this.goOn() });
    this.schedule = new CommitSchedule(
      () => this.commit(),
      () => rows.history.gatheredBytes,
    );
    this.throttle = new Throttle(() => end[0]!);
    this.scrubber = new Scrubber(rows, isPartial);
    this.intake = new EventIntake({
      directory,
      application,
      taker: rows,
      // Rows that take no events request none. Their replacement begins anew.
      tell: (word, memory) => (rows.isUsable || word.kind === "notice" ? tell(word, memory) : undefined),
      onTaken: (replayed) => this.onTaken(replayed),
      onGap: () => this.renewal.bridgeGap(),
      isRepairable: true,
    });
    this.renewal = new RowsRenewal({
      ...options,
      rows,
      appliedPosition: () => end[0]!,
      members: () => this.members,
      format: () => this.format ?? (rows.convertible === undefined ? "checked" : "unchecked"),
      fetchBackup: (into) => this.fetchBackup(into),
      whileIdle: (work) => this.intake.moveTaker(work),
      pause: () => this.pause(),
      onChange: () => this.commit(),
      notice,
    });
    void this.renew(() => this.begin(making)).then(() => this.maintain());
  }

  /** A rejection must end the thread. */
  async hear(word: ToHistory): Promise<void> {
    if (this.isStopping) return;
    switch (word.kind) {
      case "events":
      case "missed":
        return this.intake.hear(word);
      case "query":
      case "read":
      case "reach":
        return this.questions.ask(word);
      case "forget":
        return this.questions.forget(word.id);
      case "snapshot":
        this.snapshotPosition = word.position;
        if (this.isBehindSnapshot()) this.schedule.changed(true);
        return;
      case "copy":
        return this.giveCopy(word);
      case "digest":
        return this.giveDigest(word);
      case "repair":
        return this.repairDifference(word);
      case "fetched":
        return this.fetches.get(word.directory)?.(word.isThere);
      case "format":
        this.format = word.format;
        return this.maintain();
      case "members":
        this.members = word.members;
        this.scrubber.look();
        this.tellProgress();
        return this.maintain();
      case "stop":
        return this.stop();
    }
  }

  /** Ends all work, without a commit. */
  close(): Promise<void> {
    this.isStopping = true;
    this.intake.stop();
    this.schedule.stop();
    return this.rows.close();
  }

  private async begin(making: string | undefined): Promise<void> {
    const { rows, renewal } = this;
    if (rows.history.completeSince > 0 && making === undefined) await this.lengthen();
    this.tellProgress();
    this.intake.begin();
    if (rows.damage !== undefined) return;
    if (await renewal.finishPartial()) this.onUpToDate();
    else if (making !== undefined && (await renewal.upgrade(making)) !== "halted") this.onUpToDate();
    if (!this.isOutdated && !rows.history.isContiguous) await renewal.check();
  }

  private onUpToDate(): void {
    this.isOutdated = false;
    this.questions.unmade = [];
    this.commit();
  }

  private async onTaken(replayed: number | undefined): Promise<void> {
    await this.goOn();
    this.schedule.changed(this.isBehindSnapshot());
    this.onProgress();
    await this.room.make();
    await this.throttle.keep(replayed ?? this.rows.history.cursor.position, () => this.questions.areWaiting);
    await this.goOn();
  }

  private async onDamage(): Promise<void> {
    await this.pause(); // Until the work that met it has ended.
    this.onProgress();
    if (this.rows.canReopen) await this.intake.moveTaker(async () => this.rows.reopen());
    await this.maintain();
  }

  /** Starts the most urgent job that the rows need. */
  private async maintain(): Promise<void> {
    const { rows } = this;
    if (this.isStopping) return;
    if (rows.damage !== undefined) {
      if (performance.now() >= this.repairDueMs) await this.renew(() => this.repairDamage());
    } else if (!this.isOutdated && rows.hasLeftOut && performance.now() - this.lengthenedMs > LENGTHEN_MS) {
      await this.renew(() => this.lengthen());
    } else if (!this.isOutdated && this.needsConversion && this.room.fitsCopy()) {
      await this.renew(() => this.renewal.convert());
    }
  }

  private get needsConversion(): boolean {
    return this.format === "checked" && this.rows.convertible !== undefined;
  }

  /** Runs a job that checks or replaces the rows, unless another one is running. */
  private async renew(job: () => Promise<void>): Promise<void> {
    if (this.isRenewing) return;
    this.isRenewing = true;
    await job();
    await this.goOn();
    this.isRenewing = false;
    this.commit();
  }

  private lengthen(): Promise<void> {
    this.lengthenedMs = performance.now();
    return this.renewal.lengthen();
  }

  private async repairDamage(): Promise<void> {
    const isReplaced = await this.renewal.repair(this.members);
    this.repairPauseMs = isReplaced
      ? REPAIR_PAUSE_MS.min
      : Math.min(2 * this.repairPauseMs, REPAIR_PAUSE_MS.max);
    this.repairDueMs = performance.now() + this.repairPauseMs;
    if (isReplaced) this.onUpToDate();
  }

  private async repairDifference({ id, sources }: ToHistory & { kind: "repair" }): Promise<void> {
    let isReplaced = false;
    await this.renew(async () => {
      isReplaced = await this.renewal.repair(sources);
    });
    this.options.tell({ kind: "repaired", id, isReplaced });
  }

  private fetchBackup(directory: string): Promise<boolean> {
    this.options.tell({ kind: "fetch", directory });
    return new Promise((resolve) => this.fetches.set(directory, resolve));
  }

  private async giveDigest({ id, range }: ToHistory & { kind: "digest" }): Promise<void> {
    const isSettled = !this.isOutdated && !this.isRenewing;
    const digest = isSettled ? await this.rows.digest(range, () => this.pause()) : undefined;
    this.options.tell({ kind: "digested", id, digest });
  }

  /** Copies the rows for the backup, or for a member whose history is shorter. */
  private async giveCopy({
    id,
    projections,
    completeSince,
    directory,
  }: ToHistory & { kind: "copy" }): Promise<void> {
    const { application, tell } = this.options;
    const knowsMore =
      !this.isOutdated && !this.renewal.hasHole && this.rows.history.completeSince < completeSince;
    const isWanted = knowsMore && projections === projectionsNote(application);
    if (isWanted) this.commit();
    tell({ kind: "copied", id, isThere: isWanted && (await this.scrubber.copyTo(directory)) });
  }

  /** Awaited after every other wait, before rows are used, so that work in progress does not continue after a stop. */
  private goOn(): Promise<void> | undefined {
    return this.isStopping ? new Promise(() => {}) : undefined;
  }

  /** Lets the thread answer queries and take events in the middle of a long job. */
  private async pause(): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    await this.goOn();
  }

  /**
   * True if a commit would bring the stored rows up to the node's snapshot. After a crash the node applies its log from there,
   * and with the next snapshot it may delete the log before it.
   */
  private isBehindSnapshot(): boolean {
    const { position, taken } = this.rows.history;
    return position < this.snapshotPosition && this.snapshotPosition <= taken.position;
  }

  private commit(): void {
    this.rows.write((history) => history.commit());
    this.fileBytes = this.rows.size().fileBytes;
    this.onProgress();
    void this.prepare();
  }

  private async prepare(): Promise<void> {
    if (this.isPreparing) return;
    this.isPreparing = true;
    while (!this.isRenewing && this.rows.read((history) => history.prepare()) === true) await this.pause();
    this.isPreparing = false;
  }

  private onProgress(): void {
    this.tellProgress();
    this.questions.answerWaiting();
  }

  private tellProgress(): void {
    const { position: storedPosition, taken, completeSince } = this.rows.history;
    const { remadePosition, hasHole } = this.renewal;
    const health = { hasHole: hasHole || this.rows.damage !== undefined, problem: this.problem };
    const state = {
      ...taken,
      ...health,
      storedPosition,
      completeSince,
      bytes: this.fileBytes,
      remadePosition,
    };
    this.options.tell({ kind: "progress", state });
  }

  private get problem(): string | undefined {
    const { damage } = this.rows;
    if (damage !== undefined) return `its file is damaged: ${damage.reason}`;
    if (this.renewal.hasHole) return "it lacks events that the log has";
    if (this.room.isFull) return "the disk is full";
    if (this.isRenewing) return this.scrubber.problem;
    if (this.isOutdated) return "its rows cannot be rebuilt for this build's projections";
    if (this.needsConversion && !this.room.fitsCopy()) {
      return "the disk has no room to convert it to version 6";
    }
    return this.scrubber.problem;
  }

  private async stop(): Promise<void> {
    this.rows.write((history) => history.commit());
    await this.close();
    this.options.exit();
  }
}
