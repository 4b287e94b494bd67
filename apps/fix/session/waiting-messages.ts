/** Marks a message that the log keeps before the client gets it. */
export interface Report {
  /** Order whose state the next gateway reads from the message. */
  readonly orderId?: string;
  readonly isOpen?: boolean;
}

/** Message without a number yet, or the place of an account's last reported event. */
export interface Waiting {
  readonly type?: string | undefined;
  /** Written fields behind the header. */
  readonly body?: string | undefined;
  readonly report?: Report | undefined;
  /** Set for the last message of a connection. */
  readonly onSent?: (() => void) | undefined;
  readonly accountId?: number | undefined;
  readonly place?: string | undefined;
  /** Number of the client's first message that is not answered with this one. */
  readonly nextIncoming: number;
  /** True if the log must get it in one command with the one before. */
  readonly isJoined: boolean;
}

/** Bytes and number of reports that one command takes; it has 64 KiB at most. */
const COMMAND_BYTES_MAX = 60_000;
const COMMAND_REPORTS_MAX = 256;
/** Bytes of a report's entry beside its message. */
const ENTRY_BYTES = 32;
/** Messages that stay together; a command takes this many of the greatest length. */
const JOINED_MAX = 16;

/** Queue of a session's messages, from which each command of the log takes as many as fit. */
export class WaitingMessages {
  readonly #headerBytes: number;
  #all: Waiting[] = [];
  /** Number of messages that the log does not keep. */
  #plainCount = 0;
  /** Number of messages that the running `join` has added; undefined outside of one. */
  #joinedCount: number | undefined;

  /** @param headerBytes greatest length of a message's header and trailer */
  constructor(headerBytes: number) {
    this.#headerBytes = headerBytes;
  }

  get count(): number {
    return this.#all.length;
  }

  add(waiting: Omit<Waiting, "nextIncoming" | "isJoined">, nextIncoming: number): void {
    const { type, body, report, onSent, accountId, place } = waiting;
    const isJoined = this.#joinedCount !== undefined && this.#joinedCount++ % JOINED_MAX > 0;
    this.#all.push({ type, body, report, onSent, accountId, place, nextIncoming, isJoined });
    if (isPlain(waiting)) this.#plainCount++;
  }

  /** Keeps all that a function adds together. */
  join(add: () => void): void {
    if (this.#joinedCount !== undefined) return add();
    this.#joinedCount = 0;
    try {
      add();
    } finally {
      this.#joinedCount = undefined;
    }
  }

  /** Takes the first messages, with at most this many reports. It takes none behind the last one of a connection. */
  take(reportsMax: number): Waiting[] {
    let room = Math.min(reportsMax, COMMAND_REPORTS_MAX);
    let bytes = 0;
    let count = 0;
    for (const { body = "", report, onSent } of this.#all) {
      if (report && (room-- === 0 || (bytes += body.length + this.#headerBytes + ENTRY_BYTES) > COMMAND_BYTES_MAX)) {
        while (count > 0 && this.#all[count]!.isJoined) count--;
        break;
      }
      count++;
      if (onSent) break;
    }
    const batch = this.#all.splice(0, count);
    for (const waiting of batch) if (isPlain(waiting)) this.#plainCount--;
    return batch;
  }

  /** Takes the messages that the log does not keep, so that heartbeats and a Logout pass reports that wait for room. */
  takePlain(): Waiting[] {
    if (this.#plainCount === 0) return [];
    const plain = this.#all.filter(isPlain);
    this.#all = this.#all.filter((waiting) => !isPlain(waiting));
    this.#plainCount = 0;
    const last = plain.findIndex(({ onSent }) => onSent !== undefined);
    return last < 0 ? plain : plain.slice(0, last + 1);
  }
}

const isPlain = ({ type, report }: Partial<Waiting>): boolean => type !== undefined && report === undefined;
