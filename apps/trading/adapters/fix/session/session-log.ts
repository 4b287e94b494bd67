import { type access, type LockstepClient, LockstepError } from "@lockstep/trading/client";
import { wholeIn } from "../codec/wire.ts";

/** Entry that the log keeps: a sent message, the state of an order, or references to events. */
export interface KeptReport {
  readonly number: number;
  /** Order whose state the message reports; "0" for none. */
  readonly orderId: string;
  /** True if that order is open after it. */
  readonly isOpen: boolean;
  readonly text: string;
}

/** Names a session among those of its client's key. */
export interface SessionNames {
  readonly accountId: number;
  /** CompIDs of both sides. */
  readonly name: string;
}

/** Terms on which a Logon opens a session. */
export interface LogonTerms {
  readonly isReset: boolean;
  readonly logonSeqNum: number;
  /** Time of the daily reset, in milliseconds after midnight UTC; undefined if the gateway has no schedule. */
  readonly resetTimeMs: number | undefined;
}

export interface Progress {
  /** Number of the client's first message that is not answered yet. */
  readonly nextTargetSeqNum: number;
  readonly nextSenderSeqNum: number;
  /** `position.step` of the last event that needs no further report, by account. */
  readonly places: ReadonlyMap<number, string>;
}

/** Part of a FIX session that the cluster's log keeps, so that any gateway can continue the session. */
export class SessionLog {
  /** Progress of the session when this gateway opened it. */
  readonly begin: Progress;
  /** Names the numbers of the client's requests since their last reset; 0 if they have idempotency keys. */
  readonly series: number;
  /** Time at which the log may have forgotten an earlier series of this session; 0 if it has not. */
  readonly lostMs: number;
  /** Number of the client's first message that a next gateway would ask for again. */
  recordedTargetSeqNum: number;
  /** Time from which the numbers count as those of a day; 0 if they began before version 4. */
  readonly beganMs: number;
  /** Time of the last record in the log: whatever is sent from now on is applied no earlier. */
  recordedUs = 0;
  /** Bytes of recent messages and references that the log had after the last record. */
  keptBytes = 0;
  /** Set when the client has sent a Logout. */
  isLoggedOut = false;
  readonly #client: LockstepClient;
  readonly #names: SessionNames;
  readonly #epoch: number;
  /** Difference between the log's clock and this process's monotonic one. */
  #offsetMs = 0;
  #lastMs = 0;

  private constructor(client: LockstepClient, names: SessionNames, state: access.FixSessionState) {
    const { epoch, nextIncoming, nextOutgoing, timeUs, series = 0, lostUs = 0, beganUs = 0 } = state;
    const places = new Map(
      state.places.map(({ accountId, position, step }) => [accountId, `${position}.${step}`]),
    );
    this.#client = client;
    this.#names = names;
    this.#epoch = epoch;
    this.begin = { nextTargetSeqNum: nextIncoming, nextSenderSeqNum: nextOutgoing, places };
    this.beganMs = beganUs / 1_000;
    this.series = series;
    this.lostMs = lostUs / 1_000;
    this.recordedTargetSeqNum = nextIncoming;
    this.#setClock(timeUs);
  }

  /** Opens the session here, and closes it for another gateway. @throws Error if the Logon's number was used before */
  static async open(client: LockstepClient, names: SessionNames, terms: LogonTerms): Promise<SessionLog> {
    const { isReset, logonSeqNum, resetTimeMs } = terms;
    const tooLow = (expected: unknown): Error =>
      new Error(`MsgSeqNum too low, expecting ${String(expected)} but received ${logonSeqNum}`);
    // From version 4 on, the log checks the number before the session changes hands.
    const checked = {
      logonSeqNum,
      resetTimeUs: (resetTimeMs ?? 0) * 1_000,
      isScheduled: resetTimeMs !== undefined,
    };
    const state = await client
      .command("access.open-fix-session", { ...names, isReset, ...(client.hasSessions && checked) })
      .catch((error: unknown) => {
        throw error instanceof LockstepError && error.code === "FIX_SEQ_NUM_TOO_LOW"
          ? tooLow(error.problem["value"])
          : error;
      });
    if (logonSeqNum < state.nextIncoming) throw tooLow(state.nextIncoming);
    return new SessionLog(client, names, state);
  }

  /** Calls a function when another connection has opened the session. Without a series, only a failed record tells that. */
  watchTakeover(onTaken: () => void, onFailed: (error: Error) => void): void {
    if (this.series === 0) return;
    this.#client.subscribe(
      { channel: "access.fix-sessions", key: this.series },
      { onEvent: ({ body }) => void (body.epoch > this.#epoch && onTaken()), onError: onFailed },
    );
  }

  /** Returns the time of the last record and the time since then, in milliseconds since 1970. It never goes back. */
  nowMs(): number {
    this.#lastMs = Math.max(this.#lastMs, Math.floor(performance.now() + this.#offsetMs));
    return this.#lastMs;
  }

  /** @throws LockstepError FIX_SESSION_TAKEN when another gateway has opened the session */
  async record(progress: Progress, reports: readonly KeptReport[] = []): Promise<void> {
    const places = [];
    for (const [accountId, place] of progress.places) {
      const dot = place.indexOf(".");
      places.push({ accountId, position: wholeIn(place, 0, dot), step: wholeIn(place, dot + 1) });
    }
    const record = {
      accountId: this.#names.accountId,
      name: this.#names.name,
      epoch: this.#epoch,
      nextIncoming: progress.nextTargetSeqNum,
      nextOutgoing: progress.nextSenderSeqNum,
      places,
      reports: reports.map(({ number, orderId, isOpen, text }) => {
        return { number, orderId, isOpen, bytes: Buffer.from(text, "latin1").toString("base64") };
      }),
    };
    const isLoggedOut = this.isLoggedOut && this.#client.hasSessions;
    const { timeUs, keptBytes = 0 } = await this.#client.command(
      "access.record-fix-reports",
      isLoggedOut ? { ...record, isLoggedOut } : record,
    );
    this.keptBytes = keptBytes;
    this.recordedTargetSeqNum = progress.nextTargetSeqNum;
    this.#setClock(timeUs);
  }

  /**
   * Reads the recorded messages by number. Those of number 0 only report the states of open orders. Record nothing
   * meanwhile: that would shift the pages.
   */
  async reports(): Promise<KeptReport[]> {
    const reports: KeptReport[] = [];
    for (let isLast = false; !isLast;) {
      const page = await this.#client.query("access.fix-reports", {
        ...this.#names,
        skipCount: reports.length,
      });
      for (const { bytes, ...report } of page.reports) {
        reports.push({ ...report, text: Buffer.from(bytes, "base64").toString("latin1") });
      }
      isLast = page.isLast;
    }
    return reports;
  }

  #setClock(timeUs: number): void {
    this.recordedUs = timeUs;
    this.#offsetMs = timeUs / 1_000 - performance.now();
  }
}
