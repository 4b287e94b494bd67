import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { encodeRecord, getIntact, SETUP, type VerificationFailure } from "./backup-records.ts";
import { BackupSurvey, type Gap, type SurveyedBases } from "./backup-survey.ts";
import { BaseShipper, type BaseShipperOptions } from "./base-shipper.ts";
import { type Base, expire, FIRST_BASE, manifestName } from "./bases.ts";
import { KEYS_FOLDER } from "./keyring-copy.ts";
import { ChunkBuilder, type ChunkEnd, chunkName, type ReadableLog } from "./log-chunks.ts";
import type { LogShipper } from "./log-shipper.ts";

const SURVEY_MS = 60_000;
/** The interval while the backup would not restore. */
const BROKEN_SURVEY_MS = 5_000;
/** Interval of expiry, and of a survey of all log since the newest base. Other surveys cover the last thousand chunks. */
const HOUR_MS = 3_600_000;

export interface ChainKeeperOptions extends BaseShipperOptions {
  readonly retentionMs: number;
}

/**
 * What was sent is not what restores: volumes are unmounted, and stores lose objects. So every node surveys the chain, a
 * complete base and the log after it without a gap, and reports only its end. The leader mends a break at once: from its log
 * or archive, which keeps the past, or else with a new base.
 */
export class ChainKeeper {
  /** Why the last expiry has failed. That must not hold up a repair. */
  expiryFailure: Error | undefined;
  /** See `BaseDemand.wantedIndex`. */
  wantedIndex = 0;
  private readonly survey: BackupSurvey;
  private readonly shipper: BaseShipper;
  private bases: SurveyedBases | undefined;
  private gaps: readonly Gap[] = [];
  private hasSetup = true;
  /** End of the last gap that this node could not fill. */
  private lostIndex = 0;
  private failure: VerificationFailure | undefined;
  private backupId: string | undefined;
  private surveyed = { atMs: -Infinity, fullyAtMs: -Infinity, doubts: 0, asLeader: false };
  private brokenSinceMs: number | undefined;
  private expiredMs = -Infinity;

  constructor(
    private readonly options: ChainKeeperOptions,
    private readonly log: LogShipper,
  ) {
    this.survey = new BackupSurvey(options.store);
    this.shipper = new BaseShipper(options, log);
  }

  /** Time for which the log in the backup could not be restored to its end. */
  get lagMs(): number {
    return this.brokenSinceMs === undefined ? 0 : performance.now() - this.brokenSinceMs;
  }

  /** The base at which a restore to the end begins; undefined without one, or if that is unknown. */
  get base(): Base | undefined {
    return this.isRefuted ? undefined : this.bases?.sufficient;
  }

  /** Damage that is not repaired yet. */
  get damage(): CodedError | undefined {
    const [gap] = this.gaps;
    const [broken] = this.bases?.broken ?? [];
    const what = [
      this.isRefuted && `its verification has failed: ${this.failure!.problem}`,
      gap && `it lacks the log from index ${gap.firstIndex} to ${gap.lastIndex}`,
      broken && `its snapshot at position ${broken.position} is damaged`,
      !this.hasSetup && `it lacks the object ${SETUP}`,
    ].find((text) => typeof text === "string");
    return what === undefined ? undefined : new CodedError("BACKUP_DAMAGED", what);
  }

  onVerification(failure: VerificationFailure | undefined): void {
    if (failure?.failedAt === this.failure?.failedAt) return;
    this.failure = failure;
    this.survey.suspects = new Set(failure?.objects);
    this.surveyed.atMs = -Infinity;
    if (this.isRefuted) this.log.doubt();
  }

  /**
   * Does what is due. Calls must not overlap.
   *
   * @param isLast true if the node stops: the whole cluster may be stopping, so any node mends what takes no new snapshot
   */
  async work(isLast: boolean): Promise<void> {
    const { source } = this.options;
    if (source.role() === "unfit") return;
    const mayMend = source.role() === "leader" || isLast;
    if (this.isSurveyDue(isLast)) {
      const { suspects } = this.survey;
      if (!(await this.look())) return;
      // Before any write: a full store takes none.
      if (source.role() === "leader" && !isLast) await this.expireIfDue();
      if (mayMend && (await this.mend())) await this.look();
      const isSettled = this.damage === undefined && this.survey.suspects === suspects;
      if (isSettled) this.survey.suspects = new Set();
    }
    if (!isLast && (await this.sendBase()) && (await this.look()) && this.failure !== undefined) {
      this.surveyed.atMs = -Infinity; // The base that has failed can go now.
      await this.work(false);
    }
  }

