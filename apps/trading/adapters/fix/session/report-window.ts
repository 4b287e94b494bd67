import { FIX_REPORTS_KEPT } from "@lockstep/domain/access/fix-sessions";

/** Number of reports after which a TestRequest asks the client whether it has them. */
const CONFIRMED_TOGETHER = 100;
export const BYTES_PER_REPORT = 256;
const PREFIX = "reports-";

/**
 * Counts the reports that the client may lack, of which the log must have all. A client answers a TestRequest only when
 * it has all messages before it. Where the log keeps a number of bytes, each BYTES_PER_REPORT count as a report.
 */
export class ReportWindow {
  #sentCount: number;
  #askedCount = 0;
  #confirmedCount = 0;

  /** @param earlierCount reports of earlier connections in the log, which the client may not have received */
  constructor(earlierCount: number) {
    this.#sentCount = Math.min(earlierCount, FIX_REPORTS_KEPT);
  }

  /** Number of further reports that the log can take. */
  get room(): number {
    return FIX_REPORTS_KEPT - (this.#sentCount - this.#confirmedCount);
  }

  /**
   * Counts reports that are sent now.
   *
   * @param isBlocked true if further reports wait for room
   * @returns the TestReqID with which to ask behind them; undefined if no question is due
   */
  add(count: number, isBlocked: boolean): string | undefined {
    this.#sentCount += count;
    const unasked = this.#sentCount - this.#askedCount;
    if (isBlocked ? unasked === 0 : count === 0 || unasked < CONFIRMED_TOGETHER) return undefined;
    this.#askedCount = this.#sentCount;
    return `${PREFIX}${this.#sentCount}`;
  }

  /** Takes the client's answer to a TestRequest. */
  confirm(testId: string): void {
    const count = testId.startsWith(PREFIX) ? Number(testId.slice(PREFIX.length)) : 0;
    if (count > this.#confirmedCount && count <= this.#sentCount) this.#confirmedCount = count;
  }

  /** Forgets the open questions: the client does not answer one that a gap fill has replaced. */
  forgetQuestions(): void {
    this.#askedCount = this.#confirmedCount;
  }
}
