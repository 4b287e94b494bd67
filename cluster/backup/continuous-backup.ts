import type { BackupFigures, RetirementRequest } from "../client/admin-messages.ts";
import { behind, readerFindings, type RetirementFindings } from "../node/administration/retirement.ts";
import { type BackupVerification, readRecord, unlessDamage, VERIFIED } from "./backup-records.ts";
import { ChainKeeper, type ChainKeeperOptions } from "./chain-keeper.ts";
import { LogShipper, type LogShipperOptions } from "./log-shipper.ts";

/** A command is in the backup after this time and one request. Each round with new commands costs one object. */
const ROUND_MS = 1_000;
/** A busy leader sends sooner: compressing a whole second's log at once would show in the latency of commands. */
const BUSY = { unsentCommands: 20_000, checkMs: 100 };
const VERIFIED_MS = 10_000;
/** Lag from which the backup counts as failing although no request has failed, as with a store that hangs. */
const LAG_SECONDS_MAX = 30;
const STOP_ATTEMPTS = 3;

/** Copies a node's data to an object store in the background. No commit waits for it, and no failure of it stops the node. */
export class ContinuousBackup {
  private readonly log: LogShipper;
  private readonly chain: ChainKeeper;
  private readonly running = new Map<Task, Promise<void>>();
  private readonly problems = new Map<Task, NodeJS.ErrnoException>();
  private timers: NodeJS.Timeout[] = [];
  private verification: BackupVerification | undefined;

  constructor(private readonly options: LogShipperOptions & ChainKeeperOptions) {
    this.log = new LogShipper(options);
    this.chain = new ChainKeeper(options, this.log);
  }

  /** Position after which the node should keep its log. */
  get sentPosition(): number {
    return this.log.position;
  }

  get figures(): BackupFigures {
    const { log, chain, problems } = this;
    const problem =
      problems.get("log") ??
      problems.get("chain") ??
      chain.damage ??
      problems.get("verification") ??
      chain.expiryFailure;
    // The verification may be another cluster's, until the backup is proven to be this one's.
    const verification = log.backupId === undefined ? undefined : this.verification;
    return {
      lagSeconds: Math.round(Math.max(log.lagMs, chain.lagMs) / 100) / 10,
      position: log.restorable?.position ?? 0,
      verifiedAt: verification?.verifiedAt,
      verificationFailedAt: verification?.failure?.failedAt,
      problem: problem?.message,
      problemCode: (problem as NodeJS.ErrnoException | undefined)?.code,
    };
  }

  /** Why the backup does not work; undefined if it does. */
  get problem(): string | undefined {
    const { problem, lagSeconds } = this.figures;
    return problem ?? (lagSeconds > LAG_SECONDS_MAX ? `it is ${Math.round(lagSeconds)} s behind` : undefined);
  }

  /** Has the leader send a base from after the cut, so that a restore replays no log before it. */
  checkRetirement({ cut }: RetirementRequest): RetirementFindings {
    const { chain } = this;
    if (cut === undefined || this.options.source.role() !== "leader") {
      // A follower keeps its log until it has seen that the backup has it.
      return readerFindings("the backup, as last seen,", this.sentPosition, this.problem, cut);
    }
    chain.wantedIndex = cut.index;
    const { base } = chain;
    if (base !== undefined && base.index >= cut.index) {
      return {
        ...readerFindings("the backup", this.sentPosition, this.problem, cut),
        restorePosition: base.position,
      };
    }
    return behind(`the backup has no snapshot from position ${cut.position} or later`, this.problem);
  }

  /** True if the backup is proven to be this cluster's, so that the node may repair its files from there. */
  async isOwn(): Promise<boolean> {
    await this.running.get("log");
    return this.log.backupId !== undefined;
  }

  start(): void {
    // Beside the log, which must not wait for a large file; and also if that has failed, because the store may be full.
    const keepChain = (): void => {
      if (this.timers.length > 0) void this.run("chain", () => this.chain.work(false));
    };
    const round = (): void => void this.run("log", () => this.log.work(false).finally(keepChain));
    const look = (): void => {
      void this.run("verification", async () => {
        this.verification = await readRecord<BackupVerification>(this.options.store, VERIFIED).catch(
          unlessDamage,
        );
        this.chain.onVerification(this.verification?.failure);
      });
    };
    const roundIfBusy = (): void => {
      const { source } = this.options;
      if (source.role() !== "leader" || this.problems.has("log")) return;
      if (source.applied().position - this.sentPosition >= BUSY.unsentCommands) round();
    };
    this.timers = [
      setInterval(round, ROUND_MS).unref(),
      setInterval(roundIfBusy, BUSY.checkMs).unref(),
      setInterval(look, VERIFIED_MS).unref(),
    ];
    round();
    look();
  }

  /** Sends the rest of the log, and mends the chain if it is broken. The caller limits the wait. */
  async stop(): Promise<void> {
    for (const timer of this.timers.splice(0)) clearInterval(timer);
    await this.running.get("log");
    const { position } = this.options.source.applied();
    // Members that stop together take each other's turns.
    for (let attempt = 0; attempt < STOP_ATTEMPTS && this.sentPosition < position; attempt++) {
      await this.run("log", () => this.log.work(true));
    }
    if (this.log.restorable?.index === this.log.end?.index) return;
    await this.running.get("chain");
    await this.run("chain", () => this.chain.work(true));
  }

  /** Runs a task unless it is running, and reports when its outcome changes. */
  private async run(task: Task, work: () => Promise<void>): Promise<void> {
    const { running, problems } = this;
    const { logger } = this.options;
    if (running.has(task)) return;
    const onSuccess = (): void => {
      if (problems.delete(task) && problems.size === 0) logger.info({}, "the backup works again");
    };
    const onFailure = (error: Error): void => {
      const { message } = error;
      if (![...problems.values()].some((each) => each.message === message)) {
        logger.error({}, `the backup fails, and is retried: ${message}`);
      }
      problems.set(task, error);
    };
    const done = work()
      .then(onSuccess, onFailure)
      .finally(() => running.delete(task));
    running.set(task, done);
    await done;
  }
}

type Task = "log" | "chain" | "verification";
