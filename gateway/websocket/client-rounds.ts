export interface ClientRoundsOptions<Client> {
  readonly clients: Iterable<Client>;
  readonly visit: (client: Client, nowMs: number) => void;
  /** Writes the output of the visits, which takes most of the time. */
  readonly write: () => void;
  readonly monotonicNow: () => number;
  /** Asked before each round: true ends the rounds until `resume`. */
  readonly isIdle?: () => boolean;
}

/** Shortest time from the beginning of a round to that of the next. */
const INTERVAL_MS = 50;
/** Longest time that a round takes of one turn of the event loop. */
const TURN_MS = 5;
/** Clients that are visited between two looks at the clock. */
const GROUP = 16;

/**
 * Visits all clients in rounds, some in a turn of the event loop, and then pauses for as long as that took: the node in
 * this process has commands to handle. If half of the time is not enough for all clients, rounds take longer, and each
 * client gets more at once.
 */
export class ClientRounds<Client> {
  readonly #options: ClientRoundsOptions<Client>;
  /** Clients still to be visited; `undefined` between two rounds. */
  #round: Iterator<Client> | undefined;
  #nextRoundMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(options: ClientRoundsOptions<Client>) {
    this.#options = options;
    this.#goOnIn(INTERVAL_MS);
  }

  /** Begins the rounds again, if `isIdle` has ended them. */
  resume(): void {
    if (this.#timer === undefined) this.#goOnIn(INTERVAL_MS);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  readonly #visitSome = (): void => {
    const { clients, monotonicNow } = this.#options;
    const beganMs = monotonicNow();
    if (this.#round === undefined) {
      if (this.#options.isIdle?.() === true) {
        this.#timer = undefined;
        return;
      }
      this.#round = clients[Symbol.iterator]();
      this.#nextRoundMs = beganMs + INTERVAL_MS;
    }
    let nowMs = beganMs;
    while (this.#visitGroup(this.#round, nowMs)) {
      nowMs = monotonicNow();
      if (nowMs - beganMs >= TURN_MS) return this.#goOnIn(nowMs - beganMs);
    }
    this.#round = undefined;
    nowMs = monotonicNow();
    this.#goOnIn(Math.max(nowMs - beganMs, this.#nextRoundMs - nowMs));
  };

  /** @returns true if there may be more clients */
  #visitGroup(round: Iterator<Client>, nowMs: number): boolean {
    const { visit, write } = this.#options;
    let isDone = false;
    for (let count = 0; count < GROUP && !isDone; count++) {
      const next = round.next();
      if (next.done === true) isDone = true;
      else visit(next.value, nowMs);
    }
    write();
    return !isDone;
  }

  #goOnIn(restMs: number): void {
    if (!this.#isStopped) this.#timer = setTimeout(this.#visitSome, restMs).unref();
  }
}
