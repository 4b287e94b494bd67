/** Distance from the log's end below which nothing is measured. */
const NEAR_POSITIONS = 50_000;
/** Time over which rates are compared: a node under full load applies nothing for a tenth of a second now and then. */
const MEASURE_MS = 1_000;
const REST_MS_MAX = 30_000;
const LOOK_MS = 100;
/** Factor by which a steady load may vary from one second to the next. */
const LOAD_MARGIN = 1.5;

/** End of the log at a moment. */
interface Look {
  readonly ms: number;
  readonly end: number;
}

/**
 * Pauses the history so that commands get its processor time: when it has been behind for a while and takes events more
 * slowly than new ones come. It continues when the load falls, when a query waits, and after half a minute. It never
 * pauses at a load that it has followed before, because then a passing stall has made it slow.
 */
export class Throttle {
  private measure: (Look & { readonly position: number }) | undefined;
  private lastPosition = -1;
  /** Start of the current measure near the log's end; undefined while the history is behind. */
  private nearSince: Look | undefined;
  /** Highest rate of the log at which the history has stayed near its end. */
  private followedRate = 0;

  /** @param end returns the end position of the log, as the node reports it */
  constructor(private readonly end: () => number) {}

  /**
   * Waits if the history should pause; call it after each piece of work.
   *
   * @param position reached by that work. In a replay it is the replay's, which starts before the history's place: a
   *   history that has paused always replays, and must be able to pause again.
   */
  async keep(position: number, isAwaited: () => boolean): Promise<void> {
    const now = this.look();
    const { lastPosition } = this;
    this.lastPosition = position;
    if (now.end - position < NEAR_POSITIONS) return this.follow(now);
    this.nearSince = undefined;
    if (position < lastPosition) this.measure = undefined;
    // The same position again announces a replay. That ends a measure at once, and begins none.
    const isBeforeReplay = position === lastPosition;
    if (!isBeforeReplay) this.measure ??= { ...now, position };
    const { measure } = this;
    if (measure === undefined || (!isBeforeReplay && now.ms - measure.ms < MEASURE_MS)) return;
    this.measure = undefined;
    const takenRate = (position - measure.position) / (now.ms - measure.ms);
    const rateMax = Math.max(takenRate, this.followedRate * LOAD_MARGIN);
    if (takenRate > 0 && rateMax < rateBetween(measure, now)) await this.rest(rateMax, isAwaited);
  }

  private follow(now: Look): void {
    this.measure = undefined;
    this.nearSince ??= now;
    if (now.ms - this.nearSince.ms < MEASURE_MS) return;
    this.followedRate = Math.max(this.followedRate, rateBetween(this.nearSince, now));
    this.nearSince = now;
  }

  private async rest(rateMax: number, isAwaited: () => boolean): Promise<void> {
    const endMs = performance.now() + REST_MS_MAX;
    const ends = [this.end()];
    while (performance.now() < endMs && !isAwaited()) {
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
      const end = this.end();
      // Looks are counted, not time: while the whole process stands still, the load has not fallen.
      if (ends.push(end) > MEASURE_MS / LOOK_MS && (end - ends.shift()!) / MEASURE_MS <= rateMax) return;
    }
  }

  private look(): Look {
    return { ms: performance.now(), end: this.end() };
  }
}

/** Returns the positions that the log gained in a millisecond. */
function rateBetween(from: Look, to: Look): number {
  return (to.end - from.end) / (to.ms - from.ms);
}
