import type { CommandOptions } from "@lockstep/trading/client";
import { readTime } from "../codec/fix-time.ts";
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { SessionLog } from "../session/session-log.ts";
import { CLOCK_DIFFERENCE_MS_MAX } from "../session/session-rules.ts";
import { keyOf } from "./order-requests.ts";
import { OrderRefusal } from "./order-terms.ts";

const STALE = 8;
/** Age up to which a request may be sent again: the cluster knows the first answer for ten minutes. */
const REPEATED_MS_MAX = 300_000;

type Log = Pick<SessionLog, "lostMs" | "nowMs" | "recordedUs" | "recordedTargetSeqNum" | "series">;

/** Identifies the requests of a session, so that each is carried out once although the client repeats it at another gateway. */
export class RequestIdentities {
  readonly #name: string;
  readonly #log: Log;
  readonly #session: string;
  readonly #dayBeganMs: number;

  /**
   * @param name of the session, without spaces
   * @param dayBeganMs time of the last scheduled reset: an engine that has missed it repeats the requests of the day before
   */
  constructor(name: string, log: Log, dayBeganMs = 0) {
    this.#dayBeganMs = dayBeganMs;
    this.#name = name;
    this.#log = log;
    this.#session = `fix/${String(log.series).padStart(16, "0")}`;
  }

  /**
   * Identifies the one command of a request by its MsgSeqNum. The cluster forgets the reply when the log has recorded that
   * the request was answered: no gateway asks for it again after that.
   */
  of(message: FixMessage): CommandOptions {
    const { recordedTargetSeqNum, series } = this.#log;
    if (series === 0) return { idempotencyKey: this.keyOf(message) };
    const number = message.sequence;
    return {
      sequence: { session: this.#session, number, acknowledged: Math.min(number, recordedTargetSeqNum) - 1 },
    };
  }

  /** Time in the log before which no request that is sent now was applied. */
  get earliestUs(): number {
    return this.#log.recordedUs;
  }

  /** Makes an idempotency key, for a request that has several commands. */
  keyOf(message: FixMessage): string {
    return keyOf(this.#name, message);
  }

  /** True for a repeated request that the cluster may have carried out and forgotten since. */
  isStale(message: FixMessage): boolean {
    if (!message.is(Tag.PossDupFlag)) return false;
    const log = this.#log;
    const sentMs = readTime(message.get(Tag.OrigSendingTime) ?? "") ?? 0;
    return (
      sentMs < Math.max(log.nowMs() - REPEATED_MS_MAX, log.lostMs + CLOCK_DIFFERENCE_MS_MAX, this.#dayBeganMs)
    );
  }

  /** @throws OrderRefusal for a stale request */
  checkAge(message: FixMessage): void {
    if (!this.isStale(message)) return;
    throw new OrderRefusal(STALE, "the request is older than 5 minutes, or than its session: send a new one");
  }
}
