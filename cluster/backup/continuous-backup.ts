import type { BackupFigures } from "../client/admin-messages.ts";
import { type BackupVerification, readRecord, VERIFIED } from "./backup-records.ts";
import { BaseShipper, type BaseShipperOptions } from "./base-shipper.ts";
import { LogShipper, type LogShipperOptions } from "./log-shipper.ts";

/** A command is in the backup after this time and one request. Each round with new commands costs one object. */
const ROUND_MS = 1_000;
/** A busy leader sends sooner: compressing a whole second's log at once would show in the latency of commands. */
const BUSY = { unsentCommands: 20_000, checkMs: 100 };
const VERIFIED_MS = 10_000;
const STOP_ATTEMPTS = 3;

/** Copies a node's data to an object store in the background. No commit waits for it, and no failure of it stops the node. */
export class ContinuousBackup {
  private readonly log: LogShipper;
  private readonly bases: BaseShipper;
  private readonly running = new Map<Task, Promise<void>>();
  private readonly problems = new Map<Task, NodeJS.ErrnoException>();
  private timers: NodeJS.Timeout[] = [];
  private verifiedAt: string | undefined;

  constructor(private readonly options: LogShipperOptions & BaseShipperOptions) {
    this.log = new LogShipper(options);
    this.bases = new BaseShipper(options, this.log);
  }

  /** Position after which the node should keep its log. */
  get sentPosition(): number {
    return this.log.position;
  }

  get figures(): BackupFigures {
    const { log, bases, problems, verifiedAt } = this;
    const problem = problems.get("log") ?? problems.get("bases") ?? problems.get("verification");
    return {
      lagSeconds: Math.round(Math.max(log.lagMs, bases.lagMs) / 100) / 10,
      position: this.sentPosition,
      // The verification may be another cluster's, until the backup is proven to be this one's.
      verifiedAt: log.backupId === undefined ? undefined : verifiedAt,
      problem: problem?.message,
      problemCode: problem?.code,
    };
  }

  start(): void {
    const round = (): void => {
      void this.run("log", async () => {
        await this.log.work(false);
        void this.run("bases", () => this.bases.work()); // Beside the log, which must not wait for a large file.
      });
    };
    const look = (): void => {
      void this.run("verification", async () => {
        this.verifiedAt = (await readRecord<BackupVerification>(this.options.store, VERIFIED))?.verifiedAt;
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

  /** Sends the rest of the log, and the first base, without which it cannot be restored. The caller limits the wait. */
  async stop(): Promise<void> {
    for (const timer of this.timers) clearInterval(timer);
    await this.running.get("log");
    const { position } = this.options.source.applied();
    // Members that stop together take each other's turns.
    for (let attempt = 0; attempt < STOP_ATTEMPTS && this.sentPosition < position; attempt++) {
      await this.run("log", () => this.log.work(true));
    }
    await this.run("first base", () => this.bases.sendFirstIfLacking());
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

type Task = "log" | "bases" | "first base" | "verification";