  /** True if a restore from the newest base has failed, for whatever reason. */
  private get isRefuted(): boolean {
    return this.failure?.baseId !== undefined && this.failure.baseId === this.bases?.newest?.id;
  }

  private isSurveyDue(isLast: boolean): boolean {
    const { log, surveyed } = this;
    const ageMs = performance.now() - surveyed.atMs;
    const isNewLeader = this.options.source.role() === "leader" && !surveyed.asLeader;
    if (isNewLeader || surveyed.doubts !== log.doubts) return true;
    const isBroken = this.brokenSinceMs !== undefined || this.damage !== undefined;
    if (isBroken) return isLast || ageMs >= BROKEN_SURVEY_MS;
    return log.restorable?.index !== log.end?.index || ageMs >= SURVEY_MS;
  }

  /** @returns false if the store is not known to be this cluster's backup */
  private async look(): Promise<boolean> {
    const { log, survey } = this;
    const { store, source } = this.options;
    const { end, doubts, backupId, restorable } = log;
    if (end === undefined) return false;
    if (backupId !== this.backupId) this.lostIndex = 0;
    this.backupId = backupId;
    const [atMs, asLeader] = [performance.now(), source.role() === "leader"];
    const bases = await survey.bases(source.history !== undefined);
    const baseIndex = (bases.sufficient ?? bases.newest)?.index ?? source.log.firstIndex - 1;
    // A follower could not tell the leader's expiry from a loss.
    const floor = Math.max(
      bases.chainStart,
      (asLeader ? bases.listed.at(-1)?.index : undefined) ?? baseIndex,
    );
    const isSameBase = bases.sufficient?.id === this.bases?.sufficient?.id;
    const isFull = restorable === undefined || !isSameBase || atMs - this.surveyed.fullyAtMs >= HOUR_MS;
    const gaps = await survey.gaps(floor, isFull ? baseIndex : restorable.index, end.index);
    const hasSetup = (await getIntact(store, SETUP)) !== undefined;
    if (!(await log.confirmOwner()) || log.doubts !== doubts) return false;
    [this.bases, this.gaps, this.hasSetup] = [bases, gaps, hasSetup];
    this.surveyed = { atMs, fullyAtMs: isFull ? atMs : this.surveyed.fullyAtMs, doubts, asLeader };
    this.report(end);
    return true;
  }

  private report(end: ChunkEnd): void {
    const base = this.hasSetup && !this.isRefuted ? this.bases!.sufficient : undefined;
    const gap = base && this.gaps.find(({ lastIndex }) => lastIndex > base.index);
    if (base !== undefined && gap === undefined) {
      this.log.restoresThrough(end);
      this.brokenSinceMs = undefined;
      return;
    }
    const hasLog = gap !== undefined && gap.afterPosition >= base!.position;
    this.log.restorable = hasLog ? { index: gap.firstIndex - 1, position: gap.afterPosition } : undefined;
    this.brokenSinceMs ??= performance.now();
  }

  private async expireIfDue(): Promise<void> {
    const { store, source, retentionMs } = this.options;
    const isUrgent = this.log.lagMs >= SURVEY_MS || this.expiryFailure !== undefined;
    if (!isUrgent && performance.now() - this.expiredMs < HOUR_MS) return;
    const { sufficient, newest, listed } = this.bases!;
    // The last base that restores stays, whatever its age, and so does the last history.
    const needed = this.isRefuted
      ? undefined
      : (sufficient ?? listed.find((each) => each.hasHistory) ?? newest);
    if (needed === undefined) return;
    try {
      await expire(store, source.clusterTimeMs(), retentionMs, needed);
      this.expiredMs = performance.now();
      this.expiryFailure = undefined;
    } catch (error) {
      this.expiryFailure = error as Error;
    }
    if (this.gaps.length > 0) await this.look();
  }

