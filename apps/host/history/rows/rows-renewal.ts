import { rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { EventCount } from "@lockstep/cluster/history/event-count";
import { History } from "@lockstep/cluster/history/history";
import { LmdbHistoryStore } from "@lockstep/cluster/history/lmdb-history-store";
import { takeMissedEvents } from "@lockstep/cluster/history/missed-events";
import { type Application, compiled, historyOf } from "../../application.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";
import { emptyHistoryDirectory, keepRows, makingDirectory } from "./history-directory.ts";
import type { KeptRows } from "./kept-rows.ts";
import { copyFromMember, type MemberCopyOptions } from "./member-copy.ts";
import { type Remade, type RemakeOptions, remakeRows } from "./remake-rows.ts";

const LOOK_MS = 50;

export interface RowsRenewalOptions {
  /** The node's directory. */
  readonly directory: string;
  readonly secretPath: string;
  readonly application: Application;
  readonly rows: KeptRows;
  readonly appliedPosition: () => number;
  /** Returns the URLs of the other members' gateways. */
  readonly members: () => readonly string[];
  /** Runs work that replaces the rows, while they take no events. */
  readonly whileIdle: (work: () => Promise<void>) => Promise<void>;
  /** Lets the thread do its other work; never settles once the rows are closed. */
  readonly pause: () => Promise<void>;
  /** Called when `hasHole` has changed. */
  readonly onChange: () => void;
  readonly notice: (text: string) => void;
}

/**
 * Replaces a node's rows by better ones, made from its log or copied from a member: for new projection versions, for
 * events that the log no longer has, and for a hole. The old rows answer queries meanwhile.
 */
export class RowsRenewal {
  /** Position that a rebuild has reached; undefined if none is running. */
  remadePosition: number | undefined;
  private holed: History | undefined;

  constructor(private readonly options: RowsRenewalOptions) {}

  /** True if the log has events that the rows lack. */
  get hasHole(): boolean {
    return this.holed === this.options.rows.history;
  }

  /** Rebuilds the rows, because another version of a projection makes other rows of the same events. */
  async upgrade(making: string): Promise<Remade> {
    const { directory, application, rows, members, notice } = this.options;
    notice(
      "rebuilding the rows of the history for new projection versions; the old rows answer queries meanwhile",
    );
    const { completeSince } = rows.history;
    const remade = await this.remake(making, {
      leaveOutThrough: completeSince,
      copy: () =>
        this.copy(making, {
          members: members(),
          completeSince: completeSince + 1,
          accepts: this.losesNothing,
        }),
    });
    if (remade === "trimmed") {
      keepRows(directory, application);
      notice(
        "the log no longer reaches back to the first rows of the history: they remain as an earlier version wrote them",
      );
    }
    return remade;
  }

  /** Takes a member's rows, when the log lacks the next events. Call it while the rows take no events. */
  async bridgeGap(): Promise<boolean> {
    const { directory, rows, members, pause } = this.options;
    const copy = join(directory, "history-copy");
    if (!(await this.copy(copy, { members: members(), completeSince: Number.MAX_SAFE_INTEGER }))) {
      return false;
    }
    await rows.replaceBy(copy);
    await pause();
    return true;
  }

  /** Takes the rows of a member whose history goes back further. */
  async lengthen(): Promise<void> {
    const { rows, members } = this.options;
    const { completeSince } = rows.history;
    await this.takeCopy({ members: members(), completeSince, accepts: this.losesNothing });
  }

  /** Compares the rows of an earlier build with as much of the log as there is, and repairs a hole. */
  async check(): Promise<void> {
    const { directory, application, rows, members, pause, onChange, notice } = this.options;
    await this.logReachesRows();
    const { history } = rows;
    const through = history.position;
    const count = new EventCount(historyOf(application).kept, history.completeSince);
    await takeMissedEvents({
      directory,
      application: replayableOf(compiled(application), directory),
      taker: count,
      throughPosition: through,
      leaveOutThrough: Infinity,
      onProgress: pause,
      notice: (text) => notice(`checking the history: ${text}`),
    });
    await pause();
    const range = { after: count.after, through: Math.min(through, count.cursor.position) };
    const stored = await rows.digest(range, pause);
    if (history !== rows.history || history.completeSince > range.after) return; // The next start checks again.
    if (stored === undefined || stored.events >= count.events) return history.markContiguous();
    notice(
      `the history has a gap: it has ${stored.events} of the log's ${count.events} events up to position ${through}`,
    );
    this.holed = history;
    onChange();
    const isFilled = (copy: string): Promise<boolean> =>
      this.inspect(copy, async (copied) => (await copied.digest(range, pause)).events >= count.events);
    await this.repair(members(), async (copy) => (await isFilled(copy)) && this.losesNothing(copy));
  }

  /**
   * Replaces damaged rows.
   *
   * @param sources members whose rows may be copied
   * @returns false if neither the log nor one of them has all that these rows have
   */
  async repair(
    sources: readonly string[],
    accepts: (copy: string) => Promise<boolean> = this.losesNothing,
  ): Promise<boolean> {
    const { directory, application, rows, onChange, notice } = this.options;
    const { completeSince } = rows.history;
    const fromMember = (): Promise<boolean> =>
      this.takeCopy({ members: sources, completeSince: completeSince + 1, accepts });
    const fromLog = async (): Promise<boolean> => {
      const making = emptyHistoryDirectory(makingDirectory(directory), application);
      const remade = await this.remake(making, { leaveOutThrough: 0, copy: () => Promise.resolve(false) });
      rmSync(making, { recursive: true, force: true });
      return remade === "made";
    };
    // The log is the truth. But it would also bring back all rows that were deleted to make room.
    const [first, second] = completeSince === 0 ? [fromLog, fromMember] : [fromMember, fromLog];
    const isReplaced = (await first()) || (await second());
    onChange();
    notice(
      isReplaced
        ? "repaired the history"
        : "the history cannot be repaired: neither the log nor a member has all its events",
    );
    return isReplaced;
  }

  private async remake(
    making: string,
    how: Pick<RemakeOptions, "leaveOutThrough" | "copy">,
  ): Promise<Remade> {
    const { directory, application, rows, pause, notice } = this.options;
    await this.logReachesRows();
    const remade = await remakeRows({
      ...how,
      directory,
      making,
      application,
      position: () => rows.history.taken.position,
      onProgress: (position) => {
        this.remadePosition = position;
        return pause();
      },
      notice,
    });
    await pause();
    this.remadePosition = undefined;
    if (remade !== "made") return remade;
    await this.replaceBy(making);
    notice("rebuilt the rows of the history");
    return remade;
  }

  /** Waits until the node has applied as much as the rows have: a member's copy may be ahead of its log. */
  private async logReachesRows(): Promise<void> {
    const { rows, appliedPosition, pause } = this.options;
    const { position } = rows.history;
    while (appliedPosition() < position) await delay(LOOK_MS);
    await pause();
  }

  private async takeCopy(from: CopySource): Promise<boolean> {
    const making = makingDirectory(this.options.directory);
    const isThere = await this.copy(making, from);
    if (isThere) await this.replaceBy(making);
    return isThere;
  }

  private async replaceBy(made: string): Promise<void> {
    const { rows, whileIdle, pause } = this.options;
    await whileIdle(() => rows.replaceBy(made));
    await pause();
  }

  private async copy(directory: string, from: CopySource): Promise<boolean> {
    const { secretPath, application, pause, notice } = this.options;
    const isThere = await copyFromMember({ ...from, secretPath, application, directory, notice });
    await pause();
    return isThere;
  }

  /** True unless a copy has fewer events than the present rows, where both have rows: the member may have a hole. */
  private readonly losesNothing = (copy: string): Promise<boolean> =>
    this.inspect(copy, async (copied) => {
      const { rows, pause } = this.options;
      await pause();
      const own = await rows.digest({ after: copied.completeSince, through: copied.position }, pause);
      return own === undefined || (await copied.digest(own, pause)).events >= own.events;
    });

  private async inspect(copy: string, test: (copied: History) => Promise<boolean>): Promise<boolean> {
    const store = new LmdbHistoryStore(copy);
    try {
      return await test(new History(store, historyOf(this.options.application), () => {}));
    } finally {
      await store.close();
    }
  }
}

type CopySource = Pick<MemberCopyOptions, "members" | "completeSince" | "accepts">;
