/** Counts the outcomes of commands and queries in a run. */
export class Tally {
  acknowledged = 0;
  /** Number of commands with unknown outcome. */
  unknown = 0;
  /** Number of commands that were certainly not applied. */
  refused = 0;
  /** Reasons for missing acknowledgements, with their numbers. */
  readonly reasons: Map<string, number> = new Map();
  /** Longest time without an acknowledged command. */
  gapMs = 0;
  /** Monotonic time of the last acknowledged command. */
  private acknowledgedMs = performance.now();

  /** Starts the measurement of gaps. */
  begin(): void {
    this.gapMs = 0;
    this.acknowledgedMs = performance.now();
  }

  acknowledge(isQuery: boolean): void {
    this.acknowledged++;
    if (!isQuery) this.lookAtGap();
  }

  /** @param reason as the client received it */
  fail(isUnknown: boolean, reason: string): void {
    if (isUnknown) this.unknown++;
    else this.refused++;
    this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + 1);
  }

  /** Ends the measurement; the time since the last acknowledgement counts as a gap. */
  end(): void {
    this.lookAtGap();
  }

  private lookAtGap(): void {
    const nowMs = performance.now();
    this.gapMs = Math.max(this.gapMs, nowMs - this.acknowledgedMs);
    this.acknowledgedMs = nowMs;
  }
}