  /** Repairs all that needs no new snapshot. @returns true if the store has changed */
  private async mend(): Promise<boolean> {
    const { store, logger } = this.options;
    const { suspects } = this.survey;
    const { broken, listed } = this.bases!;
    const { damage } = this;
    const gaps = this.gaps.filter(({ lastIndex }) => lastIndex > this.lostIndex);
    // A base whose objects are intact may have been made of damaged files.
    const replaced = listed.slice(1).filter(({ id, index }) => index > 0 && suspects.has(manifestName(id)));
    const useless = [...broken, ...replaced].map(({ id }) => manifestName(id));
    for (const name of suspects) {
      if (name.startsWith(KEYS_FOLDER) && (await getIntact(store, name)) === undefined) useless.push(name);
    }
    const isDamaged = useless.length + gaps.length > 0 || !this.hasSetup;
    if (isDamaged) logger.warn({ damage: damage?.message }, "repairing the backup");
    if (useless.length > 0) await store.remove(useless);
    if (!this.hasSetup) await this.log.sendSetup();
    if (useless.some((name) => name.startsWith(KEYS_FOLDER))) this.log.doubt(); // It then sends the missing keys.
    await this.fill(gaps);
    const lacksFirst = await this.lacksFirstBase();
    if (lacksFirst) await store.put(manifestName(FIRST_BASE.id), encodeRecord(FIRST_BASE.manifest));
    return isDamaged || lacksFirst;
  }

  /** True if the log goes back to the first command, and its base has not expired, but is missing. */
  private async lacksFirstBase(): Promise<boolean> {
    const { store, source, retentionMs } = this.options;
    const expiredMs = source.clusterTimeMs() - retentionMs;
    const isCovered = this.bases!.listed.some(({ index, timeMs }) => index === 0 || timeMs <= expiredMs);
    return !isCovered && store.has(chunkName(1));
  }

  private async fill(gaps: readonly Gap[]): Promise<void> {
    const { source, logger } = this.options;
    const isTrimmed = gaps.some(({ firstIndex }) => firstIndex < source.log.firstIndex);
    const archive = isTrimmed ? await source.openArchive() : undefined;
    try {
      for (const gap of gaps) {
        if (await this.fillFrom(archive ?? source.log, gap)) continue;
        this.lostIndex = gap.lastIndex;
        logger.error(gap, "the backup has a gap that this node cannot fill; it continues from a snapshot");
      }
    } finally {
      await archive?.close();
    }
  }

  /** @returns false if the log lacks those batches too */
  private async fillFrom(log: ReadableLog, { firstIndex, lastIndex }: Gap): Promise<boolean> {
    const { store, source } = this.options;
    const builder = new ChunkBuilder(log, source.notes);
    for (let next = firstIndex; next <= lastIndex;) {
      const chunk = await builder.build(next, lastIndex, { chainStart: this.bases!.chainStart });
      if (chunk === undefined) return false;
      const name = chunkName(next);
      if (!(await store.create(name, chunk.bytes))) {
        if ((await getIntact(store, name)) !== undefined) break; // Another member was faster.
        await store.put(name, chunk.bytes);
      }
      next = chunk.end.index + 1;
    }
    return true;
  }

  /** @returns true if the backup has a new base */
  private async sendBase(): Promise<boolean> {
    const { source } = this.options;
    const { bases, log } = this;
    if (bases === undefined || log.end === undefined || this.surveyed.doubts !== log.doubts) return false;
    const { newest, sufficient } = bases;
    // A follower steps in for a leader that has no history to send.
    if (source.role() !== "leader" && newest === sufficient) return false;
    const chainStart = Math.max(bases.chainStart, this.lostIndex, newest ? 0 : log.end.chainStart);
    const isBroken = sufficient === undefined || this.isRefuted || chainStart > bases.chainStart;
    return this.shipper.work({
      newest,
      chainStart,
      isUrgent: isBroken,
      brokenMs: this.lagMs,
      wantedIndex: this.wantedIndex,
    });
  }
}
